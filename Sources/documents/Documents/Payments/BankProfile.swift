/// The elements that a bank wants in every order of one customer, such as the branch.
///
/// One treasurer chooses it, and no reviewer sees it. So its elements are a closed list, and none
/// of them says who pays, who is paid, where or how much.
/// - Source: docs/spec/24-other-files.md.
package struct BankProfile: Hashable, Sendable {
  /// Most bytes of its file.
  private static let bytesMax: Int = 16_384

  /// The format whose elements it has.
  package let format: BankOrder.Format
  private var values: [String: String] = [:]

  /// Reads an object of JSON: `format`, and the elements under the bank's names.
  /// - Throws: For an element that is unknown, repeated, wrong or missing.
  package init(_ file: [UInt8]) throws(DocumentFault) {
    guard file.count <= Self.bytesMax else {
      throw .tooLarge(bytes: file.count, limit: Self.bytesMax)
    }
    let text = try SourceText(file).bytes
    guard case .text = FileForm(text) else {
      throw DocumentFault(
        code: "document.malformed", place: "JSON", value: "line 1",
        description: "The bank profile does not begin with {.",
        remedy: "Write one object of JSON, without comments.")
    }
    let document = try Document(text, limits: FileLimits.document)
    let named = document.children(of: 0, named: "format")
    let name = named.map(document.text).joined(separator: " ")
    guard let format = [BankOrder.Format.icbc, .cmb].first(where: { "\($0)" == name }) else {
      throw .profileValue("format", name, allowed: "icbc | cmb")
    }
    try self.init(format, Array(document.children(of: 0)).filter { !named.contains($0) }, document)
  }

  /// The profile with which an order file may have been written; `nil` if it has no complete one.
  /// Only writing the order again shows that the file has nothing else.
  package init?(inOrder file: [UInt8]) {
    guard let document = try? Document(SourceText(file).bytes, limits: FileLimits.document) else {
      return nil
    }
    let format: BankOrder.Format = document.name(of: 0) == "CMS" ? .icbc : .cmb
    let nodes = ProfileElement.all(of: format).compactMap { document.first($0.name) }
    try? self.init(format, nodes, document)
  }

  private init(_ format: BankOrder.Format, _ nodes: [Int], _ document: Document)
    throws(DocumentFault)
  {
    self.format = format
    let elements = ProfileElement.all(of: format)
    var seen: Set<String> = []
    for node in nodes {
      let name = document.name(of: node)
      let value = document.text(of: node)
      guard let element = elements.first(where: { $0.name.lowercased() == name.lowercased() }),
        seen.insert(element.name).inserted, !document.nodes[node].hasElements
      else { throw .profileElement(name, value, known: elements.map(\.name)) }
      guard !value.isNothing else { continue }
      try element.check(value)
      values[element.name] = value
    }
    let lacking = ProfileElement.needed(by: format).filter { $0.allSatisfy { values[$0] == nil } }
    guard lacking.isEmpty else { throw .profileIncomplete(lacking) }
  }

  subscript(name: String) -> String? { values[name] }

  /// The JSON that reads as this profile.
  package var text: String {
    let pairs = values.sorted { $0.key < $1.key }.map { name, value in
      let escaped = value.unicodeScalars.map {
        "\"\\".unicodeScalars.contains($0) ? "\\\($0)" : "\($0)"
      }
      return ", \"\(name)\": \"\(escaped.joined())\""
    }
    return "{\"format\": \"\(format)\"\(pairs.joined())}"
  }

  /// The profile of an order that is written now: 工商银行 wants the time, in that of Beijing.
  package func stamped(atMs nowMs: UInt64) -> BankProfile {
    guard format == .icbc, values["SignTime"] == nil else { return self }
    let localMs = nowMs + UInt64(CalendarDate.zoneMs)
    let (days, ms) = localMs.quotientAndRemainder(dividingBy: 86_400_000)
    let time = ms / 3_600_000 * 10_000_000 + ms / 60_000 % 60 * 100_000 + ms % 60_000
    let day = UInt64(CalendarDate(daysSince1970: Int(days)).number)
    var profile = self
    profile.values["SignTime"] = "\(day * 1_000_000_000 + time)"
    return profile
  }
}

extension BankOrder.Format {
  /// The elements of a stored profile. Each order has its own time.
  package var profileElements: [(name: String, isNeeded: Bool, choices: [String])] {
    let needed = ProfileElement.needed(by: self).compactMap(\.first)
    return ProfileElement.all(of: self).filter { $0.name != "SignTime" }
      .map { ($0.name, needed.contains($0.name), $0.choices) }
  }

  /// The elements that the bank asks for, and that an order has only with a profile.
  package var lackingWithoutProfile: [String] {
    let fixed = ProfileElement.needed(by: self).map { $0.joined(separator: "/") }
    return switch self {
    case .icbc: fixed + ["TranTime", "SignTime", "SysIOFlg", "RecBankName", "RecCityName"]
    case .cmb: fixed + ["BNKFLG", "EACBNK", "EACCTY"]
    case .text: ["开户行", "开户地"]
    }
  }
}

extension DocumentFault {
  static func profileValue(_ name: String, _ value: String, allowed: String) -> DocumentFault {
    DocumentFault(
      code: "payment.profile_value", place: name, value: value,
      description: "\(name) of the bank profile cannot be “\(clipped(value))”.",
      remedy: "Write a value of this form: \(allowed).")
  }

  fileprivate static func profileElement(_ name: String, _ value: String, known: [String])
    -> DocumentFault
  {
    DocumentFault(
      code: "payment.profile_element", place: name, value: value,
      description: "The bank profile has \(clipped(name)) twice, or may not have it.",
      remedy: "Give each of these one text at most: \(known.joined(separator: " ")).")
  }

  fileprivate static func profileIncomplete(_ lacking: [[String]]) -> DocumentFault {
    let names = lacking.map { $0.joined(separator: "/") }.joined(separator: " ")
    return DocumentFault(
      code: "payment.profile_incomplete", place: names, value: "nothing",
      description: "The bank profile lacks \(names).",
      remedy: "Ask the bank for the values of your contract, and add them.")
  }
}
