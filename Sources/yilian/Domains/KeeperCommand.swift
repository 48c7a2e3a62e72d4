internal import ArgumentParser
internal import Clocks
internal import LedgerClient
internal import LedgerModel
internal import Synchronization
internal import Wording
internal import Workflows

struct KeeperCommand: ParsableCommand {
  static let configuration = CommandConfiguration(
    commandName: "keeper",
    abstract: "Runs the tasks of an index-key holder.",
    subcommands: [ServeKeeper.self])
}

/// Names whom new records concern, for as long as it runs.
struct ServeKeeper: LedgerCommand {
  static let configuration = CommandConfiguration(
    commandName: "serve",
    abstract: "Links new records to persons, for submitters without the index key.",
    discussion: """
      Opens each record that is sealed to this member and is not yet linked to a person. It \
      reports an unreadable record once and leaves it for manual work. Several may run side by \
      side; Ctrl-C ends it, and it continues from there when it is started again.
      A record without an identity number is found by an insured person's code or a phone number \
      of an account with the same name. As a registrar it opens missing accounts.
      Also confirms an invoice's check code for members without the index key.
      """)

  /// Most contents of which it is remembered that they cannot be read.
  private static let leftMax = 100_000
  @OptionGroup var connection: ConnectionOptions
  @OptionGroup var opening: OpeningOptions
  @OptionGroup var dialects: DialectOptions

  func run(on ledger: RemoteLedger) async throws {
    let identity = try connection.identity()
    // Repeating is harmless, so no transaction need be kept.
    var own = ledger
    own.submitting = { (_, submit) async throws(LedgerClientFault) in try await submit() }
    let (openable, reason) = (own, opening.reason("keeper serve", by: identity))
    let attribution = Attribution(
      Session(own, as: identity, clock: .system), parser: try dialects.parser(), because: reason)
    let log = LogFollower("keeper", identity.member, connection, of: ledger)
    let left = Mutex<Set<[UInt8]>>([])
    try await untilSignalled {
      try await log.run { position in
        let (news, next) = try await openable.news(
          from: position, in: Attribution.kinds.union([Keeper.questions]), most: 1_024)
        // A member who has lost the index key ends here.
        _ = try await openable.blindIndex(for: identity)
        let known = left.withLock { $0 }
        let records = try await openable.allValues(
          of: news.filter { $0.namespace != Keeper.questions }
        ).compactMap(\.self).filter { !known.contains(attribution.unlinkedContent(of: $0) ?? []) }
        // What was begun is finished, whoever ends the program.
        let done = try await Task { try await attribution.link(records) }.value
        if done.count > 0 { Terminal.print("linked \(done.count) records to persons or units") }
        for record in done.left {
          let cause = record.obstacle.words(for: record.record.namespace)
          Terminal.error("\(record.record) is left: \(cause)")
        }
        left.withLock { left in
          if left.count > Self.leftMax { left = [] }
          left.formUnion(done.left.map(\.content))
        }
        for question in news where question.namespace == Keeper.questions {
          guard try await openable.reply(to: question, by: identity) else { continue }
          Terminal.print("replied to query \(question.key)")
        }
        return next
      }
    }
  }
}
