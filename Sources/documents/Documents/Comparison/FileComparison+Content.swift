extension FileComparison {
  /// Takes what a file says. Files of settlements are read by `finish()`.
  public mutating func add(_ file: String, _ content: FileContent) {
    switch content {
    case .invoice(let invoice): add(file, invoice)
    case .print(let invoice):
      add(
        file, .invoice(invoice.reference),
        [
          "金额合计": invoice.totalAmount?.description, "开票日期": invoice.issueDate?.description,
          "校验码": invoice.checkCode, "交款人": invoice.payerName,
        ])
    case .settlementList(let list): add(file, list.settlement)
    case .settlement(let settlement): add(file, settlement)
    case .voucher(let voucher): add(file, voucher)
    case .accounting(let form):
      guard let invoice = form.invoice else { return }
      add(
        file, .invoice(invoice),
        [
          "金额合计": form.total?.description, "开票日期": form.date?.description,
          "校验码": form.checkCode, "开票单位": form.issuerName, "交款人": form.payerName,
        ])
    case .reconciliation(let sums): stated.append((file, sums))
    case .settlements(let table): tables.append((file, table))
    case .catalogue, .cataloguePage, .archive, .transfer, .payments:
      return
    }
  }

  /// Takes those lines of a file for 3202 whose settlements other files have named.
  mutating func add(
    _ file: String, lines table: SettlementTable
  ) throws(DocumentFault) {
    var lines = try table.lines()
    while let line = try lines.next() {
      guard let id = line.settlement else { continue }
      let subject = Subject.settlement(id: id, isReversal: Self.isReversal(line.total))
      guard knows(subject) else { continue }
      add(
        file, subject,
        [
          "医疗费总额": line.total?.description, "基金支付总额": line.fund?.description,
          "个人账户支出": line.account?.description,
        ])
    }
  }

  private mutating func add(_ file: String, _ invoice: Invoice) {
    let payment = invoice.payment
    add(
      file, .invoice(invoice.reference),
      [
        "金额合计": "\(invoice.totalAmount)", "开票日期": "\(invoice.issueDate)",
        "校验码": invoice.checkCode, "结算ID": payment?.settlementID,
        "统筹基金支付": payment?.pooledFund.description, "个人账户支出": payment?.account.description,
        "个人现金支付": payment?.cash.description, "个人自付": payment?.selfPaid?.description,
        "个人自费": payment?.selfFunded?.description, "开票单位": invoice.issuer.name,
        "交款人": invoice.payer.name,
      ])
  }

  private mutating func add(_ file: String, _ settlement: Settlement) {
    let shares = settlement.shares
    if let id = settlement.id {
      insurances[id] = insurances[id] ?? settlement.insurance
      add(
        file, .settlement(id: id, isReversal: Self.isReversal(shares.total)),
        [
          "医疗费总额": shares.total?.description, "基金支付总额": shares.fund?.description,
          "统筹基金支付": shares.pooled?.description, "个人账户支出": shares.account?.description,
          "个人现金支付": shares.cash?.description, "个人自付": shares.selfPaid?.description,
          "个人自费": shares.uncovered?.description, "险种类型": settlement.insurance,
          "证件号码": settlement.person.documentNumber?.uppercased(),
        ])
    }
    if let invoice = settlement.invoice {
      add(file, .invoice(invoice), ["金额合计": shares.total?.description, "结算ID": settlement.id])
    }
  }

  private mutating func add(_ file: String, _ voucher: SettlementVoucher) {
    var settlement = voucher.settlement
    (settlement.invoiceCode, settlement.invoiceNumber) = (nil, nil)
    add(file, settlement)
    guard let invoice = voucher.invoice else { return }
    // Without a settlement its shares are all zero, whoever paid.
    let shares = settlement.id == nil ? SettlementShares() : settlement.shares
    add(
      file, .invoice(invoice),
      [
        "金额合计": voucher.amount?.description, "开票日期": voucher.date?.description,
        "校验码": voucher.checkCode, "结算ID": settlement.id,
        "统筹基金支付": shares.pooled?.description, "个人账户支出": shares.account?.description,
        "个人现金支付": shares.cash?.description, "个人自付": shares.selfPaid?.description,
        "个人自费": shares.uncovered?.description, "交款人": settlement.person.name,
      ])
  }

  private static func isReversal(_ total: Fen?) -> Bool { total.map { $0 < .zero } ?? false }
}
