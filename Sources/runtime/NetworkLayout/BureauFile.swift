package import Foundation

/// All that an organisation says about itself to go live: `bureau.json`.
///
/// - Source: docs/operating/install.md.
package struct BureauFile: Codable, Sendable {
  package struct Host: Codable, Sendable {
    /// Where other organisations' nodes and routers reach it.
    package var address: String
    /// The name in its certificate; the address without this.
    package var name: String?
    /// PEM files for HTTPS. Without them its node and desk answer on loopback only.
    package var certificate: String?
    package var key: String?
  }

  package static let fileName: String = "bureau.json"

  package var profile: Profile
  package var organisation: String
  /// The organisation's name for people.
  package var name: String?
  package var region: String
  /// The id of the organisation that keeps the fund's account. It brings a part of its own.
  package var bank: String?
  /// One machine, or two that stand in for each other.
  package var hosts: [Host]
  /// The PEM file of the authority that signs the hosts' certificates.
  package var authority: String?
  package var postgresql: String?
  package var provider: ProviderAccess?
  /// The folder for backups, and the one for their key.
  package var backup: String?
  package var safe: String?
  package var basePort: Int?
  /// Whether the chain is a trial, on which a stand-in provider counts.
  package var trial: Bool?

  /// Reads and checks a file. Its paths become absolute.
  package init(file: URL) throws(LayoutFault) {
    self = try Files.decode(Self.self, from: file)
    if let reason = obstacle { throw .malformed(path: file.path, reason: reason) }
    let folder = file.absoluteURL.deletingLastPathComponent()
    func absolute(_ path: inout String?) {
      path = path.map { folder.resolving($0).standardizedFileURL.path }
    }
    for place in hosts.indices {
      absolute(&hosts[place].certificate)
      absolute(&hosts[place].key)
    }
    for path in [\Self.authority, \.backup, \.safe] { absolute(&self[keyPath: path]) }
    if let backup, let safe, "\(safe)/".hasPrefix("\(backup)/") {
      throw .malformed(
        path: file.path, reason: "safe is '\(safe)': keep the key apart from the backups")
    }
    guard var access = provider else { return }
    for path in ProviderAccess.paths { absolute(&access[keyPath: path]) }
    provider = access
  }

  /// Each program that a province runs twice has a *slot*: 0 on the first host, 1 on the last.
  package var slots: [Slot] {
    (0..<(profile == .province ? 2 : 1)).map { Slot(number: $0, of: self) }
  }

  private var obstacle: String? {
    for (field, id) in [("organisation", organisation), ("bank", bank ?? "bank")]
    where !id.isFolderName || id.utf8.count > 48 {
      return "\(field) is '\(id)': use 1 to 48 letters, digits, '-', '_' and '.'"
    }
    guard region.wholeMatch(of: #/[1-9][0-9]0000/#) != nil else {
      return "region is '\(region)': use a province's region code, such as 430000"
    }
    guard bank != organisation else {
      return "bank is '\(organisation)': name another organisation"
    }
    let most = profile == .province ? 2 : 1
    guard 1...most ~= hosts.count else {
      return "hosts has \(hosts.count) entries: name 1 to \(most)"
    }
    guard 1_024...60_000 ~= basePort ?? 7_100 else {
      return "basePort is \(basePort ?? 0): use 1024 to 60000"
    }
    guard (backup == nil) == (safe == nil) else {
      return "backup and safe go together: name a folder for the backups and one for their key"
    }
    return hosts.lazy.compactMap(obstacle).first
  }

  private static func isHost(_ text: String) -> Bool {
    guard text.wholeMatch(of: #/[0-9.]+/#) != nil else {
      return text.wholeMatch(of: #/[A-Za-z0-9.-]{1,253}/#) != nil
    }
    let parts = text.split(separator: ".", omittingEmptySubsequences: false)
    return parts.count == 4 && parts.allSatisfy { UInt8($0) != nil }
  }

  private func obstacle(_ host: Host) -> String? {
    let names = [host.address, host.name ?? host.address]
    if let name = names.first(where: { !Self.isHost($0) }) {
      return "hosts has '\(name)': give a host's name or IPv4 address, without a scheme or port"
    }
    guard (host.certificate == nil) == (host.key == nil) else {
      return "host \(host.address) needs both certificate and key, or neither"
    }
    guard host.certificate == nil || authority != nil else {
      return "host \(host.address) has a certificate: name its authority's PEM file as authority"
    }
    guard host.certificate != nil || hosts.count == 1 || host.address.hasPrefix("127.") else {
      return "host \(host.address) has no certificate, and the other host asks its node: name "
        + "certificate and key"
    }
    return nil
  }
}

extension BureauFile {
  /// The names and ports of one node, router and desk.
  package struct Slot: Sendable {
    package static let standbyName: String = "standby"

    package let number: Int
    package let host: Host
    /// Whether its homes are moved to the second machine.
    package let isStandby: Bool
    package let node: String
    package let router: String
    private let base: Int

    fileprivate init(number: Int, of bureau: BureauFile) {
      self.number = number
      host = bureau.hosts[min(number, bureau.hosts.count - 1)]
      isStandby = number > 0 && bureau.hosts.count > 1
      node = "\(bureau.organisation)-\(number)"
      router = "\(bureau.organisation)-router-\(number)"
      base = (bureau.basePort ?? 7_100) + number
    }

    package var apiPort: Int { base }
    package var routerPort: Int { base + 100 }
    package var deskPort: Int { base + 500 }
    package var operatorPort: Int { base + 800 }
    package var linkPort: Int { base + 1_000 }
    package var routerLinkPort: Int { base + 1_100 }
    package var routerHome: String { "router-\(number)" }
    /// The member as which its router acts.
    package var carrier: String { number == 0 ? "router" : "router-2" }
    package var hasTLS: Bool { host.certificate != nil }
    /// Where its node and desk listen.
    package var apiHost: String { hasTLS ? "0.0.0.0" : "127.0.0.1" }

    package var nodeURL: String {
      hasTLS ? "https://\(host.name ?? host.address):\(apiPort)" : "http://127.0.0.1:\(apiPort)"
    }

    /// The folder with its homes.
    package func folder(in own: NetworkFolder) -> NetworkFolder {
      isStandby ? NetworkFolder(own.url.appending(path: Self.standbyName).path) : own
    }
  }
}

extension ProviderAccess {
  /// The fields that name files.
  package static var paths: [WritableKeyPath<Self, String?>] {
    [\.tokenFile, \.certificate, \.trustRoots, \.tlsCertificate, \.tlsKey]
  }
}
