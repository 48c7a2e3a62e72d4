/// An entry of a catalogue of the medical insurance (医保目录), from any of the calls 1301 to 1319.
///
/// A code may come again with a newer `version`; `isValid` ends it.
public struct CatalogueEntry: Hashable, Sendable {
  /// The code: 医疗目录编码, a code of a disease or operation, or 医保目录编码.
  public internal(set) var code: String?
  /// The name: of the product for drugs, where they have one.
  public internal(set) var name: String?
  /// The name under which a drug is registered (注册名称).
  public internal(set) var registeredName: String?
  /// The name that all makers of a drug share (通用名).
  public internal(set) var genericName: String?
  /// The dosage form (剂型).
  public internal(set) var form: String?
  /// The specification (规格).
  public internal(set) var specification: String?
  /// The specification of a package (包装规格).
  public internal(set) var package: String?
  /// The unit that is priced (计价单位).
  public internal(set) var unit: String?
  /// The class: 甲, 乙 or 丙, or its code (收费项目等级).
  public internal(set) var grade: String?
  /// The group of charges (医疗收费项目类别).
  public internal(set) var charge: String?
  /// Who makes it (生产企业).
  public internal(set) var manufacturer: String?
  /// The number of its approval (批准文号, 注册备案号).
  public internal(set) var approval: String?
  /// The first day (开始日期).
  public internal(set) var from: CalendarDate?
  /// The last day (结束日期); `nil` if there is none, which some write as a day far in the future.
  public internal(set) var until: CalendarDate?
  /// Whether it is in force (有效标志).
  public internal(set) var isValid: Bool?
  /// The version (版本号).
  public internal(set) var version: String?
  /// When the record was changed (数据更新时间).
  public internal(set) var updated: WrittenDate?

  // What 1316 to 1319 say of a code.
  /// The code in the insurance's own catalogue that belongs to `code` (医保目录编码).
  public internal(set) var insuranceCode: String?
  /// The area that this holds for (参保机构医保区划).
  public internal(set) var place: String?
  /// The institution whose code `ownCode` is (定点医药机构编号).
  public internal(set) var institution: String?
  /// The institution's own code (定点医药机构目录编号).
  public internal(set) var ownCode: String?
  /// The highest price that is paid for, in yuan (定价上限金额).
  public internal(set) var priceLimit: DecimalNumber?
  /// The share that the person pays first, from 0 to 1 (自付比例).
  public internal(set) var selfPaidShare: DecimalNumber?
  /// Whom the share is for (自付比例人员类别).
  public internal(set) var personGroup: String?
  /// Which of a code's limits it is (限价类型).
  public internal(set) var limitType: String?
  /// Which of a code's shares it is (自付比例类别).
  public internal(set) var shareType: String?
  /// The number of the row in the insurance's system (唯一记录号).
  package internal(set) var rowID: String?

  init() {}

  /// The entry under the names of its fields.
  public var outline: Outline { Self.fields.outline(of: self) }
}

extension CatalogueEntry: Tabular {
  static let fields = FieldTable<CatalogueEntry>([
    .code(\.code, "code", "目录编码", "med_list_codg"),
    Field(\.name, "name", "名称", "drug_prodname", "hilist_name", "medins_list_name"),
    Field(\.registeredName, "registeredName", "注册名称", "reg_name"),
    Field(\.genericName, "genericName", "通用名", "drug_genname"),
    Field(\.form, "form", "剂型", "drug_dosform_name", "dosform"),
    Field(\.specification, "specification", "规格", "drug_spec", "spec"),
    Field(\.package, "package", "包装规格", "pacspec"),
    Field(\.unit, "unit", "计价单位", "min_prcunt", "prcunt", "prcunt_type"),
    Field(\.grade, "grade", "收费项目等级", "chrgitm_lv", "yb_drug_abtype"),
    .code(\.charge, "charge", "医疗收费项目类别", "med_chrgitm_type", meanings: .charges),
    Field(\.manufacturer, "manufacturer", "生产企业", "prodentp_name"),
    Field(\.approval, "approval", "批准文号", "aprvno"),
    Field(\.from, "from", "开始日期", "begndate").lyingAhead,
    Field(\.until, "until", "结束日期", "enddate").lyingAhead,
    Field(\.isValid, "valid", "有效标志", "vali_flag"),
    Field(\.version, "version", "版本号", "ver"),
    Field(\.updated, "updated", "数据更新时间", "updt_time"),
    .code(\.insuranceCode, "insuranceCode", "医保目录编码", "hilist_code"),
    .code(\.place, "place", "医保区划", "insu_admdvs"),
    .code(\.institution, "institution", "定点医药机构编号", "fixmedins_code"),
    .code(\.ownCode, "ownCode", "定点医药机构目录编号", "medins_list_codg"),
    Field(\.priceLimit, "priceLimit", "定价上限金额", "hilist_pric_uplmt_amt"),
    Field(\.selfPaidShare, "selfPaidShare", "自付比例", "selfpay_prop"),
    .code(\.personGroup, "personGroup", "自付比例人员类别", "selfpay_prop_psn_type"),
    Field(\.limitType, "limitType", "医保目录限价类型", "hilist_lmtpric_type"),
    Field(\.shareType, "shareType", "目录自付比例类别", "selfpay_prop_type"),
    Field(\.rowID, "rowID", "唯一记录号", "rid").hidden,
  ])

  /// A year that means no end.
  private static let noEnd = 2099

  /// Gives the entry its one code, and no end where a day stands for none.
  mutating func settle(place: @autoclosure () -> String) throws(DocumentFault) {
    if code == nil { (code, insuranceCode) = (insuranceCode, nil) }
    guard code != nil || ownCode != nil else { throw .missing("目录编码", sought: [place()]) }
    if let until, until.year >= Self.noEnd { self.until = nil }
  }
}

extension ContentReader {
  /// The number of a page, and of all pages.
  var pageNumbers: (number: Int, of: Int)? {
    let numbers = ["pageNum", "pages"].compactMap {
      document.first($0).flatMap { Int(document.text(of: $0)) }
    }
    return numbers.count == 2 ? (numbers[0], numbers[1]) : nil
  }

  /// Reads the entries of a page: an element, and its neighbours of the same name.
  mutating func catalogue(besides element: Int) throws(DocumentFault) -> [CatalogueEntry] {
    var entries: [CatalogueEntry] = []
    let page = document.nodes[element].parent.map { parent in
      document.children(of: parent).filter { document.nodes[$0].key == document.nodes[element].key }
    }
    for node in page ?? [element] {
      var entry: CatalogueEntry = try read(at: node)
      try entry.settle(place: path(of: node))
      entries.append(entry)
    }
    return entries
  }
}
