package import BuiltinContracts
internal import ChainWorkflows
internal import Documents
internal import LedgerClient
internal import LedgerModel
internal import Wording

// A settlement's kind of care, eligible amount and funds, from its message. Z12

extension RecordCare {
  /// By the national codes (医疗类别), which provinces divide by further digits.
  private static let codes: [Substring: RecordCare] = [
    "11": .outpatient, "12": .outpatient, "13": .outpatient, "14": .chronic, "21": .inpatient,
    "22": .inpatient, "23": .inpatient, "24": .inpatient, "41": .pharmacy, "51": .maternity,
    "52": .maternity, "53": .maternity,
  ]
  private static let shortNames: [String: RecordCare] = [
    "门急诊": .outpatient, "门慢": .chronic, "门特": .chronic, "门诊慢性病": .chronic,
    "门诊特殊病": .chronic, "药店购药": .pharmacy,
  ]

  /// The kind of a code, or of a whole name. Any other text states none.
  package init(written text: String?) {
    let text = text ?? ""
    self = (UInt64(text) == nil ? Self(named: text) : Self.codes[text.prefix(2)]) ?? .unstated
  }

  /// The kinds that a policy or a handler can name.
  package static var stated: [RecordCare] { allCases.filter { $0 != .unstated } }

  /// As tables name it, such as 住院.
  package var label: String {
    Schema.label(of: Schema.name(ofStatus: "\(self)"), in: "yilian.records.v1.Care")
  }

  /// The kind with this whole name: in English, of tables, or of the national list.
  package init?(named name: String) {
    let national = Settlement.nationalTreatment(name).flatMap { Self.codes[$0.prefix(2)] }
    let own = Self.stated.first { [$0.label, "\($0)"].contains(name.lowercased()) }
    guard let care = own ?? national ?? Self.shortNames[name] else { return nil }
    self = care
  }
}

extension RecordFund {
  /// As tables name it, such as 统筹.
  package var label: String {
    Schema.label(of: Schema.name(ofStatus: "\(self)"), in: "yilian.records.v1.Fund")
  }

  /// As JSON names a fund beside the pooled one.
  package var furtherName: String? { self == .pooled ? nil : Schema.name(ofStatus: "\(self)") }

  /// The fund that a person typed, in Chinese or English.
  package init(typed word: String) throws {
    self = try Self.allCases.first { $0.label == word } ?? choice(word, "fund", of: Self.allCases)
  }
}

extension SettlementParticulars {
  /// Funds that do not fit into the facts are left open.
  init(_ message: Settlement, _ facts: SettlementFacts) {
    self.init()
    care = RecordCare(written: message.treatment)
    careDate = min(message.end?.number ?? facts.date, facts.date)
    let shares = message.shares
    let rest = [shares.uncovered, shares.overLimit, shares.firstSelfPaid]
      .reduce(facts.totalFen) { $0 &- ($1?.rawValue ?? 0) }
    let stated = shares.eligible.flatMap { facts.eligible($0.rawValue) }
    eligibleFen = max(0, min(stated ?? rest, facts.totalFen))
    details = SettlementDetails(message, totalFen: facts.totalFen)
    guard let further = message.furtherShares?.mapValues(\.rawValue) else { return }
    let undivided = self
    details.largeFen = further[.large] ?? 0
    details.lines = message.openLines.map(SettlementFundLine.init)
    funds.seriousFen = (further[.serious] ?? 0) &+ details.largeFen
    (funds.aidFen, funds.otherFundsFen) = (further[.aid] ?? 0, further[.other] ?? 0)
    (funds.civilFen, funds.familyFen) = (further[.civil] ?? 0, further[.account] ?? 0)
    if !fits(facts) { self = undivided }
  }

  /// - Parameter isUnknown: Only those that have no meaning yet.
  func ownCodes(of settlement: String, isUnknown: Bool = false) -> [OwnCode] {
    let lines = details.lines.filter { !isUnknown || $0.payer == .unknown }
    let codes =
      lines.map { OwnCode(.fund, $0.code, of: settlement) }
      + (isUnknown && care != .unstated ? [] : [OwnCode(.care, details.careCode, of: settlement)])
    return codes.filter { !$0.code.isEmpty }
  }

  func applying(_ meanings: [OwnCode: String], of settlement: String) -> SettlementParticulars {
    var meant = self
    let word = meanings[OwnCode(.care, details.careCode, of: settlement)]
    meant.care = word.flatMap(RecordCare.init(named:)) ?? care
    for (place, line) in details.lines.enumerated() {
      let payer = SettlementFundLine.Payer(
        named: meanings[OwnCode(.fund, line.code, of: settlement)])
      if payer != .unknown { meant.assign(lineAt: place, to: payer) }
    }
    return meant
  }
}

extension SettlementDetails {
  fileprivate init(_ message: Settlement, totalFen: Int64) {
    self.init()
    let shares = message.shares
    func part(_ amount: Fen?) -> (Int64, isStated: Bool) {
      guard let fen = amount?.rawValue, fen >= 0, fen <= totalFen else { return (0, false) }
      return (fen, true)
    }
    (deductedFen, statesDeducted) = part(shares.deductible)
    (classBFen, statesClassB) = part(shares.firstSelfPaid)
    // The national groups of persons (人员类别), which provinces divide by further digits.
    let group = message.person.group?.prefix(2)
    (working, retired, dayKnown) = (group == "11", group == "12", message.end != nil)
    guard let code = message.treatment, Settlement.nationalTreatment(code) == nil else { return }
    (careCode, clearedAs) = (RecordNumber.of(code), RecordCare(written: message.clearing))
  }
}

extension SettlementFundLine {
  fileprivate init(_ line: FundShare) {
    self.init()
    (code, fen) = (line.fund.map(RecordNumber.of) ?? "", line.amount?.rawValue ?? 0)
    payer = line.isOfMaternity ? .pooled : Payer(named: line.payer?.rawValue)
    inSum = line.isBesideSum
  }
}

extension SettlementFundLine.Payer {
  fileprivate init(named name: String?) {
    self = Self.allCases.first { "\($0)" == name } ?? .unknown
  }
}

extension SettlementFacts {
  /// A figure below the pooled fund's payment only fills its field.
  func eligible(_ fen: Int64) -> Int64? { fen >= pooledFen ? fen : nil }

  var ownInsurance: OwnCode? {
    Settlement.isNational(insurance: insurance)
      ? nil : OwnCode(.insurance, insurance, of: carePlace)
  }
}

extension Settlement {
  /// The message in a settlement's sealed file.
  init?(file: [UInt8]) {
    switch (try? FileReader().read(ByteSource(file)))?.content {
    case .settlement(let settlement): self = settlement
    case .settlementList(let list): self = list.settlement
    case .voucher(let voucher): self = voucher.settlement
    default: return nil
    }
  }
}

extension Settlements {
  /// The number of sums in a list that follow from the facts alone.
  package static var factSums: Int { SettlementContract.factSums.count }
}
