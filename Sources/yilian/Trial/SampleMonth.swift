internal import Documents

/// One month of invented visits to Hainan's hospitals. The same month always has the same visits,
/// so loading it again records nothing twice.
struct SampleMonth {
  struct Hospital {
    let code: String
    let name: String
  }

  struct Patient {
    let name: String
    let identityNumber: String
    let phone: String
    /// The region code of the insurance, and its kind.
    let region: String
    let insurance: String

    var account: String { "99000\(phone)" }
  }

  struct Charge {
    let code: String
    let name: String
    let isDrug: Bool
    /// Whether it is of class B (乙类), of which the patient first pays a tenth.
    let isClassB: Bool
    let priceFen: Int64
  }

  struct Visit {
    enum Course {
      /// The fund paid its share at the counter.
      case settled
      /// The same, but the settlement names another share than the invoice.
      case differing
      /// The patient paid all, and applies for reimbursement.
      case claimed
    }

    let number: String
    let date: CalendarDate
    let hospital: Hospital
    let patient: Patient
    let lines: [(charge: Charge, quantity: Int64)]
    let course: Course

    var totalFen: Int64 { lines.reduce(0) { $0 + $1.charge.priceFen * $1.quantity } }

    var fundFen: Int64 {
      guard course != .claimed else { return 0 }
      let classB = lines.filter(\.charge.isClassB).map { $0.charge.priceFen * $0.quantity }
      let covered = totalFen - classB.reduce(0, +) / 10 - SampleMonth.deductibleFen
      return max(0, covered) * SampleMonth.ratioBp(of: patient.insurance) / 10_000
    }
  }

  static let deductibleFen: Int64 = 5_000
  /// The insurances of employees and of residents.
  static let insurances: [String] = ["310", "390"]

  static let charges: [Charge] = [
    ("XA01ABD075A002010100483", "阿莫西林胶囊", false, 1_860),
    ("XC08CAA115A001010101445", "苯磺酸氨氯地平片", false, 2_390),
    ("XN02BED083A001010103221", "对乙酰氨基酚片", false, 680),
    ("ZA04CAF0301010103876", "复方丹参滴丸", true, 2_750),
    ("ZA01BAL0184010100022", "连花清瘟胶囊", true, 1_480),
    ("002501010150000-250101015", "血细胞分析(五分类)", false, 2_200),
    ("002503100000000-250310", "肝功能常规检查", false, 4_800),
    ("003101000010001-31010001", "普通心电图检查", false, 2_600),
    ("002203020010100-22030200101", "彩色多普勒超声常规检查", true, 12_000),
    ("003400000200000-340100020", "电针治疗", true, 3_500),
  ].map { (code: String, name: String, isClassB: Bool, price: Int64) in
    Charge(
      code: code, name: name, isDrug: code.first?.isLetter == true, isClassB: isClassB,
      priceFen: price)
  }

  private static let hospitals: [Hospital] = [
    Hospital(code: "H46010090001", name: "海口示例第一医院"),
    Hospital(code: "H46010090002", name: "海口示例中医院"),
    Hospital(code: "H46010090003", name: "海口示例社区卫生服务中心"),
    Hospital(code: "H46020090004", name: "三亚示例人民医院"),
    Hospital(code: "H46040090005", name: "儋州示例人民医院"),
  ]

  let firstDay: CalendarDate
  let visits: [Visit]

  static func ratioBp(of insurance: String) -> Int64 { insurance == "310" ? 8_000 : 6_000 }

  /// The last whole month before a day.
  init(before today: CalendarDate, visits count: Int) {
    let lastDay = CalendarDate(daysSince1970: today.daysSince1970 - today.day)
    let first = lastDay.daysSince1970 - lastDay.day + 1
    firstDay = CalendarDate(daysSince1970: first)
    let period = UInt64(firstDay.number / 100)
    var dice = Dice(state: period)
    let patients = (0..<90).map(Self.patient)
    visits = (0..<count).map { index in
      let patient = patients[dice.roll(patients.count)]
      // A visit for an application begins with a scan, so that it is above the deductible.
      let isClaimed = index % 25 == 12
      let start = isClaimed ? Self.charges.count - 2 : dice.roll(Self.charges.count)
      let lines = (0..<3 + dice.roll(3)).map { step in
        let charge = Self.charges[(start + 3 * step) % Self.charges.count]
        return (charge, Int64(1 + dice.roll(charge.isDrug ? 5 : 2)))
      }
      return Visit(
        number: "\(period * 10_000 + UInt64(index))",
        date: CalendarDate(daysSince1970: first + index * lastDay.day / count),
        hospital: Self.hospitals[min(dice.roll(5), dice.roll(6))],
        patient: isClaimed ? patients[index / 25 * 6 % patients.count] : patient, lines: lines,
        course: isClaimed ? .claimed : index % 70 == 30 ? .differing : .settled)
    }
  }

  /// The patients who apply for reimbursement, each once.
  var applicants: [Patient] {
    var seen: Set<String> = []
    return visits.filter { $0.course == .claimed }.map(\.patient)
      .filter { seen.insert($0.phone).inserted }
  }

  /// The visit whose invoice nobody has claimed: the tour begins with it.
  var tourVisit: Visit { furtherVisit(0, ofBeijing: false) }

  /// A visit beside those of the month, of a patient who has no other.
  func furtherVisit(_ index: Int, ofBeijing: Bool) -> Visit {
    let lines = (0..<3).map { step in
      (
        Self.charges[(8 + step * (index % 3 + 1)) % Self.charges.count],
        Int64(1 + (index + step) % 3)
      )
    }
    return Visit(
      number: "\(UInt64(firstDay.number / 100) * 10_000 + 9_000 + UInt64(index))",
      date: CalendarDate(daysSince1970: firstDay.daysSince1970 + 2 * index),
      hospital: Self.hospitals[index % Self.hospitals.count],
      patient: Self.patient(102 + 6 * index + (ofBeijing ? 0 : 1)), lines: lines, course: .claimed)
  }

  /// Each sixth is insured in Beijing. The county code 99 is given to nobody.
  private static func patient(_ index: Int) -> Patient {
    let (families, givens) = (Array("王李陈符吴林黄周张刘"), Array("伟芳敏静强磊洋艳杰"))
    let region = index % 6 == 0 ? "110100" : "460100"
    let birth = (1_950 + index * 7 % 55) * 10_000 + (1 + index % 12) * 100 + 1 + index * 5 % 28
    let digits = "\(region.prefix(4))99\(birth)\(100 + index)"
    // ISO 7064, MOD 11-2.
    let sum = digits.reduce(0) { ($0 + ($1.wholeNumberValue ?? 0)) * 2 % 11 }
    return Patient(
      name: "\(families[index % 10])\(givens[index / 10 % 9])",
      identityNumber: "\(digits)\(Array("10X98765432")[sum])", phone: "\(19_900_000_000 + index)",
      region: region, insurance: insurances[index % 5 / 3])
  }
}

/// A linear congruential generator, which gives the same numbers on every machine.
private struct Dice {
  var state: UInt64

  mutating func roll(_ sides: Int) -> Int {
    state = state &* 6_364_136_223_846_793_005 &+ 1_442_695_040_888_963_407
    return Int(state >> 33) % sides
  }
}
