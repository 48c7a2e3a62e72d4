package import BuiltinContracts
package import ChainWorkflows
internal import ClaimWorkflows
internal import Cryptography
package import Documents
internal import Foundation
internal import LedgerClient
package import LedgerModel
internal import LightVerifier
internal import RecordWorkflows
internal import SwiftProtobuf
internal import Wire
internal import Wording

/// A batch as a reviewer sees it: the table that the bank's file is made of, checked against the
/// payments and their claims.
package struct BatchReview: Sendable {
  /// Why a payment needs a second look.
  package enum Mark: String, Sendable {
    case unconfirmed, sharedAccount, overridden, suspended, outOfRange, overclaimed
    case changedPayee, otherHolder, uncomparedHolder, dueLess, confirmedByMaker
    case formerPayee, bouncedPayee, otherBank, unadjusted
  }

  package struct Line: Sendable {
    package let payee: Payee
    package let marks: [Mark]
  }

  package let name: String
  package let state: FundState
  /// The payments that are not stopped, the marked ones first.
  package let lines: [Line]
  /// Claims that somebody reviewed without a staff number: only the keys are known to differ.
  package let unnumbered: Int
  /// The claims of `lines`.
  let claims: [ProvenValue]
  let overpayments: Overpayments
}

extension Session {
  /// Unmarked payments that a review shows; `fund show` has all.
  private static let linesShown: Int = 20

  /// Takes one of the three reviews of a batch (初审, 复审, 复核), for the version that it shows.
  /// - Throws: If the table differs from the ledger. Nothing overrides that.
  package func review(batch name: String, step: String, _ decision: Decision) async throws -> Plan {
    let asset = Funds.asset(name)
    var batch = try await ledger.existing(FundState.self, asset)
    let isDue = Funds.contract.method(step)?.transition?.from.contains(batch.statusName) ?? false
    let isReviewer = try await member().roles.contains(AccountContract.reviewer)
    // The contract refuses these, so nothing is opened for them.
    guard isDue, isReviewer, !batch.head.hands.contains(identity.member) else {
      return self.step(step, with: asset, batch.head, decision)
    }
    if step == "approve" { try await requireUpgraded(toPay: name) }
    try requireVersion(for: step, with: asset, decision)
    var decision = decision
    if step == "approve" {
      decision = try await heedingSilence(decision, of: name, batch)
      try await EarlierApprovals(inBatch: name, in: self)?.checkReview(by: decision.person)
    }
    var claims: [ProvenValue]?
    if batch.head.contents(readableBy: identity.member).isEmpty {
      guard batch.head.contents.isEmpty || !batch.custody.tied else {
        throw Objection(
          "record.not_reader: \(identity.member) cannot open the payee table of \(name): "
            + "\(batch.head.owner) must run 'fund add-reader', or return the batch")
      }
      let pays = try await !WholeBatch(name, on: ledger).ordered.isEmpty
      // Before the upgrade, a new batch might lack a table too, and none is paid.
      guard try await ledger.standing().settings.needsUpgrade || !pays else {
        throw Objection(
          "fund.no_table: \(name) has no payee table that \(identity.member) can check: end it "
            + "with 'fund revoke', and put its claims into a new batch")
      }
      show(batch, named: name)
    } else {
      let review = try await inspect(batch: name, for: "fund \(step)", by: decision.person)
      if step == "approve" {
        try await BackdatedClaims(among: review.claims, in: self).checkAmounts(by: decision.person)
        try await checkEntitlements(among: review.claims)
        try review.overpayments.check()
        try checkDate(
          batch.facts.day, paying: review.claims.compactMap { ClaimState(stored: $0.value)?.facts })
        // Only the index key shows whether a standing payee has changed.
        if review.lines.contains(where: { $0.payee.amount > .zero }) { try await requireKeeper() }
        try review.checkMarks()
      }
      batch = review.state
      claims = review.claims
      show(review)
    }
    var plan = self.step(step, with: asset, batch.head, decision)
    plan.warnings = try await budgetWarnings(of: batch, named: name, claims: claims)
    plan.warnings += dateWarnings(of: batch)
    return plan
  }

  /// Opens a batch's table, and compares it with the payments, their claims and their records.
  package func inspect(batch name: String, for purpose: String, by person: String?) async throws
    -> BatchReview
  {
    let batch = try await WholeBatch(name, on: ledger)
    let table = try await batch.table(for: purpose, by: person, in: self)
    let rows = try batch.rows(of: batch.payments, in: table).map { table.payees[$0] }
    guard rows.count == table.payees.count else {
      throw Objection(
        "fund.other_table: the sealed table has \(table.payees.count) rows for \(rows.count) "
          + "payments: return the batch")
    }
    let live: [(row: Payee, payment: (value: ProvenValue, state: FundPaymentState))] =
      zip(rows, batch.payments).filter { $1.state.status != .stopped }
    let names = live.flatMap(\.payment.state.facts.claims)
    let values = try await ledger.allValues(of: names.map(Claims.asset)).compactMap(\.self)
    var claims: [String: ClaimState] = [:]
    for value in values {
      claims[value.asset.key] = try ClaimState(strict: value.value, limit: Limits.valueBytes)
    }
    for (row, _) in live { try row.check(of: name, claims: claims, suite: ledger.suite) }
    if let claim = names.first(where: { claims[$0]?.hasPayeeOfOneAuthor == true }) {
      throw Objection(
        "fund.unconfirmed: \(claim) began as an application, and a member who changed it confirmed "
          + "its payee: have its payment stopped, use 'claim annulReview', and make the claim again"
      )
    }
    // The fund itself is the payee of incoming money, unless the claim names who repays it.
    let outward = live.filter { row, _ in row.amount > .zero || row.account != batch.state.account }
    let (paidToOthers, compared) = try await checkNames(
      of: outward.map(\.row), in: name, values, claims, for: purpose, by: person)

    // A member without the index key tells persons apart by their names.
    var holders: [String: Set<String>] = [:]
    for (row, payment) in outward {
      let tag = payment.value.subjects?.subjects.first?.tag.octets.hex ?? ""
      holders[row.account, default: []].insert(tag + payment.state.facts.institution + row.name)
    }
    let overclaimed = try await ledger.overclaimed(among: claims)
    let dueLess = try await dueLess(among: values)
    let paid = Set(live.filter { $0.row.amount > .zero }.flatMap(\.payment.state.facts.claims))
    let overpayments = try await Overpayments(
      among: claims.filter { paid.contains($0.key) }, by: person, in: self)
    let changed = try await ledger.withChangedPayee(among: claims)
      .union(withChangedAccount(outward.map { ($0, $1.value) }, claims))
    let outdated = try await outdatedPayees(among: outward.map { ($0, $1.value) })
    // An invoice's owner can shut the reviewers out, so the safeguard shows what they missed.
    let isStrict = try await ledger.standing().settings.safeguards.contains(.staff)
    let uncompared = Set(claims.filter { isStrict && !$1.facts.invoices.isEmpty }.keys)
      .subtracting(paidToOthers).subtracting(compared)
    let lines = live.map { row, payment in
      let state = payment.state
      let isOutward = holders[row.account] != nil
      let marks: KeyValuePairs<BatchReview.Mark, Bool> = [
        .unconfirmed: isOutward
          && state.facts.claims.contains { claims[$0]?.payee.confirmedBy.isEmpty ?? true },
        .confirmedByMaker: state.facts.claims.contains { claims[$0]?.isConfirmedByMaker == true },
        .sharedAccount: holders[row.account, default: []].count > 1,
        .overridden: !state.overrideBy.isEmpty || !state.overrideReviewer.isEmpty,
        .suspended: state.suspended, .outOfRange: state.outOfRange,
        .overclaimed: state.facts.claims.contains(where: overclaimed.contains),
        .dueLess: state.facts.claims.contains(where: dueLess.contains),
        .unadjusted: state.facts.claims.contains(where: overpayments.contains),
        .changedPayee: state.facts.claims.contains(where: changed.contains),
        .formerPayee: outdated[row.payment] == .formerPayee,
        .bouncedPayee: outdated[row.payment] == .bouncedPayee,
        .otherBank: outdated[row.payment] == .otherBank,
        .otherHolder: state.facts.claims.contains(where: paidToOthers.contains),
        .uncomparedHolder: isOutward && state.facts.claims.contains(where: uncompared.contains),
      ]
      return BatchReview.Line(payee: row, marks: marks.filter(\.value).map(\.key))
    }
    return BatchReview(
      name: name, state: batch.state, lines: lines.sorted { $0.marks.count > $1.marks.count },
      unnumbered: claims.values.count { $0.workers.contains { $0.reviews && $0.staff.isEmpty } },
      claims: values, overpayments: overpayments)
  }

  /// Compares each row's name with the invoices and settlements of its claims that the member can
  /// open. It may differ if the claim names a payee or applicant, or its second person a relation.
  /// - Returns: The claims that are paid to somebody else than their patient, and those for which
  ///   a file had the patient's whole name.
  private func checkNames(
    of rows: [Payee], in batch: String, _ values: [ProvenValue], _ claims: [String: ClaimState],
    for purpose: String, by person: String?
  ) async throws -> (paidToOthers: Set<String>, compared: Set<String>) {
    var paidToOthers = Set(values.filter { $0.subjects?.paysAnother == true }.map(\.asset.key))
    // Only a treatment has a patient: an allowance, for one, usually goes to the employer.
    paidToOthers = paidToOthers.filter { claims[$0]?.facts.records.isEmpty == false }
    let patientOnly = Set(values.filter { $0.subjects?.namesOnlyPatient == true }.map(\.asset.key))
    var compared: Set<String> = []
    var payees: [AssetID: (row: Payee, claim: String)] = [:]
    var records: [AssetID] = []
    for row in rows {
      for name in row.claims.map({ $0.inPlace(of: batch) }) where !paidToOthers.contains(name) {
        for record in claims[name]?.facts.records ?? []
        where payees.updateValue((row, name), forKey: record) == nil { records.append(record) }
      }
    }
    let readable = try await ledger.allValues(of: records).compactMap(\.self).filter {
      Records.head(of: $0.value)?.contents(readableBy: identity.member).isEmpty == false
    }.map(\.asset)
    for records in readable.chunks(of: AuthorisationContract.Limit.records) {
      let use = try await open(records, for: purpose, by: person)
      try await contents(of: records, under: use) { record, file in
        guard let holder = (try? FileReader().read(ByteSource(file)))?.content.personName,
          let (row, name) = payees[record]
        else { return }
        if !holder.contains(where: \.isMask) { compared.insert(name) }
        guard !holder.isSameName(as: row.name), paidToOthers.insert(name).inserted,
          patientOnly.contains(name),
          let claim = claims[name],
          try await ledger.relation(ofPayee: claim, named: name) == nil
        else { return }
        throw Objection(
          "fund.other_payee: \(row.payment) pays \(row.name), and \(record) is of \(holder): "
            + "return the batch, or have this payment stopped. To pay this holder, use 'claim "
            + "annulReview', make the claim again, and confirm its payee with --relation")
      }
    }
    return (paidToOthers, compared)
  }

  private func show(_ batch: FundState, named name: String) {
    notify(
      "\(name), version \(batch.head.version): \(batch.waiting.count) payments for "
        + "\(Fen(rawValue: batch.waiting.fen)) yuan, by \(batch.facts.bank)")
    notify(
      batch.account.isEmpty
        ? "the batch names no paying account" : "the paying account is \(batch.account)")
    if batch.facts.day.month == thisMonth.previous {
      notify(
        "the batch is dated \(batch.facts.date), so budgets and reports count it in that month")
    }
  }

  private func show(_ review: BatchReview) {
    show(review.state, named: review.name)
    let marked = review.lines.count { !$0.marks.isEmpty }
    for line in review.lines.prefix(marked + Self.linesShown) {
      let payee = line.payee
      let cells = [payee.payment, payee.name, payee.account, payee.routing, "\(payee.amount)"]
      let marks = line.marks.map { "  [\($0.words)]" }.joined()
      notify(Words(finished: cells.compactMap(\.self).joined(separator: "  ") + marks))
    }
    let unshown = review.lines.count - marked - Self.linesShown
    if unshown > 0 { notify("\(unshown) more confirmed payees: 'fund show' lists all") }
    showBanks(of: review.lines.dropFirst(marked + Self.linesShown).map(\.payee))
    if review.unnumbered > 0 {
      notify("\(review.unnumbered) claims were reviewed without a staff number")
    }
  }

  /// A claim commits to a name and an account. Only the reviewers see to which bank they go.
  private func showBanks(of payees: [Payee]) {
    let banks = Dictionary(grouping: payees, by: \.routing).compactMap { bank, payees in
      bank.map { (name: $0, count: payees.count, first: payees[0].payment) }
    }
    for bank in banks.sorted(by: { ($0.count, $0.name) < ($1.count, $1.name) }) {
      notify("\(bank.count) of them at \(bank.name), the first is \(bank.first)")
    }
  }
}

extension ClaimState {
  var isConfirmedByMaker: Bool {
    workers.contains { !$0.reviews && $0.member == payee.confirmedBy }
  }

  /// Whether one person may have applied with its payee, chosen what it pays, and confirmed that.
  fileprivate var hasPayeeOfOneAuthor: Bool {
    isConfirmedByMaker && !facts.application.isEmpty && facts.invoices.isEmpty
  }
}

extension Payee {
  /// The payee's bank and its city.
  fileprivate var routing: String? {
    let parts = [bank, city].compactMap(\.self)
    return parts.isEmpty ? nil : parts.joined(separator: " ")
  }
}

extension BatchReview.Mark {
  fileprivate var words: Words {
    switch self {
    case .unconfirmed: "payee not confirmed"
    case .confirmedByMaker: "payee confirmed by a maker of the claim"
    case .sharedAccount: "account of several persons"
    case .overridden: "suspension overridden"
    case .suspended: "payee suspended"
    case .outOfRange: "amount out of range"
    case .overclaimed: "settlements revoked or held back since the approval"
    case .dueLess: "due less by the patient's year"
    case .unadjusted: "a deduction may be missing: see 'claim debts'"
    case .changedPayee: "payee changed"
    case .formerPayee: "standing payee changed or ended since"
    case .bouncedPayee: "a payment to this standing payee came back"
    case .otherBank: "another bank than the standing payee's"
    case .otherHolder: "holder is not the patient"
    case .uncomparedHolder: "holder not compared with the invoice"
    }
  }
}

extension RecordSubjects {
  /// Whether a claim names another payee, or else applicant, than its patient.
  fileprivate var paysAnother: Bool {
    let tag = { (part: RecordSubject.Part) in subjects.first { $0.part == part }?.tag }
    guard let patient = tag(.person), let payee = tag(.payee) ?? tag(.applicant) else {
      return false
    }
    return patient != payee
  }
}

extension Outline {
  /// The fields of a sealed file. A payee table is read by the reader that makes the bank's
  /// file, and by no other.
  package init?(of file: [UInt8], in record: AssetID, reader: FileReader) {
    if record.namespace == Accounts.name, let profile = AccountProfile(files: [file]) {
      self = profile.outline
      return
    }
    if record.namespace == Statements.name, let list = AidList(content: file) {
      self = list.outline
      return
    }
    if record.namespace == Statements.name, let table = CaseTable(unchecked: file) {
      self = table.outline
      return
    }
    if record.namespace == Archives.name, let described = ArchivedFile(entry: file) {
      self = described.entry
      return
    }
    let outline =
      record.namespace == Funds.name
      ? try? PayeeTable(file).outline : try? reader.read(ByteSource(file)).content.outline
    // A voucher in an archive would pass for the form of an insured person, so forms come last.
    let form =
      outline == nil && record.namespace == Archives.name ? ArchiveForm(recorded: file) : nil
    guard let outline = outline ?? form?.outline else { return nil }
    self = outline
  }
}
