/// A bank's answer as a table with headings, as online banking exports it.
enum PaymentTable {
  private static let number: TableColumn = TableColumn("序号", "明细序号", "no")
  private static let batch: TableColumn = TableColumn("批次号", "批次编号", "batch")
  private static let account: TableColumn = TableColumn("收款账号", "账号", "account")
  private static let name: TableColumn = TableColumn("收款人", "户名", "name")
  private static let amount: TableColumn = TableColumn("金额", "amount")
  private static let paid: TableColumn = TableColumn(
    "实付金额", "实发金额", "到账金额", "入账金额", "发放金额", "发生额", "paid")
  private static let currency: TableColumn = TableColumn("币种", "currency")
  private static let purpose: TableColumn = TableColumn("用途", "摘要", "附言", "purpose")
  // No name of a result, code or reason goes before another: all such columns are read.
  private static let result: TableColumn = TableColumn(
    ["处理结果", "结果", "状态", "result", "status"]
      + (BankWords.payments + ["明细", "指令", "银行", "银行处理"]).flatMap { [$0 + "结果", $0 + "状态"] })
  private static let isPaid: TableColumn = TableColumn("是否成功", "成功标志")
  private static let reference: TableColumn = TableColumn("业务编号", "进账单号", "payment")
  private static let code: TableColumn = TableColumn(
    "返回码", "返回代码", "结果代码", "结果码", "响应码", "状态码", "错误码", "code")
  private static let reason: TableColumn = TableColumn(
    "原因", "失败原因", "退票原因", "返回信息", "错误信息", "结果描述", "结果说明", "reason")
  private static let columns: [TableColumn] = [
    number, batch, reference, account, name, amount, paid, currency, purpose, result, isPaid, code,
    reason,
  ]
  private static let single: [TableColumn] = [
    number, batch, reference, account, name, amount, paid, currency,
  ]

  static var sought: SoughtTable {
    var table = SoughtTable(columns, needing: [account])
    table.alternatives = [[amount, paid], [result, isPaid, code]]
    return table
  }

  /// Banks may list what was paid and what failed on sheets of their own.
  /// - Returns: `nil` for a file without such a table.
  static func batch(in file: TableFile, _ notes: inout Notes) throws(DocumentFault) -> PaymentBatch?
  {
    let found = try HeadedTable.all(in: file, columns: columns) { present in
      present.contains(account) && !present.isDisjoint(with: [amount, paid])
        && !present.isDisjoint(with: [result, isPaid, code])
    }
    guard !found.tables.isEmpty else { return nil }
    var batch = PaymentBatch()
    for table in found.tables {
      let part = try self.batch(in: table, &notes)
      guard found.tables.count > 1 else {
        batch = part
        break
      }
      try take(part.number, of: table.form.sheet?.name ?? "", into: &batch)
      for var payment in part.payments {
        payment.number = "\(batch.payments.count + 1)"
        batch.payments.append(payment)
      }
    }
    for note in found.notes { notes.add(note) }
    return batch
  }

  private static func batch(
    in table: HeadedTable, _ notes: inout Notes
  ) throws(DocumentFault) -> PaymentBatch {
    var table = table
    // Banks differ in whether the sum of paid amounts counts the failed lines.
    table.summed = [table.has(amount) ? amount : paid]
    try table.needAtMostOne(of: single)
    var batch = PaymentBatch()
    var rows = try table.rows()
    // Any column can make a line wait.
    try table.form.checkSeen(RowRoles(table.headings, table.form))
    let further = table.headings.unread.map { FurtherColumn(table.headings.texts[$0], at: $0) }
    var unpaid: [Int] = []
    while let row = try rows.next() {
      if try row.text(paid) == nil { unpaid.append(batch.payments.count) }
      try add(row, ordered: table.summed[0], further, to: &batch)
    }
    // Some banks never fill in the column.
    for place in unpaid where unpaid.count < batch.payments.count {
      batch.payments[place].compare(paid: .zero, under: paid.label)
    }
    batch.numberThroughPages()
    batch.heed(titles: table.titles.flatMap { $0.texts() }, remarks: rows.notes.map(\.value))
    readTitles(table.titles, into: &batch)
    for note in table.notes + rows.notes { notes.add(note) }
    try batch.settle(&notes)
    if rows.hasTotal, batch.total == nil { batch.total = batch.sum().fen }
    return batch
  }

  private static func take(
    _ number: String?, of place: String, into batch: inout PaymentBatch
  ) throws(DocumentFault) {
    guard let number else { return }
    if let first = batch.number, first != number {
      throw .contradictory("批次号", ("the first row", first), (place, number))
    }
    batch.number = number
  }

  private static func add(
    _ row: HeadedRow, ordered amount: TableColumn, _ further: [FurtherColumn],
    to batch: inout PaymentBatch
  ) throws(DocumentFault) {
    guard batch.payments.count < PaymentText.paymentsMax else {
      throw .expandsTooFar("table", what: "too many payments", limit: "\(PaymentText.paymentsMax)")
    }
    try row.checkCurrency(currency)
    try take(row.name(Self.batch), of: row.place, into: &batch)
    var payment = Payment()
    let stated = try row.code(number).map { String($0.drop { $0 == "0" }) }
    payment.number = stated ?? "\(batch.payments.count + 1)"
    // An export that was filtered or sorted counts its own rows.
    payment.mayCountRows = true
    payment.reference = try row.name(reference)
    let written = try row.need(account, row.name(account))
    payment.account = BankOrder.account(written) ?? written
    payment.name = try row.text(name)
    payment.amount = try row.need(amount, row.amount(amount))
    payment.purpose = try row.text(purpose)
    payment.reason = try row.text(reason)
    try readResult(of: row, into: &payment)
    for column in further {
      if let text = row.row[column.place] { column.add(text, to: &payment) }
    }
    if amount != paid, let other = try row.amount(paid) {
      payment.compare(paid: other, under: paid.label)
    }
    batch.payments.append(payment)
  }

  /// Only the columns of results, codes and reasons decide. A row without a result waits.
  private static func readResult(of row: HeadedRow, into payment: inout Payment)
    throws(DocumentFault)
  {
    let codes = try row.texts(code)
    let results = try row.texts(result) + row.texts(isPaid).map(words)
    payment.status = .pending
    payment.result = (codes + results).first
    payment.remarks = try codes + results + row.texts(reason)
    // A lone 0 means failed as often as paid.
    let meanings = Set((codes + results).filter { $0 != "0" }.compactMap(PaymentText.meaning))
    payment.stated = meanings.count > 1 ? .pending : meanings.first
    payment.objection = results.first {
      PaymentText.meaning(of: $0) != .paid && BankWords([$0], quoting: []).success == nil
    }
    payment.statuses = row.headings[result].isEmpty ? nil : try row.texts(result)
    payment.asides = try row.texts(purpose)
    for text in payment.asides { payment.add(message: text) }
    for text in payment.remarks { payment.compare(paidIn: text) }
  }

  /// The answer to 是否成功. A payment that has not succeeded yet need not have failed.
  private static func words(for flag: String) -> String {
    Bool(written: flag) == true ? "成功" : flag
  }

  /// Takes `批次号：PC-1` from above the table, or the first line of the order that is answered.
  private static func readTitles(_ titles: [TableRow], into batch: inout PaymentBatch) {
    for cells in titles.map({ $0.texts() }) where batch.number == nil {
      let words = cells.joined(separator: " ").split { $0.isWhitespace || "：:".contains($0) }
      if let label = words.firstIndex(where: { Self.batch.names.contains(String($0)) }) {
        batch.number = words.dropFirst(label + 1).first.flatMap { CodeText.read(String($0)) }
      } else if cells.count == 5, let count = Int(cells[3]), let total = Fen(yuan: cells[4]),
        let day = WrittenDate(cells[1])
      {
        batch.number = cells[0]
        batch.date = day.date
        batch.account = cells[2]
        batch.count = count
        batch.total = total
      }
    }
  }
}

extension PaymentBatch {
  /// A title may say that nothing is paid yet, and a remark that a failed line was sent again.
  fileprivate mutating func heed(titles: [String], remarks: [String]) {
    let open = titles.first { title in ["校验结果", "尚未", "已撤销", "已作废"].contains { title.contains($0) }
    }
    let again = (titles + remarks).first { $0.contains(/已.{0,20}[补重]发/) }
    for place in payments.indices {
      payments[place].objection = payments[place].objection ?? open
      payments[place].againstFailure = payments[place].againstFailure ?? again ?? open
    }
  }

  /// Numbers the payments anew if 序号 begins again on each page. A line that comes twice does not.
  fileprivate mutating func numberThroughPages() {
    let numbers = payments.map { $0.number.flatMap { Int32($0) }.map(Int.init) ?? 0 }
    guard zip(numbers, [0] + numbers).allSatisfy({ $0 == 1 || $0 - 1 == $1 }) else { return }
    let lines = Dictionary(grouping: payments, by: \.number).values
    let differ = lines.contains { same in
      same.contains { ($0.account, $0.amount) != (same[0].account, same[0].amount) }
    }
    for place in payments.indices where differ { payments[place].number = "\(place + 1)" }
  }
}

extension SoughtTable {
  package static var bankAnswer: SoughtTable { PaymentTable.sought }
}
