internal import Documents

/// A kind of record that has a layout, and the values that its style can name.
/// - Source: docs/spec/33-layout-files.md, rule Y1.
enum PrintedForm: String {
  case invoice, settlement, archive, statement

  /// The values in a record's main file, with the fee lines of a further one; `nil` if it is of
  /// another kind.
  func content(of files: [[UInt8]], _ invoices: InvoiceParser) -> Outline? {
    guard let file = files.first else { return nil }
    return switch self {
    case .invoice: Self.invoice(file, invoices)
    case .settlement: Self.settlement(file).map { Self.addingFeeLines(to: $0, from: files) }
    case .archive: ArchiveCover.content(of: file)
    case .statement: JSONValue(file).map(Self.outline)
    }
  }

  /// The texts and lists of a JSON object.
  private static func outline(_ json: JSONValue) -> Outline {
    guard case .object(let object) = json else { return Outline() }
    return object.sorted { $0.key < $1.key }.reduce(Outline()) { found, member in
      switch member.value {
      case .text(let text): found.with(member.key, .text(text))
      case .list(let list) where !list.isEmpty: found.with(member.key, .list(list.map(outline)))
      case .list, .object: found
      }
    }
  }

  private static func invoice(_ file: [UInt8], _ parser: InvoiceParser) -> Outline? {
    let invoice: Invoice? =
      switch try? parser.read(file) {
      case .invoice(let invoice, _): invoice
      case .named(let named): named.bareInvoice
      case nil: nil
      }
    guard let invoice else { return nil }
    let scanned = [
      "CZ-EI-\(invoice.code.prefix(2))", "1.0.0", invoice.code, invoice.number, invoice.checkCode,
      "\(invoice.issueDate.number)", "\(invoice.totalAmount)",
    ]
    let further = Outline(texts: [
      "title": invoice.name.isEmpty ? "医疗收费票据（电子）" : invoice.name,
      "totalInCapitals": invoice.totalAmount.inCapitals, "qr": scanned.joined(separator: ","),
      "gender": invoice.gender, "medicalType": invoice.medicalType,
      "payerMasked": masked(invoice.payer),
    ])
    let particulars = InvoiceParticulars(try? parser.trace(file))
    var outline = Outline(further.entries + invoice.outline.entries + particulars.outline.entries)
    // Many provinces use the identity number as the number of the insurance.
    if let number = outline["insuranceNumber"]?.words,
      number == invoice.payer.identifier || number.wholeMatch(of: #/[0-9]{17}[0-9Xx]/#) != nil
    {
      outline = outline.with("insuranceNumber", .text(masked(number)))
    }
    if case .list(let items) = outline["items"] {
      let counted = zip(items, particulars.quantities(of: invoice))
      outline = outline.with("items", .list(counted.map { $0.with("quantity", .text($1)) }))
    }
    guard case .list(let lines) = outline["breakdown"] else { return outline }
    // Forms write prices like amounts, with at least two decimals.
    let priced = zip(lines, invoice.auxiliaryItems).map {
      $0.with("price", .text($1.price?.yuan ?? ""))
    }
    return outline.with("breakdown", .list(priced))
  }

  /// Printed invoices hide the birthday in a person's identity number.
  private static func masked(_ payer: Invoice.Payer) -> String? {
    payer.type == .person ? payer.identifier.map { masked($0) } : payer.identifier
  }

  private static func masked(_ number: String) -> String {
    guard number.count >= 15 else { return number }
    let stars = String(repeating: "*", count: number.count - 10)
    return "\(number.prefix(6))\(stars)\(number.suffix(4))"
  }

  /// The newest fee lines count.
  private static func addingFeeLines(to outline: Outline, from files: [[UInt8]]) -> Outline {
    let later = files.dropFirst().reversed().lazy.compactMap { file -> Outline.Value? in
      guard case .text = FileForm(file) else { return nil }
      return (try? FileReader().read(ByteSource(file)))?.content.outline?["feeLines"]
    }
    guard case .list(let lines) = later.first ?? outline.value(at: "settlement.feeLines") else {
      return outline
    }
    let named = lines.map { line in
      line.with("name", line["name"] ?? line["ownName"] ?? .text(""))
        .with("code", line["code"] ?? line["listCode"] ?? line["ownCode"] ?? .text(""))
    }
    return outline.with("feeLines", .list(named))
  }

  private static func settlement(_ file: [UInt8]) -> Outline? {
    guard let content = try? FileReader().read(ByteSource(file)).content,
      let outline = content.outline
    else { return nil }
    if case .settlementList = content {
      return outline.with("title", .text("医疗保障基金结算清单"))
    }
    if case .voucher = content {
      return outline.with("title", .text("医保电子结算凭证")).with("voucher", .group(outline))
    }
    guard case .settlement = content else { return nil }
    return Outline(texts: ["title": "医疗保险费用结算单"]).with("settlement", .group(outline))
  }
}
