internal import Cryptography
package import Foundation
internal import LedgerClient
internal import LedgerModel
internal import NetworkLayout
internal import SwiftProtobuf
package import Wire
package import Wording

// Providers of identity checks, as proposals register and withdraw them.
extension WireProvider {
  /// A provider with its key.
  /// - Parameter key: A key file, the output of `yilian key show --json`, or `SUITE:HEX`.
  package init(_ name: String, key: String) throws {
    self.init()
    self.name = name
    if FileManager.default.fileExists(atPath: key) {
      self = try WireProvider(keyFile: URL(filePath: key))
      self.name = name
      return
    }
    let parts = key.split(separator: ":").map(String.init)
    guard parts.count == 2, let bytes = [UInt8](hex: parts[1].lowercased()),
      (try? SuiteID(name: parts[0])?.suite.publicKey(bytes, use: .signing)) != nil
    else {
      throw Objection.usage(
        "the key of provider \(name) is '\(key)': give a key file, or sm, intl or nist, a colon "
          + "and the public key in hexadecimal digits")
    }
    suite = parts[0]
    signingKey = bytes.data
  }

  /// The provider under the name that its key file has.
  package init(keyFile: URL) throws {
    let identity = try PublicIdentity(file: keyFile)
    self.init()
    name = identity.name
    suite = identity.signing.suite.name
    signingKey = identity.signing.encoded.data
  }

  /// Its key, as proposals take it.
  package var keyText: String { "\(suite):\(signingKey.octets.hex)" }

  /// The change that it stands for in a proposal.
  package var change: Words {
    guard !signingKey.isEmpty else { return "withdraw provider \(name)" }
    return liveFace
      ? "register provider \(name) with the key \(keyText), and with live face checks"
      : "register provider \(name) with the key \(keyText)"
  }
}

extension ChainSettings {
  /// Refuses changes of providers with a reason, where the chain would only call them malformed.
  func check(_ changes: [WireProvider]) throws {
    guard changes.isEmpty || rulesVersion > 1 else {
      throw Objection(
        "the chain has protocol version 1, which has no providers: first run "
          + "'yilian chain upgrade', and then propose the provider")
    }
    for change in changes where change.signingKey.isEmpty && providers[change.name] == nil {
      throw Objection(
        "provider '\(change.name)' is not registered: 'yilian governance settings' lists them")
    }
  }
}

extension RemoteLedger {
  /// The change that registers a stand-in, if the chain is a trial and lacks it.
  func registration(of standIn: StandInHome?) async throws -> [WireChange] {
    guard let standIn else { return [] }
    let record = try WireProvider(keyFile: standIn.key)
    let providers = try await settings().providers
    guard providers.isTrial, providers[record.name]?.keyText != record.keyText else { return [] }
    return [WireChange(.setSettings(.with { $0.providers = [record] }))]
  }
}
