extension FieldReader {
  /// Who paid which part.
  ///
  /// The four parts of the standard make the total, or they do so with further funds of a province.
  /// A rest is possible where the file leaves a part out, as some programs do.
  /// - Returns: `nil` where the file has none of the parts.
  mutating func payment(of total: Fen) throws(DocumentFault) -> Invoice.Payment? {
    let parts = [
      try amount(.pooledFund), try amount(.account), try amount(.cash), try amount(.other),
    ]
    var funds: [Invoice.Fund] = []
    for fund in dialect.funds {
      guard let amount = try amount(fund), amount != .zero else { continue }
      funds.append(Invoice.Fund(name: fund.name, amount: amount))
    }
    let settlementID = try text(.settlementID)
    guard settlementID != nil || !funds.isEmpty || parts.contains(where: { $0 != nil }) else {
      for field in [Dialect.Field.selfPaid, .selfFunded] {
        guard let node = try? node(field), DecimalNumber(values.document.text(of: node)) != .zero
        else { continue }
        values.note(node, "not read, since the file names no way of payment")
      }
      return nil
    }
    let base = parts.reduce(0) { $0 + Int128($1?.rawValue ?? 0) }
    let gap = Int128(total.rawValue) - base
    let named = funds
    funds = Self.funds(funds, filling: gap)
    let rest = funds.reduce(gap) { $0 - Int128($1.amount.rawValue) }
    let (selfPaid, selfFunded) = (try amount(.selfPaid), try amount(.selfFunded))
    if rest != 0 {
      try checkRest(rest, of: total, isWhole: !parts.contains(nil))
      for case (.fund, let node) in taken
      where DecimalNumber(values.document.text(of: node)) ?? .zero != .zero {
        values.note(node, "not counted, since the ways of payment do not make the total with it")
      }
    }
    var payment = Invoice.Payment(
      settlementID: settlementID, settlementDate: try date(.settlementDate)?.date,
      pooledFund: parts[0] ?? .zero, account: parts[1] ?? .zero, cash: parts[2] ?? .zero,
      other: parts[3] ?? .zero, furtherFunds: funds,
      unexplained: Fen(rawValue: Int64(truncatingIfNeeded: rest)),
      selfPaid: selfPaid, selfFunded: selfFunded)
    if total > .zero {
      let isOwnPartStated = parts[1] != nil && payment.cash > .zero
      payment.otherFunds = Self.otherFunds(of: payment, named, countsRest: isOwnPartStated)
    }
    return payment
  }

  /// All that others paid is funds' money, but for what the file names as an account's or as the
  /// institution's.
  /// - Parameters:
  ///   - named: All funds of the file, also those that are a share of the four parts.
  ///   - countsRest: An unexplained rest cannot be the patient's.
  private static func otherFunds(
    of payment: Invoice.Payment, _ named: [Invoice.Fund], countsRest: Bool
  ) -> Fen {
    func sum(_ lines: [Invoice.Fund], _ funds: [Fund?]) -> Int128 {
      lines.filter { funds.contains(Fund(name: $0.name)) }
        .reduce(0) { $0 + Int128($1.amount.rawValue) }
    }
    let others: [Fund?] = ([nil] + Fund.allCases).filter(\.isFund)
    let within = named.filter { !payment.furtherFunds.contains($0) }
    let (other, rest) = (Int128(payment.other.rawValue), Int128(payment.unexplained.rawValue))
    let accounts = max(0, sum(within, [.account]) - Int128(payment.account.rawValue))
    let unnamed = other + (countsRest ? rest : 0) - accounts - sum(within, [.institution])
    let least = min(sum(within, others), other + rest)
    let fen = sum(payment.furtherFunds, others) + max(0, unnamed, least)
    return Fen(rawValue: Int64(clamping: max(0, fen)))
  }

  /// The funds that paid beside the four parts: as many as make what is missing. The others are
  /// named as a share of those parts.
  private static func funds(_ funds: [Invoice.Fund], filling gap: Int128) -> [Invoice.Fund] {
    let most = 12
    let funds = funds.prefix(most)
    for choice in (0..<(1 << funds.count)).reversed() {
      let chosen = funds.enumerated().filter { choice >> $0.offset & 1 == 1 }.map(\.element)
      if chosen.reduce(0, { $0 + Int128($1.amount.rawValue) }) == gap { return chosen }
    }
    return []
  }

  /// A rest is noted where a part is missing or the file has amounts that nobody here knows, and a
  /// contradiction otherwise.
  private mutating func checkRest(
    _ rest: Int128, of total: Fen, isWhole: Bool
  ) throws(DocumentFault) {
    let sum = DecimalNumber(total).millionths - rest * 10_000
    let isShort = (rest < 0) == (total < .zero) && rest.magnitude <= total.rawValue.magnitude
    guard isShort, !isWhole || hasUnknownAmounts else {
      throw .sumDiffers(
        place: place(of: .totalAmount), value: "\(total)",
        parts: [.pooledFund, .account, .cash, .other].map { place(of: $0) }
          .joined(separator: " + "),
        sum: DecimalNumber(millionths: sum))
    }
    if let node = try node(.totalAmount) {
      values.note(
        node, "the file names the payer of only \(DecimalNumber(millionths: sum).yuan) of it")
    }
  }

  /// Whether an element beside the known parts holds money and was not read.
  private var hasUnknownAmounts: Bool {
    let document = values.document
    let known = Set(taken.map(\.node))
    let parents = Set(
      taken.compactMap { taken -> Int? in
        guard case .field(let field) = taken.field,
          [.pooledFund, .account, .cash, .other].contains(field)
        else { return nil }
        return document.nodes[taken.node].parent
      })
    return parents.contains { parent in
      document.children(of: parent).contains { node in
        let text = document.text(of: node)
        return !known.contains(node) && text.contains(".")
          && DecimalNumber(text) ?? .zero != .zero
          && !Self.notPaid.contains(Document.folded(document.name(of: node)))
      }
    }
  }

  /// Amounts that stand beside the ways of payment and are none.
  private static let notPaid: Set<String> = [
    "prepayamount", "prepaidamount", "rechargeamount", "refundamount", "refundableamount",
  ]
}
