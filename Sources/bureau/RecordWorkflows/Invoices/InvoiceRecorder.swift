internal import BuiltinContracts
internal import ChainWorkflows
internal import Cryptography
package import Documents
package import LedgerClient
internal import LedgerModel
internal import LightVerifier
internal import Wire
internal import Wording

/// Seals what was read and submits it in batches.
package struct InvoiceRecorder: Sendable {
  /// What is submitted when.
  enum Round: CaseIterable {
    case blue, red, furtherFiles
  }

  /// What became of files, and those whose round comes later.
  struct Done {
    var rows: [ImportRow] = []
    var later: [OriginalFile] = []
  }

  /// An invoice that is ready to be submitted. A class, because it is large to copy.
  final class Sealed: Sendable {
    let reading: Inbox.Reading
    let invoice: Invoice
    let call: PreparedCall

    init(reading: Inbox.Reading, invoice: Invoice, call: PreparedCall) {
      (self.reading, self.invoice, self.call) = (reading, invoice, call)
    }
  }

  /// A file, sealed if it is an invoice of this round.
  enum Item: Sendable {
    case sealed(Sealed)
    case other(Inbox.Reading)
  }

  /// Records that are opened, or get a further file, under one signature.
  private static let openedCount = 64
  /// Fills the lanes of hashes twice, and fits the processor's cache.
  private static let sealedTogether: Int = 16
  /// With the one that is submitted. With two, the cores would idle at the end of each.
  private static let portionsInMemory = 3

  let ledger: RemoteLedger
  let identity: Identity
  let owner: Member
  /// Who records, at the member.
  let person: String
  /// Says whom invoices concern; `nil` for a member without the chain's index key.
  package let index: BlindIndex?
  let parser: InvoiceParser
  let signers: InvoiceSigners
  /// Milliseconds since 1970.
  let nowMs: @Sendable () -> UInt64

  /// - Parameter owner: Of the invoices; without it the member who records them.
  package init(
    _ ledger: RemoteLedger, as identity: Identity, owner: String?, person: String,
    parser: InvoiceParser, signers: InvoiceSigners, nowMs: @escaping @Sendable () -> UInt64
  ) async throws(LedgerClientFault) {
    (self.ledger, self.identity, self.parser, self.signers) = (ledger, identity, parser, signers)
    (self.person, self.nowMs) = (person, nowMs)
    self.owner = try await ledger.member(owner ?? identity.member)
    index = try await ledger.newestIndex(for: identity)
  }

  /// Records files in three rounds: what is left over in one comes in the next.
  /// - Parameter report: Told what became of each portion.
  package func record(_ files: [OriginalFile], report: ([ImportRow]) -> Void) async throws {
    let inbox = Inbox(parser: parser)
    var left = files
    for round in Round.allCases {
      var later: [OriginalFile] = []
      var portions = left.portions[...]
      // The next files are read and sealed while the nodes work, one portion after the other.
      var ahead: [Task<[Item], any Error>] = []
      defer { for task in ahead { task.cancel() } }
      while !portions.isEmpty || !ahead.isEmpty {
        while ahead.count < Self.portionsInMemory, let portion = portions.popFirst() {
          ahead.append(
            Task { [before = ahead.last] in
              _ = try await before?.value
              try Task.checkCancellation()
              return try await seal(inbox.read(portion), in: round)
            })
        }
        let done = try await record(ahead.removeFirst().value, in: round)
        report(done.rows)
        later += done.later
      }
      left = later
    }
  }

  /// Does on all cores what needs no node.
  func seal(_ readings: [Inbox.Reading], in round: Round) async throws -> [Item] {
    let starts = Array(stride(from: 0, to: readings.count, by: Self.sealedTogether))
    let groups = try await starts.mapOnAllCores {
      try seal(group: readings[$0...].prefix(Self.sealedTogether), in: round)
    }
    return Array(groups.joined())
  }

  private func seal(group: ArraySlice<Inbox.Reading>, in round: Round) throws -> [Item] {
    func invoice(of reading: Inbox.Reading) -> Invoice? {
      guard case .success(.invoice(let invoice, _)) = reading.content,
        round == (invoice.isRed ? .red : .blue), reading.bytes.count <= SealedContent.bytesMax
      else { return nil }
      return invoice
    }
    let due = group.compactMap { reading in
      invoice(of: reading).map { ($0, reading.bytes, signers.judge($0, readBy: parser)) }
    }
    var calls = try ledger.prepare(due, owner: owner, index: index, by: identity)[...]
    return group.map { reading in
      guard let invoice = invoice(of: reading) else { return .other(reading) }
      return .sealed(Sealed(reading: reading, invoice: invoice, call: calls.removeFirst()))
    }
  }

  /// Submits a portion of the inbox, whose bounds are well below what a node takes at once.
  func record(_ items: [Item], in round: Round) async throws -> Done {
    var done = Done()
    var batch: [Sealed] = []
    var additions: [Addition] = []
    for case .sealed(let sealed) in items { batch.append(sealed) }
    for case .other(let reading) in items {
      switch reading.content {
      case .failure(let fault):
        done.rows.append(ImportRow(reading.file, fault))
      case .success(let content) where reading.bytes.count > SealedContent.bytesMax:
        done.rows.append(tooLarge(reading, content.reference))
      case .success(let content) where round == .furtherFiles:
        switch try await add(reading, content) {
        case .done(let row): done.rows.append(row)
        case .prepared(let addition): additions.append(addition)
        }
      case .success:
        done.later.append(reading.file)
      }
    }
    if !batch.isEmpty { try await submit(batch, &done) }
    for start in stride(from: 0, to: additions.count, by: Self.openedCount) {
      done.rows += try await submit(Array(additions[start...].prefix(Self.openedCount)), .filed)
    }
    return done
  }

  /// Records invoices; one that is there with another file is for the last round.
  private func submit(_ batch: [Sealed], _ done: inout Done) async throws {
    let completed = try await complete(batch)
    let calls = completed.puts + completed.forms
    let links =
      ledger.mayHaveUnreserved ? try await ledger.settlementLinks(of: batch.map(\.invoice)) : []
    let funds = try await ledger.statingFunds(
      of: batch.filter { $0.invoice.otherFundsFen > 0 }.map(\.invoice))
    let receipts = try await ledger.submit(
      calls.map(\.call) + funds + links, attachments: calls.flatMap(\.attachments),
      ofRecords: batch.count, by: identity)
    guard let receipts else {
      for half in batch.halves { try await submit(half, &done) }
      return
    }
    var outcomes = zip(batch, receipts).map { ($0, ReceiptOutcome($1)) }
    for place in outcomes.indices where outcomes[place].1.code == "invoice.red_payer_differs" {
      if let outcome = try await resubmitIfSamePayer(batch[place]) { outcomes[place].1 = outcome }
    }
    for start in stride(from: 0, to: outcomes.count, by: Self.openedCount) {
      try await note(outcomes[start...].prefix(Self.openedCount), &done)
    }
    try await noteDifferences(of: outcomes.filter(\.1.done).map(\.0), &done)
    let recorded = outcomes.indices.filter { outcomes[$0].1.done && !outcomes[$0].1.already }
    try await finish(batch, completed, recorded: recorded, &done)
  }

  /// Notes where invoices differ from the settlements whose numbers they state.
  private func noteDifferences(of batch: [Sealed], _ done: inout Done) async throws {
    let stating = batch.compactMap { sealed -> AssetID? in
      let facts = ledger.facts(of: sealed.invoice)
      return facts.settled.id.isEmpty ? nil : facts.asset
    }
    // A member may record invoices that it may not ask for.
    guard !stating.isEmpty,
      let values = try await unlessRefused({
        try await ledger.allValues(of: stating)
      })
    else { return }
    for case let value? in values {
      guard let state = try? InvoiceState(strict: value.value, limit: Limits.valueBytes),
        state.hasLink, let difference = state.link.words(state.asset.key)
      else { continue }
      let name = "\(state.facts.code) \(state.facts.number)"
      for index in done.rows.indices where done.rows[index].invoice == name {
        done.rows[index].notes.append("\(ImportRow.differs)\(difference)")
      }
    }
  }

  private func note(_ outcomes: ArraySlice<(Sealed, ReceiptOutcome)>, _ done: inout Done)
    async throws
  {
    let use = try await open(outcomes.filter { $1.code == "record.conflict" }.map(\.0.invoice))
    for (sealed, var outcome) in outcomes {
      let (reading, invoice) = (sealed.reading, sealed.invoice)
      if outcome.code == "record.conflict" {
        switch try await standing(of: reading, invoice, under: use) {
        case .same: (outcome.done, outcome.already) = (true, true)
        case .otherFile:
          done.later.append(reading.file)
          continue
        case .other: break
        }
      }
      done.rows.append(row(reading.file, invoice, outcome, .recorded))
    }
  }

  /// How a file compares with the one that the ledger has of its invoice.
  private enum Standing {
    /// The same bytes, recorded by another member.
    case same
    /// The same data in another file, such as an OFD document or an accounting form.
    case otherFile
    /// Other data, or a file that this member may not read.
    case other
  }

  /// Opens invoices that are on the ledger, to compare their files.
  /// - Returns: `nil` if this member may read none of them.
  private func open(_ invoices: [Invoice]) async throws -> AssetID? {
    guard !invoices.isEmpty else { return nil }
    return try await unlessRefused {
      try await ledger.open(
        invoices.map { InvoiceContract.asset(code: $0.code, number: $0.number) },
        because: AuthorisationReason("invoice import", by: person), by: identity)
    }
  }

  private func standing(
    of reading: Inbox.Reading, _ invoice: Invoice, under use: AssetID?
  ) async throws -> Standing {
    let facts = ledger.facts(of: invoice)
    guard let use,
      let original = try await unlessRefused({
        try await ledger.read(
          code: invoice.code, number: invoice.number, under: use, by: identity, timeMs: nowMs())
      }),
      original.state.facts(completedBy: facts).isSame(as: facts)
    else { return .other }
    if original.file == reading.bytes { return .same }
    return switch await onThread({ try? parser.read(original.file) }) {
    case .invoice(let other, _): invoice.isSame(as: other) ? .otherFile : .other
    case .named: .otherFile
    case nil: .other
    }
  }

  /// A further file that is ready to be submitted.
  private struct Addition {
    let file: OriginalFile
    let content: InvoiceFile
    let call: PreparedCall
  }

  private enum Further {
    case done(ImportRow)
    case prepared(Addition)
  }

  /// Adds a file to its invoice, which must be on the ledger and agree with it.
  private func add(_ reading: Inbox.Reading, _ content: InvoiceFile) async throws -> Further {
    let name = content.reference
    let (state, answer) = try await ledger.invoice(code: name.code, number: name.number)
    guard let state else { return .done(try await recordAlone(reading, content)) }
    if case .named(let named) = content,
      let difference = difference(of: named, from: state.facts, answer.fact?.subjects)
    {
      return .done(
        ImportRow(
          reading.file, name,
          .init(
            code: "invoice.print_differs", place: named.form, value: difference,
            remedy: "check whether it is genuine: compare it with 'invoice show', and ask the "
              + "issuer for the original")))
    }
    try await identity.requireAllKeys()
    if try ledger.isMainFile(reading.bytes, of: state, by: identity) {
      return .done(ImportRow(reading.file, .known, name))
    }
    let call = try ledger.prepareFurtherFile(
      reading.bytes, of: state, owner: try await ledger.member(state.head.owner), by: identity)
    return .prepared(Addition(file: reading.file, content: content, call: call))
  }

  /// Records an invoice that only a further file tells of, if that has enough.
  private func recordAlone(
    _ reading: Inbox.Reading, _ content: InvoiceFile
  ) async throws -> ImportRow {
    guard case .named(let named) = content else { return ImportRow(reading.file, .refused) }
    guard let invoice = named.bareInvoice else {
      return ImportRow(
        reading.file, named.reference,
        .init(
          code: "invoice.incomplete", place: named.form,
          value: "it lacks \(named.missing.joined(separator: ", "))",
          remedy: "record the invoice's XML or OFD first, then import this file again"))
    }
    let call = try ledger.prepare(
      invoice, file: reading.bytes, owner: owner, index: index, signed: .notSigned, by: identity)
    let addition = Addition(file: reading.file, content: content, call: call)
    var row = try await submit([addition], .recorded)[0]
    let funds = try await ledger.statingFunds(of: [invoice])
    if !funds.isEmpty { _ = try await ledger.submit(funds, by: identity) }
    row.notes = invoice.notes.map(\.description)
    row.notes.append("\(named.form): recorded without \(named.missing.joined(separator: ", "))")
    return row
  }

  private func submit(
    _ additions: [Addition], _ done: ImportRow.Outcome
  ) async throws -> [ImportRow] {
    let receipts = try await ledger.submitInParts(
      additions.map(\.call.call), attachments: additions.flatMap(\.call.attachments), by: identity)
    return zip(additions, receipts).map { addition, receipt in
      switch addition.content {
      case .invoice(let invoice, _):
        return row(addition.file, invoice, ReceiptOutcome(receipt), done)
      case .named(let named):
        var row = row(addition.file, nil, ReceiptOutcome(receipt), done)
        row.invoice = "\(named.reference.code) \(named.reference.number)"
        row.yuan = named.totalAmount.map { "\($0)" }
        row.issueDate = named.issueDate.map { "\($0)" }
        row.notes += named.omissions.map(\.description)
        return row
      }
    }
  }

  /// Where a print and the ledger differ, in words; `nil` if nowhere.
  private func difference(
    of print: NamedInvoice, from facts: InvoiceFacts, _ subjects: RecordSubjects?
  ) -> Words? {
    let amount = Fen(rawValue: facts.amountFen)
    if let total = print.totalAmount, total != amount {
      return "its total is \(total) yuan, on the ledger \(amount)"
    }
    if let date = print.issueDate?.number, date != facts.issueDate {
      return "its date is \(date), on the ledger \(facts.issueDate)"
    }
    // Only who has the index key under which it was recorded can compare a check code.
    guard let checkCode = print.checkCode, let index,
      let subjects, subjects.elements.first == index.generation
    else {
      return print.totalAmount != nil && print.issueDate != nil
        ? nil : "it has neither a check code nor date and total to compare"
    }
    let tag = index.elements(
      code: facts.code, number: facts.number, checkCode: checkCode, date: facts.issueDate,
      amountFen: facts.amountFen)
    return tag.bytes == subjects.elements.octets
      ? nil : "its check code differs from the ledger's"
  }

  private func row(
    _ file: OriginalFile, _ invoice: Invoice?, _ outcome: ReceiptOutcome, _ done: ImportRow.Outcome
  ) -> ImportRow {
    var row = ImportRow(
      file, outcome.already ? .known : outcome.done ? done : .refused, invoice?.reference)
    row.yuan = invoice.map { "\($0.totalAmount)" }
    row.issueDate = invoice.map { "\($0.issueDate)" }
    row.notes = invoice?.notes.map(\.description) ?? []
    if let note = invoice?.payer.identifier?.checkDigitNote { row.notes.append("\(note)") }
    if outcome.done { row.height = outcome.height } else { row.fault = FileFault(outcome) }
    return row
  }

  private func tooLarge(_ reading: Inbox.Reading, _ name: InvoiceReference) -> ImportRow {
    ImportRow(
      reading.file, name,
      .init(
        code: "invoice.file_too_large", place: "file",
        value: "\(reading.bytes.count) bytes, of which the ledger keeps \(SealedContent.bytesMax)",
        remedy: "record the invoice's XML alone"))
  }
}

extension InvoiceFacts {
  /// Whether both say the same of the invoice, whatever was found of their files' signatures.
  fileprivate func isSame(as other: InvoiceFacts) -> Bool {
    var copy = other
    copy.signed = signed
    return self == copy
  }
}
