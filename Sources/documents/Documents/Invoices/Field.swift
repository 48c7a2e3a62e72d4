extension Dialect {
  /// The fields that occur once in an invoice. The raw value names the field in JSON.
  public enum Field: String, CaseIterable, Sendable, Hashable {
    case code, number, checkCode, totalAmount, issueDate, issueTime, name, specimenCode
    case supervisorAreaCode, phone, gender, medicalType, currency
    /// Code and number in one, in the header of the file.
    case identifier
    case issuerCode = "issuer.code"
    case issuerName = "issuer.name"
    case payerType = "payer.type"
    case payerIdentifier = "payer.identifier"
    case payerName = "payer.name"
    /// Of the invoice that is reversed.
    case relatedCode = "related.code"
    case relatedNumber = "related.number"
    case settlementID = "settlement.id"
    case settlementDate = "settlement.date"
    case pooledFund = "payment.pooledFund"
    case account = "payment.account"
    case cash = "payment.cash"
    case other = "payment.other"
    case selfPaid = "payment.selfPaid"
    case selfFunded = "payment.selfFunded"

    /// The name on the printed invoice.
    public var chineseName: String {
      switch self {
      case .code: "电子票据代码"
      case .number: "电子票据号码"
      case .identifier: "电子票据标识"
      case .checkCode: "校验码"
      case .totalAmount: "金额合计"
      case .issueDate: "开票日期"
      case .issueTime: "开票时间"
      case .name: "电子票据名称"
      case .specimenCode: "电子票据模板代码"
      case .supervisorAreaCode: "监管机构代码"
      case .issuerCode: "开票单位代码"
      case .issuerName: "开票单位名称"
      case .payerType: "交款人类型"
      case .payerIdentifier: "交款人代码"
      case .payerName: "交款人名称"
      case .relatedCode: "相关票据代码"
      case .relatedNumber: "相关票据号码"
      case .settlementID: "医保结算号"
      case .settlementDate: "结算日期"
      case .pooledFund: "医保统筹基金支付"
      case .account: "个人账户支付"
      case .cash: "个人现金支付"
      case .other: "其他支付"
      case .selfPaid: "个人自付"
      case .selfFunded: "个人自费"
      case .phone: "手机号码"
      case .gender: "性别"
      case .medicalType: "医疗类别"
      case .currency: "交易币种"
      }
    }
  }

  /// The fields of an item or of a line of its breakdown. The raw value names the field in JSON.
  public enum ItemField: String, CaseIterable, Sendable, Hashable {
    case code, name, amount, unit, quantity
    /// Of one unit.
    case price
    /// Of the item that a line of the breakdown belongs to.
    case itemCode, itemName
  }
}
