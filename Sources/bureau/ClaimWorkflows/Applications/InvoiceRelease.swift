package import BuiltinContracts
package import ChainWorkflows
internal import Cryptography
package import Documents
internal import Foundation
package import LedgerClient
internal import LedgerModel
internal import LightVerifier
internal import RecordWorkflows
internal import Wire

/// Brings the invoices of an application to the chain that decides on it. The province, the hub and
/// the origin each make the same two tests: of the provider's check, and of the payer.
package struct InvoiceRelease: Sendable {
  /// The content of a notice that asks for an invoice.
  private struct Request: Codable {
    let invoice: String
    let application: ApplicationSummary
  }

  /// The time for which a check counts, in milliseconds. Chains may be away for days.
  package static let checkLifeMs: UInt64 = 30 * 24 * 3_600_000

  let session: Session
  package let parser: InvoiceParser
  /// The ways to the neighbouring chains.
  let ways: [Crossing]
  /// Whether a payer gets a missing account. `Attribution` skips an invoice that was linked here.
  let opensAccounts: Bool

  package init(
    in session: Session, parser: InvoiceParser, over ways: [Crossing], opensAccounts: Bool
  ) {
    self.opensAccounts = opensAccounts
    self.session = session
    self.parser = parser
    self.ways = ways
  }

  private var ledger: RemoteLedger { session.ledger }

  /// Answers a request: shares the invoice, after fetching it if this chain is the hub.
  /// - Throws: `application.waiting` until the other chain has the invoice.
  package func serve(_ arrival: Arrival) async throws {
    try await session.answering(arrival) {
      let request = try await request(in: arrival)
      let summary = request.application
      try await ledger.verifyCheck(of: summary, sentAtMs: arrival.packet.sentMs)
      let province = try await ledger.standing().registers
        .register(Claims.name, for: "\(summary.province):")
      if let province, province.source != arrival.packet.sourceChain.octets {
        throw LedgerClientFault(ApplicationCause.otherRegion, "region", summary.region)
      }
      // A red invoice or a settlement that came after the answer does not open the request again.
      if let invoice = try await delivered(request.invoice, to: arrival) {
        return try await checkPayer(of: invoice, is: summary)
      }
      for invoice in try await obtain([request.invoice], for: summary, arrival) {
        if !invoice.head.hasOrigin {
          try await session.checkReplaced(by: request.invoice, for: summary)
        }
        try await share(invoice, with: arrival)
      }
    }
  }

  /// The invoices, once all are here and the applicant's. It asks for those that are missing.
  /// - Parameter arrival: The packet that asks for them; `nil` at the counter.
  package func obtain(
    _ names: [String], for summary: ApplicationSummary, _ arrival: Arrival?
  ) async throws -> [InvoiceState] {
    var invoices: [InvoiceState] = []
    var missing: [String] = []
    let values = try await ledger.allValues(of: names.map(Invoices.asset))
    for (name, value) in zip(names, values) {
      guard let value, case let invoice = try ledger.invoiceState(value.value), !invoice.isAnnulled,
        try await !isPrintout(invoice) || summary.check == nil
      else {
        missing.append(name)
        continue
      }
      try await checkPayer(of: value, is: summary)
      guard !invoice.isRed, invoice.status != .reversed else {
        throw RecordWait(ApplicationCause.endedInvoice, invoice: name)
      }
      guard !invoice.hidesSettlement(from: summary) else {
        throw RecordWait(ApplicationCause.settledInvoice, invoice: name)
      }
      invoices.append(invoice)
    }
    guard let first = missing.first else { return invoices }
    for name in missing { try await ask(for: name, summary, arrival) }
    throw RecordWait(ApplicationCause.waiting, invoice: first)
  }

  private func request(in arrival: Arrival) async throws -> Request {
    let content = try await session.content(of: arrival)
    guard content.count <= Application.bytesMax,
      let request = try? JSONDecoder().decode(Request.self, from: Data(content)),
      request.application.invoices.contains(request.invoice),
      arrival.asset.key.utf8.count <= Limits.nameBytes
    else { throw LedgerClientFault(ApplicationCause.malformed, "body", "") }
    try request.application.checkForm()
    return request
  }

  /// An invoice that nobody has attributed yet is attributed by its file first.
  private func checkPayer(of invoice: ProvenValue, is summary: ApplicationSummary) async throws {
    var subjects = invoice.subjects ?? RecordSubjects()
    let indexes = try await ledger.blindIndexes(for: session.identity)
    if subjects.subjects.isEmpty, !indexes.isEmpty {
      let use = try await session.open([invoice.asset], for: summary)
      let file = try await session.invoice(invoice.asset, under: use, readBy: parser)
      let isFileOfInvoice =
        invoice.asset == InvoiceContract.asset(code: file.code, number: file.number)
      if isFileOfInvoice, file.payer.identifier != nil {
        subjects = try await ledger.subjects(of: file, among: indexes)
        let payers = opensAccounts ? [PersonClues(file)].compactMap(\.self) : []
        let accounts = try await session.accountOpenings(for: payers, indexes)
        let link = session.prepare("attribute", invoice.asset, subjects)
        if case let refused?? = try await session.refusals(of: [link] + accounts).first {
          throw LedgerClientFault(refused)
        }
      }
    }
    guard subjects.names(summary.identityNumber, under: indexes) else {
      throw RecordWait(ApplicationCause.otherPayer, invoice: invoice.asset.key)
    }
  }

  /// Whether the origin has refused a typed invoice as an e-invoice. Its share replaces it (I32).
  private func isPrintout(_ invoice: InvoiceState) async throws -> Bool {
    guard invoice.hasTyped else { return false }
    let entry = try await ledger.message(
      InvoicePaperState.self, of: InvoiceContract.paper(invoice.asset.key))
    return entry.message?.refusal == InvoiceContract.notPaper.name
  }

  /// Asks the next chain on the way to the invoice's origin, unless that was done.
  /// - Throws: The cause that the other chain has told.
  private func ask(for name: String, _ summary: ApplicationSummary, _ arrival: Arrival?)
    async throws
  {
    let source = try await ledger.standing().registers.register(InvoiceContract.name, for: name)?
      .source
    // A request is never sent back, so none runs in a circle.
    let wouldReturn =
      arrival.map { Arrival.isRequest($0.asset) && source == $0.packet.sourceChain.octets } ?? false
    guard let source, !source.isEmpty, !wouldReturn else {
      throw RecordWait(ApplicationCause.unknownInvoice, invoice: name)
    }
    guard let way = try await session.way(to: source, among: ways) else {
      throw RecordWait(ApplicationCause.noChannel, invoice: name)
    }
    guard let check = summary.check else {
      throw RecordWait(ApplicationCause.noCheck, invoice: name)
    }
    // The salt is sealed, so no stranger can use the key up beforehand.
    let digest = Digest(ofLines: [arrival?.packet.commitment.octets.hex ?? "", check.salt, name])
    let key = "\(OnApplication.request):\(digest.hex.prefix(32))"
    let earlierRequest = try await session.sentNotice(key)
    if let earlierRequest, earlierRequest.status != .undelivered {
      guard
        let sent = try await session.sentPacket(earlierRequest.channel, earlierRequest.sequence),
        let cause = try await session.answer(to: sent.packet)
      else { return }
      let ofInvoice = [
        ApplicationCause.unknownInvoice, ApplicationCause.otherPayer, ApplicationCause.endedInvoice,
        ApplicationCause.settledInvoice, ApplicationCause.paidElsewhere,
      ]
      let isOfInvoice = ofInvoice.contains { $0.name == cause.name }
      throw RecordWait(isOfInvoice ? cause : ApplicationCause.notReleased, invoice: name)
    }
    let request = try Request(invoice: name, application: summary).sortedJSON()
    try await session.submit(
      session.notice(request, matter: OnApplication.matter(for: name), key: key, over: way))
    if let earlierRequest, earlierRequest.failure != .timedOut {
      throw LedgerClientFault(
        ApplicationCause.undelivered, "packet",
        "\(earlierRequest.channel):\(earlierRequest.sequence)")
    }
  }

  /// The invoice, if the chain that asks has got it from this one.
  private func delivered(_ name: String, to arrival: Arrival) async throws -> ProvenValue? {
    guard case let value?? = try await ledger.allValues(of: [Invoices.asset(name)]).first,
      case let invoice = try ledger.invoiceState(value.value), !invoice.isAnnulled, !invoice.isRed,
      try await sentShare(of: invoice, to: arrival)?.status == .delivered
    else { return nil }
    return value
  }

  private func sentShare(of invoice: InvoiceState, to arrival: Arrival) async throws
    -> RelaySentMessage?
  {
    var share = InvoiceShare()
    share.facts = invoice.facts
    if try await hasReusedNumber(invoice, arrival) {
      guard !invoice.isNew(to: arrival.packet.channel) else { return nil }
      // The newest share counts, whether it was delivered or not.
      share.again = try await ledger.shares(share, over: arrival.packet.channel)
      if let failed = try await sent(share, to: arrival) { return failed }
      share.again -= min(1, share.again)
    }
    return try await sent(share, to: arrival)
  }

  /// Whether the ledger tells an invoice's shares from those of an annulled one with its number.
  private func hasReusedNumber(_ invoice: InvoiceState, _ arrival: Arrival) async throws -> Bool {
    guard invoice.head.after > 0, try await ledger.standing().settings.has(.groundConditions) else {
      return false
    }
    return try await ledger.existingTerms(arrival.packet.channel)
      .needsApplication(for: arrival.wayBack.recipient, region: invoice.facts.region)
  }

  private func sent(_ share: InvoiceShare, to arrival: Arrival) async throws -> RelaySentMessage? {
    var packet = RemoteLedger.packet(share)
    packet.sourceChain = arrival.packet.destinationChain
    packet.destinationChain = arrival.packet.sourceChain
    guard let record = RelayContract.origin(named: packet) else {
      throw RecordWait(ApplicationCause.malformed, invoice: share.facts.asset.key)
    }
    return try await ledger.message(RelaySentMessage.self, of: record).message
  }

  private func share(_ invoice: InvoiceState, with arrival: Arrival) async throws {
    let sent = try await sentShare(of: invoice, to: arrival)
    if sent?.status == .delivered { return }
    if sent?.status != .underWay {
      var way = arrival.wayBack
      way.policy = arrival.asset.key
      let sharing: InvoiceSharing = try await hasReusedNumber(invoice, arrival) ? .fileAgain : .file
      do {
        try await session.share([invoice.asset], sharing, over: way, by: nil) {
          try await session.submit($1.get())
        }
      } catch let fault as LedgerClientFault where fault.refusalCode == "message.no_ground" {
        try? await session.tell(ApplicationCause.notReleased, to: arrival)
        throw fault
      }
      try await session.tellExchange(of: invoice.asset, over: arrival.wayBack)
    }
    if let sent, sent.status == .undelivered, sent.failure != .timedOut {
      throw LedgerClientFault(
        ApplicationCause.undelivered, "packet", "\(sent.channel):\(sent.sequence)")
    }
    throw RecordWait(ApplicationCause.waiting, invoice: invoice.asset.key)
  }
}

extension RemoteLedger {
  /// Refuses unless a provider of this chain verified the applicant for this application.
  /// - Parameters:
  ///   - time: When the packet was sent. The check's age is judged then, however late it is read.
  ///   - chain: The chain on which the check must have been made; `nil` for any.
  package func verifyCheck(
    of summary: ApplicationSummary, sentAtMs time: UInt64, madeOn chain: [UInt8]? = nil
  ) async throws {
    guard let check = summary.check else {
      throw LedgerClientFault(ApplicationCause.noCheck, "check", "none")
    }
    do throws(LedgerClientFault) {
      try await verify(check, of: summary.digest, by: summary.identityNumber, madeOn: chain)
    } catch {
      guard case .refused(let code, let field, _, _) = error else { throw error }
      throw LedgerClientFault(ApplicationCause.noCheck, field, code)
    }
    let made = check.outcome.timeMs
    let isEarly = made > time && made - time > RelayContract.Limit.clockDriftMs
    guard !isEarly, time - min(time, made) <= InvoiceRelease.checkLifeMs else {
      throw LedgerClientFault(ApplicationCause.noCheck, "check.outcome.timeMs", "\(made)")
    }
  }
}

extension InvoiceState {
  /// Whether the pooled fund paid a part by a settlement of which the province would not learn:
  /// neither the invoice nor the application names it, and a copy does not show the upload.
  fileprivate func hidesSettlement(from summary: ApplicationSummary) -> Bool {
    upload.pooledFen > 0 && facts.settled.id != upload.id && !summary.names(upload)
  }
}

extension ApplicationSummary {
  func names(_ upload: InvoiceUpload) -> Bool {
    settlements.contains { $0.hasSuffix(":\(upload.id)") }
  }
}

extension RecordSubjects {
  /// Whether the record's person has this identity number, under any of the chain's index keys.
  package func names(_ identityNumber: String, under indexes: [BlindIndex]) -> Bool {
    let tags = indexes.map { $0.person(identityNumber).bytes }
    return subjects.contains { $0.part == .person && tags.contains($0.tag.octets) }
  }
}
