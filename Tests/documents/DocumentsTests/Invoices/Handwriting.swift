import Foundation
import TestSupport

/// How one of the programs and people out there writes an invoice: each habit is chosen by itself.
struct Handwriting {
  /// An element or a key, before it is known which.
  indirect enum Node {
    case text(String, String?)
    case group(String, [Node])
    /// Elements of one name inside another.
    case list(String, String, [[Node]])
  }

  private var generator: SeededGenerator

  private let isJSON: Bool
  private let prefix: String
  private let letters: Int
  private let groups: Bool
  private let main: Bool
  private let wraps: Int
  private let codes: Int
  private let amounts: Int
  private let dates: Int
  private let empties: Int
  private let encoding: Int
  private let declared: String?

  init(using generator: inout SeededGenerator) {
    isJSON = Int.random(in: 0..<4, using: &generator) == 0
    prefix = ["", "", "cz:"].randomElement(using: &generator) ?? ""
    letters = Int.random(in: 0..<4, using: &generator)
    groups = Bool.random(using: &generator)
    main = Bool.random(using: &generator)
    wraps = Int.random(in: 0..<3, using: &generator)
    codes = Int.random(in: 0..<5, using: &generator)
    amounts = Int.random(in: 0..<6, using: &generator)
    dates = Int.random(in: 0..<12, using: &generator)
    empties = Int.random(in: 0..<4, using: &generator)
    encoding = Int.random(in: 0..<5, using: &generator)
    declared = ["UTF-8", "GBK", "GB2312", "GB18030", nil].randomElement(using: &generator) ?? nil
    self.generator = SeededGenerator(seed: generator.next())
  }

  var description: String {
    "json \(isJSON) prefix '\(prefix)' letters \(letters) groups \(groups) main \(main) wraps \(wraps)"
      + " codes \(codes) amounts \(amounts) dates \(dates) empties \(empties) encoding \(encoding)"
      + " declared \(declared ?? "-")"
  }

  mutating func write(_ invoice: MadeUpInvoice) throws -> [UInt8] {
    var file = tree(of: invoice)
    if wraps > 0 { file = .group("EIFeiMakeRequest", [file, .text("ResultCode", "0000")]) }
    if wraps > 1 { file = .group("Body", [.text("TotalAmount", "9.99"), file]) }
    let text: String
    if isJSON {
      text = "{" + json(file) + "}"
    } else {
      let head = declared.map { "<?xml version=\"1.0\" encoding=\"\($0)\"?>\n" } ?? ""
      text = head + xml(file, isRoot: true) + "\n"
    }
    return try encoded(text)
  }

  // What is written.

  private mutating func tree(of invoice: MadeUpInvoice) -> Node {
    var fields: [Node] = [
      .text("EInvoiceName", "示例省医疗门诊收费票据（电子）"), .text("EInvoiceCode", invoice.code),
      .text("EInvoiceNumber", invoice.number), .text("RandomNumber", invoice.checkCode),
      .text("SupervisorAreaCode", "990000"), .text("TotalAmount", amount(invoice.total)),
      .text("IssueDate", date(invoice)), .text("Remark", nil),
    ]
    fields += group(
      "InvoicingParty",
      [.text("InvoicingPartyCode", "12990100100000016E"), .text("InvoicingPartyName", "示例医院")])
    fields += group(
      "PayerParty",
      [
        .text("PayerPartyType", invoice.isUnit ? "2" : "1"),
        .text("PayerPartyCode", invoice.payerIdentifier), .text("PayerPartyName", invoice.payer),
      ])
    let names = [
      "FundPayAmount", "AccountPayAmount", "OwnPayAmount", "OtherPayAmount", "IllnessInsure",
      "CivilServantSubsidy",
    ]
    var extra = [Node]()
    for (name, paid) in zip(names, invoice.paid) { extra.append(.text(name, amount(paid))) }
    extra += [
      .text("InsuranceSettleNo", invoice.settlement), .text("Age", "45"),
      .text("RelatedInvoiceCode", invoice.related.map { _ in "99060125" }),
      .text("RelatedInvoiceNumber", invoice.related),
    ]
    fields += group("MainExt", extra)
    fields.shuffle(using: &generator)
    let data: [Node] = (main ? [.group("Main", fields)] : fields) + lists(of: invoice)
    return .group(
      "EInvoice",
      [
        .group("Header", [.text("EInvoiceID", "\(invoice.code)-\(invoice.number)")]),
        .group("EInvoiceData", data),
      ])
  }

  private func group(_ name: String, _ fields: [Node]) -> [Node] {
    groups ? [.group(name, fields)] : fields
  }

  private mutating func lists(of invoice: MadeUpInvoice) -> [Node] {
    var (items, lines): ([[Node]], [[Node]]) = ([], [])
    for item in invoice.items {
      items.append([
        .text("ItemCode", item.code), .text("ItemName", item.name), .text("ItemUnit", "项"),
        .text("ItemAmount", amount(item.amount)),
      ])
      for line in item.lines {
        // The last is by chance that of another item.
        let related = [item.code, item.code, line.code, "ZZ99", invoice.items[0].code][codes]
        lines.append([
          .text("AuxItemRelatedCode", related), .text("AuxItemRelatedName", item.name),
          .text("AuxItemCode", codes == 2 ? item.code : line.code), .text("AuxItemName", line.name),
          .text("AuxItemQuantity", "\(line.quantity)"), .text("AuxItemStd", amount(line.price)),
          .text("AuxItemAmount", amount(line.amount)),
        ])
      }
    }
    return [.list("Details", "Item", items), .list("AuxDetails", "AuxItem", lines)]
  }

  /// Ten-thousandths of a yuan.
  private func amount(_ value: Int) -> String {
    let sign = value < 0 ? "-" : ""
    let (yuan, part) = abs(value).quotientAndRemainder(dividingBy: 10_000)
    var decimals = String(String(10_000 + part).dropFirst())
    if amounts != 1 {
      while decimals.count > (amounts == 2 ? 1 : 2), decimals.hasSuffix("0") {
        decimals.removeLast()
      }
    }
    switch amounts {
    case 3:
      let groups =
        yuan < 1_000 ? "\(yuan)" : "\(yuan / 1_000),\(String(1_000 + yuan % 1_000).dropFirst())"
      return " \(value == 0 ? "-" : sign)\(groups).\(decimals) "
    case 4:
      let wide = "\(sign)\(yuan).\(decimals)".unicodeScalars.map {
        Unicode.Scalar($0.value + 0xFEE0).map(String.init) ?? ""
      }
      return wide.joined()
    case 5: return "¥\(sign)\(yuan).\(decimals)"
    default: return "\(sign)\(yuan).\(decimals)"
    }
  }

  private func date(_ invoice: MadeUpInvoice) -> String {
    let (year, month, day) = (invoice.year, invoice.month, invoice.day)
    let (mm, dd) = (String(100 + month).dropFirst(), String(100 + day).dropFirst())
    let name = [
      "Jan", "Feb", "Mar", "Apr", "May", "Jun", "Jul", "Aug", "Sep", "Oct", "Nov", "Dec",
    ][month - 1]
    return [
      "\(name) \(day), \(year) 8:26:53 AM", "\(dd)-\(name.uppercased())-\(year)",
      "\(year)\(mm)\(dd) 08:26:53", "\(year)/\(month)/\(day) 星期日 上午 8:26",
      "\(year)\(mm)\(dd)", "\(year)-\(mm)-\(dd)", "\(year)/\(month)/\(day)",
      "\(year)年\(month)月\(day)日", "\(year)-\(mm)-\(dd) 08:26:53.0",
      "\(year)-\(mm)-\(dd)T08:26:53+08:00", "\(year)\(mm)\(dd)082653", "\(year).\(mm).\(dd)",
    ][dates]
  }

  // How it is written.

  private func name(_ name: String) -> String {
    switch letters {
    case 1: name.lowercased()
    case 2: name.prefix(1).lowercased() + name.dropFirst()
    case 3: name.uppercased()
    default: name
    }
  }

  private func xml(_ node: Node, isRoot: Bool = false) -> String {
    let spaces =
      isRoot ? " xmlns:cz=\"urn:cz\" xmlns:xsi=\"http://www.w3.org/2001/XMLSchema-instance\"" : ""
    switch node {
    case .text(let key, nil):
      let tag = prefix + name(key)
      return ["<\(tag)/>", "<\(tag) xsi:nil=\"true\"/>", "", "<\(tag)> </\(tag)>"][empties]
    case .text(let key, let text?):
      let tag = prefix + name(key)
      let safe = text.replacing("&", with: "&amp;").replacing("<", with: "&lt;")
      return "<\(tag)>\(empties == 3 ? "<![CDATA[\(text)]]>" : safe)</\(tag)>"
    case .group(let key, let nodes):
      let tag = prefix + name(key)
      return "<\(tag)\(spaces)>" + nodes.map { xml($0) }.joined(separator: "\n") + "</\(tag)>"
    case .list(let key, let element, let rows):
      return xml(.group(key, rows.map { .group(element, $0) }))
    }
  }

  private func json(_ node: Node) -> String {
    switch node {
    case .text(let key, nil): return "\"\(name(key))\": " + (empties == 1 ? "null" : "\"\"")
    case .text(let key, let text?):
      let isNumber = amounts < 3 && key.hasSuffix("Amount")
      return "\"\(name(key))\": " + (isNumber ? text : "\"\(text)\"")
    case .group(let key, let nodes):
      return "\"\(name(key))\": {" + nodes.map(json).joined(separator: ",\n") + "}"
    case .list(let key, let element, let rows):
      let array =
        "["
        + rows.map { "{" + $0.map(json).joined(separator: ", ") + "}" }
        .joined(separator: ",") + "]"
      return "\"\(name(key))\": " + (groups ? array : "{\"\(name(element))\": \(array)}")
    }
  }

  private func encoded(_ text: String) throws -> [UInt8] {
    let gb18030 = String.Encoding(rawValue: 0x8000_0632)
    let (mark, encoding): ([UInt8], String.Encoding) = [
      ([], .utf8), ([0xEF, 0xBB, 0xBF], .utf8), ([], gb18030), ([0xEF, 0xBB, 0xBF], gb18030),
      ([0xFF, 0xFE], .utf16LittleEndian),
    ][encoding]
    guard let data = text.data(using: encoding) else { throw CocoaError(.coderInvalidValue) }
    return mark + Array(data)
  }
}
