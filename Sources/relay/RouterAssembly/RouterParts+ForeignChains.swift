internal import Clocks
internal import Cryptography
internal import FISCOGateway
internal import FabricGateway
internal import ForeignGateway
internal import Foundation
internal import GatewayKit
internal import LedgerModel
internal import NetworkLayout
internal import OutboundHTTP
internal import RocksStorage
internal import YilianGateway

extension RouterParts {
  private struct Unusable: Error, CustomStringConvertible {
    let description: String
  }

  /// The gateway to a foreign chain. The scheme of its address says which kind that is.
  func foreignChain(
    _ gateway: RouterConfiguration.Gateway, _ access: RouterConfiguration.ForeignAccess,
    of own: YilianGateway, home: URL, journal folder: URL
  ) throws(RouterHomeFault) -> SystemBridge.System {
    func attach(_ name: String, _ chain: some ForeignChain) throws -> SystemBridge.System {
      let foreign = try ForeignChainGateway(
        name, chain: chain,
        journal: Journal(try SystemBridge.open(folder, tables: [Journal.table])),
        suite: genesis.suite, clock: .system, home: own)
      var limits = LaneLimits()
      (limits.waiting, limits.together, limits.idlePause) = (128, 64, .milliseconds(200))
      limits.recoversLost = true
      return SystemBridge.System(gateway: foreign, url: gateway.url, limits: limits) {
        await foreign.close()
      }
    }
    do {
      guard (access.tlsCertificate == nil) == (access.tlsKey == nil) else {
        throw Unusable(description: "foreign needs both tlsCertificate and tlsKey, or neither")
      }
      return gateway.url.hasPrefix("grpc")
        ? try attach("fabric", fabric(gateway, access, home))
        : try attach("fisco", fisco(gateway, access, home))
    } catch GatewayFault.violation(let reason) {
      throw .system(channel: gateway.channel, reason: reason)
    } catch let file as ServerTrust.Unreadable {
      throw .system(channel: gateway.channel, reason: "\(file.path) is unusable: \(file.reason)")
    } catch {
      throw error as? RouterHomeFault ?? .system(channel: gateway.channel, reason: "\(error)")
    }
  }

  private func fabric(
    _ gateway: RouterConfiguration.Gateway, _ access: RouterConfiguration.ForeignAccess, _ home: URL
  ) throws -> FabricChain {
    guard let organisation = access.organisation, let path = access.certificate,
      let key = try key(access, home), key.curve == .p256
    else {
      throw Unusable(description: "foreign needs organisation, certificate and a key on P-256")
    }
    let certificate = try Files.read(Self.file(path, in: home))
    let probe = Array("yilian key check".utf8)
    let signature = try key.sign(digest: NISTSuite().hash(probe.span).bytes).der
    guard MemberCertificate(certificate)?.isSignature(signature, of: probe) == true else {
      throw Unusable(description: "certificate is '\(path)': name the certificate of key, in PEM")
    }
    var security = PeerConnection.Security()
    security.trustRoots = gateway.trustRoots.map { Self.file($0, in: home).path }
    security.client = client(access, home)
    // The library would read these only when it connects, and not say which one fails.
    _ = try trust(gateway, access, home)
    let peers = try ([gateway.url] + (access.witnesses ?? [])).map { url in
      security.serverName = url == gateway.url ? access.serverName : nil
      let client = FabricClient(
        try PeerConnection(url: url, security: security), organisation: organisation,
        certificate: certificate, key: key, clock: .system)
      return (name: url, node: client)
    }
    return FabricChain(NodeRotation(peers))
  }

  private func fisco(
    _ gateway: RouterConfiguration.Gateway, _ access: RouterConfiguration.ForeignAccess, _ home: URL
  ) throws -> FISCOChain {
    let urls = [gateway.url] + (access.witnesses ?? [])
    if let wrong = urls.first(where: { $0.wholeMatch(of: #/https?://[^/]+/?/#) == nil }) {
      throw Unusable(
        description: "url is '\(wrong)': give grpcs://host:port for Fabric, or http(s)://host:port "
          + "for FISCO BCOS")
    }
    let (key, trust) = (try key(access, home), try trust(gateway, access, home))
    // A node that is named twice must not agree with itself.
    var seen: Set<String> = []
    let distinct = urls.map { $0.replacing(#//$/#, with: "") }.filter { seen.insert($0).inserted }
    return FISCOChain(distinct.map { NodeOverHTTP(url: $0, trust: trust) }, key: key)
  }

  private func trust(
    _ gateway: RouterConfiguration.Gateway, _ access: RouterConfiguration.ForeignAccess, _ home: URL
  ) throws -> ServerTrust {
    var trust =
      try gateway.trustRoots.map { try ServerTrust.only(Self.file($0, in: home).path) }
      ?? .external
    if let (certificate, key) = client(access, home) {
      // The authority of a FISCO BCOS chain certifies its nodes without their hosts.
      try trust.identify(certificate: certificate, key: key, checksName: gateway.trustRoots == nil)
    }
    return trust
  }

  private func client(_ access: RouterConfiguration.ForeignAccess, _ home: URL) -> (
    certificate: String, key: String
  )? {
    guard let certificate = access.tlsCertificate, let key = access.tlsKey else { return nil }
    return (Self.file(certificate, in: home).path, Self.file(key, in: home).path)
  }

  private func key(_ access: RouterConfiguration.ForeignAccess, _ home: URL) throws -> ForeignKey? {
    guard let file = access.key.map({ Self.file($0, in: home) }) else { return nil }
    let pem = try Files.read(file)
    do { return try ForeignKey(pem: pem) } catch {
      throw RouterHomeFault.key(path: file.path, reason: "\(error)")
    }
  }
}
