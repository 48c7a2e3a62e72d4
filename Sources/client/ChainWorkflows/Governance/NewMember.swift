internal import Cryptography
internal import Foundation
internal import NetworkLayout
internal import Wire
internal import Wording

/// A member to be added: the form of `--add-member FILE.json`.
package struct NewMember {
  private struct Form: Decodable {
    /// Without it, the name in the key file.
    var id: String?
    var organisation: String
    var roles: [String]
    var region: String?
    /// The member's key file or its public part, relative to this one.
    var key: String
    /// Whether it gets the chain's index key and may look persons up.
    var indexKey: Bool?
  }

  private static let names = ["id", "organisation", "roles", "region", "key", "indexKey"]

  private let form: Form
  private let keys: PublicIdentity

  package init(file path: String) throws {
    let file = URL(filePath: path)
    let bytes = Data(try Files.read(file))
    do {
      form = try JSONDecoder().decode(Form.self, from: bytes)
    } catch {
      throw Objection.usage(
        "\(path) does not describe a member: it needs \"organisation\", \"roles\" and \"key\" "
          + "(\(error))"
      )
    }
    let names = (try? JSONSerialization.jsonObject(with: bytes) as? [String: Any])?.keys.sorted()
    if let unknown = names?.first(where: { !Self.names.contains($0) }) {
      throw Objection.usage(
        "\(path) has the field '\(unknown)': use \(Self.names.joined(separator: ", "))")
    }
    let key = URL(filePath: form.key, relativeTo: file.deletingLastPathComponent())
    keys = try PublicIdentity(file: key)
  }

  var hasIndexKey: Bool { form.indexKey ?? false }

  func record(_ suite: any CryptoSuite) throws -> WireMemberRecord {
    guard keys.suite == suite.id else {
      throw Objection.usage(
        "the keys of \(keys.name) are of suite \(keys.suite.name), the chain's is \(suite.id.name)")
    }
    var record = WireMemberRecord()
    record.id = form.id ?? keys.name
    record.organisation = form.organisation
    record.roles = form.roles
    record.region = form.region ?? ""
    record.signingKey = keys.signing.encoded.data
    record.sealingKey = keys.sealing.encoded.data
    return record
  }
}
