extension Settlement: Tabular {
  static let fields = FieldTable<Settlement>([
    .code(\.id, "id", "结算ID", "setl_id"),
    .code(\.reversed, "reversed", "原结算ID", "init_setl_id"),
    .code(\.visit, "visit", "就诊ID", "mdtrt_id"),
    Field(\.settled, "settled", "结算时间", "setl_time"),
    Field(\.begin, "begin", "结算开始日期", "setl_begn_date"),
    Field(\.end, "end", "结算结束日期", "setl_end_date"),
    Field(\.isReversal, "reversal", "退费结算", "refd_setl_flag"),
    Field(\.interimFlag, "interim", "中途结算", "mid_setl_flag").hidden,
    .code(\.carePlace, "carePlace", "就医地", "mdtrtarea_admvs", "mdtrtarea_admdvs"),
    .code(
      \.enrolmentPlace, "enrolmentPlace", "参保地", "insuplc", "insuplc_admdvs", "insu_admdvs",
      "hi_admdvs_code"),
    .code(\.institution, "institution", "定点医药机构编号", "fixmedins_code"),
    Field(\.institutionName, "institutionName", "定点医药机构名称", "fixmedins_name"),
    .code(\.insurance, "insurance", "险种类型", "insutype", meanings: .insurances),
    .code(\.treatment, "treatment", "医疗类别", "med_type", meanings: .treatments),
    .code(\.clearing, "clearing", "清算类别", "clr_type"),
    .code(\.clearingOffice, "clearingOffice", "清算经办机构", "clr_optins"),
    .code(\.invoiceCode, "invoiceCode", "票据代码", "bill_code", "elec_bill_code"),
    .code(\.invoiceNumber, "invoiceNumber", "票据号码", "bill_no", "elec_billno_code"),
    .part(\.person, "person", "参保人"),
    .part(\.shares, "shares", "费用"),
    .list(\.funds, "funds", "基金支付", "payinfo", "setldetail"),
    .shownList(\.feeLines, "feeLines", "费用明细"),
  ])

  static var spans: [DaySpan<Settlement>] { [DaySpan(\.begin, \.end)] }
}

extension InsuredPerson: Tabular {
  static let fields = FieldTable<InsuredPerson>([
    .code(\.number, "number", "人员编号", "psn_no"),
    .code(\.insuranceNumber, "insuranceNumber", "医保编号", "hi_no"),
    Field(\.name, "name", "姓名", "psn_name"),
    .code(
      \.documentType, "documentType", "证件类型", "psn_cert_type", "patn_cert_type",
      meanings: .identityDocuments),
    Field(\.documentNumber, "documentNumber", "证件号码", "certno", "cert_no"),
    .code(\.sex, "sex", "性别", "gend", meanings: .sexes),
    Field(\.birthday, "birthday", "出生日期", "brdy"),
    Field(\.age, "age", "年龄", "age"),
    .code(\.group, "group", "人员类别", "psn_type"),
  ])
}

extension SettlementShares: Tabular {
  static let fields = FieldTable<SettlementShares>([
    Field(\.total, "total", "医疗费总额", "medfee_sumamt", "medfee_amt"),
    Field(\.fund, "fund", "基金支付总额", "fund_pay_sumamt"),
    Field(\.pooled, "pooled", "统筹基金支付", "hifp_pay", "hifp_pay_amt"),
    Field(\.serious, "serious", "大病保险支付", "hifmi_pay").hidden,
    Field(\.large, "large", "大额补助支付", "hifob_pay").hidden,
    Field(\.civil, "civil", "公务员补助支付", "cvlserv_pay").hidden,
    Field(\.aid, "aid", "医疗救助支付", "maf_pay").hidden,
    Field(\.account, "account", "个人账户支出", "acct_pay", "psn_acct_pay", "acct_payamt"),
    Field(\.familyAccount, "familyAccount", "账户共济支付", "acct_mulaid_pay"),
    Field(\.cash, "cash", "个人现金支付", "psn_cash_pay", "pdn_cash_pay", "cash_payamt"),
    Field(\.institution, "institution", "医院负担", "hosp_part_amt"),
    Field(\.institutionOfUncovered, "institutionOfUncovered", "自费中医院负担", "ownpay_hosp_part"),
    Field(\.wallet, "wallet", "医保钱包支付", "wltpay_amt"),
    Field(\.other, "other", "其他支付", "oth_pay"),
    Field(\.personal, "personal", "个人负担总额", "psn_part_amt"),
    Field(\.selfPaid, "selfPaid", "个人自付", "psn_selfpay", "psn_selfpay_amt"),
    Field(
      \.uncovered, "uncovered", "个人自费", "psn_ownpay", "psn_ownpay_fee", "fulamt_ownpay_amt"),
    Field(\.overLimit, "overLimit", "超限价自费", "overlmt_selfpay"),
    Field(\.firstSelfPaid, "firstSelfPaid", "先行自付", "preselfpay_amt"),
    Field(\.eligible, "eligible", "符合政策范围金额", "inscp_scp_amt", "inscp_amt"),
    Field(\.deductible, "deductible", "实际支付起付线", "act_pay_dedc"),
    Field(\.balance, "balance", "账户余额", "balc"),
  ])
}

extension FundShare: Tabular {
  static let fields = FieldTable<FundShare>([
    .code(\.fund, "fund", "基金支付类型", "fund_pay_type", meanings: .funds),
    Field(\.name, "name", "基金名称", "fund_pay_type_name"),
    Field(\.amount, "amount", "基金支付金额", "fund_payamt"),
    Field(\.eligible, "eligible", "符合政策范围金额", "inscp_scp_amt"),
  ])
}
