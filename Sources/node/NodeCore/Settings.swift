extension NodeCore {
  /// Times and bounds of one node. No two nodes need agree on them; what they must agree on is in
  /// the chain's own settings.
  public struct Settings: Hashable, Sendable {
    /// Δ: the time in which a message between two working nodes arrives, milliseconds.
    public var networkDelayMs: Int
    /// Bytes of unordered batches held for all peers together; as many may wait to be checked, and
    /// this node's own may have as many, too.
    public var batchBytes: Int
    /// Batches that are read or checked at the same time.
    public var checksAtOnce: Int
    /// The peers that the operator names: each may have the oldest blocks, as each validator may.
    public var dialledPeers: Set<PeerID>
    /// How long a node without blocks waits for a peer that may have the oldest ones, before it
    /// takes a snapshot: longer than the restart of a machine.
    package var historyPatienceMs: UInt64 = 10 * 60 * 1_000
    /// Blocks and log records together, from which on a node without blocks takes a snapshot first.
    /// Fewer are executed within about a minute.
    package var longChain: UInt64 = 65_536
    /// Names this boot of the machine, at which the steady clock began. Without it, the first
    /// reading of the time of day is trusted.
    public var boot: [UInt8]?
    /// Only tests of tests set it.
    package var sabotage: Sabotage?

    public init(
      networkDelayMs: Int = 500, batchBytes: Int = 128 * 1_024 * 1_024, checksAtOnce: Int = 4,
      dialledPeers: Set<PeerID> = []
    ) {
      self.networkDelayMs = networkDelayMs
      self.batchBytes = batchBytes
      self.checksAtOnce = checksAtOnce
      self.dialledPeers = dialledPeers
    }
  }

  /// Bounds and delays that are the same for every node, with the reason for each.
  public enum Bound {
    /// Transactions of one block: their signatures are checked within some 200 ms on one core.
    public static let transactionsPerBlock = 1_024
    /// From this size on, a message takes a slow line long enough to be followed.
    static let largeBytes: Int = 64 << 10
    /// Bytes of a batch with several transactions: smaller batches reach all validators at about
    /// the same time.
    static let batchBytes: Int = 2 << 20
    static let resendsPerStatus: Int = 4
    /// How long a second peer with the first block is searched for.
    static let secondHolderMs: UInt64 = 10_000
    /// Blocks between a header and the newest executed state; below the rule's 8, for a margin.
    public static let blocksInFlight: UInt64 = 6
    /// Final blocks that wait for execution before this node forms no further batches.
    public static let blocksQueued: UInt64 = 64
    /// Final blocks that wait for execution before no more are fetched.
    public static let blocksInExecution = 512
    /// Their bytes, likewise.
    public static let bytesInExecution = 64 * 1_024 * 1_024
    /// A peer this much further shows that blocks were missed, not that they are on their way.
    public static let blocksBehind: UInt64 = 8
    /// Answers that are read from the store for one peer at the same time: one may have 64 MiB.
    public static let answersAtOnce = 4
    /// Messages of the next epoch kept for each peer.
    public static let earlyPerPeer = 64
    /// How long a batch waits for submissions that are being judged.
    public static let gatheringMs: UInt64 = 20
    /// After the last transaction, how long until an empty block commits to its results.
    public static let closingMs: UInt64 = 20
    /// How long a notarized block may wait for its own finalisation before a child helps it.
    public static let helpingMs: UInt64 = 200
    /// After the end of a link, how long until the validator counts as out of reach.
    public static let lossMs: UInt64 = 100
    /// Between two requests for the same missing thing.
    public static let retryMs: UInt64 = 200
    /// How long votes and batches are taken to be on their way, before anything is sent for them.
    public static let graceMs: UInt64 = 50
    /// Between two status messages.
    public static let statusMs: UInt64 = 1_000
    /// Wrong signatures of one peer that are looked at between two status rounds.
    public static let badSignaturesPerStatus = 16
    /// Bytes that one peer is given between two status rounds.
    public static let servedBytesPerStatus = 128 * 1_024 * 1_024
    /// Checks of signatures that the batches of one validator may cause in a second: more than an
    /// honest one needs. What keeps a flood from the others is that authors take turns.
    public static let checksPerValidator = 8_192
    /// The same of an observer, whose clients are few.
    public static let checksPerObserver = 256
    /// The same of all observers together; they share it evenly.
    public static let checksOfObservers = 2_048
    /// Bytes of a batch that are decoded and hashed in the time in which one signature is checked.
    public static let bytesPerCheck = 64 * 1_024
    /// How often to look whether a peer may cause work again.
    public static let allowanceMs: UInt64 = 50
    /// Batches that have waited for long and are looked at again between two status rounds.
    public static let reviewsPerStatus = 16
    /// Digests of stored batches remembered for checks of blocks.
    public static let batchesRemembered = 8_192
    /// How long an own batch may be unordered before it is sent again.
    public static let resendMs: UInt64 = 5_000
    /// How far beyond the newest final block a proposal's height may be.
    public static let heightsAhead: UInt64 = 1_024
    /// Requests of one peer that are answered in this time; more than any honest node makes.
    public static let requestsPerStatus = 512
    /// Urgent messages of an observer in this time after which it is read from slowly: its requests
    /// and some more.
    public static let messagesOfObserver = 1_024
    /// By how much a leader's clock may be ahead of ours.
    public static let clockSkewMs: UInt64 = 10_000
    /// A peer that is asked for blocks is silent for no longer, or it has failed.
    public static let catchUpTimeoutMs: UInt64 = 5_000
    /// How long a peer rests that had no blocks to give yet.
    public static let emptyAnswerMs: UInt64 = 50
    /// States that peers may take over at the same time: each keeps replaced nodes of the index.
    public static let statesLent = 4
    /// How long a state is kept after somebody asked for a part of it: longer than a restart takes.
    public static let lendingRestMs: UInt64 = 2 * 60 * 1_000
    /// How long it is kept for a peer that goes on asking, what each part adds, and the most.
    public static let lendingMs: UInt64 = 6 * 3_600 * 1_000
    static let lendingPerPartMs: UInt64 = 10_000
    static let lendingMsMax: UInt64 = 14 * 24 * 3_600 * 1_000
    /// Blocks looked at in one go for damage: some have 64 MiB.
    public static let blocksPerLook: UInt64 = 16
    /// How many times as long as a look took the search then rests: it takes a quarter of one core.
    public static let looksRest: UInt64 = 3
    /// The search waits this long before it reads again from a store that failed.
    static let archiveRestMs: UInt64 = 60_000
    /// Blocks between two notes of how far the search has come.
    public static let blocksPerProgress: UInt64 = 8_192
    /// The newest blocks, which are looked at after every start.
    public static let blocksLookedAtAgain: UInt64 = 1_000
    /// From the end of a search for damage to the beginning of the next: a week.
    public static let searchRestMs: UInt64 = 7 * 24 * 3_600 * 1_000
    /// Damage beyond repair remembered for operators; the log has all.
    public static let damageKept = 16
    /// Blocks of unsettled views kept.
    public static let proposedKept = 1_024
  }
}
