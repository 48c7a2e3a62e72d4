internal import BuiltinContracts
internal import ChainWorkflows
internal import Clocks
internal import Cryptography
internal import Documents
internal import LedgerClient
internal import LedgerModel
internal import LightVerifier
internal import SwiftProtobuf
internal import Wire
internal import Wording

// An import's additions to its invoices from version 2 of the rules on: payers who are found by
// their accounts, the missing accounts, and the standard form of a file in a dialect.
extension InvoiceRecorder {
  /// The calls of a batch, and a note for each invoice whose payer needs a person.
  struct Completed {
    /// The call that records each invoice, in the batch's order.
    var puts: [PreparedCall]
    /// The calls that add standard forms. They go with the puts, so that no subscription shares an
    /// invoice without its form.
    var forms: [PreparedCall] = []
    /// The calls that match payers by phone once their invoices are recorded, by batch position.
    var matches: [Int: PreparedCall] = [:]
    var obstacles: [Int: Attribution.Obstacle] = [:]
    var indexes: [BlindIndex] = []
  }

  private var session: Session {
    var clock = ProgramClock.system
    clock.nowMs = nowMs
    return Session(ledger, as: identity, clock: clock)
  }

  func complete(_ batch: [Sealed]) async throws -> Completed {
    var completed = Completed(puts: batch.map(\.call))
    guard try await ledger.standing().settings.rulesVersion > 1 else { return completed }
    completed.forms = try await standardForms(of: batch)
    guard index != nil else { return completed }
    completed.indexes = try await ledger.blindIndexes(for: identity)
    if completed.indexes.count > 1 {
      let formers = try await ledger.chooseIndexes(
        for: batch.map { ledger.unlinked($0.invoice, file: $0.reading.bytes) },
        among: completed.indexes)
      for case (let position, let index?) in formers.enumerated() {
        let payer = index.subjects(of: batch[position].invoice).subjects
        try completed.puts[position].name(payer: payer, isRed: false)
      }
    }
    let replacing = try await payers(replacingPrintoutsIn: batch, completed.indexes)
    for (position, payer) in replacing {
      try completed.puts[position].name(payer: payer, isRed: false)
    }
    let withoutCard = batch.indices.filter { replacing[$0] == nil }.compactMap { position in
      PersonClues(batch[position].invoice).flatMap {
        $0.hasCardNumber ? nil : (position: position, clues: $0)
      }
    }
    let matches = try await session.persons(
      of: withoutCard.map(\.clues), completed.indexes,
      because: AuthorisationReason("invoice import", by: person))
    for ((position, _), match) in zip(withoutCard, matches) {
      let invoice = batch[position].invoice
      if let blue = invoice.related {
        // The contract gives a red invoice without subjects those of its blue one.
        let isFound = if case .byInsuredCode = match { true } else { false }
        let wasMatched = isFound ? false : try await isMatched(blue)
        // A release may have recorded the blue one under a text that identifies nobody.
        if isFound || wasMatched || invoice.payer.identifier == nil {
          try completed.puts[position].name(payer: [], isRed: true)
        }
        continue
      }
      switch match {
      case .byNumber, .none(.noNumber): break
      case .byInsuredCode(let tag):
        try completed.puts[position].name(payer: RecordSubjects(tag).subjects, isRed: false)
      case .byPhone(let tag):
        var subjects = index?.subjects(of: invoice) ?? RecordSubjects()
        subjects.subjects = RecordSubjects(tag).subjects
        completed.matches[position] = session.prepare(
          InvoiceMethods.matchPayer.name, invoice.asset, subjects)
        completed.obstacles[position] = .unconfirmed
      case .none(let obstacle): completed.obstacles[position] = obstacle
      }
    }
    return completed
  }

  /// The payers of the e-invoices that replace typed printouts, by position in the batch. The
  /// contract can compare them only under the printout's index key. A file without an identity card
  /// keeps the typed person, if it has the typed total and day (I40).
  private func payers(replacingPrintoutsIn batch: [Sealed], _ indexes: [BlindIndex]) async throws
    -> [Int: [RecordSubject]]
  {
    func lacksCard(_ position: Int) -> Bool {
      PersonClues(batch[position].invoice)?.hasCardNumber == false
    }
    let positions = batch.indices.filter {
      !batch[$0].invoice.isRed && (indexes.count > 1 || lacksCard($0))
    }
    guard !positions.isEmpty else { return [:] }
    let values = try await ledger.permittedValues(of: positions.map { batch[$0].invoice.asset })
    var payers: [Int: [RecordSubject]] = [:]
    for case (let position, let value?) in zip(positions, values) {
      guard let typed = InvoiceState(stored: value.value), typed.hasTyped, typed.counts else {
        continue
      }
      let file = batch[position].invoice
      let keepsPerson =
        lacksCard(position) && typed.facts.amountFen == file.totalAmount.rawValue
        && typed.facts.issueDate == file.issueDate.number
      let subjects = keepsPerson ? value.subjects : value.index(among: indexes)?.subjects(of: file)
      payers[position] = subjects?.subjects
    }
    return payers
  }

  /// A blue invoice may be linked to another tag than its file gives. So a red invoice that is
  /// refused as another payer's is compared with that file, and sent again without subjects (I5).
  /// - Returns: `nil` if the file names another payer, or this member may not read it.
  func resubmitIfSamePayer(_ red: Sealed) async throws -> ReceiptOutcome? {
    guard let index, let name = red.invoice.related,
      let use = try await unlessRefused({
        try await ledger.open(
          [InvoiceContract.asset(code: name.code, number: name.number)],
          because: AuthorisationReason("invoice import", by: person), by: identity)
      }),
      let original = try await unlessRefused({
        try await ledger.read(
          code: name.code, number: name.number, under: use, by: identity, timeMs: nowMs())
      }),
      case .invoice(let blue, _) = await onThread({ try? parser.read(original.file) }),
      index.payer(of: blue) == index.payer(of: red.invoice)
    else { return nil }
    var put = red.call
    try put.name(payer: [], isRed: true)
    var calls = [put]
    if try await ledger.standing().settings.rulesVersion > 1 {
      calls += try await standardForms(of: [red])
    }
    let receipts = try await ledger.submit(
      calls.map(\.call), attachments: calls.flatMap(\.attachments), by: identity)
    return receipts.first.map { ReceiptOutcome($0) }
  }

  /// Matches payers and opens accounts for the invoices that were recorded.
  func finish(_ batch: [Sealed], _ completed: Completed, recorded: [Int], _ done: inout Done)
    async throws
  {
    guard !completed.indexes.isEmpty else { return }
    let accounts = try await session.accountOpenings(
      for: recorded.compactMap { PersonClues(batch[$0].invoice) }, completed.indexes)
    _ = try await session.refusals(of: recorded.compactMap { completed.matches[$0] } + accounts)
    for position in recorded {
      guard let obstacle = completed.obstacles[position] else { continue }
      let name = "\(batch[position].invoice.code) \(batch[position].invoice.number)"
      for row in done.rows.indices where done.rows[row].invoice == name {
        done.rows[row].notes.append("\(obstacle.words(for: InvoiceContract.name))")
      }
    }
  }

  /// A form is added only to the file that it was made of: a new invoice, or one with this file.
  private func standardForms(of batch: [Sealed]) async throws -> [PreparedCall] {
    var names: Set<AssetID> = []
    let inDialect = batch.filter { names.insert($0.invoice.asset).inserted }
      .filter { !$0.invoice.isOfNationalDialect }
    // A member may record invoices that it may not ask for.
    guard !inDialect.isEmpty,
      let known = try await unlessRefused({
        try await ledger.messages(InvoiceState.self, of: inDialect.map(\.invoice.asset))
      })
    else { return [] }
    if known.contains(where: { $0 != nil }) { try await identity.requireAllKeys() }
    return try zip(inDialect, known).compactMap { sealed, state in
      if let state, !state.isAnnulled,
        try !ledger.isMainFile(sealed.reading.bytes, of: state, by: identity)
      {
        return nil
      }
      return try ledger.prepareStandardForm(of: sealed.invoice, owner: owner, by: identity)
    }
  }

  private func isMatched(_ blue: InvoiceReference) async throws -> Bool {
    let name = InvoiceContract.asset(code: blue.code, number: blue.number).key
    return try await ledger.value(of: InvoiceContract.match(name)).fact != nil
  }
}

extension Invoice {
  fileprivate var asset: AssetID { InvoiceContract.asset(code: code, number: number) }
}

extension PreparedCall {
  /// Replaces the payer in a call that records an invoice.
  fileprivate mutating func name(payer: [RecordSubject], isRed: Bool) throws {
    let arguments: [UInt8]
    if isRed {
      var put = try InvoicePutRed(serializedBytes: call.arguments)
      put.subjects.subjects = payer
      arguments = put.encoded
    } else {
      var put = try InvoicePutBlue(serializedBytes: call.arguments)
      put.subjects.subjects = payer
      arguments = put.encoded
    }
    self = PreparedCall(
      call: Transaction.Call(
        contract: call.contract, method: call.method, arguments: arguments,
        attachments: call.attachments), attachments: attachments)
  }
}
