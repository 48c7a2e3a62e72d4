internal import LedgerModel
internal import Wire

extension RecordKind {
  /// J16. The recipient of a forwarded record adds what differs from chain to chain: the owner, the
  /// contents under this chain's keys, and the tags. Facts, status and version stay the origin's.
  var adopt: Method {
    Method(
      "adopt", arguments: RecordAdopt.self,
      touches: { call in [asset(call.draft.name), Member.asset(call.draft.owner)] },
      derives: { call, state in
        let known = state(asset(call.draft.name))
        return record(in: known).map { lists(of: known) + lists(of: call.draft.subjects, $0) } ?? []
      },
      perform: { (call, scope) throws(Refusal) in
        try call.draft.subjects.check("draft.subjects")
        if !call.draft.operator.isEmpty { try call.draft.operator.checkText("draft.operator") }
        var (asset, record) = try scope.record(call.draft.name, of: self)
        try record.head.checkAdoption(call, by: scope.caller)
        try scope.setContents(of: &record.head, from: call.draft, isPublic: isPublic)
        record.head.origin.adopted = true
        var details = call
        details.draft.clearSubjects()
        try scope.write(
          record, of: self, at: asset, "adopt", details: details,
          subjects: isPublic ? nil : scope.firstSubjects(call.draft.subjects, of: asset))
      })
  }
}

extension RecordHead {
  fileprivate func checkAdoption(_ call: RecordAdopt, by caller: Member) throws(Refusal) {
    guard origin.sequence > 0, origin.sequence == call.sequence,
      origin.channel.utf8.elementsEqual(call.channel.utf8)
    else {
      throw Refusal(Records.notArrived, field: "packet", value: "\(call.channel):\(call.sequence)")
    }
    guard !origin.adopted else {
      throw Refusal(Records.duplicate, field: "draft.name", value: call.draft.name)
    }
    try checkOwner(caller)
    guard call.draft.contents.count == origin.contents.count else {
      throw Refusal(Records.content, field: "draft.contents", value: "\(call.draft.contents.count)")
    }
  }
}

extension CallScope {
  /// The subjects that the caller names for a record; `nil` if they change nothing. Only
  /// `attribute` corrects them, with its second pair of eyes.
  fileprivate func firstSubjects(
    _ named: RecordSubjects, of record: AssetID
  ) throws(Refusal) -> RecordSubjects? {
    let known = subjects(of: record)
    guard !named.subjects.isEmpty, !named.isSame(as: known) else { return nil }
    guard caller.isKeeper else {
      throw Refusal(Records.notKeeper, field: "member", value: caller.id)
    }
    guard known.subjects.isEmpty else {
      throw Refusal(
        Records.otherSubject, field: "draft.subjects", value: "\(named.subjects.count) subjects")
    }
    var subjects = named
    subjects.by = caller.id
    return subjects
  }
}
