internal import BuiltinContracts
package import ChainWorkflows
internal import ClaimWorkflows
internal import Cryptography
internal import Foundation
internal import LedgerClient
package import LedgerModel
internal import LightVerifier
internal import RecordWorkflows
internal import Wire

/// A party that learns the results of a batch (拨付结果共享), each only what concerns it.
///
/// - Source: docs/spec/36-funds.md, "Results for other chains".
package enum ResultReader: String, Sendable {
  case finance, national, trading, centre
}

/// Tells one party what became of a batch's payments. Keys and versions follow from the payments,
/// so the chain lets each document through once.
package struct PaymentResults: Sendable {
  /// A packet's purpose is this and the batch's name.
  private static let purpose: String = "拨付结果 "
  /// Lines of a batch in one document. Their versions add up to less than one step of a document's.
  private static let linesPerPage: UInt64 = 200
  /// Packets under one signature.
  private static let packetsAtOnce: Int = 32

  private typealias Line = (name: String, state: FundPaymentState)

  private struct Letter {
    let type: String
    let key: String
    let version: UInt64
    let content: any Encodable
    let crossing: Crossing
  }

  private let session: Session
  private let batch: String
  private let reader: ResultReader
  private let crossing: Crossing
  private let hub: Crossing?

  /// - Parameter hub: The way to the finance chains of invoices that came through the hub.
  package init(
    of batch: String, for reader: ResultReader, over crossing: Crossing, hub: Crossing? = nil,
    in session: Session
  ) {
    self.session = session
    self.batch = batch
    self.reader = reader
    self.crossing = crossing
    self.hub = hub
  }

  /// The batch whose results a packet of the member failed to deliver.
  package static func batch(ofLost packet: [UInt8], by member: String) -> AssetID? {
    guard let sent = try? RelaySentPacket(strict: packet, limit: Limits.valueBytes),
      sent.state == .compensated, sent.packet.sender == member,
      sent.packet.purpose.hasPrefix(purpose)
    else { return nil }
    return Funds.asset(String(sent.packet.purpose.dropFirst(purpose.count)))
  }

  /// Sends the documents that are neither delivered nor under way.
  /// - Parameter insists: Sends again at once what the other chain has refused.
  /// - Throws: The first refusal, after the other documents are sent.
  package func send(insists: Bool = false) async throws {
    let payments = try await WholeBatch(batch, on: session.ledger).payments
    let lines: [Line] = payments.map { ($0.value.asset.key, $0.state) }
      .filter { [.paid, .failed, .bounced].contains($0.state.status) }
    let names = [.finance, .national].contains(reader) ? lines.flatMap(\.state.facts.claims) : []
    let claims = try await Dictionary(
      session.ledger.read(ClaimState.self, names.map(Claims.asset))
    ) { first, _ in first }
    let letters = try await reader == .finance ? feedback(lines, claims) : pages(lines, claims)
    var refusal: LedgerClientFault?
    let byChannel = Dictionary(grouping: letters, by: \.crossing.channel)
    for (_, letters) in byChannel.sorted(by: { $0.key < $1.key }) {
      let refused = try await send(letters, insists: insists)
      refusal = refusal ?? refused
    }
    if reader == .national { try await tellApplicants(lines, claims) }
    if let refusal { throw refusal }
  }

  /// One notice for each application whose claim waits again because of this batch.
  private func tellApplicants(_ lines: [Line], _ claims: [String: ClaimState]) async throws {
    let way = Crossing(over: crossing.channel, to: crossing.recipient, for: Self.purpose + batch)
    for line in lines where line.state.status != .paid {
      for name in line.state.facts.claims {
        guard let claim = claims[name], claim.status == .approved, claim.payment == line.name,
          !claim.facts.application.isEmpty
        else { continue }
        try await session.tellFailure(of: claim, named: name, over: way)
      }
    }
  }

  /// One document for each invoice of each payment.
  private func feedback(_ lines: [Line], _ claims: [String: ClaimState]) async throws -> [Letter] {
    let assets = Set(claims.values.flatMap(\.facts.invoices)).sorted()
      .map { AssetID(namespace: InvoiceContract.name, key: $0) }
    let invoices = try await Dictionary(session.ledger.read(InvoiceState.self, assets)) {
      first, _ in
      first
    }
    return lines.flatMap { line in
      let claimNames = line.state.facts.claims
      return Set(claimNames.flatMap { claims[$0]?.facts.invoices ?? [] }).sorted().map { name in
        let invoice = invoices[name] ?? InvoiceState()
        let shares = claimNames.filter { claims[$0]?.facts.invoices.contains(name) == true }
          .map { Feedback.OfPayment.Share(claim: $0, amountFen: invoice.postedFen(for: $0)) }
        let report = PaymentReport(line.name, line.state)
        let content = Feedback.OfPayment(
          invoice: name, claims: shares, amountFen: shares.reduce(0) { $0 + $1.amountFen },
          payment: report.payment, status: report.status, entry: report.entry, timeMs: report.timeMs
        )
        let channel = invoice.head.origin.channel
        let way = channel != crossing.channel && channel == hub?.channel ? hub : nil
        return Letter(
          type: Feedback.messageType, key: "\(digest(of: line.name).prefix(8)):\(name)",
          version: UInt64(line.state.head.version), content: content, crossing: way ?? crossing)
      }
    }
  }

  /// One document for each page of the batch on which a result concerns the reader.
  private func pages(_ lines: [Line], _ claims: [String: ClaimState]) -> [Letter] {
    let reported = lines.compactMap { line in
      report(of: line, claims).map { (state: line.state, report: $0) }
    }
    let pages = Dictionary(grouping: reported) { ($0.state.facts.line - 1) / Self.linesPerPage + 1 }
    return pages.sorted { $0.key < $1.key }.map { page, lines in
      // Two digits name each of the 50 pages.
      let fits = "\(reader):\(batch):00".utf8.count <= RelayContract.Limit.documentKeyBytes
      return Letter(
        type: "payment.result",
        key: "\(reader):\(fits ? batch : String(digest(of: batch).prefix(32))):\(page)",
        version: lines.reduce(0) { $0 + UInt64($1.state.head.version) },
        content: Page(batch: batch, page: page, payments: lines.map(\.report)), crossing: crossing)
    }
  }

  /// The part of a payment's result that the reader learns.
  /// - Returns: `nil` if the payment does not concern the reader.
  private func report(of line: Line, _ claims: [String: ClaimState]) -> PaymentReport? {
    let facts = line.state.facts
    var report = PaymentReport(line.name, line.state)
    switch reader {
    case .finance: return nil
    case .national:
      let remote = facts.claims.compactMap { name -> PaymentReport.Claim? in
        guard let claim = claims[name], claim.facts.business == .remote else { return nil }
        let application = claim.facts.application.isEmpty ? nil : claim.facts.application
        return PaymentReport.Claim(
          claim: name, application: application, amountFen: claim.grantedFen)
      }
      guard !remote.isEmpty else { return nil }
      report.claims = remote
      report.amountFen = remote.reduce(0) { $0 + $1.amountFen }
      report.entry = nil
    case .trading, .centre:
      report.institution = facts.institution.isEmpty ? nil : facts.institution
      report.code = line.state.result.code.isEmpty ? nil : line.state.result.code
      report.replaces = facts.replaces.isEmpty ? nil : facts.replaces
      if reader == .centre { report.claimNames = facts.claims }
    }
    return report
  }

  /// Sends letters of one channel.
  /// - Returns: The first refusal of the other chain that still stands.
  private func send(_ letters: [Letter], insists: Bool) async throws -> LedgerClientFault? {
    guard let way = letters.first?.crossing else { return nil }
    let crossing = Crossing(over: way.channel, to: way.recipient, for: Self.purpose + batch)
    let ledger = session.ledger
    let terms = try await ledger.existingTerms(crossing.channel)
    var blank = try await session.address(
      RelayPacket("", RelayDocument(), isDocument: true), crossing)
    blank.sourceChain = terms.localChain
    blank.destinationChain = terms.remoteChain
    let packets = letters.map { letter in
      var packet = blank
      var document = RelayDocument()
      document.key = letter.key
      document.version = letter.version
      packet.messageType = letter.type
      packet.body = document.encoded.data
      return packet
    }
    let fates = try await ledger.messages(
      RelaySentMessage.self, of: packets.compactMap(RelayContract.origin(named:)))
    var refusal: LedgerClientFault?
    let due = zip(letters.indices, fates).filter { index, fate in
      guard let fate else { return true }
      guard fate.status == .undelivered else { return false }
      guard !insists, fate.recipient == crossing.recipient, fate.channel == crossing.channel,
        let code = session.refusal(fate.failure, fate.result.octets, sentMs: fate.sentMs)
      else { return true }
      refusal =
        refusal
        ?? .refused(
          code: code, field: "packet", value: "\(fate.channel):\(fate.sequence)",
          remedy: "the other chain refused \(letters[index].key): correct the partner in the "
            + "automation settings or the channel's terms, then retry this entry")
      return false
    }
    try await submit(
      due.map { index, _ in (packets[index], letters[index].content) }, over: crossing.channel)
    return refusal
  }

  private func submit(_ documents: [(RelayPacket, any Encodable)], over channel: String)
    async throws
  {
    guard !documents.isEmpty else { return }
    let ledger = session.ledger
    let identity = session.identity
    let way = try await ledger.way(over: channel)
    let encoder = JSONEncoder()
    encoder.outputFormatting = .sortedKeys
    for documents in documents.chunks(of: Self.packetsAtOnce) {
      let calls = try documents.map { packet, content in
        try ledger.prepareSend(
          packet, content: Array(encoder.encode(content)), over: way, by: identity)
      }
      let receipts = try await ledger.submit(
        calls.map(\.call), attachments: calls.flatMap(\.attachments), by: identity)
      for case .refused(let refused) in receipts.map(\.outcome)
      where refused.code != "relay.business_key_used" { throw LedgerClientFault(refused) }
    }
  }

  /// The hash of a name with the chain's id, so that the same name of another province differs.
  private func digest(of name: String) -> String {
    let bytes = session.ledger.genesis.lineageID.bytes + Array(name.utf8)
    return session.ledger.suite.hash(bytes.span).hex
  }
}

/// The content of a `payment.result`.
private struct Page: Encodable {
  let batch: String
  let page: UInt64
  let payments: [PaymentReport]
}

/// One payment as a partner is told of it. It names no person and no account.
private struct PaymentReport: Encodable {
  struct Claim: Encodable {
    var claim: String
    var application: String?
    var amountFen: Int64
  }

  let payment: String
  let status: String
  var amountFen: Int64
  /// The bank's number, code and time, if the bank told them.
  var entry: String?
  var code: String?
  let timeMs: UInt64?
  var institution: String?
  var replaces: String?
  var claims: [Claim]?
  var claimNames: [String]?

  init(_ name: String, _ state: FundPaymentState) {
    payment = name
    status = state.statusName
    amountFen = state.facts.amountFen
    entry = state.result.entry.isEmpty ? nil : state.result.entry
    timeMs = state.result.timeMs == 0 ? nil : state.result.timeMs
  }
}
