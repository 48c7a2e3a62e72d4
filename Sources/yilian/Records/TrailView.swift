internal import ArgumentParser
internal import BuiltinContracts
internal import Cryptography
internal import Documents
internal import Foundation
internal import LedgerClient
internal import LedgerModel
internal import LightVerifier
internal import NetworkLayout
internal import SwiftProtobuf
internal import Wire
internal import Wording
internal import Workflows

/// How much of a trail is shown, and where its proof goes.
struct TrailOptions: ParsableArguments {
  @Option(help: "Show at most this many of the newest events.")
  var limit: Int?

  @Option(help: "Write the self-contained proof here; check it with 'yilian verify'.")
  var bundle: String?

  @Flag(help: .events) var events = false

  @Flag(help: .json) var json = false

  func validate() throws {
    if let limit, limit < 1 { throw ValidationError("--limit is \(limit): use 1 or more.") }
  }

  /// - Parameter asset: With what it is for people.
  func show(
    _ asset: AssetID, called subject: Words, on ledger: RemoteLedger,
    changes: PublicationHistory? = nil
  ) async throws {
    let answer = try await ledger.trail(of: asset, most: limit ?? .max)
    let saved = bundle == nil ? [] : answer.bundle.withoutClosedParts(ledger.suite).encoded
    if let bundle { try Files.write(saved, to: URL(filePath: bundle), isSecret: true) }
    guard let trail = answer.fact else {
      if let bundle { Terminal.error("wrote the proof of absence to \(bundle)") }
      throw Failure.refused(
        "there is no \(subject): its absence is proven at \(answer.header.stateInWords)")
    }
    var view = TrailView(trail, header: answer.header, most: limit ?? .max)
    view.changes = changes
    if json { return try Terminal.json(view) }
    let record = BuiltinContracts.record(trail.current.value, in: asset.namespace)
    for alert in record?.alerts ?? [] { Terminal.print("WARNING", alert) }
    if let origin = record?.originWords { Terminal.print("note", origin) }
    show(view)
    if let bundle {
      Terminal.print("proof", "\(bundle), \(saved.count) bytes")
    }
  }

  func show(_ view: TrailView) { (events ? view.withoutHistory : view).show() }
}

extension ArgumentHelp {
  static var events: ArgumentHelp { "Show each raw event, in the place of one line for each act." }
}

/// A proven trail as shown.
struct TrailView: Encodable {
  struct Event: Encodable {
    var sequence: UInt64
    var time: String
    var height: UInt64
    var operation: String
    /// The type of the packet that did it.
    var message: String?
    var actor: String
    var transaction: String
    var digest: String
    /// Of who opened the sealed content: why, and who at the member.
    var purpose: String?
    var `operator`: String?
    /// What was said with a step, such as its reason.
    var details: Outline?
    /// The bank's results, such as 拨付失败.
    var outcome: String?
    /// The changes that an update made.
    var changes: [Words]?
    /// The id of the earlier chain on which it happened.
    var predecessor: String?
  }

  /// The chain that recorded what this record is a copy of.
  struct Origin: Encodable {
    var chain: String
    var channel: String
  }

  var asset: String
  var origin: Origin?
  /// Whether the events are all that there are, and not only the newest.
  var complete: Bool
  /// Events on the ledger.
  var total: UInt64
  var proven: ProvenState
  var events: [Event]
  /// The same events as acts. Only a record has them.
  var history: [TrailHistory.Entry]?
  /// A publication's changed cells.
  var changes: PublicationHistory?

  /// - Parameter most: Shows only so many of the newest events.
  init(_ trail: ProvenTrail, header: BlockHeader, most: Int = .max, isLegacy: Bool = false) {
    let shown = trail.events.suffix(most)
    asset = "\(trail.current.asset)"
    complete = shown.first?.sequence == 0
    total = trail.current.leaf.sequence + 1
    proven = ProvenState(header)
    // The digest of an event is what the next one names; the last one's is in the index.
    let digests = shown.dropFirst().map(\.previous) + [trail.current.leaf.head]
    let notes = trail.notes
    events = zip(shown, digests).map { event, digest in
      let reason =
        event.operation == "use"
        ? try? AuthorisationReason(strict: event.details, limit: Limits.valueBytes) : nil
      let isUpdate = event.operation == "update"
      let outcome = isUpdate ? nil : notes[event.sequence]?.first?.description
      return Event(
        sequence: event.sequence, time: isoTime(event.timeMs), height: event.height,
        operation: event.operation, message: Self.message(of: event), actor: event.actor,
        transaction: event.transactionID.hex, digest: digest.hex, purpose: reason?.purpose,
        operator: reason?.operator, details: Self.details(of: event),
        outcome: event.bankOutcome ?? event.checkOutcome ?? outcome,
        changes: isUpdate ? notes[event.sequence] : nil, predecessor: event.origin?.chainID.hex)
    }
    // The values of a legacy chain have another schema.
    let value = trail.current
    guard !isLegacy, let record = BuiltinContracts.record(value.value, in: value.asset.namespace)
    else { return }
    history = TrailHistory(shown, of: value).entries
    if record.head.hasOrigin {
      let head = record.head
      origin = Origin(chain: head.origin.chain.octets.hex, channel: head.origin.channel)
    }
  }

  var withoutHistory: TrailView {
    var view = self
    view.history = nil
    return view
  }

  /// The arguments of a step or check, which are the details of its event in the record.
  private static func details(of event: AssetEvent) -> Outline? {
    let contract = BuiltinContracts.all.first {
      $0.assets.first?.namespace == event.asset.namespace
    }
    guard let type = contract?.method(event.operation)?.arguments,
      case let fields = Schema.fields(of: type.protoMessageName).map(\.name),
      fields.first == "record", ["reason", "check", "standing"].contains(where: fields.contains)
    else { return nil }
    return try? Outline(
      type.init(serializedBytes: event.details), .people, without: ["record", "version"])
  }

  private static func message(of event: AssetEvent) -> String? {
    let operations = ["send", "share", "receive", "pass", "acknowledge", "compensate"]
    guard operations.contains(event.operation),
      let step = try? RelayStep(strict: event.details, limit: Limits.valueBytes)
    else { return nil }
    return step.messageType.isEmpty ? nil : step.messageType
  }

  private var eventRows: [[Words]] {
    var rows: [[Words]] = [["#", "TIME", "HEIGHT", "OPERATION", "MEMBER", "TRANSACTION"]]
    let showsOpenings = events.contains { $0.purpose != nil }
    if showsOpenings { rows[0].append("OPENED FOR") }
    for event in events {
      var row: [Words] = [
        "\(event.sequence)", "\(event.time)", "\(event.height)",
        (event.message ?? event.outcome).map { "\(event.operation) \($0)" } ?? "\(event.operation)",
        "\(event.actor)", "\(event.transaction.prefix(16))",
      ]
      if let purpose = event.purpose, let person = event.operator {
        row.append("\(purpose) (\(person))")
      }
      rows.append(row)
    }
    return rows
  }

  func show() {
    Terminal.print("trail of \(asset)")
    Terminal.print(table: history.map(rows(of:)) ?? eventRows)
    for (event, next) in zip(events, events.dropFirst().map(\.predecessor) + [nil]) {
      guard let chain = event.predecessor, chain != next else { continue }
      Terminal.print("events up to \(event.sequence) were carried over from chain \(chain)")
    }
    for event in events {
      let isSaid = history != nil && event.hasOnlyItsOperator
      let lines = isSaid ? [] : OutlineText.lines(event.details ?? Outline())
      if !lines.isEmpty || event.changes != nil {
        Terminal.print("\(event.sequence) \(event.operation)")
      }
      for change in event.changes ?? [] { Terminal.print("  \(change)") }
      for line in lines { Terminal.print("\(line)") }
    }
    for line in changes?.lines ?? [] { Terminal.print(line) }
    Terminal.print(
      "proven",
      complete
        ? "complete: \(events.count) events, none missing, added or altered"
        : "the newest \(events.count) of \(total) events, none missing, added or altered")
    Terminal.print("", proven.words)
    if let history, history.count < events.count || events.contains(where: { $0.purpose != nil }) {
      Terminal.print("note", "--events shows each event, and the purpose of each reading")
    }
  }
}
