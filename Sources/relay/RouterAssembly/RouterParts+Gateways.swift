internal import Cryptography
internal import Foundation
internal import LedgerClient
internal import LedgerModel
internal import Logging
internal import NetworkLayout
internal import RESTGateway
internal import RouterCore
internal import YilianGateway

extension RouterParts {
  /// The bridges to systems without a chain that the router serves.
  func bridges(home: URL, logger: Logger) throws(RouterHomeFault) -> [SystemBridge] {
    var bridges: [SystemBridge] = []
    for gateway in configuration.gateways ?? [] {
      bridges.append(try bridge(gateway, home: home, logger: logger))
    }
    return bridges
  }

  private func bridge(
    _ gateway: RouterConfiguration.Gateway, home: URL, logger: Logger
  ) throws(RouterHomeFault) -> SystemBridge {
    let passphrase = try Self.passphrase(configuration, in: home)
    let identity = try Self.identity(
      gateway.member, gateway.memberKey, formers: ("", nil), in: home, passphrase, genesis)
    let keys = try Self.keys(
      gateway.envelopeKey ?? gateway.memberKey, of: gateway.member, in: home, passphrase,
      genesis.suite.id, as: "envelopeKey")
    let chain = YilianGateway(
      ledgers: [ledger], channel: gateway.channel, as: identity,
      nowMs: { RouterClock.now().wallMs })
    let data = Self.file(configuration.data, in: home)
    let system =
      if let access = gateway.foreign {
        try foreignChain(
          gateway, access, of: chain, home: home,
          journal: Self.folder("journals", gateway.channel, data))
      } else {
        try system(gateway, keys, home: home)
      }
    return SystemBridge(
      channel: gateway.channel, chain: chain,
      ledger: ledger.asked(by: Asker(nowMs: Router.nowMs) { identity }), system: system,
      folder: Self.folder("outboxes", gateway.channel, data), logger: logger)
  }

  private func system(
    _ gateway: RouterConfiguration.Gateway, _ keys: KeyFile, home: URL
  ) throws(RouterHomeFault) -> SystemBridge.System {
    let file = Self.file(gateway.systemKey ?? "", in: home)
    let text: String
    do throws(LayoutFault) {
      text = String(decoding: try Files.read(file), as: UTF8.self)
    } catch {
      throw .layout(error)
    }
    let envelope: EnvelopeKeys
    do throws(CryptographyFault) {
      envelope = try EnvelopeKeys(
        name: gateway.member, signing: keys.signing, sealing: keys.sealing,
        peer: PublicIdentity(text: text))
    } catch {
      throw .key(
        path: file.path,
        reason: "\(error): it must be of the chain's suite, \(genesis.suite.id.name)")
    }
    let system: RESTGateway
    do throws(AddressFault) {
      system = try RESTGateway(
        url: gateway.url, keys: envelope,
        trustRoots: gateway.trustRoots.map { Self.file($0, in: home).path })
    } catch {
      throw .system(channel: gateway.channel, reason: "\(error)")
    }
    return SystemBridge.System(gateway: system, url: system.url) { await system.close() }
  }

  /// A channel's id may be no name of a file.
  private static func folder(_ kind: String, _ channel: String, _ data: URL) -> URL {
    let name = channel.addingPercentEncoding(withAllowedCharacters: .outboxNames) ?? "%"
    return data.appending(path: kind, directoryHint: .isDirectory)
      .appending(path: name, directoryHint: .isDirectory)
  }
}

extension CharacterSet {
  fileprivate static let outboxNames = CharacterSet(
    charactersIn: "abcdefghijklmnopqrstuvwxyzABCDEFGHIJKLMNOPQRSTUVWXYZ0123456789-_")
}
