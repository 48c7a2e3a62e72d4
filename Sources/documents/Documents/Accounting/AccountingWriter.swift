/// Writes postings back as the standard asks of who books an invoice (入账信息结构化数据文件): the
/// issuer's instance of XBRL with the accounting document added.
public struct AccountingWriter: Sendable {
  /// Who books the invoice: the code (统一社会信用代码) and the name.
  private let entity: (code: String, name: String)?

  /// - Parameter entity: Who books; `nil` leaves it as the file has it.
  public init(entity: (code: String, name: String)?) {
    self.entity = entity
  }

  /// Adds a posting to an accounting form. Adding the same again changes nothing.
  /// - Parameter file: An instance of XBRL, or the same fields as JSON. What it has stays.
  /// - Returns: An instance in UTF-8.
  /// - Throws: `DocumentFault` for a file that is no accounting form, a posting without its date,
  ///   period or entries or whose debits are not its credits, and another posting of its number.
  public func add(
    _ posting: AccountingPosting, to file: [UInt8]
  ) throws(DocumentFault) -> [UInt8] {
    let source = try SourceText(file)
    var reader = ContentReader(try Document(source.bytes, limits: FileLimits.document))
    guard let form = try AccountingForm(&reader) else { throw .noAccountingForm }
    guard source.bytes.first(where: { !$0.isXMLSpace }) == UInt8(ascii: "<") else {
      return try write(posting, of: form)
    }
    try check(posting, in: form)
    if form.postings.contains(posting) { return source.bytes }
    let instance = try AccountingInstance(source.bytes)
    write([posting], booked(AccountingForm()), to: instance, issuer: form.issuerCode)
    return instance.text
  }

  /// Writes an accounting form with a posting.
  /// - Parameter form: The facts of an invoice of which there is no instance.
  public func write(
    _ posting: AccountingPosting, of form: AccountingForm
  ) throws(DocumentFault) -> [UInt8] {
    try check(posting, in: form)
    let instance = try AccountingInstance()
    let postings = form.postings.filter { $0 != posting } + [posting]
    write(postings, booked(form), to: instance, issuer: form.issuerCode)
    return instance.text
  }

  // Steps.

  private func booked(_ form: AccountingForm) -> AccountingForm {
    var form = form
    form.isBooked = true
    if let entity { (form.entityCode, form.entityName) = (entity.code, entity.name) }
    return form
  }

  private func write(
    _ postings: [AccountingPosting], _ form: AccountingForm,
    to instance: borrowing AccountingInstance, issuer: String?
  ) {
    let context = instance.addContext(
      of: form.entityCode ?? issuer ?? "unknown", date: postings.last?.date)
    instance.write(form, in: context)
    for posting in postings {
      guard let tuple = instance.add(AccountingPosting.elementName) else { continue }
      instance.write(posting, to: tuple, in: context)
      for entry in posting.entries {
        guard let element = instance.add(AccountingEntry.elementName, to: tuple) else { continue }
        instance.write(entry, to: element, in: context)
      }
    }
  }

  private func check(
    _ posting: AccountingPosting, in form: AccountingForm
  ) throws(DocumentFault) {
    for (value, what) in [
      (posting.number, "凭证号"), (posting.date?.description, "入账日期"), (posting.period, "期间"),
      (posting.entries.first?.account, "分录"),
    ] where value?.isEmpty != false {
      throw .missing(what, sought: ["the posting"])
    }
    // XML has no way to write control characters.
    let names = posting.entries.flatMap { [$0.account, $0.subaccount] }
    for text in ([posting.number, posting.summary] + names).compactMap(\.self) {
      guard text.unicodeScalars.allSatisfy({ $0.value >= 32 }) else {
        throw .notText(place: "the posting")
      }
    }
    try posting.check(place: "the posting")
    if let old = form.postings.first(where: { $0.number == posting.number }), old != posting {
      throw .contradictory(
        "the accounting document \(posting.number ?? "")",
        (AccountingPosting.elementName, old.words), ("the new posting", posting.words))
    }
  }
}

extension AccountingPosting {
  /// What it books, for people.
  fileprivate var words: String {
    let entries = entries.map { entry in
      [entry.side?.rawValue, entry.account, entry.subaccount, entry.amount?.description]
        .compactMap(\.self).joined(separator: " ")
    }
    return ([date?.description ?? "", period ?? ""] + entries).joined(separator: ", ")
  }
}

extension DocumentFault {
  fileprivate static let noAccountingForm = DocumentFault(
    code: "accounting.other_kind", place: "file", value: "no EInvoiceID",
    description: "The file is not an accounting form of a fiscal e-invoice.",
    remedy: "Give the invoice's XBRL file, or the invoice itself.")
}
