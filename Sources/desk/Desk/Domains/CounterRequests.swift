internal import BuiltinContracts
internal import Foundation
internal import HTTPServer
internal import LedgerClient
internal import Workflows

// The fields of the counter's requests.
extension Call {
  static let relation: JSON = .choice(PayeeRelation.allCases.map(\.rawValue))

  /// The payee that the operator typed for the claim in the path.
  func payee() throws -> PayeeEntry {
    var entry = try PayeeEntry(
      claim: key, name: text("holder"), account: text("account"), bank: fields.word("bank"),
      city: fields.word("city"))
    entry.relation = try statedRelation()
    return entry
  }

  func statedRelation() throws -> PayeeRelation? {
    guard let given = fields["relation"] else { return nil }
    guard let relation = given.text.flatMap(PayeeRelation.init) else {
      throw Problem.invalid("relation", given, oneOf: PayeeRelation.allCases.map(\.rawValue))
    }
    return relation
  }

  /// The parts of the costs that the handler typed; `nil` if the catalogues divide them.
  func deductions() throws -> AssessClaim.Costs? {
    let parts = try ["overLimitFen", "classBFen", "uncoveredFen"].map { name in
      let fen = try fields.wholeNumber(name)
      guard 0..<1 << 56 ~= fen ?? 0 else {
        throw Problem.invalid(name, fields[name] ?? "", remedy: "give an amount of at least 0")
      }
      return fen
    }
    guard parts.contains(where: { $0 != nil }) else { return nil }
    return .figures(
      overLimitFen: parts[0] ?? 0, classBFen: parts[1] ?? 0, uncoveredFen: parts[2] ?? 0)
  }

  /// The parts of 大病 and 救助 in an amount that the handler typed.
  func typedFunds() throws -> [(item: String, fen: Int64)] {
    var left = try fields.wholeNumber("grantedFen") ?? 0
    return try ["serious", "aid"].compactMap { fund in
      guard let fen = try fields.wholeNumber("\(fund)Fen") else { return nil }
      guard 0 <= fen, fen <= left, try fields.word("reason") != nil else {
        throw Problem.invalid(
          "\(fund)Fen", .number(fen), remedy: "give a part of the granted amount, and a reason")
      }
      left -= fen
      return (fund, fen)
    }
  }

  var claimNumber: String { String(key.drop { $0 != ":" }.dropFirst()) }

  /// The claim's number is the application's.
  func order() throws -> ApplicationOrder {
    var json = JSON.object(fields.fields.filter { Desk.applicationFields[$0.key] != nil })
    json["number"] = .text(claimNumber)
    // A correction without a payee keeps the claim's.
    if fields["version"] != nil, json["payee"] == nil {
      let (name, account) = Application.anyPayee
      json["payee"] = ["name": .text(name), "account": .text(account)]
    }
    return try ApplicationOrder(json: json.encoded)
  }

  func grant() throws -> Counter.Grant {
    guard let fen = try fields.wholeNumber("grantedFen") else {
      throw Problem.invalid("grantedFen", "", remedy: "give a whole number")
    }
    let reason = try fields.word("reason")
    // The contract would refuse it only at the last step, when the claim is there.
    if let reason,
      reason.utf8.count > Records.Limit.reasonBytes || reason.allSatisfy(\.isWhitespace)
        || reason.unicodeScalars.contains(where: { $0.properties.generalCategory == .control })
    {
      throw Problem.invalid("reason", "", remedy: "give the reason in one short line")
    }
    return (fen, reason)
  }

  func version() throws -> UInt32? {
    try fields["version"].map { _ in try read(RecordStep.self).version }
  }
}
