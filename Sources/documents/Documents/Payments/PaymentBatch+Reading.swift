extension PaymentBatch {
  /// The elements around messages of banks.
  private static let roots: Set = ["cms", "cmbsdkpgk"]

  /// Reads an order or a result of 工商银行 or 招商银行.
  /// - Returns: `nil` for another kind of document.
  init?(_ reader: inout ContentReader) throws(DocumentFault) {
    guard Self.roots.contains(reader.document.name(of: 0).lowercased()) else { return nil }
    self = try reader.read(at: 0)
    total = total ?? totalInFen.map { Fen(rawValue: Int64($0)) }
    for index in payments.indices {
      payments[index].amount =
        payments[index].amount
        ?? payments[index].amountInFen.map { Fen(rawValue: Int64($0)) }
      payments[index].stated = payments[index].status
      payments[index].remarks = [payments[index].reason].compactMap(\.self)
    }
    account = account ?? payments.first?.payer
    try settle(&reader.notes)
  }

  /// Leaves each payment once, and refuses sums that are not those of the file.
  mutating func settle(_ notes: inout Notes) throws(DocumentFault) {
    guard !payments.isEmpty || count != nil else {
      throw .missing("明细", sought: ["the payments of the batch"])
    }
    let all = payments
    payments = []
    var places: [String: Int] = [:]
    for var payment in all {
      try payment.judge()
      guard let number = payment.number, let place = places[number] else {
        if let number = payment.number { places[number] = payments.count }
        payments.append(payment)
        continue
      }
      payments[place] = try payments[place].joined(with: payment)
      notes.add(place: "序号", value: number, meaning: "appears twice, counted once")
    }
    guard !payments.isEmpty else { return }
    if let count, count != payments.count {
      throw .contradictory("总笔数", ("the batch", "\(count)"), ("its payments", "\(payments.count)"))
    }
    if let total, DecimalNumber(total) != sum() {
      throw .amountsDiffer(place: "总金额", stated: total, sum: sum(), of: "the payments")
    }
  }
}

extension Payment {
  /// What two lines about one payment say together. Banks repeat a payment when its status changes.
  fileprivate func joined(with other: Payment) throws(DocumentFault) -> Payment {
    guard (account, amount) == (other.account, other.amount) else {
      throw .contradictory(
        "payment \(number ?? "")", ("its first line", words), ("another", other.words))
    }
    switch (status, other.status) {
    // A payment that is under way again has not failed.
    case (_, .returned), (nil, _), (.pending, _), (.refused, .pending): return other
    case (.returned, _), (_, nil), (_, .pending): return self
    case (let first, let second) where first == second: return other
    default:
      throw .contradictory(
        "payment \(number ?? "")", ("its first line", words), ("another", other.words))
    }
  }

  private var words: String {
    [amount?.description, account, status?.rawValue].compactMap(\.self).joined(separator: " ")
  }
}
