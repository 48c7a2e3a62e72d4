package import BuiltinContracts
package import ChainWorkflows
internal import Clocks
internal import Cryptography
internal import Documents
package import LedgerClient
package import LedgerModel
internal import LightVerifier
internal import SwiftProtobuf
internal import Wire
package import Wording

// A paper invoice is entered by two people, and its number is given to one province (I37, I38).

/// The result of one person's entry of a paper invoice.
package enum PaperEntry: String, Encodable, Sendable {
  /// The invoice waits for a second person.
  case entered
  /// Both entries agree, and the invoice can be claimed.
  case recorded
  /// The invoice was recorded before.
  case known
}

/// The entry of one invoice of a table, or the reason why it was refused.
package struct PaperResult: Encodable, Sendable {
  package let invoice: String
  package var entry: PaperEntry?
  package var refusal: Words?
  /// The same refusal with its code, field and value.
  package var fault: LedgerClientFault?

  private enum CodingKeys: CodingKey { case invoice, entry, refusal }
}

extension Session {
  /// Makes one person's entry of each paper invoice. A refused invoice holds up no other.
  /// - Parameter scan: Reads an invoice's scan.
  package func enter(
    _ papers: [PaperInvoice], by person: String?, scan: (PaperInvoice) throws -> [UInt8]?
  )
    async throws -> [PaperResult]
  {
    guard !papers.isEmpty else { throw Objection("the table has no invoice: fill it in") }
    // Scans are read before any entry, and again for each: together they may not fit into memory.
    for paper in papers { _ = try scan(paper) }
    var results: [PaperResult] = []
    for var paper in papers {
      do {
        if let known = try await knownNumber(of: paper) {
          paper.facts.code = known.code
          paper.facts.number = known.number
        }
        results.append(
          PaperResult(
            invoice: paper.name, entry: try await enter(paper, scan: scan(paper), by: person)))
      } catch let fault as LedgerClientFault where fault.refusalCode != nil {
        results.append(PaperResult(invoice: paper.name, refusal: "\("\(fault)")", fault: fault))
      }
    }
    return results
  }

  /// The cut of an invoice's number under which it is recorded, or else entered by another member.
  private func knownNumber(of paper: PaperInvoice) async throws -> PaperNumber? {
    let numbers = paper.numbers
    guard numbers.count > 1, try await ledger.standing().settings.has(.benefits) else { return nil }
    try await requireKeeper()
    let invoices = try await ledger.messages(
      InvoiceState.self, of: numbers.map { InvoiceContract.asset(code: $0.code, number: $0.number) }
    )
    if let position = invoices.firstIndex(where: { $0?.isAnnulled == false }) {
      return numbers[position]
    }
    let entries = try await ledger.messages(
      InvoicePaperState.self, of: numbers.map { InvoiceContract.paper($0.name) })
    let position = numbers.indices.first { position in
      guard invoices[position] == nil, let entry = entries[position] else { return false }
      return position == 0 || entry.member != identity.member
    }
    return position.map { numbers[$0] }
  }

  /// Makes the first entry, or else the second. Nobody is shown the other's. Repeating is safe.
  func enter(_ paper: PaperInvoice, scan: [UInt8]?, by person: String?) async throws -> PaperEntry {
    try await ledger.require(.benefits)
    try await requireKeeper()
    let asset = paper.facts.asset
    var file = paper.file
    _ = try InvoiceParser().parse(file)
    if let known = try await ledger.value(of: asset).fact,
      let invoice = InvoiceState(stored: known.value),
      invoice.hasTyped, !invoice.isAnnulled
    {
      let files = [paper, paper.plain].lazy.flatMap(\.spellings).map(\.file)
      try await check(typedOneOf: files, of: asset)
      return .known
    }
    let index = try await ledger.blindIndex(for: identity)
    var put = InvoicePutPaper()
    put.facts = paper.facts
    put.operator = person ?? ""
    let state = InvoiceState.with { $0.facts = paper.facts }
    put.subjects = try await ledger.subjects(
      of: UnlinkedRecord(paper.name, state, of: paper.person, file: file), by: identity)
    put.subjects.elements = index.paper(file).bytes.data
    let first = try await ledger.message(
      InvoicePaperState.self, of: InvoiceContract.paper(paper.name)
    ).message
    guard let first, !first.member.isEmpty, first.member != identity.member else {
      if first?.member == identity.member { try await checkIsNoSecond(person, of: paper.name) }
      try await submit(
        InvoiceMethods.enterPaper {
          $0.name = paper.name
          $0.digest = put.digest(ledger.suite).data
          $0.operator = put.operator
        })
      return .entered
    }
    for spelling in paper.spellings {
      var respelt = put
      respelt.facts = spelling.facts
      respelt.subjects.elements = index.paper(spelling.file).bytes.data
      guard respelt.digest(ledger.suite) == first.digest.octets else { continue }
      put = respelt
      file = spelling.file
      break
    }
    let owner = try await ledger.member(first.member)
    let contents =
      [(SealedContent.invoiceFile, file)] + (scan.map { [(SealedContent.furtherFile, $0)] } ?? [])
    let sealed = try contents.map { schema, bytes in
      try SealedContent(
        sealing: bytes, schema: schema, of: asset, chainID: ledger.genesis.lineageID, by: identity,
        suite: ledger.suite)
    }
    put.contents = try sealed.map { try $0.wire(owner: owner, suite: ledger.suite) }
    let call = Transaction.Call(
      contract: InvoiceContract.name, method: "putPaper", arguments: put.encoded,
      attachments: sealed.map(\.attachmentDigest))
    try await submit(Plan(PreparedCall(call: call, attachments: sealed.map(\.attachment))))
    return .recorded
  }

  /// Refuses a colleague at the position that made the first entry, who would only replace it. On a
  /// later day the colleague may, since a mistyped entry would otherwise wait for its author.
  private func checkIsNoSecond(_ person: String?, of name: String) async throws {
    let events = try await ledger.trail(of: InvoiceContract.paper(name)).fact?.events ?? []
    guard let person, let event = events.last(where: { $0.operation == "enterPaper" }),
      let first = InvoiceEnterPaper(stored: event.details)?.operator, !first.isEmpty,
      first.lowercased() != person.lowercased(), CalendarDate(atMs: event.timeMs) == today
    else { return }
    let organisation = try await member().organisation
    let others = try await ledger.members().filter {
      $0.organisation == organisation && $0.id != identity.member && $0.isKeeper
        && $0.roles.contains(AccountContract.handler)
    }
    throw LedgerClientFault.refused(
      code: "record.same_member", field: "member",
      value: others.map(\.id).sorted().joined(separator: " "),
      remedy: "a colleague made the first entry as this member: the second entry needs another "
        + "member with the role handler, such as the named ones")
  }

  /// Refuses a file that is not the one which both people typed.
  package func check(typed file: [UInt8], of invoice: AssetID) async throws {
    try await check(typedOneOf: [file], of: invoice)
  }

  private func check(typedOneOf files: some Sequence<[UInt8]>, of invoice: AssetID) async throws {
    guard let value = try await ledger.value(of: invoice).fact, let subjects = value.subjects else {
      return
    }
    let indexes = try await ledger.blindIndexes(for: identity)
    for file in files
    where indexes.contains(where: { $0.paper(file).bytes == subjects.elements.octets }) { return }
    throw LedgerClientFault.refused(
      code: InvoiceContract.paperDiffers.name, field: "invoice", value: invoice.key,
      remedy: "it is recorded with other values: if those are wrong, a joint decision annuls it")
  }

  /// The packets that reserve the numbers of typed invoices; none while an answer is awaited.
  /// - Parameter insists: Asks again also after a refusal that is not the hub's own.
  /// - Returns: `nil` if no invoice waits for its number.
  package func reservations(ofPapers invoices: [InvoiceState], over ways: [Crossing], insists: Bool)
    async throws -> [Plan]?
  {
    guard invoices.contains(where: \.hasTyped) else { return nil }
    let registers = try await ledger.standing().registers
    let waiting = invoices.filter(registers.awaitsNumber).map(\.asset.key)
    guard !waiting.isEmpty else { return nil }
    var plans: [Plan] = []
    let entries = try await ledger.messages(
      InvoicePaperState.self, of: waiting.map(InvoiceContract.paper))
    for (name, entry) in zip(waiting, entries) {
      guard let entry, !entry.hasPassage, let reserver = registers.reserver(ofPaper: name) else {
        continue
      }
      let lastingRefusals = [
        InvoiceContract.notPaper, InvoiceContract.paperTaken, FundContract.notCompared,
      ]
      if lastingRefusals.map(\.name).contains(entry.refusal), !insists {
        throw LedgerClientFault.foreseen(entry.refusal, "invoice", name)
      }
      var body = InvoicePaperReservation()
      body.name = name
      body.origin = reserver.chain.data
      body.round = entry.round + 1
      if !entry.refusal.isEmpty, !insists, try await isJustRefused(name) {
        throw try await olderOrigin(of: name, after: entry)
          ?? LedgerClientFault(InvoiceContract.paperWaits, name, entry.refusal)
      }
      let type = InvoiceContract.paperType
      guard let way = try await way(to: reserver.neighbour, among: ways, carrying: type) else {
        throw try await noWay(ofPaper: name)
      }
      plans.append(try await packet(type, body, over: way))
    }
    return plans
  }

  /// The refusal for a paper whose reservation met a chain or channel that does not know its type.
  package func olderOrigin(of paper: String, after entry: InvoicePaperState) async throws
    -> LedgerClientFault?
  {
    let unknownType = ["packet.\(RelayFailure.messageType)", "relay.message_type"]
    guard unknownType.contains(entry.refusal) else { return nil }
    return try await refusal(.older, byOriginOf: paper)
  }

  /// A packet that failed on its way is sent again after this time.
  private static let paperPauseMs: UInt64 = 5_000

  private func isJustRefused(_ name: String) async throws -> Bool {
    let last = try await ledger.trail(of: InvoiceContract.paper(name), most: 1).fact?.events.last
    return clock.nowMs() < (last?.timeMs ?? 0) + Self.paperPauseMs
  }

  /// The first of the ways whose channel leads to a chain and carries a type of message.
  func way(to chain: [UInt8], among ways: [Crossing], carrying type: String) async throws
    -> Crossing?
  {
    for way in ways {
      guard let terms = try await ledger.terms(way.channel).terms,
        terms.remoteChain.octets == chain,
        terms.messageTypes.contains(type)
      else { continue }
      return way
    }
    return nil
  }

  /// The refusal for a paper whose number's chain no channel reaches.
  func noWay(ofPaper name: String) async throws -> LedgerClientFault {
    if let refusal = try await refusal(.unreported, byOriginOf: name) { return refusal }
    return .refused(
      code: InvoiceContract.paperWaits.name, field: "invoice", value: name,
      remedy: "no channel with the type invoice.reserve or bill.report leads to the chain of its "
        + "number: add the type and the partner, or name --channel and --to")
  }
}
