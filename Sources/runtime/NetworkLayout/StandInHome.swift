internal import Cryptography
package import Foundation

/// The home of a stand-in provider, which checks nobody.
///
///     provider.json  provider.key  passphrase  provider.pid  provider.log
package struct StandInHome: Sendable {
  private struct Settings: Codable {
    var port: Int
  }

  /// Its name unless a manifest gives another.
  package static let usualName: String = "stand-in"

  package let url: URL

  package init(_ url: URL) {
    self.url = url
  }

  /// The key file. Its name is the provider's.
  package var key: URL { url.appending(path: "provider.key") }
  package var passphrase: URL { url.appending(path: "passphrase") }
  package var isPresent: Bool { FileManager.default.fileExists(atPath: settings.path) }
  private var settings: URL { url.appending(path: "provider.json") }

  /// The address at which it listens: always on loopback.
  package static func address(port: Int) -> String { "http://127.0.0.1:\(port)" }

  package func port() throws(LayoutFault) -> Int {
    let port = try Files.decode(Settings.self, from: settings).port
    guard 1...65_535 ~= port else {
      throw .malformed(path: settings.path, reason: "name a port from 1 to 65535")
    }
    return port
  }

  /// Makes the home, with a fresh key.
  package func create(name: String, port: Int) throws {
    let secret = Array(randomBytes(24).hex.utf8)
    let suite = SuiteID.sm.suite
    let text = try KeyFile.encode(
      name: name, suite: .sm, signing: suite.generateSigningKey(),
      sealing: suite.generateSealingKey(), passphrase: SecretBytes(copying: secret))
    try Files.create(key: Array(text.utf8), at: key)
    try Files.write(secret + [0x0a], to: passphrase, isSecret: true)
    try Files.encode(Settings(port: port), to: settings)
  }
}

extension ChainsManifest {
  static let providersName: String = "providers"

  /// The reason why its stand-in provider cannot run.
  var standInObstacle: String? {
    guard let name = standInProvider else { return nil }
    guard name.isFolderName else {
      return "standInProvider '\(name)' cannot be a folder's name: use 1 to 64 letters, digits, "
        + "'-', '_' and '.', a letter or digit first"
    }
    guard chain(Self.providersName) == nil else {
      return "chain '\(Self.providersName)' has the name of the mock's folder: use another"
    }
    return chains.first { $0.participants?.trial != true }.map {
      "chain \($0.name) is no trial, and standInProvider checks nobody: give its participants "
        + "\"trial\": true, or leave standInProvider out"
    }
  }

  /// The home of its stand-in provider, if it names one.
  package func standIn(in folder: ChainsFolder) -> StandInHome? {
    standInProvider.map {
      StandInHome(folder.url.appending(path: "\(Self.providersName)/\($0)/"))
    }
  }
}
