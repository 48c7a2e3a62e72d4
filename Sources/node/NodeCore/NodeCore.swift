public import Consensus
public import Cryptography
public import Execution
public import LedgerModel
public import LedgerStore

/// One node's whole logic: consensus, dissemination, proposals, catch-up. Events in, actions out.
///
/// No thread, socket or clock is in here (D17); the store is reached through its port. A driver
/// calls `handle` for everything that happens, and then `flush`, which makes durable what must be
/// durable and only then gives out what leaves the node.
///
/// - N1. A vote or proposal leaves after its journal record, its block and its batches are synced.
/// - N2. A batch is held only if all its signatures are valid under the epoch's registry.
/// - N3. A block is notarized only if it follows from its parent, every batch is held, and its
///   `executed` is what this node computed.
/// - N4. A final block is executed after its parent; what is missing is fetched by height.
/// - N5. An epoch begins when the last block of the one before is executed here.
/// - N6. Everything that peers can make grow is bounded, for each peer apart.
/// - N7. Stored blocks are looked through for damage, and damaged ones fetched from peers.
/// - N8. A node that may have forgotten its votes votes only in views above those.
/// - N9. A lie of a validator that this node can prove is reported to the ledger.
/// - N10. A node without blocks takes a snapshot of a long chain, or if no peer has block 1.
/// - N11. Certificates and requests for batches wait a moment, in which most become needless.
/// - N12. Nothing large is sent again while it is on its way, and a deadline follows progress.
/// - N13. A node fetches the history behind its snapshot.
/// - N14. A block's time follows a jump of the leader's clock only once that has lasted.
/// - N15. A peer that only its links between epochs vouch for is asked, and is served nothing.
///
/// - Source: docs/spec/17-peers.md.
public struct NodeCore {
  /// What happens to a node.
  public enum Event: Sendable {
    /// The first event.
    case start
    case message(PeerMessage, from: PeerID)
    /// A peer sent so many bytes that are no message.
    case nonsense(byteCount: Int, from: PeerID)
    /// So many further bytes have come of a large message.
    case arriving(PeerMessage.Kind, byteCount: Int, from: PeerID)
    /// Answers `sendAndTell`.
    case left(Digest, for: PeerID)
    /// A peer is linked, or a guest is registered now.
    case linkUp(PeerID)
    /// A peer is linked that the ledger does not register yet (N15).
    case guestUp(PeerID)
    case linkDown(PeerID)
    /// Transactions may wait in the intake, or nothing more is being judged.
    case work
    /// A read for a client or peer failed: something that is stored may be damaged.
    case readFailed
    /// Answers `readBatch`.
    case batchRead(Result<Batch, BatchFault>, byteCount: Int, from: PeerID)
    /// Answers `checkBatch`.
    case batchChecked(BatchVerdict)
    /// Answers `checkBlocks`.
    case blocksChecked(Result<[FinalBlock], CatchUpFault>, from: PeerID)
    /// Answers `inspect`.
    case inspected(Inspection.Finding)
    /// Answers `join`.
    case joined(JoiningStep.Outcome)
    /// Answers `replayHistory`.
    case replayed(HistoryReplay.Outcome)
    /// Answers `serveBlocks`, `serveBatches` and `serveSnapshot`: so many bytes were read and sent.
    case served(Int, to: PeerID)
    /// The block of this height is executed and written.
    case executed(ExecutedState)
    /// Time has passed: at least `nextWake` asks for one.
    case tick
  }

  /// What must be done, in this order.
  public enum Action: Sendable {
    /// Send once to each of these peers, as far as they are linked.
    case send(PeerMessage, to: [PeerID])
    /// Send a batch, and answer `left` for each peer once it waits in that link's queue no longer.
    case sendAndTell(PeerMessage, Digest, to: [PeerID])
    /// Decode a peer's batch and answer `batchRead`.
    case readBatch([UInt8], from: PeerID)
    /// Judge a batch with `BatchCheck` and answer `batchChecked`.
    case checkBatch(Batch, BatchCheck.Question)
    /// Judge an answer to a catch-up request and answer `blocksChecked`.
    case checkBlocks([UInt8], CatchUpCheck, from: PeerID)
    /// Tell who waits for these transactions of this node's own that they will not be ordered.
    case drop([Transaction], Obstacle)
    /// Execute after the blocks before, write, and answer `executed`.
    case execute(FinalBlock)
    /// Read final blocks from this height on, send them as `catchUp` and answer `served`.
    case serveBlocks(from: UInt64, to: PeerID)
    /// Read batches from the store, send each as `batch` and answer `served`.
    case serveBatches([Digest], to: PeerID)
    /// Read a state to begin with (height 0) or a part of it, send it as `snapshot` or
    /// `snapshotPart`, and answer `served`.
    case serveSnapshot(height: UInt64, place: [UInt8], to: PeerID)
    /// Run this, which takes long, and answer `inspected`.
    case inspect(Inspection)
    /// Run this, which takes long, and answer `joined`.
    case join(JoiningStep)
    /// Run a step of `HistoryReplay`, which takes long, and answer `replayed`.
    case replayHistory([UInt8]?)
    /// Read little at a time from a peer for a while.
    case readSlowly(from: PeerID)
    /// Other validators hold office from now on: see who may stay linked.
    case epochBegan(Epoch)
    /// For log and metrics.
    case note(Note)
  }

  /// Why transactions that were accepted are not ordered.
  public enum Obstacle: Sendable {
    /// The registry changed, and they are no longer acceptable.
    case registryChanged
    /// Their last valid height has passed.
    case expired
  }

  /// Something that an operator may want to know.
  public enum Note: Sendable {
    /// A validator signed two statements that exclude each other.
    case evidence(Vote, Vote)
    /// A peer sent what no honest node sends.
    case refused(PeerID, reason: String)
    /// A proposed block is not valid; its view is given up.
    case invalidBlock(Digest, view: UInt64, by: Validator, reason: String)
    /// Blocks are missing and fetched from a peer.
    case catchingUp(from: UInt64, to: UInt64, PeerID)
    case epochBegan(UInt64)
    /// The state of this height is being taken over from peers.
    case joining(height: UInt64)
    /// It is whole, and this node goes on from it.
    case joined(height: UInt64)
    /// The history behind that state is fetched, from this block on.
    case fetchingHistory(from: UInt64)
    /// All of it is here now.
    case historyFetched(height: UInt64)
    case historyStopped(reason: String)
    /// Something stored of the block at this height is not what the chain names.
    case damaged(height: UInt64, LedgerFault)
    case repaired(height: UInt64)
    /// No block that a peer could give mends it.
    case beyondRepair(height: UInt64, LedgerFault)
    /// The search for damage has come to this height; everything is looked at once it is 1.
    case inspected(downTo: UInt64)
    /// A certificate of this view holds a vote of this node's own that its journal lacks.
    case forgotten(view: UInt64)
    /// A node that had forgotten its votes takes part again.
    case votesAgain(aboveView: UInt64)
    case deviceFailed(reason: String)
    case deviceWorks
  }

  /// Where a node's own transactions wait, shared with the threads that judge them.
  public struct Intake: Sendable {
    let take:
      @Sendable (_ transactions: Int, _ calls: Int, _ bytes: Int) -> (
        transactions: [Transaction], epoch: UInt64
      )
    let isEmpty: @Sendable () -> Bool
    /// Whether no submission is being judged now, so that waiting would gain nothing.
    let isQuiet: @Sendable () -> Bool

    /// - Parameter take: Takes the oldest, up to three bounds, but at least one if any waits; with
    ///   the oldest epoch under whose registry one of them was judged.
    public init(
      take: @escaping @Sendable (Int, Int, Int) -> (transactions: [Transaction], epoch: UInt64),
      isEmpty: @escaping @Sendable () -> Bool, isQuiet: @escaping @Sendable () -> Bool
    ) {
      self.take = take
      self.isEmpty = isEmpty
      self.isQuiet = isQuiet
    }
  }

  /// Who this node is.
  public struct Identity: Sendable {
    let id: PeerID
    let sign: @Sendable ([UInt8]) throws(CryptographyFault) -> Signature

    /// - Parameter sign: Signs with the private key of `id`.
    public init(
      id: PeerID, sign: @escaping @Sendable ([UInt8]) throws(CryptographyFault) -> Signature
    ) {
      self.id = id
      self.sign = sign
    }
  }

  let ledger: Ledger
  let executor: BlockExecutor
  let identity: Identity
  let intake: Intake
  let settings: Settings

  /// The epoch of the next block to order.
  var epoch: Epoch {
    didSet { office = epoch.peers }
  }
  /// Its validators, by index.
  private(set) var office: [PeerID]
  /// What all nodes of the epoch grant.
  var rules: ChainSettings
  /// This node's index among the validators; `nil` for an observer.
  var me: Int?
  /// The consensus machine; `nil` for an observer, and between two epochs.
  var replica: Replica?
  var now = Moment(wallMs: 0, steadyMs: 0)
  /// When the current view was entered.
  var viewSinceMs: UInt64 = 0

  // What is to be done once everything before is durable.
  var actions: [Action] = []
  var journal: [JournalEntry] = []
  var toStore: [FinalBlock] = []
  var mustSync = false
  /// Stored blocks of settled views that did not become final.
  var abandoned: [Digest] = []
  /// Something was written that no sync covers yet.
  var isUnsynced = false

  // Consensus.
  var inbox: [Replica.Event] = []
  var timers: [Replica.Timer: (view: UInt64, atMs: UInt64)] = [:]
  var journalNumber: UInt64
  /// Which record is about which view, to forget old ones.
  var journalViews: [(number: UInt64, epoch: UInt64, view: UInt64)] = []
  /// Finalisations of blocks not handed over yet: each is kept with the certificate of its own.
  var finalisations: [Digest: Certificate] = [:]
  /// Certificates that the others get when they are due (N11).
  var heldCertificates: [Certificate] = []
  var certificatesDueMs: UInt64 = 0
  /// Messages of the next epoch that came before it began here.
  var early: [(message: PeerMessage, from: PeerID)] = []

  // Proposals.
  var request: ProposalRequest?
  /// Blocks of unsettled views.
  var proposed: [Digest: StoredBlock] = [:]
  /// Heights of those that are stored, or will be by the next `flush`.
  var stored: [Digest: UInt64] = [:]
  /// Stored batches that were checked under this epoch's registry and are not ordered yet.
  var vouched: Set<Digest> = []
  /// The next validator set as of the height that was last asked for.
  var plannedSet: (height: UInt64, digest: Digest)?
  /// Calls and bytes of stored batches that blocks named again.
  var storedSizes: [Digest: (calls: Int, bytes: Int)] = [:]
  var checks: [Proposal: BlockCheck] = [:]
  var held: HeldBatches
  /// Batches that came in and are to be checked.
  var waiting: CheckQueue
  /// Batches that are being checked, with all who sent them; `nil` stands for this node.
  var checking: [Digest: [PeerID?]] = [:]
  var inflow: Inflow = Inflow()
  var outflow: Outflow = Outflow()
  /// `nil` before the first event.
  var blockClock: BlockClock?
  var lastWorkMs: UInt64 = 0
  var waitingSinceMs: UInt64?
  var toldWorkWaits = false

  // Delivery.
  /// The newest block handed over to execution.
  var finalised: BlockHeader?
  /// Final blocks that could not be handed over yet, oldest first.
  var undelivered: [Digest] = []
  var executed: ExecutedState
  /// Executed states of recent heights, which headers are compared with.
  var states: [UInt64: ExecutedState] = [:]
  var bytesInExecution: [UInt64: Int] = [:]
  var lastBlockMs: UInt64 = 0
  /// When a block last became final, be it one that is not here.
  var lastFinalMs: UInt64 = 0
  var askedForDelivery: BatchesAsked?
  /// Since when a view after this final block has been seen to end without becoming final.
  var notFinal: (after: Digest, sinceMs: UInt64)?
  var catchUp = CatchUp()
  /// Set while this node takes over a state.
  var joining: Joining?
  /// When it had done so, in this life.
  var joinedMs: UInt64 = 0
  /// Set while this node lacks the history behind that state.
  var history: HistoryFetch?
  var search: BlockSearch
  var inspection: InspectionState
  /// Set while this node may have forgotten votes of its own.
  var abstention: Abstention?
  var signingOutage: SigningOutage?
  /// Outlasts the tries of an outage, which is noted once.
  var hasDeviceFailed: Bool = false
  /// Whether the journal had votes at the start. One that had none, of a new key or after an
  /// operator's word, cannot tell that others are missing.
  let remembersVotes: Bool

  // Peers.
  var links: [PeerID: Link] = [:]
  /// Those of them that the ledger does not register yet.
  var guests: Set<PeerID> = []
  var loads: [PeerID: Load] = [:]
  /// Answers that are being read for each peer.
  var answers: [PeerID: Int] = [:]
  /// The states that peers take over.
  var loans: [PeerID: Loan] = [:]
  /// When links ended that have not come back.
  var lostAtMs: [PeerID: UInt64] = [:]
  var toldUnreachable: Set<Int> = []
  var lastStatusMs: UInt64 = 0
  var clocks = PeerClocks()
  /// Δ as the machine has it now.
  var networkDelayMs: Int
  /// Proofs that a validator lied, newest last; the newest `evidenceKept` are kept.
  public internal(set) var evidence: [(first: Vote, second: Vote)] = []

  static let evidenceKept = 64
  /// Signers whose lies in this epoch this node has reported, or found reported.
  var reported: Set<Int> = []

  /// A linked peer.
  struct Link {
    var status: PeerStatus?
    var statusAtMs: UInt64 = 0
    /// Large answers that this node asked for and has not got.
    var answersOwed = 0
  }

  /// What a peer makes this node do between two status rounds (N6); kept while links come and go.
  struct Load {
    var requests = 0
    var servedBytes = 0
    var badSignatures = 0
    var urgentMessages = 0
  }

  struct ProposalRequest {
    let view: UInt64
    let parent: Digest
    let sinceMs: UInt64
  }

  /// Continues from what the ledger holds; `start` must be the first event.
  /// - Throws: `NodeCoreFault` if the journal cannot be read.
  public init(
    ledger: Ledger, executor: BlockExecutor, identity: Identity, intake: Intake,
    settings: Settings
  ) throws(NodeCoreFault) {
    self.ledger = ledger
    self.executor = executor
    self.identity = identity
    self.intake = intake
    self.settings = settings
    networkDelayMs = settings.networkDelayMs
    search = BlockSearch(patienceMs: settings.historyPatienceMs)
    held = HeldBatches(bytes: settings.batchBytes)
    waiting = CheckQueue(bytes: settings.batchBytes, runningMax: settings.checksAtOnce)
    epoch = ledger.epoch
    office = epoch.peers
    do { rules = try executor.settings(ledger) } catch { throw .state(error) }
    executed = ledger.executed
    states[executed.height] = executed
    finalised = ledger.tip?.header
    do {
      inspection = InspectionState(
        newest: ledger.executed.height, last: try ledger.damageSearch())
      abstention = try ledger.mayHaveForgotten() ? Abstention() : nil
      joining = try ledger.snapshotBegun().map { Joining($0) }
    } catch {
      throw .ledger(error)
    }
    history = try HistoryFetch(of: ledger)
    let stored: [JournalEntry]
    do {
      stored = try ledger.journal()
      journalNumber = try ledger.newestRecord() + 1
    } catch {
      throw .ledger(error)
    }
    let records = try Self.records(stored)
    journalViews = zip(stored, records).map { ($0.number, $1.epoch, $1.view) }
    remembersVotes = records.contains { if case .vote = $0 { true } else { false } }
    me = epoch.validators.validators.firstIndex { $0.publicKey.encoded == identity.id.key }
    replica = makeReplica(journal: records)
    for record in records where record.epoch == epoch.number {
      if record.view > replica?.deliveredTip.view ?? 0 { note(record) }
    }
  }

  /// Takes what happened. What follows from it comes out of `flush`.
  public mutating func handle(_ event: Event, at moment: Moment) throws(NodeCoreFault) {
    now = moment
    try readClock()
    switch event {
    case .start:
      // After a standstill nobody waits a heartbeat for the block that shows that the chain lives.
      let age = now.wallMs - min(now.wallMs, finalised?.timeMs ?? now.wallMs)
      lastBlockMs = now.steadyMs - min(now.steadyMs, age)
      viewSinceMs = now.steadyMs
      try tell(.start)
    case .message(let message, let peer): try receive(message, from: peer)
    case .nonsense(let byteCount, let peer): charge(byteCount, readInVainFrom: peer)
    case .readFailed: inspection.suspect(atMs: now.steadyMs)
    case .arriving(let kind, let byteCount, let peer): arriving(kind, byteCount, from: peer)
    case .left(let batch, let peer): outflow.left(batch, for: peer)
    case .linkUp(let peer): linkUp(peer)
    case .guestUp(let peer):
      links[peer] = Link()
      guests.insert(peer)
    case .linkDown(let peer): linkDown(peer)
    case .work:
      if waitingSinceMs == nil { waitingSinceMs = now.steadyMs }
    case .batchRead(let result, let byteCount, let peer):
      batchRead(result, byteCount: byteCount, from: peer)
    case .batchChecked(let verdict): batchChecked(verdict)
    case .blocksChecked(let result, let peer): try blocksChecked(result, from: peer)
    case .inspected(let finding): try inspected(finding)
    case .joined(let outcome): try joined(outcome)
    case .replayed(let outcome): replayed(outcome)
    case .served(let byteCount, let peer): served(byteCount, to: peer)
    case .executed(let state): try executed(state)
    case .tick: break
    }
    try work()
  }

  /// Makes durable what must be, and gives out what is to be done.
  public mutating func flush() throws(NodeCoreFault) -> [Action] {
    do throws(LedgerFault) {
      // All tables share one log: the last write's sync covers those before.
      for (index, block) in toStore.enumerated() {
        let isLast = index == toStore.count - 1
        try ledger.prepare(
          block.block, batches: block.batches, journal: isLast ? journal : [],
          sync: isLast && mustSync)
      }
      // A vote may leave long after its record was written, once there is a link.
      let isLeftover = isUnsynced && mustSync
      if toStore.isEmpty, !journal.isEmpty || isLeftover {
        try ledger.prepare(nil, batches: [], journal: journal, sync: mustSync)
      }
      if !abandoned.isEmpty { try ledger.forget(proposals: abandoned) }
      isUnsynced = !mustSync && (isUnsynced || !journal.isEmpty || !toStore.isEmpty)
    } catch {
      throw .ledger(error)
    }
    toStore = []
    journal = []
    mustSync = false
    abandoned = []
    defer { actions = [] }
    return actions
  }

  /// Bytes of the batches that the next `flush` writes.
  package var bytesToStore: Int { toStore.flatMap(\.batches).reduce(0) { $0 + $1.byteCount } }

  /// What time alone brings about, and what became possible by the event.
  private mutating func work() throws(NodeCoreFault) {
    try resumeSigning()
    let due = timers.filter { $0.value.atMs <= now.steadyMs }
    // All at once: what the first brings about may set another one anew.
    for timer in due.keys { timers[timer] = nil }
    for (timer, value) in due.sorted(by: { $0.key.rawValue < $1.key.rawValue }) {
      try tell(.timerFired(timer, view: value.view))
    }
    if certificatesDueMs <= now.steadyMs { sendHeldCertificates() }
    try disseminate()
    try advanceChecks()
    startChecks()
    try propose()
    try tellWhetherWorkWaits()
    try tellWhoIsUnreachable()
    try tellNetworkDelay()
    try join()
    if joining == nil {
      try deliver()
      requestCatchUp()
      fetchHistory()
    }
    endWaitUnlessMissing()
    inspect()
    sendStatus()
  }
}

/// Why a node cannot go on.
public enum NodeCoreFault: Error, Sendable {
  case ledger(LedgerFault)
  /// A record of the consensus journal cannot be read.
  case journal(number: UInt64, JournalFault)
  case state(StateFault)
  case signing(CryptographyFault)
  /// More than `f` validators lied.
  case safetyBreach(Replica.SafetyBreach)
  /// A final header commits to a state that this node did not compute.
  case diverged(height: UInt64, expected: ExecutedState, found: ExecutedState)
}
