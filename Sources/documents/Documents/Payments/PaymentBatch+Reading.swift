extension PaymentBatch {
  /// The elements around messages of banks.
  private static let roots: Set = ["cms", "cmbsdkpgk"]

  /// Reads an order or a result of 工商银行 or 招商银行.
  /// - Returns: `nil` for another kind of document.
  init?(_ reader: inout ContentReader) throws(DocumentFault) {
    guard Self.roots.contains(reader.document.name(of: 0).lowercased()) else { return nil }
    self = try reader.read(at: 0)
    if let replyCode, replyCode.isError { throw .bankError(replyCode, replyText) }
    total = total ?? totalInFen.map { Fen(rawValue: Int64($0)) }
    // The reply to a query has the query's own numbers beside those of the order.
    let isQuery = queriedNumber != nil || kind?.uppercased().hasPrefix("QPAY") == true
    isNumberOfQuery = isQuery && queriedNumber == nil
    number = queriedNumber ?? number
    let message = BankMessage.of(reader.document)
    for index in payments.indices {
      let status = try message?.status(of: payments[index], place: index + 1)
      payments[index].complete(status, currency: currency, isQuery: isQuery)
    }
    if let other = payments.compactMap(\.currency).first(where: { !Payment.isYuan($0) }) {
      reader.note("币种", other, "another currency than yuan")
    }
    account = account ?? payments.first?.payer
    try settle(&reader.notes)
  }

  /// Leaves each payment once, and refuses sums that are not those of the file.
  mutating func settle(_ notes: inout Notes) throws(DocumentFault) {
    guard !payments.isEmpty || count != nil else {
      throw .missing("明细", sought: ["the payments of the batch"])
    }
    forgetHarmlessMessages()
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

extension PaymentBatch {
  /// A text that also stands beside a success is no word about a failure, unless it is a request.
  fileprivate mutating func forgetHarmlessMessages() {
    let succeeded = payments.filter { payment in
      !payment.messages.isEmpty
        && (payment.stated == .paid || BankWords(payment.remarks, quoting: []).success != nil)
    }
    let texts: [String] = succeeded.flatMap(\.messages)
    let harmless = Set(texts).filter { !$0.contains("请") && !$0.contains("系统") }
    for place in payments.indices { payments[place].messages.removeAll(where: harmless.contains) }
  }
}

extension DocumentFault {
  /// The lines of such a reply may say failed of a batch that came twice, and was paid once.
  fileprivate static func bankError(_ code: String, _ text: String?) -> DocumentFault {
    DocumentFault(
      code: "payment.bank_error", place: "交易返回码", value: code,
      description: "The bank did not carry out the request or query: code \(clipped(code)), "
        + "“\(clipped(text ?? ""))”.",
      remedy: "Ask the bank what became of the batch; nothing of this file was taken.")
  }
}

extension String {
  fileprivate var isError: Bool { contains { $0 != "0" } }
}

extension Payment {
  /// Brings together what the banks' messages keep in different elements.
  fileprivate mutating func complete(_ code: Status?, currency common: String?, isQuery: Bool) {
    let hasError = replyCode?.isError == true
    number = queriedNumber ?? number
    amount = amount ?? amountInFen.map { Fen(rawValue: Int64($0)) }
    currency = currency ?? common
    // A query that failed says nothing of the payment, and one that succeeded may say 成功.
    status = hasError && (isQuery || code == nil || code == .paid) ? .pending : code
    stated = status
    remarks = [reason, detail, hasError ? replyText : nil].compactMap(\.self)
    reason = remarks.first
    if let replyText, case let words = BankWords([replyText], quoting: []),
      (words.success ?? words.step) == nil
    {
      messages = [replyText]
    }
    result = result ?? (hasError ? replyCode : nil)
  }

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
