package import BuiltinContracts
internal import ChainWorkflows
package import Documents
internal import LedgerClient
internal import LedgerModel
internal import Wording

/// A paper or tax invoice, as a person types it from the original.
package struct PaperInvoice: Sendable {
  package struct Line: Sendable {
    let code: String
    let name: String
    let quantity: DecimalNumber?
    let amount: Fen
  }

  private static let code: TableColumn = TableColumn("票据代码", "code")
  private static let number: TableColumn = TableColumn("票据号码", "number")
  private static let issued: TableColumn = TableColumn("开票日期", "issueDate")
  private static let day: TableColumn = TableColumn("就诊日期", "careDate")
  private static let admission: TableColumn = TableColumn("入院日期", "admissionDate")
  private static let care: TableColumn = TableColumn("医疗类别", "care")
  private static let institution: TableColumn = TableColumn("医疗机构", "institution")
  private static let institutionName: TableColumn = TableColumn("医疗机构名称", "institutionName")
  private static let person: TableColumn = TableColumn("身份证号", "person")
  private static let holder: TableColumn = TableColumn("姓名", "name")
  private static let amount: TableColumn = TableColumn("金额", "amount")
  private static let funded: TableColumn = TableColumn("基金支付", "funded")
  private static let serious: TableColumn = TableColumn("其中大病保险", "serious")
  private static let aid: TableColumn = TableColumn("其中医疗救助", "aid")
  private static let selfFunded: TableColumn = TableColumn("个人自费", "selfFunded")
  private static let region: TableColumn = TableColumn("就医地", "region")
  private static let lineCode: TableColumn = TableColumn("项目编码", "itemCode")
  private static let lineName: TableColumn = TableColumn("项目名称", "itemName")
  private static let quantity: TableColumn = TableColumn("数量", "quantity")
  private static let lineAmount: TableColumn = TableColumn("项目金额", "itemAmount")
  private static let lineTax: TableColumn = TableColumn("项目税额", "税额", "itemTax")
  private static let scan: TableColumn = TableColumn("扫描件", "scan")

  package static let title: String = "纸质票据"
  package static let columns: [FormColumn] = [
    .init(column: code, guidance: "照原件填写；数电发票没有代码，不填"),
    .init(column: number, isNeeded: true, guidance: "照原件填写；数电发票填全部 20 位"),
    .init(column: issued, content: .date, isNeeded: true, guidance: "如 2025-10-09"),
    .init(column: day, content: .date, isNeeded: true, guidance: "住院填出院日期"),
    .init(column: care, isNeeded: true, guidance: "门诊、住院、慢特病、购药或生育"),
    .init(column: institution, isNeeded: true, guidance: "定点医药机构编号"),
    .init(column: institutionName, isNeeded: true, guidance: "照原件填写"),
    .init(column: person, isNeeded: true, guidance: "就诊人的证件号码"),
    .init(column: holder, isNeeded: true, guidance: "就诊人的姓名"),
    .init(column: amount, content: .yuan, isNeeded: true, guidance: "元；票面合计"),
    .init(column: funded, content: .yuan, isNeeded: true, guidance: "元；各基金已在医院支付的合计，没有则填 0"),
    .init(column: serious, content: .yuan, guidance: "元；基金支付中大病保险和大额补助的部分"),
    .init(column: aid, content: .yuan, guidance: "元；基金支付中医疗救助的部分，其余计为统筹"),
    .init(column: region, guidance: "六位区划代码；机构编号是国家编码时不填"),
    .init(column: lineCode, guidance: "有明细时每个项目一行，票据各列相同"),
    .init(column: lineName, guidance: "有明细时必填"),
    .init(column: quantity, guidance: "有限价的项目必填"),
    .init(column: lineAmount, content: .yuan, guidance: "元；各行连同税额之和等于金额"),
    .init(column: lineTax, content: .yuan, guidance: "元；税务发票的项目金额不含税时，填该行的税额"),
    .init(column: scan, guidance: "扫描件的文件名，与本表放在一起；由第二位录入人提供"),
    .init(column: admission, content: .date, guidance: "住院票据照原件填写；出院前一年内参保资格有变化的，没有入院日期不能核定"),
    .init(column: selfFunded, content: .yuan, guidance: "元；票面的个人自费（目录外），不是个人自付；没有则不填"),
  ]

  /// The invoice's public facts, with its number in ten digits.
  var facts: InvoiceFacts
  /// The invoice's own name, then the other cuts of its number.
  let numbers: [PaperNumber]
  let person: String
  var holder: String
  private let careDate: CalendarDate
  private var admitted: CalendarDate?
  private var selfFunded: Fen?
  private let care: RecordCare
  private var parts: ClaimAmounts = ClaimAmounts()
  var lines: [Line] = []
  /// The name of the scan's file.
  package let scan: String?

  package var name: String { facts.asset.key }

  /// The invoice as release 7b7eea7b recorded it, which read neither an admission nor 个人自费.
  var plain: PaperInvoice {
    var plain = self
    plain.admitted = nil
    plain.selfFunded = nil
    return plain
  }

  /// Reads all rows, so that a faulty table enters nothing.
  /// - Parameter noted: Told which columns are read as what, and what is left out.
  package static func all(
    in file: [UInt8], today: CalendarDate, choices: TableChoices = TableChoices(),
    noted: (Note) -> Void = { _ in }
  ) throws -> [PaperInvoice] {
    let all = columns.map(\.column)
    let source = ByteSource(file, choices: choices)
    guard
      var table = try HeadedTable.one(in: source, with: number, beside: all.filter { $0 != number })
    else {
      if let fault = try SoughtTable(columns).lack(in: source) { throw fault }
      throw Objection.usage("the file is no table with a column 票据号码: see 'invoice paper --help'")
    }
    try table.need(columns.filter(\.isNeeded).map(\.column))
    try table.checkLookalikes()
    try table.checkAmountsRead(except: ["备注", "说明"])
    table.summed = columns.filter { $0.content == .yuan }.map(\.column)
    var papers: [PaperInvoice] = []
    var positions: [String: Int] = [:]
    var rows = try table.rows()
    while let row = try rows.next() {
      let paper = try PaperInvoice(row, today: today)
      guard let position = positions[paper.name] else {
        positions[paper.name] = papers.count
        papers.append(paper)
        continue
      }
      var known = papers[position]
      known.lines = paper.lines
      guard known.file == paper.file, !paper.lines.isEmpty else {
        throw row.unknown(
          paper.name, in: number, accepted: "each invoice once, or one row for each of its lines")
      }
      papers[position].lines += paper.lines
    }
    for paper in papers where !paper.lines.isEmpty {
      let sum = Fen(rawValue: paper.lines.map(\.amount.rawValue).sum)
      guard sum.rawValue == paper.facts.amountFen else {
        throw Objection(
          "the lines of \(paper.name) make \(sum) yuan, not its 金额: enter all of them, "
            + "with the 项目税额 of a tax invoice, or none")
      }
    }
    (table.notes + rows.notes).forEach(noted)
    return papers
  }

  private init(_ row: HeadedRow, today: CalendarDate) throws(DocumentFault) {
    func text(_ column: TableColumn) throws(DocumentFault) -> String {
      try row.need(column, row.text(column))
    }
    func code(_ column: TableColumn) throws(DocumentFault) -> String {
      let code = try row.need(column, row.code(column)).uppercased()
      guard code.wholeMatch(of: /[A-Z0-9]{1,32}/) != nil else {
        throw row.unknown(code, in: column, accepted: "up to 32 digits and letters")
      }
      return code
    }
    var facts = InvoiceFacts()
    let issued = try row.need(Self.issued, row.date(Self.issued))
    let series = try row.text(Self.code) == nil ? "" : code(Self.code)
    let serial = try code(Self.number)
    numbers = PaperNumber.all(code: series, number: serial, issued: issued)
    // A spreadsheet drops a leading zero, and the same paper would then have two names.
    guard let paperNumber = numbers.first else {
      guard series.isEmpty || PaperNumber.codeLengths.contains(series.count) else {
        throw row.unknown(
          series, in: Self.code, accepted: "a code of 8, 10 or 12 digits, with its leading zeros")
      }
      throw row.unknown(
        serial, in: Self.number,
        accepted: "all 20 digits of a 数电发票, or up to 12 beside another invoice's 票据代码")
    }
    facts.code = paperNumber.code
    facts.number = paperNumber.number
    careDate = try row.need(Self.day, row.date(Self.day))
    for (column, day) in [(Self.issued, issued), (Self.day, careDate)] where day > today {
      throw row.unknown("\(day)", in: column, accepted: "a day up to today")
    }
    admitted = try row.date(Self.admission)
    if let admitted, admitted > careDate {
      throw row.unknown("\(admitted)", in: Self.admission, accepted: "a day up to the 就诊日期")
    }
    let kinds = RecordCare.stated.map { (names: [$0.label, "\($0)"], value: $0) }
    care = try row.need(Self.care, row.choice(Self.care, of: kinds))
    facts.issueDate = issued.number
    facts.signed = .notSigned
    facts.institution = try code(Self.institution)
    facts.institutionName = try row.need(Self.institutionName, row.properName(Self.institutionName))
    let typedRegion = try row.code(Self.region)
    facts.region = try row.need(Self.region, facts.institution.regionInCode ?? typedRegion)
    guard facts.region.wholeMatch(of: /[0-9]{6}/) != nil else {
      throw row.unknown(facts.region, in: Self.region, accepted: "the region code of six digits")
    }
    person = try code(Self.person)
    holder = try row.need(Self.holder, row.properName(Self.holder))
    guard !BlindIndex.hasWrongCheckDigit(person) else {
      throw row.unknown(person, in: Self.person, accepted: "the number with its right check digit")
    }
    let amount = try row.need(Self.amount, row.amount(Self.amount))
    let funded = try row.need(Self.funded, row.amount(Self.funded))
    guard 1...Records.Limit.amountFen ~= amount.rawValue else {
      throw row.unknown("\(amount)", in: Self.amount, accepted: "an amount above 0")
    }
    guard Fen.zero...amount ~= funded else {
      throw row.unknown("\(funded)", in: Self.funded, accepted: "0 to \(amount)")
    }
    selfFunded = try row.amount(Self.selfFunded).flatMap { $0 == .zero ? nil : $0 }
    // The self-funded amount is a part of what the patient paid: the total less the funds' payment.
    if let selfFunded, case let patientPaid = Fen(rawValue: amount.rawValue - funded.rawValue),
      selfFunded < .zero || selfFunded > patientPaid
    {
      throw row.unknown("\(selfFunded)", in: Self.selfFunded, accepted: "0 to \(patientPaid)")
    }
    // Serious illness and aid are parts of the funds' payment, so together they must fit into it.
    var undividedFen = funded.rawValue
    for (column, part) in [(Self.serious, \ClaimAmounts.seriousFen), (Self.aid, \.aidFen)] {
      let fen = try row.amount(column) ?? .zero
      guard 0...undividedFen ~= fen.rawValue else {
        throw row.unknown("\(fen)", in: column, accepted: "0 to \(Fen(rawValue: undividedFen))")
      }
      parts[keyPath: part] = fen.rawValue
      undividedFen -= fen.rawValue
    }
    facts.amountFen = amount.rawValue
    if funded > .zero { facts.settled.pooledFen = funded.rawValue }
    self.facts = facts
    scan = try row.text(Self.scan)
    let cells = try [row.text(Self.lineCode), row.text(Self.lineName), row.text(Self.lineAmount)]
    guard cells.contains(where: { $0 != nil }) else { return }
    let units = try row.text(Self.quantity)
    guard units == nil || units.flatMap(DecimalNumber.init) != nil else {
      throw row.unknown(units ?? "", in: Self.quantity, accepted: "a number")
    }
    let name = try text(Self.lineName)
    let tax = try row.amount(Self.lineTax) ?? .zero
    guard let gross = try row.need(Self.lineAmount, row.amount(Self.lineAmount)).adding(tax) else {
      throw row.unknown("\(tax)", in: Self.lineTax, accepted: "0 to \(amount)")
    }
    lines = [
      Line(
        code: try row.code(Self.lineCode) ?? name, name: name,
        quantity: units.flatMap(DecimalNumber.init),
        amount: gross)
    ]
  }

  /// The parts of serious illness (大病) and aid (救助) in the funds' payment that a typed file
  /// states.
  package static func parts(in file: [UInt8]) -> ClaimAmounts {
    let text = String(decoding: file, as: UTF8.self)
    let match = text.firstMatch(of: /<FundParts>([0-9]{1,15})\/([0-9]{1,15})</)
    let seriousFen = match.flatMap { Int64($0.1) } ?? 0
    let aidFen = match.flatMap { Int64($0.2) } ?? 0
    return ClaimAmounts([0, seriousFen, aidFen])
  }

  /// The invoice in the national XML. Two people who type the same get the same bytes.
  var file: [UInt8] {
    func elements(_ pairs: KeyValuePairs<String, String?>) -> String {
      pairs.compactMap { name, text in
        let escaped = text?.unicodeScalars.map(\.escapedForXML).joined()
        return escaped.map { "<\(name)>\($0)</\(name)>" }
      }.joined()
    }
    let total = Fen(rawValue: facts.amountFen)
    let funded = Fen(rawValue: facts.settled.pooledFen)
    let head = elements([
      "EInvoiceName": "纸质医疗收费票据(录入)", "EInvoiceCode": facts.code, "EInvoiceNumber": facts.number,
      "RandomNumber": "paper", "SupervisorAreaCode": facts.region, "TotalAmount": "\(total)",
      "IssueDate": "\(facts.issueDate)", "InvoicingPartyCode": facts.institution,
      "InvoicingPartyName": facts.institutionName, "PayerPartyType": "1", "PayerPartyCode": person,
      "PayerPartyName": holder, "MedicalType": care.label, "MedicalDate": "\(careDate.number)",
      "InHospitalDate": admitted.map { "\($0.number)" },
      "SelfpaymentCost": selfFunded.map { "\($0)" }, "FundPayAmount": "\(funded)",
      "FundParts": parts.fen == 0 ? nil : "\(parts.seriousFen)/\(parts.aidFen)",
      "OwnPayAmount": "\(Fen(rawValue: total.rawValue - funded.rawValue))",
    ])
    let item = elements(["ItemCode": "01", "ItemName": "医疗费", "ItemAmount": "\(total)"])
    let breakdown = lines.map { line in
      elements([
        "AuxItemRelatedCode": "01", "AuxItemRelatedName": "医疗费", "AuxItemCode": line.code,
        "AuxItemName": line.name, "AuxItemQuantity": line.quantity?.description,
        "AuxItemAmount": "\(line.amount)",
      ])
    }.sorted().map { "<AuxItem>\($0)</AuxItem>" }
    let body = "<EInvoice>\(head)<Item>\(item)</Item>\(breakdown.joined())</EInvoice>"
    return Array(("<?xml version=\"1.0\" encoding=\"UTF-8\"?>\n" + body).utf8)
  }
}
