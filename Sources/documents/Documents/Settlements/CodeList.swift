/// What the codes of a national code list mean. Provinces add codes, so an unknown one is no fault.
struct CodeList: Sendable {
  fileprivate let meanings: [String: String]

  private init(_ meanings: [String: String]) {
    self.meanings = meanings
  }

  subscript(code: String) -> String? { meanings[code] }

  /// The code that a text is, or whose meaning it is.
  func code(of text: String) -> String? {
    meanings[text] == nil ? meanings.filter { $0.value == text }.keys.min() : text
  }

  /// Kinds of insurance (险种类型).
  static let insurances = CodeList([
    "310": "职工基本医疗保险", "320": "公务员医疗补助", "330": "大额医疗费用补助",
    "340": "离休人员医疗保障", "350": "一至六级残疾军人医疗补助", "370": "企业补充医疗保险",
    "390": "城乡居民基本医疗保险", "392": "城乡居民大病医疗保险", "510": "生育保险",
  ])

  /// The national code of an insurance's whole name, or of its usual short form.
  static func insurance(named name: String) -> String? {
    var stem = name.trimmingPrefix("城镇").trimmingPrefix("城乡")
    for ending in ["医保", "保险", "医疗", "基本"] where stem.hasSuffix(ending) {
      stem = stem.dropLast(ending.count)
    }
    return ["职工": "310", "居民": "390", "新农合": "390", "生育": "510"][stem]
      ?? insurances.code(of: name)
  }

  /// Funds that pay (基金支付类型).
  static let funds = CodeList([
    "310100": "职工基本医疗保险统筹基金", "310200": "职工基本医疗保险个人账户基金",
    "310300": "职工大病保险基金", "320100": "公务员医疗补助基金", "330100": "大额医疗费用补助基金",
    "340100": "离休人员医疗保障基金", "350100": "一至六级残疾军人医疗补助基金",
    "370100": "企业补充医疗保险基金", "390100": "城乡居民基本医疗保险基金",
    "390200": "城乡居民大病医疗保险基金", "391100": "城乡居民大病医疗保险基金",
    "311800": "城乡居民大病医疗保险基金", "510100": "生育基金", "610100": "医疗救助基金",
    "310201": "个人账户",
  ])

  /// Ways of treatment (医疗类别).
  static let treatments = CodeList([
    "11": "普通门诊", "12": "门诊挂号", "13": "急诊", "14": "门诊慢特病", "140104": "门诊慢病",
    "140201": "门诊特病", "21": "普通住院", "22": "外伤住院", "23": "转外诊治住院",
    "24": "急诊转住院", "41": "定点药店购药", "51": "生育门诊", "52": "生育住院",
  ])

  /// What is charged for (医疗收费项目类别). These are not the item codes of invoices.
  static let charges = CodeList([
    "01": "床位费", "02": "诊察费", "03": "检查费", "04": "化验费", "05": "治疗费", "06": "手术费",
    "07": "护理费", "08": "卫生材料费", "09": "西药费", "10": "中药饮片费", "11": "中成药费",
    "12": "一般诊疗费", "13": "挂号费", "14": "其他费",
  ])

  /// Classes of charges (收费项目等级).
  static let grades: CodeList = CodeList(["01": "甲类", "02": "乙类", "03": "丙类"])

  /// Documents of identity (人员证件类型).
  static let identityDocuments = CodeList([
    "01": "居民身份证", "02": "中国人民解放军军官证", "03": "中国人民武装警察警官证",
    "04": "香港特区护照/港澳居民来往内地通行证", "05": "澳门特区护照/港澳居民来往内地通行证",
    "06": "台湾居民来往大陆通行证", "07": "外国人永久居留证", "08": "外国人护照", "99": "其他身份证件",
  ])

  /// Sexes (性别).
  static let sexes = CodeList(["0": "未知", "1": "男", "2": "女", "9": "未说明"])

  /// Outcomes of a reconciliation (对账结果); places use six digits, or one in senses of their own.
  static let reconciliations = CodeList([
    "000000": "一致", "000101": "中心多", "000102": "医药机构多", "000103": "数据不一致", "0": "一致",
    "1": "不一致", "2": "不一致", "3": "不一致",
  ])
}

extension Settlement {
  /// The national codes of the kinds of insurance.
  package static var insurances: [String] { CodeList.insurances.meanings.keys.sorted() }

  package static func isNational(insurance code: String) -> Bool {
    CodeList.insurances[code] != nil
  }

  /// The national code of a way of treatment, given by that code or by its whole name.
  package static func nationalTreatment(_ text: String) -> String? {
    CodeList.treatments.code(of: text)
  }
}
