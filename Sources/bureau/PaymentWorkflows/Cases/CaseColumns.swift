package import Documents

/// The columns of plans and case tables.
package enum CaseColumn {
  static let insurance: TableColumn = TableColumn("险种", "insurance")
  static let value: TableColumn = TableColumn("点值", "费率", "value")
  static let advance: TableColumn = TableColumn("预付比例", "advance")
  static let low: TableColumn = TableColumn("低倍率", "low")
  static let high: TableColumn = TableColumn("高倍率", "high")
  static let extra: TableColumn = TableColumn("追加比例", "extra")
  static let weighs: TableColumn = TableColumn("偏差乘系数", "weighsOutliers")
  static let decimals: TableColumn = TableColumn("点数小数位", "decimals")
  static let budget: TableColumn = TableColumn("预算", "budget")
  static let kept: TableColumn = TableColumn("结余留用", "kept")
  static let shared: TableColumn = TableColumn("超支分担", "shared")
  static let institution: TableColumn = TableColumn("医疗机构", "institution")
  static let grade: TableColumn = TableColumn("等级", "医院等级", "grade")
  static let coefficient: TableColumn = TableColumn("系数", "差异系数", "coefficient")
  static let assessed: TableColumn = TableColumn("调整金额", "assessed")
  static let reason: TableColumn = TableColumn("理由", "reason")
  static let group: TableColumn = TableColumn(
    "病组编码", "DRG编码", "DRG组编码", "DRG", "DIP编码", "病种编码", "分组编码", "group")
  static let base: TableColumn = TableColumn("基准点数", "权重", "RW", "初始权重", "分值", "标准分值", "base")
  static let mean: TableColumn = TableColumn("次均费用", "例均费用", "mean")
  static let byDay: TableColumn = TableColumn("按床日", "byDay")
  static let settlement: TableColumn = TableColumn("结算ID", "setl_id", "settlement")
  /// Only shown: the import finds these settlements itself.
  static let otherYear: TableColumn = TableColumn("跨年结算", "others")
  static let visit: TableColumn = TableColumn("就诊ID", "mdtrt_id", "visit")
  static let days: TableColumn = TableColumn("床日", "床日数", "days")
  static let factor: TableColumn = TableColumn("病例系数", "factor")
  static let points: TableColumn = TableColumn("核定点数", "assessedPoints")
  static let rule: TableColumn = TableColumn("规则", "规则编码", "rule")
  static let fund: TableColumn = TableColumn("基金", "所属基金", "fund")
  static let deduction: TableColumn = TableColumn("扣款金额", "deduction")
  static let line: TableColumn = TableColumn("明细流水号", "费用明细流水号", "feeLine")
  static let total: TableColumn = TableColumn("医疗费总额", "total")
  static let pooled: TableColumn = TableColumn("统筹基金支付", "pooled")
  static let expectedPoints: TableColumn = TableColumn("点数", "points")
  static let due: TableColumn = TableColumn("应付金额", "due")

  /// The headings of a plan that decide nothing.
  static let remarks: [String] = [
    "序号", "备注", "说明", "名称", "病组名称", "病种名称", "机构名称", "医疗机构名称", "drg名称", "drg组名称", "dip名称",
    "分组名称",
  ]

  /// A heading with one of these words may have a later figure than the column that is read.
  static let ofGroups: [String] = ["drg编码", "dip编码", "病组编码", "追加点数", "核定", "特病点数"]
  static let ofFindings: [String] = ["扣款金额", "扣减金额", "拒付金额"]

  /// The figures that may be written as percentages.
  static let ratios: [TableColumn] = [low, high, coefficient, factor]

  private static let yesOrNo: [String] = ["是", "否"]

  static let terms: [FormColumn] = [
    need(insurance, "如 310 或 390。本表只填一行"), need(value, "每点的预付单价，元"),
    need(advance, "每月按应付金额的这一比例预付，如 95%"),
    need(low, "费用低于次均费用的这一倍数时按比例折算，如 0.5"),
    need(high, "费用高于次均费用的这一倍数时追加点数，如 2"), need(extra, "超出部分追加的比例，如 100%"),
    FormColumn(column: weighs, isNeeded: true, guidance: "折算和追加的点数是否乘系数", choices: yesOrNo),
    need(decimals, "点数四舍五入保留的位数，0 至 9"),
    FormColumn(column: budget, content: .yuan, guidance: "全年预算。不填则点值不变"),
    may(kept, "有预算时必填：结余中医院留用的比例"), may(shared, "有预算时必填：超支中基金分担的比例"),
  ]
  static let institutions: [FormColumn] = [
    need(institution, "定点医药机构编号，每家一行"), may(grade, "与病组表的等级写法相同"),
    need(coefficient, "如 1.1"),
    FormColumn(column: assessed, content: .yuan, guidance: "年度清算时增减的金额"),
    may(reason, "有调整金额时必填"),
  ]
  static let groups: [FormColumn] = [
    need(group, "同一编码可有多行，取第一个相符的行"), need(base, "按床日的病组填每日点数，按项目付费的填 \(CaseTable.byItem)"),
    may(mean, "元。不填则为基准点数乘点值；按床日的病组不填"),
    FormColumn(column: byDay, guidance: "按床日付费填是", choices: yesOrNo),
    may(institution, "只适用于这家机构"), may(grade, "只适用于这一等级"),
    may(coefficient, "代替机构的系数"), may(low, "代替参数表的低倍率"), may(high, "代替参数表的高倍率"),
  ]
  static let examples: [FormColumn] =
    [need(institution, "机构表中的一家")] + stayFigures + [
      FormColumn(column: total, content: .yuan, isNeeded: true, guidance: "这次住院的总费用"),
      FormColumn(column: pooled, content: .yuan, isNeeded: true, guidance: "结算时统筹基金的份额"),
      may(value, "不填则用参数表的点值"), may(expectedPoints, "应得的点数"),
      FormColumn(column: due, content: .yuan, isNeeded: true, guidance: "按文件算出的应付金额"),
    ]
  static let stays: [FormColumn] =
    [need(settlement, "一次住院有几笔结算的，用空格隔开")] + stayFigures
    + [mayName, may(visit, "就诊ID相同的各行是一次住院")]
  static let findings: [FormColumn] = [
    need(settlement, "一笔结算"), need(rule, "已发布规则的编号或名称"), may(fund, "如 统筹。不填则在导入时指定"),
    FormColumn(column: deduction, content: .yuan, isNeeded: true, guidance: "撤销扣款填 0"),
    may(line, "只针对一条费用明细时填写"), mayName,
  ]

  /// The sheets of a plan's template.
  package static let sheets: [(title: String, columns: [FormColumn])] = [
    ("参数", terms), ("机构", institutions), ("病组", groups), (FormColumn.exampleSheet, examples),
  ]

  private static let mayName: FormColumn = may(institution, "填写后与结算的机构核对")
  private static let stayFigures: [FormColumn] = [
    need(group, "方案中的编码，或 \(CaseTable.byItem)"), may(days, "按床日的病组必填"),
    may(factor, "点数乘这一系数"), may(points, "代替按公式算出的点数"),
  ]

  private static func need(_ column: TableColumn, _ guidance: String) -> FormColumn {
    FormColumn(column: column, isNeeded: true, guidance: guidance)
  }

  private static func may(_ column: TableColumn, _ guidance: String) -> FormColumn {
    FormColumn(column: column, guidance: guidance)
  }
}

extension HeadedRow {
  /// A group's code in ordinary letters, or a word such as 按项目.
  func groupCode() throws(DocumentFault) -> String {
    let written = try need(CaseColumn.group, name(CaseColumn.group))
    return (try? code(CaseColumn.group)) ?? written
  }

  /// The row's figures of a stay, without its settlements.
  func stay() throws(DocumentFault) -> CaseTable.Stay {
    try CaseTable.Stay(
      settlements: [], group: groupCode(), days: whole(CaseColumn.days, in: 0...3_660),
      factor: figure(CaseColumn.factor, atMost: 10),
      points: figure(CaseColumn.points, atMost: 10_000_000), visit: code(CaseColumn.visit))
  }
}
