internal import Cryptography
internal import Wording

/// Where a node differs from what GB/T 39786 (level 3) or GM/T 0111 expects.
///
/// docs/compliance/README.md explains each code.
struct Deviation: Encodable {
  /// Stable, for programs.
  let code: String
  let clause: String
  let finding: Words

  /// Days before its end from which a certificate is reported.
  private static let certificateDays = 30

  private init(_ code: String, _ clause: String, finding: Words) {
    (self.code, self.clause, self.finding) = (code, clause, finding)
  }

  static func all(in inventory: Inventory, maxAgeDays: UInt64) -> [Deviation] {
    ofChain(inventory, maxAgeDays: maxAgeDays) + ofNode(inventory) + ofSoftware
  }

  /// Joint decisions can remove these, except the suite.
  private static func ofChain(_ inventory: Inventory, maxAgeDays: UInt64) -> [Deviation] {
    var found: [Deviation] = []
    if inventory.suite != SuiteID.sm.name {
      found.append(
        Deviation(
          "suite", "GB/T 39786 5",
          finding: "suite \(inventory.suite) has no national algorithms: found a chain of suite sm")
      )
    }
    if inventory.faultsTolerated == 0 {
      found.append(
        Deviation(
          "validators", "GM/T 0111 7.7",
          finding: "no faulty validator is tolerated: run at least four"))
    }
    if inventory.lies > 0 {
      found.append(
        Deviation(
          "evidence", "GM/T 0111 7.7",
          finding: "validators signed contradictory votes: see 'yilian governance evidence'"))
    }
    if !inventory.hasAuditor {
      found.append(
        Deviation(
          "auditor", "GM/T 0111 8.8", finding: "no active member has the role auditor: add one"))
    }
    let old = inventory.keys.count { $0.isActive && $0.ageDays > maxAgeDays }
    if old > 0 {
      found.append(
        Deviation(
          "key_age", "GM/T 0111 7.4",
          finding: "\(old) active keys are older than \(maxAgeDays) days: replace them"))
    }
    return found
  }

  /// The node's operator can remove these, except the lack of national TLS.
  private static func ofNode(_ inventory: Inventory) -> [Deviation] {
    let home = inventory.home
    let hasTLS = home.map { $0.certificate != nil } ?? inventory.url.hasPrefix("https:")
    var found = [
      hasTLS
        ? Deviation(
          "api_tls", "GB/T 39786 8.2",
          finding: "the API's TLS has no national suites: put a TLCP gateway before it")
        : Deviation(
          "api_plain", "GB/T 39786 8.2",
          finding: "the API is not encrypted: keep it on loopback, behind a TLCP gateway")
    ]
    guard let home else {
      return found + [
        Deviation(
          "not_examined", "GM/T 0111 7.4",
          finding: "key file and certificate were not examined: name the node's --home")
      ]
    }
    if let certificate = home.certificate, certificate.daysLeft < certificateDays {
      found.append(
        Deviation(
          "certificate", "GM/T 0111 7.5",
          finding: "the API's certificate is valid only until \(certificate.validUntil): renew it"))
    }
    if home.isKeyInFile {
      found.append(
        Deviation(
          "key_file", "GM/T 0111 7.3",
          finding: "the node's key is in a file under international algorithms, not in a device"))
    }
    return found
      + home.exposedFiles.map { path in
        Deviation(
          "file_mode", "GM/T 0111 7.4",
          finding: "every user may access \(path): set its mode to 600")
      }
  }

  /// Every node has these.
  private static var ofSoftware: [Deviation] {
    [
      Deviation(
        "modules", "GB/T 39786 5", finding: "no module is a certified cryptographic product"),
      Deviation(
        "links", "GB/T 39786 8.2",
        finding: "links between nodes use Noise, which is not a national protocol"),
      Deviation(
        "host_integrity", "GB/T 39786 8.3",
        finding: "the node does not protect its logs, configuration or program: the host must"),
      Deviation(
        "storage", "GB/T 39786 8.4 e",
        finding: "only sealed content is encrypted on disk: use an encrypted device for the rest"),
    ]
  }
}
