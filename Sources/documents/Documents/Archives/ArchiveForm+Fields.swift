// The fields of the four forms. Each is found by its key, its label, or one of its further names.

/// The description of an archive (著录信息).
package struct ArchiveHead: Tabular {
  package internal(set) var code: String?
  var title: String?
  package internal(set) var place: String?
  package internal(set) var date: CalendarDate?
  package internal(set) var institution: String?
  package internal(set) var retention: Retention?

  static let fields: FieldTable<ArchiveHead> = FieldTable([
    .named(\.code, "code", "档号", "档案编号", "档案号"),
    .named(\.title, "title", "题名"),
    .named(\.place, "place", "区划代码", "地区"),
    .named(\.date, "date", "日期", "归档日期", "形成日期"),
    .named(\.institution, "institution", "立档单位"),
    .named(\.retention, "years", "保管期限", "retention"),
  ])
}

/// The insured person whom an archive is about.
package struct ArchivePerson: Tabular {
  package internal(set) var name: String?
  package internal(set) var number: String?
  var documentType: String?
  package internal(set) var insuredCode: String?
  var sex: String?
  var birthday: CalendarDate?
  var phone: String?
  var address: String?
  var insurance: String?
  var employer: String?
  package internal(set) var unit: String?

  /// The national code of the kind of insurance, if the file gives that or its official name.
  package var insuranceCode: String? { insurance.flatMap(CodeList.insurances.code(of:)) }

  /// The kind of identity document in words, if the file gives those or the national code.
  package var documentName: String? {
    documentType.map { CodeList.identityDocuments[$0] ?? $0 }
  }

  static let fields: FieldTable<ArchivePerson> = FieldTable([
    .named(\.name, "name", "姓名", "psn_name", "人员姓名"),
    .code(
      \.number, "identityNumber", "证件号码", "identityNumber", "证件号码", "身份证号", "身份证号码",
      "社会保障号码", "certno"),
    .word(
      \.documentType, "documentType", "证件类型", ["psn_cert_type", "人员证件类型", "用户标识类型"],
      .identityDocuments),
    .named(\.insuredCode, "insuredCode", "人员编号", "参保人编码", "psn_no"),
    .word(\.sex, "sex", "性别", ["gend"], .sexes),
    .named(\.birthday, "birthday", "出生日期", "brdy"),
    .named(\.phone, "phone", "联系电话", "手机号码", "tel"),
    .named(\.address, "address", "住址", "联系地址", "addr"),
    .word(\.insurance, "insurance", "险种", ArchiveEnrolment.insuranceNames, .insurances),
    .named(\.employer, "employer", "单位名称", "参保单位", "emp_name"),
    .named(\.unit, "unit", "统一社会信用代码", "uscc"),
  ])
}

/// One enrolment (参保信息).
struct ArchiveEnrolment: Tabular {
  var insurance: String?
  var region: String?
  var employer: String?
  var group: String?
  var status: String?
  var enrolled: CalendarDate?
  var ended: CalendarDate?

  static let insuranceNames: [String] = ["insurance", "险种", "险种类型", "参保险种", "insutype"]

  static let fields: FieldTable<ArchiveEnrolment> = FieldTable([
    Field.word(\.insurance, "insurance", "险种", insuranceNames, .insurances).required,
    .named(\.region, "region", "参保地", "insuplc_admdvs"),
    .named(\.employer, "employer", "单位名称", "参保单位", "emp_name"),
    .named(\.group, "group", "人员类别", "psn_type"),
    .named(\.status, "status", "参保状态", "psn_insu_stas"),
    .named(\.enrolled, "enrolled", "参保日期", "psn_insu_date"),
    .named(\.ended, "ended", "停保日期", "paus_insu_date"),
  ])
}

/// One contribution (缴费记录).
struct ArchiveContribution: Tabular {
  var period: YearMonth?
  var insurance: String?
  var employer: String?
  var base: Fen?
  var byEmployer: Fen?
  var byPerson: Fen?
  var total: Fen?
  var paid: CalendarDate?

  var hasAmount: Bool { [base, byEmployer, byPerson, total].contains { $0 != nil } }

  static let rules: [SumRule<ArchiveContribution>] = [
    SumRule(\ArchiveContribution.total, is: [\.byEmployer, \.byPerson])
  ]

  static let fields: FieldTable<ArchiveContribution> = FieldTable([
    Field.named(
      \.period, "period", "费款所属期", "所属期", "缴费年月", "缴费月份", "年月", "月份", "month"
    ).required,
    .word(\.insurance, "insurance", "险种", ArchiveEnrolment.insuranceNames, .insurances),
    .named(\.employer, "employer", "单位名称", "缴费单位", "emp_name"),
    .named(\.base, "base", "缴费基数", "基数"),
    .named(\.byEmployer, "byEmployer", "单位缴费", "单位缴纳", "单位缴费金额"),
    .named(\.byPerson, "byPerson", "个人缴费", "个人缴纳", "个人缴费金额"),
    .named(\.total, "total", "缴费合计", "缴费金额", "合计", "金额", "amount"),
    .named(\.paid, "paid", "到账日期", "缴费日期"),
  ])
}

/// One transfer of an enrolment to another region (社保转移记录).
struct ArchiveMove: Tabular {
  var transferred: CalendarDate?
  var insurance: String?
  var from: String?
  var to: String?
  var months: Int?
  var balance: Fen?
  var voucher: String?

  static let fields: FieldTable<ArchiveMove> = FieldTable([
    Field.named(\.transferred, "transferred", "转移日期", "办理日期").required,
    .word(\.insurance, "insurance", "险种", ArchiveEnrolment.insuranceNames, .insurances),
    Field.named(\.from, "from", "转出地").required,
    Field.named(\.to, "to", "转入地").required,
    .named(\.months, "months", "累计缴费月数", "缴费月数"),
    .named(\.balance, "balance", "个人账户转移金额", "转移金额"),
    .named(\.voucher, "voucher", "凭证编号"),
  ])
}

/// One change of an insured person's data (参保信息变更).
struct ArchiveChange: Tabular {
  var changed: CalendarDate?
  var item: String?
  var before: String?
  var after: String?
  var reason: String?

  static let fields: FieldTable<ArchiveChange> = FieldTable([
    Field.named(\.changed, "changed", "变更日期", "变更时间").required,
    Field.named(\.item, "item", "变更项目", "变更事项").required,
    .named(\.before, "before", "变更前"),
    Field.named(\.after, "after", "变更后").required,
    .named(\.reason, "reason", "变更原因"),
  ])
}
