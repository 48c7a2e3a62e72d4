package import BuiltinContracts
package import ChainWorkflows
package import Foundation
internal import Wording

/// The things that a person presents for a check. They go to the provider, and nowhere else.
package struct CheckEvidence: Codable, Sendable {
  /// Most bytes of a picture.
  package static let pictureBytes: Int = 2 << 20
  /// Most bytes of each text.
  private static let textBytes: Int = 256

  /// `face`, `carrier`, `sms` or `idCard`.
  package var means: String
  /// The identity number.
  package var number: String
  package var name: String
  /// For `carrier` and `sms`.
  package var phone: String?
  /// For `sms`: the challenge of `SentCode`, and the code that the person received.
  package var challenge: String?
  package var code: String?
  /// For `face` and `idCard`: JPEG or PNG. JSON has it in Base64.
  package var picture: Data?

  package init(
    means: String, number: String, name: String, phone: String? = nil, challenge: String? = nil,
    code: String? = nil, picture: Data? = nil
  ) {
    self.means = means
    self.number = number
    self.name = name
    self.phone = phone
    self.challenge = challenge
    self.code = code
    self.picture = picture
  }

  package var knownMeans: AccountIdentityCheck.Means? {
    AccountSignedCheck.meansNames.first { $0.key == means }?.value
  }

  /// Refuses evidence that lacks a part of its means, or has a part of another one.
  package func check() throws(Objection) {
    let parts: [String: [String]] = [
      "face": ["picture"], "idCard": ["picture"], "carrier": ["phone"],
      "sms": ["phone", "challenge", "code"],
    ]
    guard let needed = parts[means] else {
      throw .usage("means is '\(String(means.prefix(40)))': use face, carrier, sms or idCard")
    }
    let texts = [("phone", phone), ("challenge", challenge), ("code", code)]
    for (field, isGiven) in texts.map({ ($0, $1 != nil) }) + [("picture", picture != nil)]
    where isGiven != needed.contains(field) {
      throw isGiven
        ? .usage("a check by \(means) takes no \(field): leave it out")
        : .usage("a check by \(means) needs the \(field): give it")
    }
    try Self.check([("person", number), ("name", name)] + texts)
    guard let picture else { return }
    let isKnown = picture.starts(with: [0xFF, 0xD8, 0xFF]) || picture.starts(with: [0x89, 0x50])
    guard isKnown, picture.count <= Self.pictureBytes else {
      throw .usage(
        "picture has \(picture.count) bytes: give a JPEG or PNG file of at most "
          + "\(Self.pictureBytes) bytes")
    }
  }

  static func check(_ texts: [(String, String?)]) throws(Objection) {
    for case (let field, let text?) in texts where !(1...textBytes ~= text.utf8.count) {
      throw .usage("\(field) has \(text.utf8.count) bytes: give 1 to \(textBytes)")
    }
  }
}
