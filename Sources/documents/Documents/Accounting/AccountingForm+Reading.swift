extension AccountingForm {
  /// The kinds of vouchers that the standard knows, by the prefix of their taxonomy.
  private static let kinds = [
    "efi": "财政电子票据", "ntrev": "电子非税收入一般缴款书", "ntrev_gpm": "电子非税收入一般缴款书",
    "ctp": "国库集中支付电子凭证", "rai": "电子发票（铁路电子客票）", "atr": "电子发票（航空运输电子客票行程单）",
    "bker": "银行电子回单", "bkrs": "银行电子对账单", "einv": "数电票", "inv": "增值税电子发票",
  ]

  /// Reads an instance of XBRL, or the same fields as JSON.
  /// - Returns: `nil` for another kind of document.
  /// - Throws: `DocumentFault` for a voucher of another kind, and for values that are wrong.
  init?(_ reader: inout ContentReader) throws(DocumentFault) {
    let document = reader.document
    let isInstance = FieldName.folded(document.name(of: 0)) == "xbrl"
    // An e-invoice as JSON has the same field, and items or parties beside it.
    let tuples = document.key(AccountingPosting.elementName)
    let hasOtherParts = document.children(of: 0).contains {
      document.nodes[$0].hasElements && document.nodes[$0].key != tuples
    }
    let isForm = !document.children(of: 0, named: "EInvoiceID").isEmpty && !hasOtherParts
    // A message may name the invoice that it carries as a file.
    guard isInstance || isForm && EmbeddedFiles.find(in: document).isEmpty else { return nil }
    let taxonomies = Self.taxonomies(of: document)
    if isInstance, !taxonomies.isEmpty, !taxonomies.contains("efi") {
      throw .otherVoucher(taxonomies.first { Self.kinds[$0] != nil } ?? taxonomies[0], Self.kinds)
    }
    self = try reader.read(at: 0)
    try Self.checkUnits(of: reader)
    reader.skip("context", "unit", "schemaRef")
    // The standard's own field holds both; the others are an addition of some issuers.
    let parts = (identifier ?? "").split(separator: "-").map(String.init)
    if parts.count == 2 {
      code = code ?? parts[0]
      number = number ?? parts[1]
    }
    guard invoice != nil else { throw .missing("电子票据代码, 电子票据号码", sought: ["EInvoiceID"]) }
    if parts.count == 2, [code, number] != parts {
      throw .contradictory(
        "the invoice", (reader.path(of: \Self.identifier) ?? "", identifier ?? ""),
        (reader.path(of: \Self.number) ?? "", "\(code ?? "")-\(number ?? "")"))
    }
    for posting in postings { try posting.check(place: AccountingPosting.elementName) }
  }

  /// Refuses an amount whose unit is another currency than yuan, such as `iso4217:USD`.
  private static func checkUnits(of reader: ContentReader) throws(DocumentFault) {
    let document = reader.document
    let used = Set(document.key("@unitRef").map { document.nodes(of: $0).map(document.text) } ?? [])
    for unit in document.children(of: 0, named: "unit") {
      let ids = document.children(of: unit, named: "@id").map(document.text)
      guard !used.isDisjoint(with: ids) else { continue }
      for measure in document.children(of: unit, named: "measure") {
        let name = String(document.text(of: measure).split(separator: ":").last ?? "")
        guard case .other = Currency(name) else { continue }
        throw .otherCurrency(place: reader.path(of: measure), value: name)
      }
    }
  }

  /// The last parts of the addresses of the Ministry's taxonomies: their dates differ by year.
  private static func taxonomies(of document: Document) -> [String] {
    document.nodes.indices.compactMap { node in
      guard document.name(of: node).hasPrefix("@xmlns") else { return nil }
      let address = document.text(of: node)
      guard address.contains("mof.gov.cn/taxonomy/") else { return nil }
      return address.split(separator: "/").last.map { $0.lowercased() }
    }
  }
}

extension DocumentFault {
  /// An accounting form of something else than a fiscal e-invoice.
  fileprivate static func otherVoucher(
    _ taxonomy: String, _ kinds: [String: String]
  ) -> DocumentFault {
    let name = kinds[taxonomy].map { "\($0) (\(taxonomy))" } ?? taxonomy
    return DocumentFault(
      code: "accounting.other_kind", place: "xmlns", value: taxonomy,
      description: "The file is an accounting form of another kind: \(clipped(name)).",
      remedy: "Give the form of a fiscal e-invoice (efi).")
  }
}
