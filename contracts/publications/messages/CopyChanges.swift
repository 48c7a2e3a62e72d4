package import LedgerModel
internal import Wire

// P9. A copy's trail names the first day of each backdated change, as few members see its packets.

extension PublicationContract {
  /// The operation of that event.
  package static let backdating: String = "backdate"
}

extension AssetEvent {
  /// The first day for which the event has changed a copy; 0 for other events.
  package var backdatedDay: UInt32 {
    guard operation == PublicationContract.backdating else { return 0 }
    return PublicationChange(stored: details)?.fromDate ?? 0
  }
}

extension CallScope {
  /// - Parameter day: The first day whose values have changed; 0 if there is none.
  mutating func noteChange(of copy: inout PublicationState, named name: String, from day: UInt32)
    throws(Refusal)
  {
    guard has(.approvedPublications), day != 0, day <= today else { return }
    var change = PublicationChange()
    (change.record, change.fromDate) = (name, day)
    if needsApproval { copy.backdatedMs = timeMs }
    try append(
      to: PublicationContract.asset(name), PublicationContract.backdating, value: copy,
      details: change)
  }
}

extension ForwardedKind where State == PublicationState {
  static func changed(
    _ copy: inout State, named name: String, from before: State, _ scope: inout CallScope
  ) throws(Refusal) {
    guard before.status == .inForce else { return }
    let holds = copy.status == .inForce && copy.head.after == before.head.after
    let day = holds ? before.facts.firstDay(changedBy: copy.facts) : before.facts.fromDate
    try scope.noteChange(of: &copy, named: name, from: day)
  }
}
