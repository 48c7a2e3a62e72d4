internal import BuiltinContracts
package import ChainWorkflows
internal import ClaimWorkflows
package import Documents
internal import LedgerClient
internal import LedgerModel
internal import RecordWorkflows
internal import Wording

// The steps that lead to the bank: naming the payees, and making the payment batch.

extension WholeMonth {
  private static let code: TableColumn = TableColumn("医疗机构", "定点医药机构编号", "institution")
  private static let holder: TableColumn = TableColumn("收款人", "户名", "name")
  private static let account: TableColumn = TableColumn("收款账号", "账号", "account")
  private static let bank: TableColumn = TableColumn("开户行", "收款银行", "开户银行", "收款开户行", "bank")
  private static let city: TableColumn = TableColumn("开户地", "开户城市", "开户行所在地", "city")
  static let soughtPayees: SoughtTable = SoughtTable(
    [code, holder, account, bank, city], needing: [code, holder, account])

  /// Enters or confirms the payee of each claim that is in no payment, from a table of
  /// institutions. The same table serves every month.
  /// - Parameter file: `nil` for the institutions' standing payees.
  package func namePayees(
    from file: [UInt8]?, _ decision: Decision, replaces: Bool,
    choices: TableChoices = TableChoices()
  ) async throws
    -> MonthReport
  {
    var notes: [Words] = []
    let payees = try file.map { file in
      try Self.payees(in: ByteSource(file, choices: choices)) { notes.append(Words(note: $0)) }
    }
    for note in notes { session.notify("note: \(note)") }
    var monthReport = try await report(isClaiming: false) { rows in
      var entries: [(index: Int, entry: PayeeEntry)] = []
      var checked: [String: PayeeEntry] = [:]
      var unnamed: [(index: Int, claim: String)] = []
      for (index, row) in rows.enumerated() {
        for (name, claim) in row.claims where claim.status == .approved || name == row.open?.name {
          guard let payees else {
            if replaces || claim.payee.confirmedBy.isEmpty { unnamed.append((index, name)) }
            continue
          }
          do {
            guard let payee = payees[row.institution] else {
              throw Objection("the table has no row for this institution: add it")
            }
            var entry =
              try checked[row.institution]
              ?? PayeeEntry(
                claim: name, name: payee.name, account: payee.account, bank: payee.bank,
                city: payee.city)
            checked[row.institution] = entry
            entry.claim = name
            entries.append((index, entry))
          } catch {
            rows[index].refusal = "\(error)"
          }
        }
      }
      let standing = try await session.standingPayees(
        ofClaims: unnamed.map(\.claim), by: decision.person, replaces: replaces)
      for ((index, _), result) in zip(unnamed, standing) {
        switch result {
        case .success(let entry): entries.append((index, entry))
        case .failure(let objection): rows[index].refusal = objection.reason
        }
      }
      let outcomes = try await session.namePayees(
        entries.map(\.entry), decision, replaces: replaces)
      try await confirmBases(of: rows.flatMap(\.claims).filter { $1.status == .approved }, decision)
      let payeesBefore = rows.map { $0.claims.map(\.value.payee) }
      try await read(claims: entries.map(\.entry.claim), into: &rows)
      for ((index, _), outcome) in zip(entries, outcomes) {
        if case .refused(let reason) = outcome { rows[index].refusal = reason }
        rows[index].isChanged = rows[index].claims.map(\.value.payee) != payeesBefore[index]
      }
    }
    monthReport.notes = notes
    return monthReport
  }

  /// Makes one batch of the month's approved claims, as `generate(batch:paying:_:)` does.
  /// - Parameter totalFen: The balance that the treasurer saw ready. Another one refuses all.
  /// - Returns: The rows; those whose claims are left out say why.
  package func pay(
    batch name: String, _ terms: BatchTerms, totalFen: Int64? = nil,
    atMost paymentsMax: Int = Int(FundContract.Limit.payments)
  ) async throws -> MonthReport {
    var rows = try await report().rows
    var picked: [String] = []
    var readyFen: Int64 = 0
    // A batch that was interrupted has some of its claims already.
    func isInBatch(_ claim: ClaimState) -> Bool {
      claim.isGranted && claim.payment.isPayment(ofBatch: name)
    }
    let known = try await ledger.record(Funds.asset(name)).record as? FundState
    let changesPayer = terms.payer != nil && terms.payer != known?.account
    let batchClaims = rows.map { row in
      row.claims.filter {
        isInBatch($1) || ($1.status == .approved && row.obstacleToPayment == nil)
      }
    }
    // A month and its adjustment share a payment, so a full batch takes both or neither.
    let counts = Dictionary(
      zip(rows.map(\.month.debtor), batchClaims.map(\.count)), uniquingKeysWith: +)
    var fitting: [Debtor: Bool] = [:]
    var count = 0
    for (index, claims) in batchClaims.enumerated() {
      let debtor = rows[index].month.debtor
      rows[index].refusal = rows[index].obstacleToPayment
      readyFen += claims.map(\.value.grantedFen).sum
      if fitting[debtor] == nil {
        fitting[debtor] = count + counts[debtor, default: 0] <= paymentsMax
        count += fitting[debtor] == true ? counts[debtor, default: 0] : 0
      }
      guard claims.isEmpty || fitting[debtor] == true else {
        rows[index].refusal = "the batch is full: run 'month pay' again, with a further batch"
        continue
      }
      picked += claims.map(\.name)
      rows[index].isChanged = claims.contains { changesPayer || !isInBatch($1) }
    }
    let insurances = Set(rows.filter(\.isChanged).map(\.insurance)).sorted()
    guard insurances.count <= 1 else {
      throw LedgerClientFault.refused(
        code: "fund.other_insurance", field: "insurance", value: insurances.joined(separator: " "),
        remedy: "a batch has one insurance: make one for each, with --insurance")
    }
    guard !picked.isEmpty else {
      let reason = rows.compactMap(\.refusal).first
      throw Objection(reason ?? "no approved claim of \(shownPeriod) waits for a payment")
    }
    if let totalFen, totalFen != readyFen {
      throw Objection(
        "claims for \(Fen(rawValue: readyFen)) yuan are ready for a batch, not for "
          + "\(Fen(rawValue: totalFen)): look at the month again")
    }
    try await session.generate(batch: name, paying: picked, terms)
    try await read(claims: picked, into: &rows)
    for index in rows.indices where rows[index].isChanged {
      let batchClaims = rows[index].claims.filter { isInBatch($0.value) }
      rows[index].batchedFen = batchClaims.reduce(0) { $0 + $1.value.grantedFen }
    }
    return MonthReport(shownPeriod, rows)
  }

  /// An institution's bank account, as a table of payees has it.
  struct NamedPayee: Equatable {
    let name: String
    let account: String
    let bank: String?
    let city: String?
  }

  /// Reads a table of payees, by the institutions' codes.
  static func payees(in source: ByteSource, noted: (Note) -> Void) throws -> [String: NamedPayee] {
    let others = [holder, account, bank, city]
    guard let table = try HeadedTable.one(in: source, with: code, beside: others) else {
      if let fault = try soughtPayees.lack(in: source) { throw fault }
      throw Objection.usage("the file is no table with the columns 医疗机构, 收款人 and 收款账号")
    }
    try table.need([holder, account])
    var payees: [String: NamedPayee] = [:]
    var rows = try table.rows()
    while let row = try rows.next() {
      let institution = try row.need(code, row.code(code))
      let payee = try NamedPayee(
        name: row.need(holder, row.properName(holder)),
        account: row.need(account, row.code(account)),
        bank: row.properName(bank), city: row.properName(city))
      if let other = payees.updateValue(payee, forKey: institution), other != payee {
        throw row.unknown(institution, in: code, accepted: "one row for each institution")
      }
    }
    (table.notes + rows.notes).forEach(noted)
    return payees
  }
}

extension MonthRow {
  /// Why the approved claims must wait. They go together, since one may take back another.
  var obstacleToPayment: Words? {
    let approved = claims.filter { $1.status == .approved }
    if !approved.isEmpty, unclaimedFen < 0 {
      return "\(Fen(rawValue: -unclaimedFen)) yuan were revoked or held back after the approval: "
        + "claim the month again, and approve that claim"
    }
    if isBetween, approved.contains(where: { $1.grantedFen > 0 }), let otherDebt {
      return otherDebt
    }
    if let unnamed = approved.first(where: { payeeNeed(of: $1) != nil }) {
      return "\(unnamed.name) has no confirmed payee: two members run 'month payees'"
    }
    if let bare = approved.first(where: { $1.facts.restsOnName && $1.basisConfirmedBy.isEmpty }) {
      return "the basis of \(bare.name) is not confirmed: a second handler runs 'month payees'"
    }
    return approved.isEmpty ? nil : partnerWait
  }

  /// The step that the payee of one of its claims still needs for a batch.
  func payeeNeed(of claim: ClaimState) -> PayeeNeed? {
    guard claim.payee.confirmedBy.isEmpty else { return nil }
    return claim.hasPayee ? .confirmation : .entry
  }
}
