internal import ArgumentParser
internal import Cryptography
internal import FoundationEssentials
internal import LedgerClient
internal import LedgerModel
internal import Wording
internal import Workflows

/// What became of a transaction whose answer was lost.
struct TransactionCommand: ParsableCommand {
  static let configuration = CommandConfiguration(
    commandName: "transaction",
    abstract: "Shows the outcome of a transaction, and resubmits one whose answer was lost.",
    subcommands: [Show.self, Resume.self])
}

extension TransactionCommand {
  struct Show: LedgerCommand {
    static let configuration = CommandConfiguration(
      commandName: "show",
      abstract:
        "Shows the outcome of a transaction, proven, or lists those whose outcome is not known.")

    @Argument(help: "The transaction's id; without it, lists all that are kept.")
    var id: String?

    @OptionGroup var connection: ConnectionOptions

    @Flag(help: .json) var json = false

    func run(on ledger: RemoteLedger) async throws {
      guard let id else { return try list(connection.outbox, suite: ledger.suite) }
      guard let digest = [UInt8](hex: id).flatMap({ Digest($0) }) else {
        throw Failure.usage("'\(id)' is not a transaction's id: use its 64 hexadecimal digits")
      }
      let kept = try connection.outbox?.transaction(digest.hex, suite: ledger.suite)
      let receipts: [Receipt]
      do throws(LedgerClientFault) {
        receipts =
          if let kept { try await ledger.receipts(of: kept) } else {
            try await ledger.receipts(of: digest)
          }
      } catch {
        guard case .node(.refused) = error, let kept else { throw error }
        throw Failure.refused(
          "\(id) has no outcome yet: it may be executed up to height \(kept.validUntil); "
            + "'yilian transaction resume \(id)' submits the same one again")
      }
      connection.outbox?.remove(digest)
      try TransactionCommand.show([receipts], json: json)
    }

    private func list(_ outbox: Outbox?, suite: any CryptoSuite) throws {
      var ids: [String] = []
      var rows: [[Words]] = [["TRANSACTION", "MEMBER", "UP TO HEIGHT", "CALLS"]]
      for id in outbox?.ids ?? [] {
        guard let kept = try outbox?.transaction(id, suite: suite) else { continue }
        let first = kept.calls.prefix(1).map { "\($0.contract).\($0.method)" }.joined()
        let others = kept.calls.count - 1
        ids.append(id)
        rows.append([
          "\(id)", "\(kept.member)", "\(kept.validUntil)",
          others > 0 ? "\(first) and \(others) more" : "\(first)",
        ])
      }
      if json { return try Terminal.json(ids) }
      guard !ids.isEmpty else { return Terminal.print("no transaction waits for its outcome") }
      Terminal.print(table: rows)
    }
  }

  struct Resume: LedgerCommand {
    static let configuration = CommandConfiguration(
      commandName: "resume",
      abstract: "Submits the same transaction again; it takes effect only once.")

    @Argument(help: "The transaction's id; without it, submits all that are kept.")
    var id: String?

    @OptionGroup var connection: ConnectionOptions

    @Flag(help: .json) var json = false

    func run(on ledger: RemoteLedger) async throws {
      guard let outbox = connection.outbox else {
        throw Failure.usage("name the network with --dir, or the member's key with --key")
      }
      var outcomes: [[Receipt]] = []
      for id in id.map({ [$0.lowercased()] }) ?? outbox.ids {
        guard let kept = try outbox.transaction(id, suite: ledger.suite) else {
          throw Failure.refused(
            "\(id) is not in \(outbox.folder.path): 'yilian transaction show \(id)' shows "
              + "whether it took effect")
        }
        outcomes.append(try await ledger.submit(kept))
      }
      if outcomes.isEmpty, !json { Terminal.print("no transaction waits for its outcome") }
      try TransactionCommand.show(outcomes, json: json)
    }
  }

  /// What each call of some transactions did; one that was refused is exit code 1.
  fileprivate static func show(_ transactions: [[Receipt]], json: Bool) throws {
    let outcomes = transactions.joined().map(ReceiptOutcome.init)
    if json { try Terminal.json(outcomes) }
    for outcome in outcomes where !json && outcome.done {
      Terminal.print(
        outcome.already
          ? "\(outcome.contract).\(outcome.method) was already done, "
            + "proven at height \(outcome.height), transaction \(outcome.transaction)"
          : "\(outcome.contract).\(outcome.method) is done, "
            + "proven at height \(outcome.height), transaction \(outcome.transaction)")
    }
    let refused = outcomes.filter { !$0.done }
    guard refused.isEmpty else {
      throw Failure.refused("\(refused.map(\.sentence.description).joined(separator: "; "))")
    }
  }
}
