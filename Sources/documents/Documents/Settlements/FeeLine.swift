/// One line of a settlement's fee details (费用明细). `nil` means that the source does not say.
package struct FeeLine: Hashable, Sendable {
  package internal(set) var serial: String?
  var settlement: String?
  var visit: String?
  var time: WrittenDate?
  package internal(set) var code: String?
  package internal(set) var listCode: String?
  package internal(set) var name: String?
  package internal(set) var ownCode: String?
  var ownName: String?
  var specification: String?
  var charge: String?
  var grade: String?
  package internal(set) var quantity: DecimalNumber?
  package internal(set) var price: DecimalNumber?
  package internal(set) var amount: Fen?
  var priceLimit: DecimalNumber?
  var selfPaidShare: DecimalNumber?
  var uncovered: Fen?
  var overLimit: Fen?
  var firstSelfPaid: Fen?
  var eligible: Fen?
  var prescription: String?
  var department: String?
  var doctor: String?
}

extension FeeLine: Tabular {
  /// The names of a line's amount, by which lines are found in any message.
  static let marks: [String] = ["det_item_fee_sumamt", "明细项目费用总额"]

  static let fields: FieldTable<FeeLine> = FieldTable([
    Field(\.serial, "serial", "费用明细流水号", "feedetl_sn", "费用明细流水号"),
    .code(\.settlement, "settlement", "结算ID", "setl_id", "结算ID").hidden,
    .code(\.visit, "visit", "就诊ID", "mdtrt_id", "就诊ID").hidden,
    Field(\.time, "time", "费用发生时间", "fee_ocur_time", "费用发生时间"),
    Field(\.code, "code", "医疗目录编码", "med_list_codg", "医疗目录编码"),
    Field(\.listCode, "listCode", "医保目录编码", "hilist_code", "医保目录编码"),
    Field(\.name, "name", "医保目录名称", "hilist_name", "医保目录名称"),
    Field(\.ownCode, "ownCode", "医药机构目录编码", "medins_list_codg", "医药机构目录编码"),
    Field(\.ownName, "ownName", "医药机构目录名称", "medins_list_name", "医药机构目录名称"),
    Field(\.specification, "specification", "规格", "spec", "规格"),
    .word(\.charge, "charge", "收费项目类别", ["med_chrgitm_type", "医疗收费项目类别"], .charges),
    .word(\.grade, "grade", "收费项目等级", ["chrgitm_lv"], .grades),
    Field(\.quantity, "quantity", "数量", "cnt", "数量"),
    Field(\.price, "price", "单价", "pric", "单价"),
    Field(\.amount, "amount", "金额", "det_item_fee_sumamt", "明细项目费用总额").required,
    Field(\.priceLimit, "priceLimit", "定价上限金额", "pric_uplmt_amt", "定价上限金额"),
    Field(\.selfPaidShare, "selfPaidShare", "自付比例", "selfpay_prop", "自付比例"),
    Field(\.uncovered, "uncovered", "全自费金额", "fulamt_ownpay_amt", "全自费金额"),
    Field(\.overLimit, "overLimit", "超限价金额", "overlmt_amt", "超限价金额"),
    Field(\.firstSelfPaid, "firstSelfPaid", "先行自付金额", "preselfpay_amt", "先行自付金额"),
    Field(\.eligible, "eligible", "符合政策范围金额", "inscp_scp_amt", "符合政策范围金额"),
    Field(\.prescription, "prescription", "处方号", "rxno", "处方号"),
    Field(\.department, "department", "开单科室", "bilg_dept_name", "开单科室名称"),
    Field(\.doctor, "doctor", "开单医师", "bilg_dr_name", "开单医师姓名"),
  ])
}

extension Settlement {
  /// The sum of the fee lines.
  package var feeTotal: DecimalNumber {
    feeLines.compactMap(\.amount).reduce(.zero) { $0 + DecimalNumber($1) }
  }
}
