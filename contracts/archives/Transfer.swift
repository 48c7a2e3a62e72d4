internal import LedgerModel
internal import Wire

extension ArchiveContract {
  /// F5. The owner hands an archive to a member of the organisation that confirmed a hand-over.
  /// Nobody gets an archive, and the duty to keep it, unasked.
  static let transfer = archives.step(
    "transfer", ArchiveHandOver.self, by: .owner, [.filed], to: .filed,
    besides: { call, _, _ in
      [StatementContract.statements.asset(call.statement), Member.asset(call.owner)]
    },
    effect: { (call, archive, scope) throws(Refusal) in
      let owner = try scope.member(call.owner, field: "owner")
      guard owner.id != scope.caller.id else {
        throw Refusal(Records.duplicate, field: "owner", value: owner.id)
      }
      try scope.useHandOver(call.statement, to: owner, of: call.record)
      guard call.keys.count == archive.head.contents.count else {
        throw Refusal(
          Records.wrappedKey, field: "keys",
          value: "\(call.keys.count), the record has \(archive.head.contents.count) contents")
      }
      for (index, key) in call.keys.enumerated() {
        try scope.check(key, recipient: owner, field: "keys[\(index)]")
        archive.head.contents[index].ownerKey = key
        archive.head.contents[index].sealer = scope.caller.id
      }
      for (index, earlier) in call.earlier.enumerated() {
        try scope.check(earlier.key, recipient: owner, field: "earlier[\(index)].key")
      }
      // Who may read is the new owner's decision.
      (archive.head.owner, archive.head.readers) = (owner.id, [])
      archive.custodian = owner.organisation
    }, isTaken: { call, archive in archive.head.owner == call.owner }
  ).widened(in: RuleChange.archiveCustody.since) { (call: ArchiveHandOver) in
    !call.earlier.isEmpty
  }

  /// F5. Who handed an archive over does not take it back, although it speaks for its name.
  @Sendable static func checkCustodian(
    _ call: some Sendable, _ archive: inout ArchiveState, _ scope: inout CallScope
  ) throws(Refusal) {
    guard
      archive.custodian.isEmpty
        || scope.standing.registers.speaks(scope.caller.organisation, for: archive.custodian)
    else { throw Refusal(Records.notOwner, field: "member", value: scope.caller.id) }
  }

  static let notAccepted = Refusal.Code(
    "archive.not_accepted",
    "issue a HAND_OVER statement that names this archive, and let the new owner confirm it")
}

extension ArchiveHandOver: Stepping {}

extension StatementFacts {
  /// F5. The names of the archives in a hand-over's list. An item has no colon, so it is written
  /// `PLACE.NUMBER`, or `NUMBER` for an archive of the statement's own place.
  package func archives(in statement: String) -> [String] {
    let placeBytes = 6
    return lines.filter { $0.count > 0 }.map { line in
      var item = Array(line.item.utf8)
      let place = item.prefix { UInt8(ascii: "0")...UInt8(ascii: "9") ~= $0 }
      guard place.count == placeBytes, item.dropFirst(placeBytes).first == UInt8(ascii: ".") else {
        return "\(statement.place):\(line.item)"
      }
      item[placeBytes] = UInt8(ascii: ":")
      return String(decoding: item, as: UTF8.self)
    }
  }
}

extension CallScope {
  /// Counts one more archive against a statement of the caller's organisation.
  fileprivate mutating func useHandOver(
    _ name: String, to owner: Member, of archive: String
  ) throws(Refusal) {
    try checkRegister(StatementContract.name, name, field: "statement")
    var (asset, statement) = try record(name, of: StatementContract.statements)
    let facts = statement.facts
    // One that was upheld is the issuer's word only.
    guard facts.sort == .handOver, statement.status == .confirmed,
      standing.speaks(owner.organisation, for: facts.recipient),
      statement.transferred < facts.lines.counted
    else {
      throw Refusal(
        ArchiveContract.notAccepted, field: "statement",
        value: "\(name): \(facts.sort) for \(facts.recipient), \(statement.status), "
          + "\(statement.transferred) of \(facts.lines.counted) used")
    }
    guard !has(.archiveCustody) || facts.archives(in: name).contains(archive) else {
      throw Refusal(
        ArchiveContract.notAccepted, field: "statement", value: "\(name) does not name \(archive)")
    }
    statement.transferred += 1
    try write(
      statement, of: StatementContract.statements, at: asset, "handOver",
      details: RecordListed(archive))
  }
}
