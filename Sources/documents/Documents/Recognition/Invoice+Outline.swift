extension Invoice {
  /// The invoice under the names of its fields.
  public var outline: Outline {
    func text(_ value: (some CustomStringConvertible)?) -> Outline.Value? {
      value.map { .text($0.description) }
    }
    var outline = Outline()
    outline.add("code", "电子票据代码", text(code))
    outline.add("number", "电子票据号码", text(number))
    outline.add("name", "电子票据名称", text(name))
    outline.add("checkCode", "校验码", text(checkCode))
    outline.add("total", "金额合计", text(totalAmount))
    outline.add("date", "开票日期", text(issueDate))
    outline.add("time", "开票时间", text(issueTime))
    outline.add("area", "监管机构代码", text(supervisorAreaCode))
    outline.add("issuerCode", "开票单位代码", text(issuer.code))
    outline.add("issuerName", "开票单位名称", text(issuer.name))
    outline.add("payerIdentifier", "交款人代码", text(payer.identifier))
    outline.add("payerName", "交款人名称", text(payer.name))
    outline.add("reverses", "相关票据", text(related.map { "\($0.code) \($0.number)" }))
    if let payment { outline.add("payment", "支付", .group(payment.outline)) }
    outline.add("items", "收费项目", .list(items.map(\.outline)))
    let lines = auxiliaryItems.map { $0.outline(of: items) }
    outline.add("breakdown", "收费明细", lines.isEmpty ? nil : .list(lines))
    return outline
  }
}

extension Invoice.Payment {
  fileprivate var outline: Outline {
    var outline = Outline()
    outline.add("settlement", "医保结算号", settlementID.map { .text($0) })
    outline.add("settlementDate", "结算日期", settlementDate.map { .text("\($0)") })
    outline.add("pooled", "医保统筹基金支付", .text("\(pooledFund)"))
    outline.add("account", "个人账户支付", .text("\(account)"))
    outline.add("cash", "个人现金支付", .text("\(cash)"))
    outline.add("other", "其他支付", .text("\(other)"))
    let funds = furtherFunds.map { fund in
      Outline([
        Outline.Entry(key: "name", label: "基金", value: .text(fund.name)),
        Outline.Entry(key: "amount", label: "金额", value: .text("\(fund.amount)")),
      ])
    }
    outline.add("furtherFunds", "其他基金", funds.isEmpty ? nil : .list(funds))
    outline.add("unexplained", "未说明", unexplained == .zero ? nil : .text("\(unexplained)"))
    outline.add("selfPaid", "个人自付", selfPaid.map { .text("\($0)") })
    outline.add("selfFunded", "个人自费", selfFunded.map { .text("\($0)") })
    return outline
  }
}

extension Invoice.Item {
  fileprivate var outline: Outline {
    var outline = Outline()
    outline.add("code", "编码", code.map { .text($0) })
    outline.add("name", "名称", .text(name))
    outline.add("amount", "金额", .text(amount.yuan))
    return outline
  }
}

extension Invoice.AuxiliaryItem {
  fileprivate func outline(of items: [Invoice.Item]) -> Outline {
    var outline = Outline()
    outline.add("item", "收费项目", .text(items[item].name))
    outline.add("code", "编码", code.map { .text($0) })
    outline.add("name", "名称", .text(name))
    outline.add("unit", "单位", unit.map { .text($0) })
    outline.add("quantity", "数量", quantity.map { .text("\($0)") })
    outline.add("price", "标准", price.map { .text("\($0)") })
    outline.add("amount", "金额", .text(amount.yuan))
    return outline
  }
}

extension NamedInvoice {
  /// What is unusual about it for who reads it on a day.
  func notes(on today: CalendarDate?) -> [Note] {
    guard let issueDate, issueDate.isFuture(on: today) else { return omissions }
    return omissions
      + [Note(place: "开票日期", value: "\(issueDate)", meaning: "later than the day of reading")]
  }

  /// What a print names, under the names of the fields of an invoice.
  public var outline: Outline {
    var outline = Outline()
    outline.add("code", "电子票据代码", .text(reference.code))
    outline.add("number", "电子票据号码", .text(reference.number))
    outline.add("checkCode", "校验码", checkCode.map { .text($0) })
    outline.add("total", "金额合计", totalAmount.map { .text("\($0)") })
    outline.add("date", "开票日期", issueDate.map { .text("\($0)") })
    outline.add("payerName", "交款人名称", payerName.map { .text($0) })
    return outline
  }
}
