package import Cryptography
internal import ForeignChains
package import Foundation
internal import TestSupport
internal import Wire

/// A certificate of `Tests/Fixtures/foreign/members`, with its key.
package struct TestMember: Sendable {
  package static let folder = Checkout.root.appending(path: "Tests/Fixtures/foreign/members")

  package let organisation: String
  package let certificate: [UInt8]
  package let key: ForeignKey

  package init(_ name: String, of organisation: String) throws {
    self.organisation = organisation
    certificate = try Data(contentsOf: Self.folder.appending(path: "\(name).pem")).octets
    key = try ForeignKey(pem: Data(contentsOf: Self.folder.appending(path: "\(name).key")).octets)
  }

  /// A certificate as a trust root has it.
  package static func entry(_ name: String) throws -> String {
    let file = try Data(contentsOf: folder.appending(path: "\(name).pem")).octets
    return Data(MemberCertificate(file)?.der ?? []).base64EncodedString()
  }

  package func sign(_ data: [UInt8]) throws -> [UInt8] { try key.sign(digest: sha256(data)).der }

  var identity: [UInt8] {
    var identity = FabricIdentity()
    (identity.organisation, identity.certificate) = (organisation, certificate.data)
    return identity.encoded
  }
}

/// What a contract in memory does with a call from the gateway.
package enum Verdict: Sendable, Hashable {
  case takes
  case refuses(String)
  /// It ends without an error, and returns this number.
  case returns(Int, hasEffect: Bool)
  /// The transaction waits outside all blocks.
  case holds
}
