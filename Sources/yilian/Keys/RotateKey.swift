internal import ArgumentParser
internal import Cryptography
internal import Foundation
internal import LedgerClient
internal import LedgerModel
internal import NetworkLayout
internal import Wording
internal import Workflows

struct RotateKey: AsyncParsableCommand {
  static let configuration: CommandConfiguration = CommandConfiguration(
    commandName: "rotate", abstract: "Replaces a member's key, while its desks and routers run.",
    discussion: """
      It puts the new key beside the old one in each home on this machine, proposes it and votes. \
      The programs change over when the decision is in force. If votes are missing, repeat the \
      command after them: the old key then becomes a former one.
      """)

  @Argument(help: "The member.")
  var member: String
  @OptionGroup var folder: FolderOption
  @Flag(
    help: """
      Also replace the chain's index key, which finds a person's records, as after a theft.
      """)
  var replaceIndexKey: Bool = false
  @Option(help: "The device with the new keys, as for 'key create'. The passphrase is its PIN.")
  var device: String?

  func run() async throws {
    let own = NetworkFolder(folder.dir)
    let connection = try ConnectionOptions.parse(["--dir=\(folder.dir)", "--as=\(member)"])
    try await withLedger(connection) { ledger in
      let registered = try await ledger.member(member).signingKey
      let files = try KeyCopies(of: member, in: own)
      if try files.catchUp() {
        return Terminal.print("no key was replaced: restart these programs")
      }
      try files.createNext(suite: ledger.suite.id, device: device)
      try files.distribute()
      let new = try PublicIdentity(file: files.next)
      if new.signing.encoded != registered, try await !decide(files.next, ledger, connection) {
        return Terminal.print("repeat this command when the decision is in force")
      }
      try files.promote()
      Terminal.print("\(member) has the key \(new.signing.encoded.hex)")
      guard replaceIndexKey else { return }
      let decisions = JointDecision(on: ledger, json: false)
      guard try await decisions.replacedIndexKey(with: new.signing.encoded, of: member) else {
        throw Failure.refused(
          "no decision of this command replaced the index key with it: repeat the command to "
            + "replace both, or have a governor propose --replace-index-key")
      }
    }
  }

  /// - Returns: Whether the new key is in force.
  private func decide(_ file: URL, _ ledger: RemoteLedger, _ connection: ConnectionOptions)
    async throws -> Bool
  {
    let own = NetworkFolder(folder.dir)
    let governors = (try? await own.governors(on: ledger)) ?? []
    guard !governors.isEmpty else {
      Terminal.print(
        "no governor's key is here: unless it is proposed, give a governor the output of 'yilian "
          + "key show --json \(file.path)' for --replace-member-key")
      return false
    }
    let decision = try await JointDecision(on: ledger, json: false).replaceKey(
      of: member, by: file, withIndexKey: replaceIndexKey, by: governors
    ) {
      guard let keeper = try await connection.keeper(on: ledger) else {
        throw Failure.refused("no member with a key in \(own.keys.path) has the chain's index key")
      }
      return keeper
    }
    if let missing = decision.missing(withSameCommand: false) { Terminal.print(missing) }
    return decision.inForce
  }
}
