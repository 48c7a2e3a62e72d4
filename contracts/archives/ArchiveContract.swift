internal import LedgerModel
internal import Wire

/// Archives (电子档案): documents on file about persons and units.
///
/// Rules F1 to F5 are in docs/spec/30-archives.md; README.md lists methods, roles and codes.
public enum ArchiveContract {
  /// What calls name.
  public static let name = "archive"
  /// Files and keeps them.
  public static let archivist = "archivist"

  static let archives = RecordKind<ArchiveState>(
    name: name, date: { $0.facts.date }, isInForce: { $0.status == .filed }, sums: [])

  public static let contract = Contract(
    name,
    methods: [
      archives.put(ArchivePut.self, by: archivist, to: .filed) { facts throws(Refusal) in
        try facts.check()
      },
      archives.update(
        ArchivePut.self, by: archivist, in: [.filed], effect: checkCustodian,
        check: { facts throws(Refusal) in try facts.check() }),
      check, transfer,
      archives.step(
        "revoke", by: .role(archivist), [.filed], to: .revoked, needsAnother: true,
        effect: checkCustodian),
      archives.annul(), archives.adopt,
    ] + archives.common,
    codes: [category, notAccepted], assets: archives.assets, registers: [(name, archivist)],
    messages: [RecordMessage<ArchiveNews>.self, RecordMessage<ArchiveRevocation>.self])

  static let category = Refusal.Code(
    "archive.category", "give the handling result for business archives, and only for them")

  /// F3. The value has the latest check of each stage, the trail all.
  static let check = Method(
    "check", roles: [archivist], arguments: ArchiveCheckCall.self,
    touches: { call in [archives.asset(call.record)] },
    perform: { (call, scope) throws(Refusal) in
      try scope.checkMayCheck(call.record)
      var (asset, archive) = try scope.record(call.record, of: archives)
      guard archive.status == .filed else {
        throw Refusal(Records.wrongStatus, field: "status", value: "\(archive.status)")
      }
      if case .UNRECOGNIZED(let number) = call.check.stage {
        throw Refusal(Records.malformed, field: "check.stage", value: "\(number)")
      }
      guard call.check.problems.count <= 64 else {
        throw Refusal(.tooLarge, field: "check.problems", value: "\(call.check.problems.count)")
      }
      for problem in call.check.problems { try problem.checkElement("check.problems") }
      var next = call.check
      next.version = archive.head.version
      next.timeMs = scope.timeMs
      archive.checks.removeAll { $0.stage == next.stage }
      archive.checks.append(next)
      try scope.write(archive, of: archives, at: asset, "check", details: call)
    })
}

extension CallScope {
  /// F3. The right to check follows custody: whoever keeps an archive or can open it has it.
  fileprivate func checkMayCheck(_ name: String) throws(Refusal) {
    guard has(.archiveCustody),
      let archive = value(of: ArchiveContract.archives.asset(name), as: ArchiveState.self),
      !archive.head.hasOrigin
    else { return try checkRegister(ArchiveContract.name, name, field: "record") }
    if archive.head.owner == caller.id || archive.head.reader(caller.id) != nil { return }
    guard !archive.custodian.isEmpty else {
      return try checkRegister(ArchiveContract.name, name, field: "record")
    }
    guard standing.registers.speaks(caller.organisation, for: archive.custodian) else {
      throw Refusal(Records.notOwner, field: "member", value: caller.id)
    }
  }
}

extension ArchiveState.Status: RecordStatus {}
extension ArchiveState: Recorded {}
extension ArchivePut: Recording {}

extension ArchiveFacts {
  /// F1.
  func check() throws(Refusal) {
    if case .UNRECOGNIZED(let number) = category {
      throw Refusal(Records.malformed, field: "facts.category", value: "\(number)")
    }
    try date.checkDate("facts.date")
    try institution.checkText("facts.institution")
    guard years <= 1_000 else {
      throw Refusal(Records.malformed, field: "facts.years", value: "\(years)")
    }
    guard hasMatter == (category == .matter) else {
      throw Refusal(ArchiveContract.category, field: "facts.matter", value: "\(category)")
    }
    for (text, field) in [
      (matter.channel, "channel"), (matter.station, "station"), (matter.outcome, "outcome"),
    ] where !text.isEmpty {
      try text.checkText("facts.matter.\(field)")
    }
    guard matter.rating <= 3 else {
      throw Refusal(Records.malformed, field: "facts.matter.rating", value: "\(matter.rating)")
    }
  }
}

/// The methods that workflows call, with the types of their arguments.
package enum ArchiveMethods {
  private static let contract = ArchiveContract.contract

  package static let check = MethodHandle<ArchiveCheckCall>(contract, "check")
  package static let transfer = MethodHandle<ArchiveHandOver>(contract, "transfer")
}
