internal import ArgumentParser
internal import Cryptography
internal import Foundation
internal import LedgerClient
internal import Wire
internal import Wording
internal import Workflows

/// Members that a proposal adds or gives keys.
struct MemberOptions: ParsableArguments {
  @Option(
    help: """
      PART of a new participant, as 'yilian found part' wrote it: its organisations, members and \
      ranges, and its nodes as observers.
      """)
  var admit: [String] = []
  @Option(
    help: """
      FILE.json: {"organisation", "roles", "region", "key": key file, "indexKey": true}. With the \
      index key, the member can record invoices.
      """)
  var addMember: [String] = []
  @Option(
    parsing: .upToNextOption,
    help:
      "MEMBER FILE: the member's new key file, or the output of 'yilian key show --json' for it.")
  var replaceMemberKey: [String] = []
  @Option(parsing: .upToNextOption, help: """
    MEMBER...: members who receive the chain's index key, which finds a person's records by \
    identity number.
    """)
  var giveIndexKey: [String] = []
  @Option(
    parsing: .upToNextOption,
    help: "MEMBER...: members who lose the chain's index key. They know it, so replace it as well.")
  var takeIndexKey: [String] = []
  @Flag(help: "Replace the chain's index key, for all members who have it.")
  var replaceIndexKey = false
  @Option(help: "Key file of a member who has the chain's index key, if the proposer does not.")
  var indexKeyFrom: String?
  @Flag(help: "Create the index key, for a chain on which no member has one yet.")
  var newIndexKey = false

  /// - Parameter admitted: Organisations of the parts that an earlier proposal has admitted.
  func read(_ ledger: RemoteLedger, _ connection: ConnectionOptions, admitted: Set<String>?)
    async throws -> [WireChange]
  {
    guard replaceMemberKey.count.isMultiple(of: 2) else {
      throw Failure.usage("--replace-member-key needs a member and a key file")
    }
    var members = MemberChanges()
    members.parts = try admit.map { try ChainPart(file: $0, of: ledger.suite.id) }
    members.admitted = admitted ?? []
    members.added = try addMember.map { try NewMember(file: $0) }
    members.newKeys = replaceMemberKey.chunks(of: 2).map { ($0[0], URL(filePath: $0[1])) }
    members.giveIndexKey = giveIndexKey
    members.takeIndexKey = takeIndexKey
    members.replaceIndexKey = replaceIndexKey
    members.newIndexKey = newIndexKey
    return try await members.changes(on: ledger) { try await keeper(on: ledger, connection) }
  }

  /// A member who has the index key: the one named, the proposer, or one whose key file is in the
  /// network's folder.
  private func keeper(
    on ledger: RemoteLedger, _ connection: ConnectionOptions
  ) async throws -> Identity {
    if let indexKeyFrom {
      let keeper = try connection.identity(keyFile: URL(filePath: indexKeyFrom))
      if try await ledger.newestIndex(for: keeper) != nil { return keeper }
      throw Failure.refused("\(keeper.member) does not have the chain's index key")
    }
    if let keeper = try await connection.keeper(on: ledger) { return keeper }
    throw Failure.usage(
      "the proposer does not have the chain's index key: name the key file of a member who "
        + "has it with --index-key-from, or create the key with --new-index-key if no member has "
        + "it yet")
  }
}
