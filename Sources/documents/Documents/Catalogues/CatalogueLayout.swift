/// How a catalogue is written as a table without a header: which column holds what.
///
/// The first columns keep their places; newer versions of the interface add columns at the end.
struct CatalogueLayout: Sendable {
  /// The call that delivers the catalogue.
  let call: String
  /// What the catalogue lists.
  let name: String
  /// Columns of the oldest version that is known.
  let columns: Int
  /// The names of the columns that are read, by their places from 0.
  let names: [Int: String]
  /// What the codes look like, where two catalogues have the same columns.
  var isCode: @Sendable (String) -> Bool = { _ in true }
  /// The place of 生效时间, which newer versions add, with 失效时间 after it.
  var effective: Int?

  /// A name for each column.
  func names(of count: Int) -> [String] { (0..<count).map { names[$0] ?? "column \($0 + 1)" } }

  /// Whether most rows have a code, a validity and a version.
  func fits(_ head: TableHead) -> Bool {
    head.fits(names(of: head.columns)) { (entry: CatalogueEntry) in
      entry.code.map(isCode) == true && entry.isValid != nil && entry.version != nil
    }
  }

  static let all: [CatalogueLayout] = [
    CatalogueLayout(
      call: "1301", name: "西药中成药目录", columns: 92,
      names: [
        0: "med_list_codg", 1: "drug_prodname", 3: "drug_genname", 7: "reg_name",
        10: "drug_dosform_name", 13: "drug_spec", 31: "pacspec", 36: "begndate", 37: "enddate",
        48: "min_prcunt", 53: "prodentp_name", 61: "aprvno", 78: "vali_flag", 81: "updt_time",
        82: "ver", 91: "yb_drug_abtype",
      ], effective: 95),
    CatalogueLayout(
      call: "1302", name: "中药饮片目录", columns: 29,
      names: [
        0: "med_list_codg", 1: "drug_prodname", 11: "begndate", 12: "enddate", 13: "vali_flag",
        16: "updt_time", 17: "ver",
      ], effective: 31),
    CatalogueLayout(
      call: "1303", name: "医疗机构制剂目录", columns: 78,
      names: [
        0: "med_list_codg", 1: "drug_prodname", 5: "drug_dosform_name", 10: "drug_spec",
        24: "pacspec", 35: "min_prcunt", 40: "prodentp_name", 43: "aprvno", 52: "reg_name",
        64: "vali_flag", 65: "begndate", 66: "enddate", 69: "updt_time", 70: "ver",
      ]),
    CatalogueLayout(
      call: "1305", name: "医疗服务项目目录", columns: 16,
      names: [
        0: "med_list_codg", 2: "prcunt", 6: "vali_flag", 9: "drug_prodname", 11: "begndate",
        12: "enddate", 14: "ver",
      ], effective: 18),
    CatalogueLayout(
      call: "1306", name: "医用耗材目录", columns: 71,
      names: [
        0: "med_list_codg", 1: "drug_prodname", 4: "drug_genname", 7: "spec", 12: "pacspec",
        35: "min_prcunt", 46: "begndate", 47: "enddate", 50: "aprvno", 59: "prodentp_name",
        67: "vali_flag", 69: "ver",
      ]),
    CatalogueLayout(
      call: "1307", name: "疾病与诊断目录", columns: 24,
      names: [
        10: "med_list_codg", 11: "drug_prodname", 18: "vali_flag", 21: "updt_time", 22: "ver",
      ],
      isCode: { $0.first?.isLetter == true }),
    CatalogueLayout(
      call: "1308", name: "手术操作目录", columns: 24,
      names: [
        10: "med_list_codg", 11: "drug_prodname", 18: "vali_flag", 21: "updt_time", 22: "ver",
      ],
      isCode: { $0.first?.isNumber == true }),
    CatalogueLayout(
      call: "1309", name: "门诊慢特病种目录", columns: 16,
      names: [
        0: "med_list_codg", 3: "insu_admdvs", 5: "vali_flag", 8: "updt_time", 9: "ver",
        14: "drug_prodname",
      ]),
    CatalogueLayout(
      call: "1310", name: "按病种付费病种目录", columns: 15,
      names: [
        1: "med_list_codg", 2: "drug_prodname", 5: "vali_flag", 8: "updt_time", 9: "ver",
      ]),
    CatalogueLayout(
      call: "1311", name: "日间手术治疗病种目录", columns: 15,
      names: [
        1: "med_list_codg", 2: "drug_prodname", 3: "vali_flag", 6: "updt_time", 7: "ver",
      ]),
    CatalogueLayout(
      call: "1313", name: "肿瘤形态学目录", columns: 11,
      names: [
        1: "med_list_codg", 2: "drug_prodname", 5: "vali_flag", 8: "updt_time", 9: "ver",
      ]),
    // GB/T 15657 has diseases under A (1995: B and a letter), and syndromes under B (1995: Z).
    CatalogueLayout(
      call: "1314", name: "中医疾病目录", columns: 14,
      names: [
        5: "med_list_codg", 6: "drug_prodname", 8: "vali_flag", 11: "updt_time", 12: "ver",
      ],
      isCode: { !isSyndrome($0) }),
    CatalogueLayout(
      call: "1315", name: "中医证候目录", columns: 14,
      names: [
        5: "med_list_codg", 6: "drug_prodname", 8: "vali_flag", 11: "updt_time", 12: "ver",
      ],
      isCode: isSyndrome),
  ]

  private static func isSyndrome(_ code: String) -> Bool {
    code.hasPrefix("Z") || code.hasPrefix("B") && code.dropFirst().first?.isNumber == true
  }
}
