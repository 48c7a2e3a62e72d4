@testable import Documents

/// Writes settlements as systems of hospitals and platforms do. Its names come from the interface,
/// not from the tables that are tested.
struct SettlementWriter {
  var habits: Habits
  /// Whether the list is one that was read back (4103).
  let isReadBack: Bool

  init(seed: UInt64) {
    habits = Habits(seed: seed)
    isReadBack = habits.isSo()
    habits.letters = habits.pick(Habits.Letters.allCases)
  }

  // A settlement list at random.

  mutating func list() -> SettlementList {
    var list = SettlementList()
    list.settlement.id = "9902S\(habits.number(10_000_000...99_999_999))"
    list.settlement.visit = "\(habits.number(1_000_000...9_999_999))"
    list.settlement.begin = date()
    list.settlement.end = date()
    list.settlement.carePlace = "990200"
    list.settlement.enrolmentPlace = habits.pick(["990200", "980100"])
    list.settlement.institution = "H99020100007"
    list.settlement.institutionName = "示例县第二虚构医院"
    list.settlement.insurance = habits.pick(["310", "390"])
    list.settlement.invoiceCode = "99060226"
    list.settlement.invoiceNumber = "00000\(habits.number(10_000...99_999))"
    list.settlement.person.name = habits.pick(["示例人庚", "示例人䶮", "SAMPLE·ANN"])
    list.settlement.person.documentNumber = habits.pick(["990201199003030017", "EX 7654321"])
    list.settlement.person.sex = habits.pick(["1", "2"])
    list.settlement.person.birthday = date()
    list.stay.recordNumber = "BA\(habits.number(1_000...9_999))"
    list.stay.admitted = moment()
    list.stay.discharged = moment()
    list.stay.days = habits.number(1...60)
    list.charges = (0..<habits.number(1...5)).map { _ in charge() }
    addShares(to: &list.settlement, total: list.charges.compactMap(\.amount).reduce(.zero, +))
    list.diagnoses = (0..<habits.number(0...3)).map { place in
      var diagnosis = Diagnosis()
      diagnosis.code = "Z99.\(habits.number(100...999))"
      diagnosis.name = "示例疾病\(place)"
      diagnosis.isMain = place == 0
      return diagnosis
    }
    return list
  }

  /// Divides a total among one or two funds, the account and cash.
  mutating func addShares(to settlement: inout Settlement, total: Fen) {
    var rest = total
    func share(_ parts: Int) -> Fen { Fen(rawValue: rest.rawValue / Int64(parts)) }
    for fund in habits.pick([["310100"], ["390100", "390200"], ["310100", "330100"]]) {
      var part = FundShare()
      part.fund = fund
      part.amount = share(habits.number(2...5))
      rest = rest - (part.amount ?? .zero)
      settlement.funds.append(part)
    }
    settlement.shares.total = total
    settlement.shares.fund = settlement.funds.compactMap(\.amount).reduce(.zero, +)
    settlement.shares.account = share(habits.number(1...4))
    settlement.shares.cash = rest - (settlement.shares.account ?? .zero)
    settlement.shares.selfPaid = Fen(rawValue: rest.rawValue / 3)
    settlement.shares.uncovered = rest - Fen(rawValue: rest.rawValue / 3)
  }

  /// A settlement as 2207 and 2304 answer it, sometimes a reversal.
  mutating func settlement() -> Settlement {
    var settlement = list().settlement
    (settlement.begin, settlement.end) = (nil, nil)
    (settlement.invoiceCode, settlement.invoiceNumber) = (nil, nil)
    (settlement.institution, settlement.institutionName) = (nil, nil)
    (settlement.carePlace, settlement.enrolmentPlace) = (nil, nil)
    settlement.settled = moment()
    let sign: Int64 = habits.pick([1, 1, -1])
    func signed(_ amount: Fen?) -> Fen? { amount.map { Fen(rawValue: $0.rawValue * sign) } }
    for place in settlement.funds.indices {
      settlement.funds[place].amount = signed(settlement.funds[place].amount)
    }
    let shares = settlement.shares
    settlement.shares.total = signed(shares.total)
    settlement.shares.fund = signed(shares.fund)
    settlement.shares.account = signed(shares.account)
    settlement.shares.cash = signed(shares.cash)
    settlement.shares.personal = signed((shares.account ?? .zero) + (shares.cash ?? .zero))
    settlement.shares.institution = .zero
    settlement.shares.pooled = settlement.funds.first?.amount
    (settlement.shares.selfPaid, settlement.shares.uncovered) = (nil, .zero)
    return settlement
  }

  private mutating func charge() -> Charge {
    var charge = Charge()
    charge.category = habits.pick(["01", "04", "06", "09"])
    charge.classA = Fen(rawValue: Int64(habits.number(0...5_000_000)))
    charge.classB = Fen(rawValue: Int64(habits.number(0...300_000)))
    charge.uncovered = Fen(rawValue: Int64(habits.number(0...999)))
    charge.other = .zero
    charge.amount = [charge.classA, charge.classB, charge.uncovered].compactMap(\.self)
      .reduce(.zero, +)
    return charge
  }

  private mutating func date() -> CalendarDate? {
    CalendarDate(year: 2025, month: habits.number(1...12), day: habits.number(1...28))
  }

  private mutating func moment() -> WrittenDate? {
    let time = [8, habits.number(10...59), habits.number(10...59)]
    return date().map { WrittenDate(date: $0, time: "0\(time[0]):\(time[1]):\(time[2])") }
  }

  // Writing.

  /// The whole message.
  mutating func message(_ list: SettlementList) -> String {
    var body: [(String, JSONText)] = [
      ("setlinfo", facts(list)),
      ("payinfo", rows(list.settlement.funds) { writer, fund in
        [writer.text(["fund_pay_type"], fund.fund), writer.amount(["fund_payamt"], fund.amount)]
      }),
      ("iteminfo", rows(list.charges) { writer, charge in writer.members(charge) }),
      ("diseinfo", rows(list.diagnoses) { writer, diagnosis in
        [
          writer.text(["diag_code"], diagnosis.code), writer.text(["diag_name"], diagnosis.name),
          writer.text(["maindiag_flag"], diagnosis.isMain.map { $0 ? "1" : "0" }),
        ]
      }),
    ]
    if habits.isSo() { body.shuffle(using: &habits.chance) }
    var content = JSONText.object(body)
    if habits.isSo() { content = .object([("data", content)]) }
    let key = isReadBack ? "output" : "input"
    if habits.isSo() { content = .text(content.written) }
    let place = list.settlement.carePlace
    let envelope: [(String, JSONText)] =
      isReadBack
      ? [("infcode", habits.pick([.number("0"), .text("0")])), ("err_msg", nothing())]
      : [("infno", .text("4101")), ("mdtrtarea_admvs", .text(place ?? ""))]
    return JSONText.object(envelope + [(key, content)]).written
  }

  /// The platform's answer to a settlement. Some name the account among the funds.
  mutating func reply(_ settlement: Settlement) -> String {
    let shares = settlement.shares
    let facts = [
      text(["setl_id"], settlement.id), text(["mdtrt_id"], settlement.visit),
      moment(["setl_time"], settlement.settled), text(["insutype"], settlement.insurance),
      text(["psn_name"], settlement.person.name),
      text(["certno"], settlement.person.documentNumber), text(["gend"], settlement.person.sex),
      day(["brdy"], settlement.person.birthday), amount(["medfee_sumamt"], shares.total),
      amount(["fund_pay_sumamt"], shares.fund), amount(["hifp_pay"], shares.pooled),
      amount(["acct_pay"], shares.account),
      amount(["psn_cash_pay", "pdn_cash_pay"], shares.cash),
      amount(["psn_part_amt"], shares.personal), amount(["hosp_part_amt"], shares.institution),
      amount(["fulamt_ownpay_amt"], shares.uncovered), (habits.name(["clr_way"]), nothing()),
    ]
    let details = rows(settlement.funds) { writer, fund in
      [writer.text(["fund_pay_type"], fund.fund), writer.amount(["fund_payamt"], fund.amount)]
    }
    var output = JSONText.object([("setlinfo", .object(facts)), ("setldetail", details)])
    if habits.isSo() { output = .text(output.written) }
    return JSONText.object([("infcode", .number("0")), ("output", output)]).written
  }

  private mutating func facts(_ list: SettlementList) -> JSONText {
    let settlement = list.settlement
    let shares = settlement.shares
    var members = [
      text(["setl_id"], settlement.id), text(["mdtrt_id"], settlement.visit),
      day(["setl_begn_date", "setl_begndate"], settlement.begin),
      day(["setl_end_date", "setl_enddate"], settlement.end),
      text(["insuplc", "insu_admdvs"], settlement.enrolmentPlace),
      text(["fixmedins_code"], settlement.institution),
      text(["fixmedins_name"], settlement.institutionName),
      text(isReadBack ? ["insutype"] : ["hi_type"], settlement.insurance),
      text(["bill_code"], settlement.invoiceCode), text(["bill_no"], settlement.invoiceNumber),
      text(["psn_name"], settlement.person.name),
      text(["certno"], settlement.person.documentNumber), text(["gend"], settlement.person.sex),
      day(["brdy"], settlement.person.birthday), text(["medcasno"], list.stay.recordNumber),
      moment(["adm_time"], list.stay.admitted), moment(["dscg_time"], list.stay.discharged),
      text(["act_ipt_days"], list.stay.days.map { "\($0)" }),
      amount(["acct_pay", "acct_payamt"], shares.account),
      amount(["psn_cashpay", "psn_cash_pay"], shares.cash),
      amount(["psn_selfpay", "psn_selfpay_amt"], shares.selfPaid),
      amount(["psn_ownpay", "psn_ownpay_fee"], shares.uncovered),
      (habits.name(["nwb_age"]), nothing()), (habits.name(["emp_tel"]), nothing()),
    ]
    if isReadBack { members.append(text(["mdtrtarea_admdvs"], settlement.carePlace)) }
    return .object(members)
  }

  private mutating func members(_ charge: Charge) -> [(String, JSONText)] {
    let names =
      isReadBack
      ? ["med_chrgitm_type", "item_sumamt", "item_claa_amt", "item_clab_amt", "item_ownpay_amt"]
      : ["med_chrgitm", "amt", "claa_sumfee", "clab_amt", "fulamt_ownpay_amt"]
    return [
      text([names[0]], charge.category), amount([names[1]], charge.amount),
      amount([names[2]], charge.classA), amount([names[3]], charge.classB),
      amount([names[4]], charge.uncovered), amount(["oth_amt"], charge.other),
    ]
  }

  /// Several parts, or one that some writers put there without a list.
  private mutating func rows<Part>(
    _ parts: [Part], _ members: (inout SettlementWriter, Part) -> [(String, JSONText)]
  ) -> JSONText {
    let rows = parts.map { JSONText.object(members(&self, $0)) }
    return rows.count == 1 && habits.isSo() ? rows[0] : .list(rows)
  }

  private mutating func text(_ names: [String], _ value: String?) -> (String, JSONText) {
    (habits.name(names), value.map { .text($0) } ?? nothing())
  }

  private mutating func amount(_ names: [String], _ value: Fen?) -> (String, JSONText) {
    let written: JSONText? = value.map {
      habits.isSo() ? .number(habits.shortest($0)) : .text(habits.amount($0))
    }
    return (habits.name(names), written ?? nothing())
  }

  private mutating func day(_ names: [String], _ value: CalendarDate?) -> (String, JSONText) {
    (habits.name(names), value.map { .text(habits.day($0)) } ?? nothing())
  }

  private mutating func moment(_ names: [String], _ value: WrittenDate?) -> (String, JSONText) {
    (habits.name(names), value.map { .text(habits.moment($0)) } ?? nothing())
  }

  private mutating func nothing() -> JSONText {
    habits.pick([.null, .text(""), .text("null"), .text(" "), .text("NULL")])
  }
}

/// Small amounts of the tests, which cannot overflow.
func + (left: Fen, right: Fen) -> Fen { Fen(rawValue: left.rawValue + right.rawValue) }
func - (left: Fen, right: Fen) -> Fen { Fen(rawValue: left.rawValue - right.rawValue) }
