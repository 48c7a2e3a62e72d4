internal import BuiltinContracts
internal import LedgerModel
internal import LightVerifier
internal import Projection
internal import Workflows

// The Chinese of exports where the schemas' comments give none, or only a part.
extension Kind {
  /// By `KIND.COLUMN`.
  static let columnLabels: [String: String] = [
    "invoice.institution": "开票单位代码", "invoice.institutionName": "开票单位",
    "invoice.region": "区划", "invoice.signed": "签章", "invoice.settledId": "结算ID",
    "settlement.invoice": "票据",
  ]

  /// By the value of an enumeration.
  static let valueLabels: [String: String] = [
    "RECORDED": "已上链", "ANNULLED": "已作废", "NOT_CHECKED": "未核验", "NOT_SIGNED": "未签章",
    "NOT_CHECKABLE": "无法核验", "VERIFIED": "已核验",
  ]

  /// By the name or the type of a field. A code that is not here stays as it is.
  static let codeWords: [String: [String: (chinese: String, english: String)]] = [
    "bool": ["true": ("是", "yes"), "false": ("否", "no")],
    "insurance": [
      "310": ("职工基本医疗保险", "Basic, employees"), "320": ("公务员医疗补助", "Civil servants"),
      "330": ("大额医疗费用补助", "Large expenses"),
      "340": ("离休人员医疗保障", "Retired veteran cadres"),
      "350": ("一至六级残疾军人医疗补助", "Disabled soldiers"),
      "370": ("企业补充医疗保险", "Company supplement"),
      "390": ("城乡居民基本医疗保险", "Basic, residents"),
      "392": ("城乡居民大病医疗保险", "Serious illness, residents"), "510": ("生育保险", "Maternity"),
    ],
  ]

  /// By kind.
  static let derivedAmounts: [String: [DerivedAmount]] = [
    InvoiceContract.name: [
      DerivedAmount(name: "postedFen", label: "已入账") { $0.invoiceAmounts?.posted },
      DerivedAmount(name: "remainingFen", label: "还可报销") { $0.invoiceAmounts?.remaining },
    ],
    // An assessment is among the facts from its first draft on.
    ClaimContract.name: [
      DerivedAmount(name: "grantedFen", label: "终审支付") { record in
        let claim = BuiltinContracts.record(record.value, in: ClaimContract.name) as? ClaimState
        return claim?.isGranted == true ? claim?.grantedFen : nil
      }
    ],
  ]
}

extension ProvenValue {
  /// A copy also knows what was posted on its own chain. Nothing remains of an invoice that ended.
  fileprivate var invoiceAmounts: (posted: Int64, remaining: Int64)? {
    guard let invoice = BuiltinContracts.record(value, in: InvoiceContract.name) as? InvoiceState
    else { return nil }
    return (invoice.reimbursedFen, invoice.openFen)
  }
}

extension Projection.Row {
  /// Without the assessment of a claim that was not approved, which would read as a payment.
  var forCertificate: Self {
    guard table == ClaimContract.name, case .text(let status) = values["status"],
      ["REFUSED", "WITHDRAWN", "ANNULLED"].contains(status)
    else { return self }
    let kept = values.filter { $0.key != "assessmentGrantedFen" }
    return .init(table: table, key: key, position: position, values: kept)
  }
}
