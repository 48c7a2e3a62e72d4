internal import BuiltinContracts
internal import Cryptography
internal import HTTPServer
internal import LedgerModel
internal import LedgerStore
internal import NodeCore
internal import Storage
internal import Synchronization
internal import TransactionPool
internal import Wire

/// Judges what clients submit: decoding, member, signature, validity, repetition, room in the pool.
///
/// Each transaction's signature is checked once, here, on the calling thread.
final class Admission: Sendable {
  private let ledger: Ledger
  let rules: ChainRules
  private let stages: Stages
  private let clock: @Sendable () -> UInt64
  let pool: Mutex<TransactionPool>
  /// Submissions that are being judged: soon they may join the next block.
  private let underWay = Atomic<Int>(0)
  private let keys = Mutex<[[UInt8]: PublicKey]>([:])

  /// Parsed keys kept; a chain has fewer members than this, and the rest is parsed anew.
  private static let keysKept = 100_000

  /// - Parameter clock: Milliseconds since 1970.
  init(
    ledger: Ledger, rules: ChainRules, poolBytes: Int, stages: Stages,
    clock: @escaping @Sendable () -> UInt64
  ) {
    self.ledger = ledger
    self.rules = rules
    self.stages = stages
    self.clock = clock
    pool = Mutex(TransactionPool(limits: Self.limits(rules.settings, poolBytes)))
  }

  /// Takes over the settings of an epoch that began.
  func refresh() throws(StateFault) {
    try rules.refresh()
    pool.withLock { $0.limits = Self.limits(rules.settings, $0.limits.bytes) }
  }

  /// Sets the bytes of all members' transactions that may wait here; what waits already stays.
  func setPoolBytes(_ bytes: Int) {
    pool.withLock { $0.limits = Self.limits(rules.settings, bytes) }
  }

  private static func limits(_ settings: ChainSettings, _ bytes: Int) -> TransactionPool.Limits {
    TransactionPool.Limits(
      bytes: bytes, transactionsPerMember: Int(settings.poolTransactionsPerMember),
      bytesPerMember: Int(settings.poolBytesPerMember))
  }

  /// The pool as the machine sees it.
  var intake: NodeCore.Intake {
    NodeCore.Intake(
      take: { [self] transactions, calls, bytes in
        pool.withLock { $0.take(transactions: transactions, calls: calls, bytes: bytes) }
      },
      isEmpty: { [self] in pool.withLock { $0.isEmpty } }, isQuiet: { [self] in isQuiet })
  }

  /// The longest time between two blocks of a chain that lives.
  var heartbeatMs: UInt64 { rules.settings.heartbeatMs }

  /// Whether no submission is being judged now, so that waiting would gain nothing.
  var isQuiet: Bool { underWay.load(ordering: .relaxed) == 0 }

  /// Counts a submission as being judged, until `end`.
  func begin() { underWay.add(1, ordering: .relaxed) }

  /// - Returns: Whether it was the last one under way.
  func end() -> Bool { underWay.subtract(1, ordering: .relaxed).newValue == 0 }

  /// What becomes of a submission that is acceptable.
  enum Verdict: Sendable {
    case new(Transaction)
    /// It was executed before.
    case repeated(Digest, Submissions.Outcome)
  }

  /// What the transactions of one request share.
  struct Judging {
    /// Read before any member's key, so that a key is never taken for a newer epoch's.
    let epoch: UInt64
    fileprivate var signers: [String: (member: Member, key: PublicKey)] = [:]
    fileprivate var calls = 0
    /// Transactions that no member has signed.
    fileprivate var unsigned = 0
    /// After so many a request ends. The rest of their group has been checked by then.
    private static let unsignedMax = 4

    /// Refuses to go on with a request that has caused as much work as one may.
    fileprivate func checkWork() throws(Problem) {
      guard calls > Limits.callsPerTransaction || unsigned >= Self.unsignedMax else { return }
      throw Problem(
        "request.too_much_work", status: 429, field: "transactions", value: "",
        remedy: "a request ends after \(Limits.callsPerTransaction) calls or \(Self.unsignedMax) "
          + "transactions without a valid signature: resend this one", retryAfter: 1)
    }
  }

  func beginJudging() -> Judging { Judging(epoch: ledger.epoch.number) }

  /// A transaction whose signature has been checked, or the reason why no member has signed it.
  typealias Signed = Result<(envelope: TransactionEnvelope, member: Member), Problem>

  /// Checks the signatures of up to `SignatureClaim.groupCount` transactions together. One that no
  /// member has signed costs no more than its bytes and one check.
  func verify(_ group: ArraySlice<[UInt8]>, _ judging: inout Judging) -> [Signed] {
    var claims: [SignatureClaim] = []
    let read: [Signed] = group.map { bytes in
      Result { () throws(Problem) in
        try judging.checkWork()
        let envelope = try envelope(bytes)
        let (member, key) = try signer(envelope.member, &judging)
        claims.append(SignatureClaim(envelope.signature, of: envelope.id, by: key))
        return (envelope, member)
      }
    }
    var answers = stages.verify.time { ledger.suite.areValid(claims) }.makeIterator()
    return read.map { signed in
      guard case .success((_, let member)) = signed, answers.next() != true else { return signed }
      let refusal = Refusal(.wrongSignature, field: "signature", value: "of member \(member.id)")
      return .failure(Problem(refusal, status: 401))
    }
  }

  private func envelope(_ bytes: [UInt8]) throws(Problem) -> TransactionEnvelope {
    let envelope = try decoded(bytes: bytes.count) { () throws(ModelFault) in
      try TransactionEnvelope(bytes, suite: ledger.suite)
    }
    guard envelope.chainID == ledger.genesis.chainID else {
      throw Problem(
        "transaction.other_chain", status: 409, field: "chain_id", value: envelope.chainID.hex,
        remedy: "this node serves chain \(ledger.genesis.chainID.hex): sign for that chain")
    }
    return envelope
  }

  func judge(_ signed: Signed, bytes: Int, _ judging: inout Judging) throws(Problem) -> Verdict {
    try judging.checkWork()
    judging.unsigned += 1
    let (envelope, member) = try signed.get()
    judging.unsigned -= 1
    let transaction = try decoded(bytes: bytes) { () throws(ModelFault) in
      try Transaction(opening: envelope)
    }
    judging.calls += transaction.callCount
    try judging.checkWork()
    if let answer = ledger.earlierAnswer(to: transaction) {
      return .repeated(transaction.id, try answer.get())
    }
    try checkStanding(of: member)
    try checkValidity(transaction)
    return .new(transaction)
  }

  private func signer(_ id: String, _ judging: inout Judging) throws(Problem) -> (Member, PublicKey)
  {
    if let known = judging.signers[id] { return known }
    let member = try member(id)
    let signer = (member, try key(of: member))
    judging.signers[id] = signer
    return signer
  }

  private func decoded<Value>(
    bytes: Int, _ read: () throws(ModelFault) -> Value
  ) throws(Problem) -> Value {
    try stages.decode.time(bytes: bytes) { () throws(Problem) in
      do throws(ModelFault) { return try read() } catch { throw Problem(error) }
    }
  }

  private func checkValidity(_ transaction: Transaction) throws(Problem) {
    let next = (ledger.tip?.header.height ?? 0) + 1
    guard transaction.validUntil >= next else {
      throw Problem(
        Refusal(
          .expired, field: "valid_until_height",
          value: "\(transaction.validUntil), the next block is \(next)"), status: 409)
    }
    guard transaction.validUntil - next <= Limits.validityBlocks else {
      throw Problem(
        "transaction.valid_too_long", status: 400, field: "valid_until_height",
        value: "\(transaction.validUntil)",
        remedy: "choose at most \(Limits.validityBlocks) blocks after the newest, \(next - 1)")
    }
  }

  /// Refuses at once who could not act now; what counts is judged again at block time.
  func checkStanding(of member: Member) throws(Problem) {
    do {
      try member.checkStanding(atMs: clock(), roster: rules.roster)
    } catch {
      throw Problem(error, status: 403)
    }
  }

  /// Who signs under this id.
  func member(_ id: String) throws(Problem) -> Member {
    guard
      let state = try stored({ () throws(LedgerFault) in
        try ledger.asset(Member.source(of: id))
      }), let member = Member(id: id, source: state.value)
    else {
      throw Problem(Refusal(.unknownMember, field: "member", value: id), status: 401)
    }
    return member
  }

  /// The member's signing key, parsed once.
  func key(of member: Member) throws(Problem) -> PublicKey {
    if let key = keys.withLock({ $0[member.signingKey] }) { return key }
    do {
      let key = try ledger.suite.publicKey(member.signingKey, use: .signing)
      keys.withLock { keys in
        if keys.count >= Self.keysKept { keys.removeAll() }
        keys[member.signingKey] = key
      }
      return key
    } catch {
      throw Problem(Refusal(.unknownMember, field: "member", value: member.id), status: 401)
    }
  }

  /// The key with which a member's transactions are checked now; `nil` if it is not registered.
  func signingKey(ofMember id: String) -> PublicKey? {
    do throws(Problem) { return try key(of: try member(id)) } catch { return nil }
  }

  func stored<Value>(_ read: () throws(LedgerFault) -> Value) throws(Problem) -> Value {
    do { return try read() } catch { throw Problem(error) }
  }
}

extension Problem {
  init(_ refusal: Refusal, status: Int) {
    self.init(
      refusal.code.name, status: status, field: refusal.field, value: refusal.value,
      remedy: refusal.code.remedy)
  }

  init(_ fault: ModelFault) {
    switch fault {
    case .wire(.tooLarge(let message, let bytes, let limit)):
      self.init(
        "request.too_large", status: 413, field: message, value: "\(bytes) bytes",
        remedy: "send at most \(limit) bytes")
    case .wire(.malformed(let message)):
      self.init(
        "request.malformed", status: 400, field: message, value: "",
        remedy: "the bytes are not this message: encode it as the API's schema says")
    case .wire(.notCanonical(let message)):
      self.init(
        "request.not_canonical", status: 400, field: message, value: "",
        remedy: "encode each field once, in order of number, without unknown fields")
    case .wire(.tooMany(let message, let field, let limit)):
      self.init(
        "request.invalid", status: 400, field: message, value: "field \(field) too often",
        remedy: "give it at most \(limit) times")
    case .invalid(let field, let value, let remedy):
      self.init("request.invalid", status: 400, field: field, value: value, remedy: remedy)
    }
  }

  init(_ fault: LedgerFault) {
    switch fault {
    case .notAvailable(let what):
      self.init(
        "ledger.not_available", status: 404, field: "request", value: what,
        remedy: "ask for something the ledger has: see /v1/status")
    case .notHeld(let what, let height):
      self.init(
        "ledger.not_held", status: 503, field: "request", value: what,
        remedy: "this node holds the ledger from height \(height) on: ask another node, or wait "
          + "until this one has fetched the older blocks")
    case _ where fault.isArchiveAway:
      self.init(
        "node.archive_away", status: 503, field: "archive", value: "",
        remedy: "this content is in an object store that is away or busy: ask again later, or "
          + "ask another node", retryAfter: 5)
    default:
      self.init(
        "node.storage", status: 503, field: "storage", value: "",
        remedy: "the node's storage failed: its administrator finds the reason in its log",
        retryAfter: 5)
    }
  }

  init(stateFault: StateFault) {
    self.init(LedgerFault.storage(.failed(reason: "\(stateFault)")))
  }

  init(_ fault: PoolFault) {
    switch fault {
    case .full(let bytes, let limit):
      self.init(
        "pool.full", status: 429, field: "pool", value: "\(bytes) of \(limit) bytes",
        remedy: "the node has as much waiting as it may keep: submit again after a moment",
        retryAfter: 1)
    case .quota(let member, let limit):
      self.init(
        "pool.quota", status: 429, field: "member", value: member,
        remedy: "at most \(limit) transactions of a member may wait: submit again after a moment",
        retryAfter: 1)
    case .byteQuota(let member, let limit):
      self.init(
        "pool.quota", status: 429, field: "member", value: member,
        remedy: "at most \(limit) bytes of a member may wait: submit again after a moment",
        retryAfter: 1)
    }
  }
}
