/// What was paid for a treatment, and by whom (结算): the same facts from every message that tells
/// them.
///
/// `nil` means that the source does not say. Amounts of a reversal are negative.
public struct Settlement: Hashable, Sendable {
  // Which settlement.
  /// The number of the settlement (结算ID). A reversal has its own, or that of its settlement.
  public internal(set) var id: String?
  /// The number of the settlement that it reverses (原结算ID).
  public internal(set) var reversed: String?
  /// The number of the treatment (就诊ID).
  public internal(set) var visit: String?
  /// When it was settled (结算时间).
  public internal(set) var settled: WrittenDate?
  /// The first day of the treatment that is settled (结算开始日期).
  public internal(set) var begin: CalendarDate?
  /// The last day of the treatment that is settled (结算结束日期).
  public internal(set) var end: CalendarDate?
  /// The flag of a reversal (退费结算标志). The settlement that was reversed may have it too.
  public internal(set) var isReversal: Bool?
  /// The flag of an interim settlement (中途结算标志), as it is written.
  package internal(set) var interimFlag: String?

  // Where and for whom.
  /// The area of care (就医地医保区划).
  public internal(set) var carePlace: String?
  /// The area of the insurance (参保地医保区划).
  public internal(set) var enrolmentPlace: String?
  /// The code of the institution (定点医药机构编号).
  public internal(set) var institution: String?
  /// The name of the institution (定点医药机构名称).
  public internal(set) var institutionName: String?
  /// The kind of insurance (险种类型), such as 310.
  public internal(set) var insurance: String?
  /// The way of treatment (医疗类别), such as 21.
  public internal(set) var treatment: String?
  /// How it is cleared (清算类别).
  public internal(set) var clearing: String?
  /// Who clears it (清算经办机构).
  public internal(set) var clearingOffice: String?
  /// The insured person (参保人).
  public internal(set) var person = InsuredPerson()

  // The invoice of the settlement.
  /// The code of the invoice (票据代码).
  public internal(set) var invoiceCode: String?
  /// The number of the invoice (票据号码).
  public internal(set) var invoiceNumber: String?

  /// What was paid.
  public internal(set) var shares = SettlementShares()
  /// What each fund paid (基金支付信息).
  public internal(set) var funds: [FundShare] = []

  /// The fee details (费用明细).
  package internal(set) var feeLines: [FeeLine] = []
  /// Why the message's fee lines are not read, or do not make its total.
  package internal(set) var feeFault: DocumentFault?
  /// Whether the message has only the fee lines of the settlement, and none of its shares.
  public internal(set) var isFeeDetails: Bool = false

  /// Whether its envelope names a call that reverses.
  var isOfReversalCall: Bool = false

  init() {}

  /// The day of the settlement (结算日期).
  public var date: CalendarDate? { settled?.date ?? end }

  /// The invoice of the settlement, if its code and number are given.
  public var invoice: InvoiceReference? { InvoiceReference(invoiceCode, invoiceNumber) }
}

/// The person whose treatment was settled.
public struct InsuredPerson: Hashable, Sendable {
  /// The number in the insurance (人员编号).
  public internal(set) var number: String?
  /// The insurance number (医保编号).
  public internal(set) var insuranceNumber: String?
  /// The name (人员姓名).
  public internal(set) var name: String?
  /// The kind of identity document (证件类型).
  public internal(set) var documentType: String?
  /// The number of the identity document (证件号码).
  public internal(set) var documentNumber: String?
  /// The sex (性别) as a code.
  public internal(set) var sex: String?
  /// The day of birth (出生日期).
  public internal(set) var birthday: CalendarDate?
  /// The age in years (年龄).
  public internal(set) var age: DecimalNumber?
  /// The group of insured persons (人员类别).
  public internal(set) var group: String?

  init() {}
}

/// Who paid which part of the total.
public struct SettlementShares: Hashable, Sendable {
  /// All that the treatment cost (医疗费总额).
  public internal(set) var total: Fen?
  /// What all funds paid together (基金支付总额).
  public internal(set) var fund: Fen?
  /// What the pooled fund of the basic insurance paid (统筹基金支出); a part of `fund`.
  public internal(set) var pooled: Fen?
  /// What the personal account paid (个人账户支出).
  public internal(set) var account: Fen?
  /// What accounts of family members paid (个人账户共济支付).
  public internal(set) var familyAccount: Fen?
  /// What was paid in cash (个人现金支出).
  public internal(set) var cash: Fen?
  /// What the institution bears (医院负担).
  public internal(set) var institution: Fen?
  /// What others paid (其他支出).
  public internal(set) var other: Fen?
  /// What the person bears in all (个人负担总金额): `account` and `cash`.
  public internal(set) var personal: Fen?

  /// The person's part of what the insurance covers (个人自付).
  public internal(set) var selfPaid: Fen?
  /// What the insurance does not cover (个人自费).
  public internal(set) var uncovered: Fen?
  /// What is above the price limits (超限价自费).
  public internal(set) var overLimit: Fen?
  /// What the person pays before the insurance does (先行自付).
  public internal(set) var firstSelfPaid: Fen?
  /// What the policy covers (符合政策范围金额).
  public internal(set) var eligible: Fen?
  /// The deductible that was paid (实际支付起付线).
  public internal(set) var deductible: Fen?
  /// What is left in the account (余额).
  public internal(set) var balance: Fen?
  /// The amount that the insurance's wallet paid (医保钱包支付).
  public internal(set) var wallet: Fen?

  /// The institution's share of the uncovered part (自费中医院负担部分). Platforms count it in
  /// `cash`, in `institution`, or beside both.
  var institutionOfUncovered: Fen?
  // Parts of `fund`, which most messages repeat in their list of funds.
  var serious: Fen?
  var large: Fen?
  var civil: Fen?
  var aid: Fen?

  init() {}
}

/// What one fund paid.
public struct FundShare: Hashable, Sendable {
  /// The fund (基金支付类型), such as 310100.
  public internal(set) var fund: String?
  /// Its name (基金支付类型名称).
  public internal(set) var name: String?
  /// What it paid (基金支付金额).
  public internal(set) var amount: Fen?
  /// What the policy covers (符合政策范围金额).
  public internal(set) var eligible: Fen?

  /// `nil` if the message does not show it.
  package internal(set) var payer: Fund?
  /// Whether the message's sums do not bear out its payer.
  var isAssumed: Bool = false
  /// Whether the message states the sum of the funds.
  package internal(set) var isBesideSum: Bool = false

  init() {}
}
