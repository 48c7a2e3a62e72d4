extension SettlementList: Tabular {
  /// The names of 4101, then those of 4103 where they differ.
  static let fields = FieldTable<SettlementList>([
    .part(\.settlement, "settlement", "结算"),
    .part(\.stay, "stay", "住院", "setlinfo"),
    .list(\.diagnoses, "diagnoses", "诊断", "diseinfo"),
    .list(\.chronicDiseases, "chronicDiseases", "门诊慢特病诊断", "opspdiseinfo"),
    .list(\.charges, "charges", "收费项目", "iteminfo"),
    .list(\.operations, "operations", "手术操作", "oprninfo"),
    .list(\.intensiveCare, "intensiveCare", "重症监护", "icuinfo"),
    .list(\.transfusions, "transfusions", "输血", "bldinfo"),
  ])
}

extension HospitalStay: Tabular {
  static let fields = FieldTable<HospitalStay>([
    .code(\.recordNumber, "recordNumber", "病案号", "medcasno"),
    .code(\.insurance, "insurance", "医保类型", "hi_type", meanings: .insurances)
      .hidden,
    Field(\.admitted, "admitted", "入院时间", "adm_time"),
    Field(\.discharged, "discharged", "出院时间", "dscg_time"),
    Field(\.days, "days", "实际住院天数", "act_ipt_days"),
    Field(\.admittedTo, "admittedTo", "入院科别", "adm_caty"),
    Field(\.transfers, "transfers", "转科科别", "refldept_dept", "refl_caty"),
    Field(\.dischargedFrom, "dischargedFrom", "出院科别", "dscg_caty"),
    Field(\.ventilation, "ventilation", "呼吸机使用时长", "vent_used_dura"),
    Field(\.chronicVisit, "chronicVisit", "门诊慢特病就诊日期", "opsp_mdtrt_date", "opsp_mdtrt_time"),
    .code(\.paymentMode, "paymentMode", "医保支付方式", "hi_paymtd"),
  ])

  static var spans: [DaySpan<HospitalStay>] { [DaySpan(\.admitted, \.discharged)] }
}

extension Diagnosis: Tabular {
  static let fields = FieldTable<Diagnosis>([
    .code(\.kind, "kind", "诊断类别", "diag_type"),
    Field(\.code, "code", "诊断代码", "diag_code"),
    Field(\.name, "name", "诊断名称", "diag_name"),
    Field(\.isMain, "main", "主诊断标志", "maindiag_flag"),
    .code(\.condition, "condition", "入院病情类型", "adm_cond_type"),
    Field(\.operationCode, "operationCode", "手术操作代码", "oprn_oprt_code"),
    Field(\.operationName, "operationName", "手术操作名称", "oprn_oprt_name"),
  ])
}

extension Charge: Tabular {
  static let fields = FieldTable<Charge>([
    .code(
      \.category, "category", "医疗收费项目", "med_chrgitm", "med_chrgitm_type", meanings: .charges),
    Field(\.amount, "amount", "金额", "amt", "item_sumamt"),
    Field(\.classA, "classA", "甲类", "claa_sumfee", "item_claa_amt", "item_claa_sumfee"),
    Field(\.classB, "classB", "乙类", "clab_amt", "item_clab_amt"),
    Field(\.uncovered, "uncovered", "全自费", "fulamt_ownpay_amt", "item_ownpay_amt"),
    Field(\.other, "other", "其他", "oth_amt", "item_oth_amt"),
    Field(\.whollyUncovered, "whollyUncovered", "全自费金额", "item_fulamt_ownpay_amt").hidden,
  ])
}

extension Operation: Tabular {
  static let fields = FieldTable<Operation>([
    .code(\.kind, "kind", "手术操作类别", "oprn_oprt_type"),
    Field(\.code, "code", "手术操作代码", "oprn_oprt_code"),
    Field(\.name, "name", "手术操作名称", "oprn_oprt_name"),
    Field(\.date, "date", "手术操作日期", "oprn_oprt_date", "oprn_oprt_begntime"),
    Field(\.surgeon, "surgeon", "术者医师", "oper_dr_name"),
    Field(\.anaesthetist, "anaesthetist", "麻醉医师", "anst_dr_name"),
  ])
}

extension IntensiveCare: Tabular {
  static let fields = FieldTable<IntensiveCare>([
    .code(\.ward, "ward", "重症监护病房类型", "scs_cutd_ward_type"),
    Field(\.from, "from", "进入时间", "scs_cutd_inpool_time"),
    Field(\.until, "until", "退出时间", "scs_cutd_exit_time"),
    Field(\.duration, "duration", "合计时长", "scs_cutd_sum_dura"),
  ])

  static var spans: [DaySpan<IntensiveCare>] { [DaySpan(\.from, \.until)] }
}

extension Transfusion: Tabular {
  static let fields = FieldTable<Transfusion>([
    .code(\.kind, "kind", "输血品种", "bld_cat"),
    Field(\.amount, "amount", "输血量", "bld_amt"),
    Field(\.unit, "unit", "输血计量单位", "bld_unt"),
  ])
}

extension CareDuration: FieldValue {
  init?(written text: String) {
    let parts = text.split(separator: "/", omittingEmptySubsequences: false).map { Int($0) }
    guard parts.count == 3, let days = parts[0], let hours = parts[1], let minutes = parts[2],
      0..<100_000 ~= days, 0..<24 ~= hours, 0..<60 ~= minutes
    else { return nil }
    self.minutes = (days * 24 + hours) * 60 + minutes
  }

  static func isUsual(_ text: String) -> Bool { true }

  static func fault(place: String, value: String) -> DocumentFault {
    DocumentFault(
      code: "document.duration_malformed", place: place, value: value,
      description: "\(place) is not a length of stay: “\(DocumentFault.clipped(value))”.",
      remedy: "Write days, hours and minutes, such as 0/13/24.")
  }

  var outline: Outline.Value {
    .text("\(minutes / 1_440)/\(minutes / 60 % 24)/\(minutes % 60)")
  }
}

extension Departments: FieldValue {
  init?(written text: String) {
    codes = text.replacing("->", with: "→").split(separator: "→").map {
      String($0).withoutSpaceAround
    }
  }

  static func isUsual(_ text: String) -> Bool { true }

  static func fault(place: String, value: String) -> DocumentFault { .notText(place: place) }

  var outline: Outline.Value { .text(codes.joined(separator: "→")) }
}
