internal import ArgumentParser
internal import BuiltinContracts
internal import Cryptography
internal import Documents
internal import Foundation
internal import LedgerClient
internal import LedgerModel
internal import LightVerifier
internal import NetworkLayout
internal import Wire
internal import Wording
internal import Workflows

/// Reads records under a person's consent.
struct ReadUnderAuthorisation: AsyncParsableCommand {
  static let configuration = CommandConfiguration(
    commandName: "use", abstract: "Reads records under an authorisation (调阅).",
    discussion: """
      The owners of the records release the keys for this one use: 'yilian authorisation serve' \
      does so for them. Each record's trail says who read it, when and why.
      """)

  /// How long owners are waited for.
  private static let patience = 60

  @Argument(help: "The authorisation's number.")
  var number: String
  @Argument(help: "The records, as KIND/NAME. (default: those that it names)")
  var records: [String] = []
  @OptionGroup var connection: ConnectionOptions
  @OptionGroup var person: OperatorOption
  @Option(help: "Write the files to this folder.")
  var files: String?

  func run() async throws {
    try await withLedger(connection) { ledger in
      let identity = try connection.identity()
      let state = try await ledger.authorisation(number).state
      let names = records.isEmpty ? state.facts.records : records
      guard !names.isEmpty else {
        throw state.status == .granted
          ? Failure.usage("name the records to read, as KIND/NAME")
          : Failure.refused(
            "authorisation \(number) names no records: it is \(state.status), not granted")
      }
      let use = try await ledger.ask(
        for: names, under: number, because: person.reason(state.facts.purpose, by: identity),
        by: identity)
      try await wait(for: use, on: ledger)
      for (place, name) in names.enumerated() {
        guard let asset = AssetID(named: name) else { continue }
        let opened = try await ledger.files(
          of: asset, under: AuthorisationContract.asset(ofUse: use), by: identity, timeMs: nowMs())
        for (part, bytes) in opened.enumerated() {
          guard let files else { break }
          let file = "\(place + 1)\(part == 0 ? "" : "-\(part)").\(FileForm(bytes).nameExtension)"
          try Files.write(bytes, to: URL(filePath: files).appending(path: file), isSecret: true)
        }
        let bytes = opened.first ?? []
        Terminal.print("\(name)")
        let outline = (try? FileReader().read(ByteSource(bytes)))?.content.outline ?? Outline()
        for line in OutlineText.lines(outline) { Terminal.print("\(line)") }
      }
    }
  }

  private func wait(for use: String, on ledger: RemoteLedger) async throws {
    let asset = AuthorisationContract.asset(ofUse: use)
    let state = try await ledger.wait(seconds: Self.patience, for: asset) {
      (use: AuthorisationUseState) in use.status != .asked
    }
    guard state?.status != .answered else { return }
    guard state == nil else {
      throw Failure.refused("an owner of the records does not release their keys")
    }
    throw Failure.refused(
      "the owners of the records have not answered use \(use) yet: they run 'yilian authorisation "
        + "serve'")
  }
}

/// Releases keys of an owner's records, for as long as it runs.
struct ServeAuthorisations: AsyncParsableCommand {
  static let configuration = CommandConfiguration(
    commandName: "serve",
    abstract: "Releases the keys of this member's records to who may read them.",
    discussion: """
      Answers what is asked under authorisations in force, each for one use. Several may run side \
      by side; Ctrl-C ends it, and it goes on from there when it is started again.
      """)

  /// Uses that are looked at together.
  private static let roundCount = 256

  @Option(
    parsing: .upToNextOption,
    help: "Deny uses unless one of these organisations registered the consent. (default: any)")
  var registrars: [String] = []
  @OptionGroup var connection: ConnectionOptions

  func run() async throws {
    try await withLedger(connection) { ledger in
      let identity = try connection.identity()
      // Repeating is harmless, so no transaction need be kept.
      var own = ledger
      own.submitting = { (_, submit) async throws(LedgerClientFault) in try await submit() }
      let (answering, log) = (
        own, LogFollower("authorisations", identity.member, connection, of: ledger)
      )
      let namespace = AuthorisationContract.asset(ofUse: "").namespace
      try await untilSignalled {
        try await log.run { position in
          let (uses, next) = try await answering.news(
            from: position, in: [namespace], most: Self.roundCount)
          for use in uses {
            do {
              if try await answering.answer(use, trusting: registrars, by: identity) {
                Terminal.print("released keys for use \(use.key)")
              }
            } catch LedgerClientFault.refused(let code, let field, let value, let remedy)
              where !code.hasPrefix("registry.")
            {
              // Revoked or answered meanwhile: the others go on.
              Terminal.error(.refusal(code, field, value, remedy))
            } catch LedgerClientFault.sealing(let fault) {
              // One key that does not open must not hold up the other uses.
              Terminal.error(Failure(LedgerClientFault.sealing(fault)).message)
            }
          }
          return next
        }
      }
    }
  }
}

/// Who read a person's records, when and why.
struct ListReadings: AsyncParsableCommand {
  static let configuration = CommandConfiguration(
    commandName: "readings",
    abstract: "Lists who read a person's records, when and why, proven to be complete.")

  @OptionGroup var owner: AccountOwner
  @OptionGroup var connection: ConnectionOptions
  @Option(help: "The year of the records. (default: the last 30 years)")
  var year: UInt32?
  @Flag(help: "One JSON document on standard output.")
  var json = false

  struct Reading: Encodable {
    var time: String
    var record: String
    var member: String
    var purpose: String
    var `operator`: String
  }

  func run() async throws {
    try await withLedger(connection) { ledger in
      let identity = try connection.identity(default: Accounts.recorder)
      let tags = try await owner.tags(for: identity, on: ledger)
      let now = today().number / 10_000
      let kinds = BuiltinContracts.all.map(\.name).filter { kind in
        BuiltinContracts.assets(in: kind)?.hasContents ?? false
      }
      var readings: [Reading] = []
      for record in try await ledger.records(
        of: kinds, in: (year ?? now - 29)...(year ?? now), concerning: tags)
      {
        readings += try await self.readings(of: record.asset, on: ledger)
      }
      readings.sort { ($0.time, $0.record) < ($1.time, $1.record) }
      if json { return try Terminal.json(readings) }
      var rows: [[Words]] = [["TIME", "RECORD", "MEMBER", "OPENED FOR"]]
      for reading in readings {
        rows.append([
          "\(reading.time)", "\(reading.record)", "\(reading.member)",
          "\(reading.purpose) (\(reading.operator))",
        ])
      }
      Terminal.print(table: rows)
    }
  }

  private func readings(
    of record: AssetID, on ledger: RemoteLedger
  ) async throws -> [Reading] {
    let events = try await ledger.trail(of: record).fact?.events ?? []
    return try events.filter { $0.operation == "use" }.map { event in
      let reason = try AuthorisationReason(strict: event.details, limit: Limits.valueBytes)
      return Reading(
        time: TimeText.iso(event.timeMs), record: "\(record)", member: event.actor,
        purpose: reason.purpose, operator: reason.operator)
    }
  }
}
