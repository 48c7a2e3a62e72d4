internal import ArgumentParser
internal import BuiltinContracts
internal import Cryptography
internal import Documents
internal import Foundation
internal import LedgerClient
internal import LedgerModel
internal import LightVerifier
internal import NetworkLayout
internal import Wording
internal import Workflows

/// Reads records under a person's consent.
struct ReadUnderAuthorisation: SessionCommand {
  static let configuration = CommandConfiguration(
    commandName: "use", abstract: "Reads records under an authorisation (调阅).",
    discussion: """
      The owners of the records release the keys for this one access: 'yilian authorisation serve' \
      does so for them. Each record's trail shows the reader, time and purpose.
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

  func run(in session: Session) async throws {
    let ledger = session.ledger
    let state = try await ledger.authorisation(number).state
    let names = records.isEmpty ? state.facts.records : try await ledger.names(writtenAs: records)
    guard !names.isEmpty else {
      throw state.status == .granted
        ? Failure.usage("name the records to read, as KIND/NAME")
        : Failure.refused(
          "authorisation \(number) names no records: it is \(state.status), not granted")
    }
    let (use, status) = try await session.ask(
      for: names, under: number, purpose: state.facts.purpose, by: person.name,
      named: randomBytes(16).hex, waitSeconds: Self.patience)
    guard status == .answered else {
      throw Failure.refused(
        status == .asked
          ? "the owners of the records have not answered use \(use.key) yet: they run 'yilian "
            + "authorisation serve'" : "an owner of the records does not release their keys")
    }
    for (place, name) in names.enumerated() {
      guard let asset = AssetID(named: name) else { continue }
      let record = try await ledger.contents(
        of: asset, under: use, by: session.identity, timeMs: nowMs())
      let opened = record.files.map(\.bytes)
      for (part, bytes) in opened.enumerated() {
        guard let files else { break }
        let file =
          "\(place + 1)\(part == 0 ? "" : "-\(part)").\(FileForm.numberedEnding(of: bytes))"
        try Files.write(bytes, to: URL(filePath: files).appending(path: file), isSecret: true)
      }
      let bytes = opened.first ?? []
      Terminal.print("\(name)")
      let state = BuiltinContracts.record(record.value.value, in: asset.namespace)
      for alert in state?.alerts ?? [] { Terminal.print("WARNING", alert) }
      if let documents = record.documentRows { Terminal.show(documents: documents) }
      let outline = (try? FileReader().read(ByteSource(bytes)))?.content.outline ?? Outline()
      for line in OutlineText.lines(outline) { Terminal.print("\(line)") }
    }
  }
}

/// Releases keys of an owner's records, for as long as it runs.
struct ServeAuthorisations: SessionCommand {
  static let configuration = CommandConfiguration(
    commandName: "serve",
    abstract: "Releases the keys of this member's records to authorised readers.",
    discussion: """
      Answers requests under authorisations in force, each for one access. Several may run side by \
      side; Ctrl-C ends it, and it continues from there when it is started again.
      """)

  /// Uses that are looked at together.
  private static let roundCount = 256

  @Option(
    parsing: .upToNextOption,
    help: """
      Deny access unless one of these organisations registered the consent. (default: those \
      that the chain names)
      """)
  var registrars: [String] = []
  @OptionGroup var connection: ConnectionOptions

  func run(in session: Session) async throws {
    // Repeating is harmless, so no transaction need be kept.
    var own = session
    own.ledger.submitting = { (_, submit) async throws(LedgerClientFault) in try await submit() }
    let answering = own
    let log = LogFollower(
      "authorisations", session.identity.member, connection, of: session.ledger)
    let namespace = AuthorisationContract.asset(ofUse: "").namespace
    try await untilSignalled {
      try await log.run { position in
        let (uses, next) = try await answering.ledger.news(
          from: position, in: [namespace], most: Self.roundCount)
        for use in uses {
          do {
            if try await answering.answer(use, trusting: registrars, deniesStale: false) {
              Terminal.print("released keys for use \(use.key)")
            }
          } catch LedgerClientFault.refused(let code, let field, let value, let remedy)
            where !code.hasPrefix("registry.")
          {
            // Revoked or answered meanwhile: the others go on.
            Terminal.error(.refusal(code, field, value, remedy))
          } catch LedgerClientFault.sealing(let fault) {
            // One key that does not open must not hold up the other uses.
            Terminal.error(Failure(LedgerClientFault.sealing(fault)).reason)
          }
        }
        return next
      }
    }
  }
}

/// Who read a person's records, when and why.
struct ListReadings: RegistrarCommand {
  static let configuration = CommandConfiguration(
    commandName: "readings",
    abstract: "Lists the access log of a person's records, proven to be complete.")

  @OptionGroup var owner: OwnerOptions
  @OptionGroup var connection: ConnectionOptions
  @Option(help: "The year of the records. (default: the last 30 years)")
  var year: UInt32?
  @Flag(help: .json) var json = false

  func run(in session: Session) async throws {
    let readings = try await session.accesses(of: owner.value, in: year)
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
