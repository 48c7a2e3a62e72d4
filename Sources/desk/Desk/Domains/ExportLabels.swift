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
}
