package import BuiltinContracts
internal import ChainWorkflows
internal import Documents
internal import LedgerClient
internal import LedgerModel
internal import Wording

// A settlement's kind of care, eligible amount and funds, from its message (Z12).

extension RecordCare {
  /// The kinds of care by their national codes (医疗类别), which provinces divide by further digits.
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

  /// The kind's name in tables, such as 住院.
  package var label: String {
    Schema.label(of: Schema.name(ofStatus: "\(self)"), in: "yilian.records.v1.Care")
  }

  /// The kind with this whole name: in English, of tables, or of the national list.
  package init?(named name: String) {
    let national = Settlement.nationalTreatment(name).flatMap { Self.codes[$0.prefix(2)] }
    let labelled = Self.stated.first { [$0.label, "\($0)"].contains(name.lowercased()) }
    guard let care = labelled ?? national ?? Self.shortNames[name] else { return nil }
    self = care
  }
}

extension RecordFund {
  /// The fund's name in tables, such as 统筹.
  package var label: String {
    Schema.label(of: Schema.name(ofStatus: "\(self)"), in: "yilian.records.v1.Fund")
  }

  /// The fund's name in JSON; `nil` for the pooled fund.
  package var furtherName: String? { self == .pooled ? nil : Schema.name(ofStatus: "\(self)") }

  /// The fund that a person typed, in Chinese or English.
  package init(typed word: String) throws {
    self = try Self.allCases.first { $0.label == word } ?? choice(word, "fund", of: Self.allCases)
  }
}

extension SettlementParticulars {
  /// Reads the particulars from a settlement's message. Funds that do not fit into the facts are
  /// left open.
  ///
  /// The eligible amount is the message's own figure. Without one, it is the total less what is
  /// uncovered, over a price limit or paid first by the patient. It lies between 0 and the total.
  init(_ message: Settlement, _ facts: SettlementFacts) {
    self.init()
    care = RecordCare(written: message.treatment)
    careDate = min(message.end?.number ?? facts.date, facts.date)
    let shares = message.shares
    let coveredFen = [shares.uncovered, shares.overLimit, shares.firstSelfPaid]
      .reduce(facts.totalFen) { $0 &- ($1?.rawValue ?? 0) }
    let stated = shares.eligible.flatMap { facts.eligible($0.rawValue) }
    eligibleFen = max(0, min(stated ?? coveredFen, facts.totalFen))
    details = SettlementDetails(message, totalFen: facts.totalFen)
    guard let further = message.furtherShares?.mapValues(\.rawValue) else { return }
    let undivided = self
    details.largeFen = further[.large] ?? 0
    details.lines = message.openLines.map(SettlementFundLine.init)
    funds.seriousFen = (further[.serious] ?? 0) &+ details.largeFen
    funds.aidFen = further[.aid] ?? 0
    funds.otherFundsFen = further[.other] ?? 0
    funds.civilFen = further[.civil] ?? 0
    funds.familyFen = further[.account] ?? 0
    if !fits(facts) { self = undivided }
  }

  /// The province's own codes of the funds and the kind of care.
  /// - Parameter isUnknown: Only the codes that have no meaning yet.
  func ownCodes(of settlement: String, isUnknown: Bool = false) -> [OwnCode] {
    let lines = details.lines.filter { !isUnknown || $0.payer == .unknown }
    var codes = lines.map { OwnCode(.fund, $0.code, of: settlement) }
    if !isUnknown || care == .unstated {
      codes.append(OwnCode(.care, details.careCode, of: settlement))
    }
    return codes.filter { !$0.code.isEmpty }
  }

  func applying(_ meanings: [OwnCode: String], of settlement: String) -> SettlementParticulars {
    var meant = self
    let word = meanings[OwnCode(.care, details.careCode, of: settlement)]
    meant.care = word.flatMap(RecordCare.init(named:)) ?? care
    for (position, line) in details.lines.enumerated() {
      let payer = SettlementFundLine.Payer(
        named: meanings[OwnCode(.fund, line.code, of: settlement)])
      if payer != .unknown { meant.assign(lineAt: position, to: payer) }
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
    working = group == "11"
    retired = group == "12"
    dayKnown = message.end != nil
    guard let code = message.treatment, Settlement.nationalTreatment(code) == nil else { return }
    careCode = RecordNumber.of(code)
    clearedAs = RecordCare(written: message.clearing)
  }
}

extension SettlementFundLine {
  fileprivate init(_ line: FundShare) {
    self.init()
    code = line.fund.map(RecordNumber.of) ?? ""
    fen = line.amount?.rawValue ?? 0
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
  /// A stated eligible amount; `nil` if it is below the pooled share, and so only fills its field.
  func eligible(_ fen: Int64) -> Int64? { fen >= pooledFen ? fen : nil }

  var ownInsurance: OwnCode? {
    Settlement.isNational(insurance: insurance)
      ? nil : OwnCode(.insurance, insurance, of: carePlace)
  }
}

extension Settlement {
  /// The message in a settlement's sealed file.
  init?(file: [UInt8]) {
    guard let content = (try? FileReader().read(ByteSource(file)))?.content else { return nil }
    self.init(content: content)
  }

  init?(content: FileContent) {
    switch content {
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
