extension Invoice {
  /// Takes every field out of a document and checks the rules between them.
  /// - Parameter notes: What was unusual before.
  init(
    reading fields: inout FieldReader, encodingName: String, notes: [Note]
  ) throws(DocumentFault) {
    code = try fields.required(fields.code(.code), .code)
    number = try fields.number(of: code)
    try fields.checkIdentifier(code: code, number: number)
    checkCode = try fields.required(fields.code(.checkCode), .checkCode)
    name = try fields.required(fields.text(.name), .name)
    try FieldReader.checkKind(code: code, name: name)
    try fields.checkCurrency()
    totalAmount = try fields.required(fields.amount(.totalAmount), .totalAmount)
    let issued = try fields.required(fields.date(.issueDate), .issueDate)
    issueDate = issued.date
    let time = try fields.text(.issueTime)
    issueTime = time.flatMap { WrittenDate($0)?.time ?? $0 } ?? issued.time
    specimenCode = try fields.text(.specimenCode)
    supervisorAreaCode = try fields.area(code: code)
    issuer = Party(
      code: try fields.required(fields.identifier(.issuerCode), .issuerCode),
      name: try fields.required(fields.text(.issuerName), .issuerName))
    var identifier = try fields.identifier(.payerIdentifier)
    let payerType = try fields.payerType()
    if payerType == .person, identifier?.ifIdentifying != identifier,
      let node = try fields.node(.payerIdentifier)
    {
      fields.values.note(node, "read as nothing, since it is not a whole number")
      identifier = nil
    }
    payer = Payer(
      type: payerType, identifier: identifier,
      name: try fields.required(fields.payerName(), .payerName))
    related = try fields.related()
    items = try fields.readItems()
    auxiliaryItems = try fields.readAuxiliaryItems(of: items)
    try fields.checkSign(totalAmount, related: related)
    try fields.checkSums(total: totalAmount, items, auxiliaryItems)
    payment = try fields.payment(of: totalAmount)
    phone = try fields.text(.phone)
    gender = try fields.text(.gender)
    medicalType = try fields.text(.medicalType)
    writing = Writing(
      encodingName: encodingName, dialectName: fields.dialect.name,
      notes: notes + fields.values.notes)
  }
}

extension FieldReader {
  private static let codeLengthMax = 32
  private static let identifierBytesMax = 100
  /// Digits of an invoice's number in the national standard.
  private static let numberDigits = 10

  /// What names an invoice: ASCII letters and digits.
  fileprivate mutating func code(_ field: Dialect.Field) throws(DocumentFault) -> String? {
    guard let node = try node(field), let text = try values.text(node) else { return nil }
    let code = text.withoutWideLetters
    let isCode = code.utf8.allSatisfy { byte in
      byte.isDigit || UInt8(ascii: "a")...UInt8(ascii: "z") ~= byte | 0x20
    }
    guard isCode, code.utf8.count <= Self.codeLengthMax else {
      throw .malformedCode(
        place: values.path(of: node), value: text,
        allowed: "1 to \(Self.codeLengthMax) letters A–Z, a–z or digits")
    }
    if code != text { values.note(node, "read as \(code)") }
    return code
  }

  /// The number, with the zeros at its beginning that a program took for a number's. Otherwise the
  /// same invoice could be recorded under two numbers.
  fileprivate mutating func number(of code: String) throws(DocumentFault) -> String {
    let number = try required(self.code(.number), .number)
    let missing = Self.numberDigits - number.utf8.count
    guard missing > 0, number.utf8.allSatisfy(\.isDigit) else { return number }
    let whole = String(repeating: "0", count: missing) + number
    // Codes of the national standard have eight digits.
    let isNational = code.utf8.count == 8 && code.utf8.allSatisfy(\.isDigit)
    guard isNational, let node = try node(.number) else { return number }
    values.note(node, "read as \(whole)")
    return whole
  }

  /// The header of a file says code and number as well, such as `99060125-0000004046`: another
  /// number is another invoice's. Platforms that write something else there say nothing by it.
  fileprivate func checkIdentifier(code: String, number: String) throws(DocumentFault) {
    // The usual form needs no look at each character's kind.
    let usualEnd = Array((code + "-" + number).utf8.reversed())
    for text in texts(.identifier) where !text.utf8.reversed().starts(with: usualEnd) {
      let parts = text.withoutWideLetters.split { !$0.isLetter && !$0.isNumber }
      guard parts.count >= 2, parts[parts.count - 2] == code, let last = parts.last,
        last.utf8.allSatisfy(\.isDigit),
        last.drop(while: { $0 == "0" }) != number.drop(while: { $0 == "0" })
      else { continue }
      throw .contradictory(
        Dialect.Field.number.chineseName, (place: place(of: .number), value: number),
        (place: place(of: .identifier), value: text))
    }
  }

  /// Amounts are yuan. Platforms have codes of their own for that, which are noted.
  fileprivate mutating func checkCurrency() throws(DocumentFault) {
    guard let node = try node(.currency), let text = try values.text(node) else { return }
    switch Currency(text) {
    case .yuan: break
    case .unknown: values.note(node, "not a known currency: the amounts are read as yuan")
    case .other:
      throw .otherCurrency(place: place(of: .currency), value: text.withoutWideLetters.uppercased())
    }
  }

  /// The number of a person, unit or institution. What has no letter or digit, such as `无` or `/`,
  /// is none; one with stars for digits names nobody.
  fileprivate mutating func identifier(_ field: Dialect.Field) throws(DocumentFault) -> String? {
    guard let node = try node(field), let text = try values.text(node) else { return nil }
    let identifier = text.withoutWideLetters
    let isNumber = identifier.utf8.contains { byte in
      byte.isDigit || UInt8(ascii: "a")...UInt8(ascii: "z") ~= byte | 0x20
    }
    guard isNumber, !identifier.contains("*") else {
      values.note(node, "read as nothing, since it is not a whole number")
      return nil
    }
    let isPlain = identifier.unicodeScalars.allSatisfy { scalar in
      scalar.value >= 0x20 && !(0x7F...0x9F ~= scalar.value)
    }
    guard isPlain, identifier.utf8.count <= Self.identifierBytesMax else {
      throw .malformedCode(
        place: values.path(of: node), value: text,
        allowed: "at most \(Self.identifierBytesMax) bytes without control characters")
    }
    return identifier
  }

  /// The area in six digits. Those of a province or city may be shorter, those of a town longer.
  fileprivate mutating func area(code: String) throws(DocumentFault) -> String {
    let text = try required(self.code(.supervisorAreaCode), .supervisorAreaCode)
    guard text.utf8.allSatisfy(\.isDigit), [2, 4, 6, 9, 12].contains(text.utf8.count) else {
      throw .malformedCode(
        place: place(of: .supervisorAreaCode), value: text, allowed: "the six digits of an area")
    }
    let area = String((text + "0000").prefix(6))
    if area != text, let node = try node(.supervisorAreaCode) {
      values.note(node, "read as \(area)")
    }
    return area
  }

  /// Programs write a question mark for a rare character that their encoding lacks.
  fileprivate mutating func payerName() throws(DocumentFault) -> String? {
    guard let node = try node(.payerName), let name = try values.text(node) else { return nil }
    if name.unicodeScalars.contains(where: { ["?", "？", "\u{FFFD}"].contains($0) }) {
      values.note(node, "a character was lost when the file was written")
    }
    return name
  }

  fileprivate mutating func payerType() throws(DocumentFault) -> Invoice.PayerType {
    let text = try required(text(.payerType), .payerType)
    let texts = dialect.payerTypes
    for type in Invoice.PayerType.allCases where texts[type]?.contains(text) == true {
      return type
    }
    throw .unknownPayerType(
      place: place(of: .payerType), value: text,
      known: Invoice.PayerType.allCases.flatMap { texts[$0] ?? [] })
  }

  /// Half a reference is a fault, not a blue invoice.
  fileprivate mutating func related() throws(DocumentFault) -> InvoiceReference? {
    let code = try relatedCode(.relatedCode)
    let number = try relatedCode(.relatedNumber)
    guard code != nil || number != nil else { return nil }
    return InvoiceReference(
      code: try required(code, .relatedCode), number: try required(number, .relatedNumber))
  }

  /// Programs fill the fields of blue invoices with `-`, `无` or zeros.
  private mutating func relatedCode(
    _ field: Dialect.Field
  ) throws(DocumentFault) -> String? {
    guard let node = try node(field), let text = try values.text(node) else { return nil }
    let isFiller = text.withoutWideLetters.utf8.allSatisfy { $0 == UInt8(ascii: "0") }
    guard isFiller || ["-", "--", "/", "无"].contains(text) else { return try code(field) }
    values.note(node, "read as nothing")
    return nil
  }

  // Lists.

  fileprivate mutating func readItems() throws(DocumentFault) -> [Invoice.Item] {
    var read: [Invoice.Item] = []
    for row in items {
      let (code, name) = (try text(.code, of: row), try text(.name, of: row))
      read.append(
        Invoice.Item(
          code: code, name: try required(name ?? code, .name, of: row),
          amount: try amount(of: row)))
    }
    guard !read.isEmpty else {
      throw .missing(
        "收费项目",
        sought: [dialect.items.place ?? dialect.items.fields[.name]?.first]
          .compactMap { $0?.written })
    }
    return read
  }

  fileprivate mutating func readAuxiliaryItems(
    of items: [Invoice.Item]
  ) throws(DocumentFault) -> [Invoice.AuxiliaryItem] {
    let owners = ItemOwners(items)
    var read: [Invoice.AuxiliaryItem] = []
    for row in auxiliaryItems {
      let (itemCode, itemName) = (try text(.itemCode, of: row), try text(.itemName, of: row))
      let (code, name) = (try text(.code, of: row), try text(.name, of: row))
      guard let owner = owners.item(code: itemCode, name: itemName, ownCode: code) else {
        throw .orphanedLine(place: values.path(of: row.node), code: itemCode, name: itemName)
      }
      if let reason = owner.reason {
        values.note(row.node, "belongs to \(items[owner.item].name), as \(reason)")
      }
      read.append(
        Invoice.AuxiliaryItem(
          item: owner.item, code: owner.isSwapped ? itemCode : code,
          name: try required(name ?? code, .name, of: row), unit: try text(.unit, of: row),
          quantity: try number(.quantity, of: row), price: try number(.price, of: row),
          amount: try amount(of: row)))
    }
    return read
  }

  private mutating func text(
    _ field: Dialect.ItemField, of row: Row
  ) throws(DocumentFault) -> String? {
    guard let node = try node(field, of: row) else { return nil }
    return try values.text(node)
  }

  private mutating func amount(of row: Row) throws(DocumentFault) -> DecimalNumber {
    // One after the other: as an argument of `required`, `node` would copy all that was taken.
    let found = try node(.amount, of: row)
    let amount = try values.number(required(found, .amount, of: row))
    return try required(amount, .amount, of: row)
  }

  /// A quantity or price. Nothing depends on them, so that another text there is no fault.
  private mutating func number(
    _ field: Dialect.ItemField, of row: Row
  ) throws(DocumentFault) -> DecimalNumber? {
    guard let node = try node(field, of: row), let text = try values.text(node) else { return nil }
    guard let number = DecimalNumber(text) else {
      values.note(node, "not read, since it is not a number")
      return nil
    }
    return number
  }

  private func required<Value>(
    _ value: Value?, _ field: Dialect.ItemField, of row: Row
  ) throws(DocumentFault) -> Value {
    if let value { return value }
    let place = values.path(of: row.node)
    throw .missing(
      field == .amount ? "金额" : "名称",
      sought: row.list.fields[field]?.map { "\(place)/\($0.written)" } ?? [place])
  }
}
