internal import Cryptography
package import Foundation
internal import LedgerModel
internal import NetworkLayout
package import RESTGateway
internal import Wire

/// The folder of a connector: docs/guides/connector.md lists its files.
package struct ConnectorHome: Sendable {
  /// `connector.json`.
  struct Settings: Codable {
    /// The id of the chain, in hexadecimal.
    var chain: String
    /// Where the router calls.
    var host: String
    var port: Int
    /// Names with a dot under which the router calls, besides `host`.
    var hostNames: [String]?
    /// Where the system calls, on loopback.
    var systemPort: Int
  }

  package let url: URL

  package init(_ url: URL) { self.url = url }

  /// The public keys, for the router's operator.
  package var publicKeys: URL { url.appending(path: "system.pem") }
  private var settingsFile: URL { url.appending(path: "connector.json") }
  private var key: URL { url.appending(path: "connector.key") }
  private var passphrase: URL { url.appending(path: "passphrase") }
  private var routerKeys: URL { url.appending(path: "router.pem") }
  private var tokenFile: URL { url.appending(path: "token") }

  /// Makes the folder, with fresh keys.
  /// - Parameters:
  ///   - name: The system's name in the channel's terms.
  ///   - router: The public keys of the gateway member.
  package func create(name: String, genesis: URL, router: URL, host: String, port: Int) throws {
    guard !FileManager.default.fileExists(atPath: settingsFile.path) else {
      throw LayoutFault.exists(path: settingsFile.path)
    }
    let chain = try Genesis(document: Files.read(genesis))
    let (peer, suite) = (try Self.publicKeys(in: router), chain.suite)
    guard peer.suite == suite.id else {
      throw LayoutFault.malformed(
        path: router.path,
        reason: "its keys are of suite \(peer.suite.name), and the chain uses \(suite.id.name)")
    }
    let (signing, sealing) = (try suite.generateSigningKey(), try suite.generateSealingKey())
    let own = try PublicIdentity(name: name, signing: signing.publicKey, sealing: sealing.publicKey)
    let secret = Array(randomBytes(24).hex.utf8)
    let text = try KeyFile.encode(
      name: name, suite: suite.id, signing: signing, sealing: sealing,
      passphrase: SecretBytes(copying: secret))
    try Files.create(key: Array(text.utf8), at: key)
    try Files.create(key: secret + [0x0a], at: passphrase)
    try Files.create(key: Array(randomBytes(24).hex.utf8) + [0x0a], at: tokenFile)
    try Files.write(Array(own.pem.utf8), to: publicKeys)
    try Files.write(Array(peer.pem.utf8), to: routerKeys)
    try Folders(in: url).create()
    try Files.encode(
      Settings(chain: chain.lineageID.hex, host: host, port: port, systemPort: port + 1),
      to: settingsFile)
  }

  func settings() throws -> Settings {
    let settings = try Files.decode(Settings.self, from: settingsFile)
    guard Digest(hex: settings.chain) != nil,
      [settings.port, settings.systemPort].allSatisfy({ 1...65_535 ~= $0 })
    else {
      throw LayoutFault.malformed(
        path: settingsFile.path,
        reason: "chain needs 64 hexadecimal digits, and each port a number from 1 to 65535")
    }
    return settings
  }

  func keys() throws -> EnvelopeKeys {
    try Self.keys(key, passphrase: passphrase, peer: routerKeys)
  }

  /// What the system sends as `Authorization: Bearer`.
  func token() throws -> [UInt8] {
    let token = try Files.passphrase(in: tokenFile)
    guard token.count >= 16 else {
      throw LayoutFault.malformed(path: tokenFile.path, reason: "use at least 16 characters")
    }
    return token
  }

  /// One end of an exchange, from its key file and the other end's public keys.
  package static func keys(_ key: URL, passphrase: URL, peer: URL) throws -> EnvelopeKeys {
    let own = try KeyFile.decode(
      String(decoding: Files.read(key), as: UTF8.self),
      passphrase: SecretBytes(copying: Files.passphrase(in: passphrase)))
    return try EnvelopeKeys(
      name: own.identity.name, signing: own.signing, sealing: own.sealing,
      peer: publicKeys(in: peer))
  }

  private static func publicKeys(in file: URL) throws -> PublicIdentity {
    let text = String(decoding: try Files.read(file), as: UTF8.self)
    do { return try PublicIdentity(text: text) } catch {
      throw LayoutFault.malformed(path: file.path, reason: "\(error)")
    }
  }
}
