/// The settlement list of a hospital stay or a chronic disease (医疗保障基金结算清单): what hospitals send
/// with 4101 and 4101A, and read back with 4103.
public struct SettlementList: Hashable, Sendable {
  /// The settlement. Its total is that of the charges, and its funds' sum that of the funds.
  public internal(set) var settlement = Settlement()
  /// The stay in hospital (住院).
  public internal(set) var stay = HospitalStay()
  /// Diagnoses of the stay (住院诊断).
  public internal(set) var diagnoses: [Diagnosis] = []
  /// Diagnoses of a chronic disease that is treated as an outpatient (门诊慢特病诊断).
  public internal(set) var chronicDiseases: [Diagnosis] = []
  /// What was charged for (收费项目); 4101A leaves it to the platform.
  public internal(set) var charges: [Charge] = []
  /// Operations (手术操作).
  public internal(set) var operations: [Operation] = []
  /// Stays in intensive care (重症监护).
  public internal(set) var intensiveCare: [IntensiveCare] = []
  /// Transfusions (输血).
  public internal(set) var transfusions: [Transfusion] = []

  init() {}
}

/// A stay in hospital.
public struct HospitalStay: Hashable, Sendable {
  /// The number of the medical record (病案号).
  public internal(set) var recordNumber: String?
  /// The kind of insurance as the list calls it (医保类型).
  var insurance: String?
  /// When the patient came (入院时间).
  public internal(set) var admitted: WrittenDate?
  /// When the patient left (出院时间).
  public internal(set) var discharged: WrittenDate?
  /// Days in hospital (实际住院天数).
  public internal(set) var days: Int?
  /// Where the patient was admitted (入院科别).
  public internal(set) var admittedTo: String?
  /// The departments after transfers (转科科别), in order.
  public internal(set) var transfers: Departments?
  /// Where the patient left from (出院科别).
  public internal(set) var dischargedFrom: String?
  /// How long a ventilator was used (呼吸机使用时长).
  public internal(set) var ventilation: CareDuration?
  /// The day of the treatment of a chronic disease (门诊慢特病就诊日期).
  public internal(set) var chronicVisit: CalendarDate?
  /// How the insurance pays (医保支付方式).
  public internal(set) var paymentMode: String?

  init() {}
}

/// A diagnosis, with the operation that some lists join to it.
public struct Diagnosis: Hashable, Sendable {
  /// The kind of diagnosis (诊断类别).
  public internal(set) var kind: String?
  /// The code of the disease (诊断代码).
  public internal(set) var code: String?
  /// The name of the disease (诊断名称).
  public internal(set) var name: String?
  /// Whether it is the main one (主诊断标志).
  public internal(set) var isMain: Bool?
  /// The state on admission (入院病情类型).
  public internal(set) var condition: String?
  /// The code of the operation (手术操作代码).
  public internal(set) var operationCode: String?
  /// The name of the operation (手术操作名称).
  public internal(set) var operationName: String?

  init() {}
}

/// A group of charges, by how the insurance treats them.
public struct Charge: Hashable, Sendable {
  /// What was charged for (医疗收费项目); not an item code of invoices.
  public internal(set) var category: String?
  /// The amount (金额).
  public internal(set) var amount: Fen?
  /// The part of class A (甲类).
  public internal(set) var classA: Fen?
  /// The part of class B (乙类).
  public internal(set) var classB: Fen?
  /// The part that the insurance does not cover (全自费).
  public internal(set) var uncovered: Fen?
  /// Other parts (其他).
  public internal(set) var other: Fen?
  /// 全自费 in an edition of 4103 whose `item_ownpay_amt` means 其他.
  var whollyUncovered: Fen?

  init() {}
}

/// An operation.
public struct Operation: Hashable, Sendable {
  /// Main or other operation (手术操作类别).
  public internal(set) var kind: String?
  /// The code (手术操作代码).
  public internal(set) var code: String?
  /// The name (手术操作名称).
  public internal(set) var name: String?
  /// The day (手术操作日期).
  public internal(set) var date: WrittenDate?
  /// Who operated (术者医师).
  public internal(set) var surgeon: String?
  /// Who gave the anaesthetic (麻醉医师).
  public internal(set) var anaesthetist: String?

  init() {}
}

/// A stay in intensive care.
public struct IntensiveCare: Hashable, Sendable {
  /// The kind of ward (重症监护病房类型).
  public internal(set) var ward: String?
  /// From when (进入时间).
  public internal(set) var from: WrittenDate?
  /// Until when (退出时间).
  public internal(set) var until: WrittenDate?
  /// How long (合计时长).
  public internal(set) var duration: CareDuration?

  init() {}
}

/// A transfusion.
public struct Transfusion: Hashable, Sendable {
  /// The kind of blood (输血品种).
  public internal(set) var kind: String?
  /// The amount (输血量).
  public internal(set) var amount: DecimalNumber?
  /// The unit of the amount (输血计量单位).
  public internal(set) var unit: String?

  init() {}
}

/// A time in care, written as days, hours and minutes: `0/13/24`.
public struct CareDuration: Hashable, Sendable {
  /// All of it in minutes.
  public let minutes: Int
}

/// Departments in the order of transfers, written as `A04→A07`.
public struct Departments: Hashable, Sendable {
  /// The codes of the departments.
  public let codes: [String]
}
