internal import BuiltinContracts
internal import Documents
internal import Foundation
package import LedgerClient
internal import LedgerModel
internal import RecordWorkflows

// Any member of another chain may have written these bytes. No fault repeats an identity number, a
// name or an account, because faults are kept in to-do lists and logs.

extension Application {
  /// The largest size of an application's JSON.
  static let bytesMax: Int = 32 << 10

  /// - Throws: `application.malformed` with the first field that is wrong.
  package init(json: [UInt8]) throws(LedgerClientFault) {
    guard json.count <= Self.bytesMax else {
      throw .malformed("body", "\(json.count) bytes", remedy: "send at most 32 KiB of JSON")
    }
    let fields = try Fields(
      try? JSONSerialization.jsonObject(with: Data(json)), at: "",
      known: [
        "number", "applicant", "region", "insurance", "invoices", "settlements", "payee", "check",
      ])
    number = try fields.text("number")
    try Self.check(number: number)
    let person = try Fields(
      fields["applicant"], at: "applicant", known: ["name", "identityNumber"])
    applicant = Applicant(
      name: try person.text("name"), identityNumber: try person.text("identityNumber"))
    region = try fields.text("region")
    insurance = try fields.text("insurance")
    invoices = try fields.texts("invoices")
    settlements = try fields["settlements"] == nil ? [] : fields.texts("settlements")
    let holder = try Fields(
      fields["payee"], at: "payee", known: ["name", "account", "bank", "city"])
    payee = Payee(name: try holder.text("name"), account: try holder.text("account"))
    check = try fields["check"].map(Self.check(from:))
    if holder["bank"] != nil { payee.bank = try holder.text("bank") }
    if holder["city"] != nil { payee.city = try holder.text("city") }
    try summary.checkForm()
    guard (try? payee.entry(for: "000000:0")) != nil else {
      throw .malformed(
        "payee", "",
        remedy: "give the holder's name as the bank has it, and an account of 10 to 32 digits")
    }
  }

  package static func check(number: String) throws(LedgerClientFault) {
    guard number.isCode(of: 1...32) else {
      throw .malformed(
        "number", number, remedy: "use 1 to 32 letters of ASCII, digits, '-', '_' or '.'")
    }
  }

  private static func check(from value: Any) throws(LedgerClientFault) -> ApplicationCheck {
    let json = value is [String: Any] ? try? JSONSerialization.data(withJSONObject: value) : nil
    guard let json, let check = try? JSONDecoder().decode(ApplicationCheck.self, from: json) else {
      throw .malformed(
        "check", "", remedy: "give 'outcome' and 'salt' as POST /v1/identity/checks returns them")
    }
    return check
  }
}

extension ApplicationSummary {
  /// Checks each field. None then has a line feed or a comma, so the digest has one reading.
  func checkForm() throws(LedgerClientFault) {
    try Application.check(number: number)
    guard identityNumber.isCode(of: 5...32), identityNumber.ifIdentifying != nil,
      !BlindIndex.hasWrongCheckDigit(identityNumber)
    else {
      throw .malformed(
        "applicant.identityNumber", "",
        remedy: "give the number of the identity document without blanks, with its check digit")
    }
    guard region.isRegion else {
      throw .malformed("region", region, remedy: "give the six digits of the region of insurance")
    }
    guard insurance.isCode(of: 1...Records.Limit.codeBytes) else {
      throw .malformed(
        "insurance", insurance, remedy: "give the code of the kind of insurance, such as 310")
    }
    guard 1...ClaimContract.Limit.records ~= invoices.count else {
      throw .malformed("invoices", "\(invoices.count)", remedy: "name 1 to 32 invoices")
    }
    guard settlements.count <= invoices.count else {
      throw .malformed(
        "settlements", "\(settlements.count)", remedy: "name at most one for each invoice")
    }
    var known: Set<String> = []
    for (index, name) in invoices.enumerated() {
      let isName = name.isPair { $0.isCode(of: 1...Records.Limit.elementBytes) }
      guard isName, known.insert(InvoiceContract.tenDigitSpelling(of: name)).inserted else {
        throw .malformed(
          "invoices[\(index)]", name, remedy: "name each invoice once, as CODE:NUMBER")
      }
    }
    known = []
    for (index, name) in settlements.enumerated() {
      guard name.isPair(where: \.isRegion), known.insert(name).inserted else {
        throw .malformed(
          "settlements[\(index)]", name, remedy: "name each settlement once, as REGION:NUMBER")
      }
    }
    guard names.isCode(of: 64...64) else {
      throw .malformed("names", names, remedy: "give a digest in hexadecimal")
    }
  }
}

/// An object of JSON that has only known fields.
private struct Fields {
  private static let textBytes: Int = 200

  private let values: [String: Any]
  private let path: String

  init(_ value: Any?, at path: String, known: [String]) throws(LedgerClientFault) {
    guard let values = value as? [String: Any] else {
      throw .malformed(path.isEmpty ? "body" : path, "", remedy: "give a JSON object")
    }
    self.values = values.filter { !($0.value is NSNull) }
    self.path = path.isEmpty ? "" : path + "."
    if let other = values.keys.sorted().first(where: { !known.contains($0) }) {
      throw .malformed(
        self.path + other.shortened, "", remedy: "known here: \(known.joined(separator: ", "))")
    }
  }

  subscript(name: String) -> Any? { values[name] }

  func text(_ name: String) throws(LedgerClientFault) -> String {
    guard let text = values[name] as? String, 1...Self.textBytes ~= text.utf8.count,
      text.unicodeScalars.allSatisfy({ $0.properties.generalCategory != .control })
    else {
      throw .malformed(path + name, "", remedy: "give a text of 1 to 200 bytes on one line")
    }
    return text
  }

  func texts(_ name: String) throws(LedgerClientFault) -> [String] {
    guard let texts = values[name] as? [String] else {
      throw .malformed(path + name, "", remedy: "give a list of texts")
    }
    return texts
  }
}

extension String {
  fileprivate func isCode(of lengths: ClosedRange<Int>) -> Bool {
    lengths ~= utf8.count
      && unicodeScalars.allSatisfy { scalar in
        scalar.isASCII && (scalar.properties.isAlphabetic || "0123456789-_.".contains("\(scalar)"))
      }
  }

  fileprivate var isRegion: Bool {
    utf8.count == 6 && utf8.allSatisfy { UInt8(ascii: "0")...UInt8(ascii: "9") ~= $0 }
  }

  /// Whether the text is a first part, a colon and a number.
  fileprivate func isPair(where isFirst: (String) -> Bool) -> Bool {
    let parts = split(separator: ":", omittingEmptySubsequences: false).map(String.init)
    return parts.count == 2 && isFirst(parts[0])
      && parts[1].isCode(of: 1...Records.Limit.numberBytes)
  }

  /// An untrusted text as it may be shown: short, and without control characters.
  var shortened: String {
    let plain = unicodeScalars.lazy.filter { $0.properties.generalCategory != .control }
    return String(String.UnicodeScalarView(plain.prefix(80)))
  }
}

extension LedgerClientFault {
  static func malformed(_ field: String, _ value: String, remedy: String) -> LedgerClientFault {
    .refused(
      code: ApplicationCause.malformed.name, field: field, value: value.shortened, remedy: remedy)
  }
}
