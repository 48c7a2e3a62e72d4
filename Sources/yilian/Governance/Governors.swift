internal import Clocks
internal import FoundationEssentials
internal import LedgerClient
internal import LedgerModel
internal import NetworkLayout
internal import Wire
internal import Wording
internal import Workflows

extension ConnectionOptions {
  /// The governors who vote: the member that was named, or with --dir alone all governors whose
  /// keys are in the folder.
  func governors(on ledger: RemoteLedger) async throws -> [Governor] {
    if let dir, !namesMember { return try await NetworkFolder(dir).governors(on: ledger) }
    let identity = try identity()
    return [Governor(member: try await ledger.member(identity.member)) { identity }]
  }
}

extension NetworkFolder {
  /// The governors whose keys are here, as the chain has them now.
  func governors(on ledger: RemoteLedger) async throws -> [Governor] {
    var governors: [Governor] = []
    // A governor's key may have been moved to a safer machine.
    for id in try readManifest().members
    where FileManager.default.fileExists(atPath: key(of: id).path) {
      let member = try await ledger.member(id)
      guard member.roles.contains(Governance.governor), !member.isSuspended else { continue }
      governors.append(
        Governor(member: member) { try identity(of: id, passphrase: passphrase) })
    }
    guard !governors.isEmpty else {
      throw Failure.refused("no member with a key in \(keys.path) is a governor")
    }
    return governors
  }
}

extension ConnectionOptions {
  /// A member who has the chain's index key: the one who acts, or one whose key file is in the
  /// network's folder.
  /// - Parameter changes: A member whose key they replace comes last.
  func keeper(on ledger: RemoteLedger, sparing changes: [WireChange] = []) async throws -> Identity?
  {
    let identity = try identity()
    if try await ledger.member(identity.member).isKeeper { return identity }
    guard let dir else { return nil }
    return try await NetworkFolder(dir).keeper(
      on: ledger, sparing: changes.map(\.replaceMemberKeys.member))
  }
}

extension NetworkFolder {
  /// A member who has the chain's index key, and whose key file is here.
  /// - Parameter spared: These members come last.
  func keeper(on ledger: RemoteLedger, sparing spared: [String] = []) async throws -> Identity? {
    let members = try readManifest().members
    for id in members.filter({ !spared.contains($0) }) + members.filter(spared.contains)
    where try await ledger.member(id).isKeeper
      && FileManager.default.fileExists(atPath: key(of: id).path)
    {
      return try identity(of: id, passphrase: passphrase)
    }
    return nil
  }
}

extension JointDecision {
  /// Reports each step on the terminal, unless the output is JSON.
  init(on ledger: RemoteLedger, json: Bool) {
    self.init(on: ledger, clock: .system) { if !json { Terminal.print($0) } }
  }
}

/// Checks --deadline.
func check(deadline: UInt64) throws {
  guard 1...8_784 ~= deadline else {
    throw Failure.usage("--deadline is \(deadline): use 1 to 8784 hours (366 days)")
  }
}
