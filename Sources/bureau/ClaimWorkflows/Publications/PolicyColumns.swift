internal import BuiltinContracts
package import Documents
internal import RecordWorkflows

/// The columns of a policy's table.
enum PolicyColumn {
  static let fund: TableColumn = TableColumn("基金", "fund")
  static let insurance: TableColumn = TableColumn("险种", "insurance")
  static let care: TableColumn = TableColumn("医疗类别", "care")
  static let grade: TableColumn = TableColumn("医院等级", "grade")
  static let group: TableColumn = TableColumn("人员类别", "group")
  static let place: TableColumn = TableColumn("就医地", "place")
  static let measure: TableColumn = TableColumn("累计方式", "measure")
  static let deductible: TableColumn = TableColumn("起付线", "deductible")
  static let again: TableColumn = TableColumn("再次起付线", "again")
  static let cap: TableColumn = TableColumn("年度限额", "封顶线", "cap")
  static let ratio: TableColumn = TableColumn("支付比例", "ratio")
  static let bands: [(above: TableColumn, ratio: TableColumn)] =
    (2...PublicationContract.Limit.tiers).map {
      (TableColumn("起点\($0)", "above\($0)"), TableColumn("比例\($0)", "ratio\($0)"))
    }
  static let first: TableColumn = TableColumn("开始日期", "from")
  static let deductibleCap: TableColumn = TableColumn("起付线上限", "deductibleCap")
  static let deductibleCare: TableColumn = TableColumn("起付线合并", "deductibleCare")
  static let capCare: TableColumn = TableColumn("限额合并", "capCare")
  static let periodCap: TableColumn = TableColumn("周期限额", "periodCap")
  static let base: TableColumn = TableColumn("基数", "base")
  static let firstShare: TableColumn = TableColumn("先自付比例", "firstShare")

  // Only the sheet 算例 has the following columns.
  static let person: TableColumn = TableColumn("人员", "参保人", "person")
  static let day: TableColumn = TableColumn("就诊日期", "出院日期", "day")
  static let total: TableColumn = TableColumn("费用总额", "total")
  static let uncovered: TableColumn = TableColumn("全自费", "uncovered")
  static let classB: TableColumn = TableColumn("先行自付", "classB")
  /// The amounts that a worked example expects, in the order of the layers.
  static let dues: [TableColumn] = BenefitLayer.allCases.map {
    TableColumn($0.label + "支付", $0.label, "\($0)")
  }

  /// The headings of columns that decide nothing.
  static let remarks: [String] = ["序号", "备注", "说明"]
  // The words of 基数.
  static let withClassB: String = "含先行自付"
  static let withoutDeductible: String = "不含起付线"
}

// The template. Programs read an export by position, so further columns follow 开始日期.
extension PolicyTable {
  private typealias Column = PolicyColumn

  package static let title: String = "待遇政策"
  package static let columns: [FormColumn] = Array(
    [conditions, figures, Array(bands.prefix(10)), further, Array(bands.dropFirst(10))].joined())

  package static let exampleColumns: [FormColumn] =
    [
      FormColumn(
        column: Column.person,
        guidance: "本表可不填。每行一次就医，导入时逐行计算，差一分即拒绝。此列填代号，如 甲：同一人的各行自上而下累计；不填为单独一人"),
      .init(column: Column.insurance, guidance: "政策表只有一个险种时可不填", choices: usualInsurances),
      .init(column: Column.day, content: .date, guidance: "住院填出院日期。同一人的各行要么都填，要么都不填；不填为政策的第一天"),
      .init(column: Column.care, guidance: "这次就医的类别", choices: kindsOfCare),
      .init(column: Column.grade, guidance: "这家医院的等级；政策表不分等级时可不填", choices: grades),
      .init(column: Column.group, guidance: "此人的各种身份，用空格分开；在职不填", choices: String.usualGroups),
      .init(column: Column.place, guidance: "政策表不分就医地时可不填", choices: places),
      .init(column: Column.total, content: .yuan, isNeeded: true, guidance: "元；含全自费和先行自付"),
      .init(column: Column.uncovered, content: .yuan, guidance: "元；目录外和超限价的费用，不填为 0"),
      .init(column: Column.classB, content: .yuan, guidance: "元；乙类先行自付，不填为 0"),
    ]
    + Column.dues.map {
      FormColumn(
        column: $0, content: .yuan, isNeeded: $0 == Column.dues[0],
        guidance: "元；应付的金额，抄自结算单、政策解读或手工计算，不填为 0")
    }

  private static let usualInsurances: [String] = ["职工医保", "居民医保", "生育保险"]
  private static let kindsOfCare: [String] = RecordCare.stated.map(\.label)
  private static let grades: [String] = ["三级甲等", "三级", "二级", "一级", "未定级", "社区"]
  private static let places: [String] = [
    "本地", "异地备案", "异地未备案", "省内 异地备案", "省内 异地未备案", "省外 异地备案", "省外 异地未备案",
  ]

  private static let conditions: [FormColumn] = [
    .init(
      column: Column.fund, isNeeded: true,
      guidance: "按统筹、大额、大病、救助、倾斜救助的顺序支付，各用第一条符合的行：特殊的行在上，一般的行在下。大额只支付统筹封顶以后的费用",
      choices: BenefitLayer.allCases.map(\.label)),
    .init(
      column: Column.insurance, isNeeded: true, guidance: "名称或国家代码，如 310、390",
      choices: usualInsurances),
    .init(
      column: Column.care, guidance: "门诊、住院、慢特病、购药、生育，多个用空格分开，并合在一起累计；不填为不限",
      choices: kindsOfCare),
    .init(
      column: Column.grade, guidance: "一行一个；三级包括三级甲等。社区等机构类型须与医疗机构资质的范围一致；不填为不限，不要写“同上”“其他”",
      choices: grades + ["一级及以下", "二级及以下", "二级及以上"]),
    .init(
      column: Column.group,
      guidance: "须与账户中专项待遇或救助身份的范围一致。在职、普通居民不填，并把该行放在退休等行的下面。用空格分开的几个身份须同时具备；任一即可的，各写一行",
      choices: String.usualGroups),
    .init(
      column: Column.place, guidance: "本地、异地备案或异地未备案；异地可再分省内（不含本地）和省外。转诊按异地备案填写；不填为不限",
      choices: places + ["省内", "省外"]),
  ]

  private static let figures: [FormColumn] = [
    .init(
      column: Column.measure, isNeeded: true,
      guidance: "每次：起付线和分段都按每次就医；年度：都按全年累计；年度分段：起付线按每次，分段按全年累计",
      choices: ["每次", "年度", "年度分段"]),
    .init(
      column: Column.deductible, content: .yuan, isNeeded: true,
      guidance: "元；没有则填 0。年内逐次递减的用空格分开，如 800 400 0，最后一个数用于以后各次。大额从统筹封顶处算起，一般填 0，不要填统筹的限额"),
    .init(column: Column.again, content: .yuan, guidance: "元；年内第二次及以后的起付线。起付线已逐次列出的不填"),
    .init(
      column: Column.cap, content: .yuan,
      guidance:
        "元，也可写 10万；基金一年最多支付的金额，不填为不限。文件限制的若是费用，如“费用限额 15000 元”，此处不填，而按年度累计加一段：起点 15000，比例 0%"),
    .init(column: Column.ratio, isNeeded: true, guidance: "如 85%；第一段的支付比例。以后各段填在同一行的起点2、比例2……"),
  ]

  private static let bands: [FormColumn] = Column.bands.flatMap {
    [
      FormColumn(
        column: $0.above, content: .yuan,
        guidance: "元；这一段的起点，从 0 算起。文件写“起付线以上 5 万元”的，要加上起付线：起付线 10000 时填 60000"),
      FormColumn(column: $0.ratio, guidance: "如 90%；超过起点部分的支付比例"),
    ]
  }

  private static let further: [FormColumn] = [
    .init(
      column: Column.first, content: .date,
      guidance: "不填则为政策的生效日期。较晚的日期替换该险种的所有行：没有变化的行也要按新日期再写一遍"),
    .init(
      column: Column.deductibleCap, content: .yuan,
      guidance: "元；一人一年最多负担的起付线，不用于“年度”。转到高等级医院只补差额的，各行填本行的起付线"),
    .init(column: Column.deductibleCare, guidance: "还有哪些医疗类别已负担的起付线计入起付线上限", choices: kindsOfCare),
    .init(
      column: Column.capCare, guidance: "还有哪些医疗类别计入本行的年度累计和年度限额；共用限额的各行互相填写", choices: kindsOfCare),
    .init(column: Column.periodCap, guidance: "每次、每日、每月或每季，加基金最多支付的元数，如 每月 300；每种医疗类别分别计算"),
    .init(
      column: Column.base, guidance: "不填为政策范围内费用减去前面各基金的支付。含先行自付：加上乙类先行自付；不含起付线：减去统筹的起付线",
      choices: [
        Column.withClassB, Column.withoutDeductible,
        "\(Column.withClassB) \(Column.withoutDeductible)",
      ]),
    .init(column: Column.firstShare, guidance: "如 10%；异地就医等由个人先负担的比例，在起付线之前扣除"),
  ]
}
