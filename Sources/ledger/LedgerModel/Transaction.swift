public import Cryptography
internal import Synchronization
internal import Wire

/// Calls under one member's signature, decoded and within limits. The signature is not yet checked.
///
/// - Source: docs/spec/02-transactions.md, rules T1 to T6.
// A class because it passes many hands, and each copy of a struct would count six references.
public final class Transaction: Sendable {
  /// One call of a contract method.
  public struct Call: Hashable, Sendable {
    public let contract: String
    public let method: String
    public let arguments: [UInt8]
    /// Digests of what travels beside the arguments.
    public let attachments: [Digest]

    public init(contract: String, method: String, arguments: [UInt8], attachments: [Digest] = []) {
      self.contract = contract
      self.method = method
      self.arguments = arguments
      self.attachments = attachments
    }
  }

  /// Covers the body, never the signature (D7).
  public let id: Digest
  public let chainID: Digest
  /// Whose it is, and under which key.
  public let submission: Submission
  /// The last height at which it may be executed.
  public let validUntil: UInt64
  public let isAllOrNothing: Bool
  package let callList: CallList
  /// The body as received, which is what was hashed.
  public let body: [UInt8]
  public let signature: Signature
  /// The same as `attachments`, where they were received.
  package let contents: ByteList
  /// Bytes that the transaction occupies in memory and on the wire, about.
  public let byteCount: Int
  /// Made when a caller first asks for them, which a node never does.
  private let copies: Mutex<(calls: [Call]?, attachments: [[UInt8]]?)> = Mutex((nil, nil))

  private init(
    id: Digest, chainID: Digest, submission: Submission, validUntil: UInt64, isAllOrNothing: Bool,
    calls: CallList, body: [UInt8], signature: Signature, attachments: ByteList
  ) {
    (self.id, self.chainID, self.submission) = (id, chainID, submission)
    (self.validUntil, self.isAllOrNothing, callList) = (validUntil, isAllOrNothing, calls)
    (self.body, self.signature, contents) = (body, signature, attachments)
    byteCount = body.count + Signature.byteCount + attachments.byteCount
  }

  public var member: String { submission.member }
  public var idempotencyKey: [UInt8] { submission.idempotencyKey }
  package var callCount: Int { callList.entries.count }

  public var calls: [Call] {
    copies.withLock { copies in
      let calls = copies.calls ?? callList.entries.indices.map(call)
      copies.calls = calls
      return calls
    }
  }

  /// Contents of the calls' attachments, in the calls' order, each matching its digest.
  public var attachments: [[UInt8]] {
    copies.withLock { copies in
      let attachments = copies.attachments ?? contents.elements
      copies.attachments = attachments
      return attachments
    }
  }

  /// A copy of one call.
  package func call(_ index: Int) -> Call {
    let entry = callList.entries[index]
    return Call(
      contract: entry.contract, method: entry.method, arguments: Array(body[entry.arguments]),
      attachments: Array(callList.digests[entry.attachments]))
  }
}

extension Transaction {
  /// Builds and signs a transaction.
  /// - Parameter attachments: Contents for the digests of `calls`, in their order.
  public convenience init(
    chainID: Digest, member: String, idempotencyKey: [UInt8], validUntil: UInt64,
    allOrNothing: Bool = false, calls: [Call], attachments: [[UInt8]] = [], key: PrivateKey,
    suite: any CryptoSuite
  ) throws(CryptographyFault) {
    try self.init(
      chainID: chainID, member: member, idempotencyKey: idempotencyKey, validUntil: validUntil,
      allOrNothing: allOrNothing, calls: calls, attachments: attachments, suite: suite
    ) { (id) throws(CryptographyFault) in try suite.sign(id.span, with: key) }
  }

  /// Builds a transaction that another signs, who keeps the key.
  /// - Parameter sign: Signs the bytes of the transaction's id.
  public convenience init(
    chainID: Digest, member: String, idempotencyKey: [UInt8], validUntil: UInt64,
    allOrNothing: Bool = false, calls: [Call], attachments: [[UInt8]] = [],
    suite: any CryptoSuite, sign: ([UInt8]) throws(CryptographyFault) -> Signature
  ) throws(CryptographyFault) {
    var wire = WireTransactionBody()
    wire.format = 1
    wire.chainID = chainID.bytes.data
    wire.member = member
    wire.idempotencyKey = idempotencyKey.data
    wire.validUntilHeight = validUntil
    wire.mode = allOrNothing ? .allOrNothing : .independent
    var writer = WireWriter(capacity: calls.reduce(160) { $0 + $1.arguments.count + 64 })
    wire.write(to: &writer)
    let calls = CallList(writing: calls, to: &writer)
    let body = writer.bytes
    let id = suite.hash(.transaction, body)
    self.init(
      id: id, chainID: chainID,
      submission: Submission(member: member, idempotencyKey: idempotencyKey, suite: suite),
      validUntil: validUntil, isAllOrNothing: allOrNothing, calls: calls, body: body,
      signature: try sign(id.bytes), attachments: ByteList(joining: attachments))
  }

  /// The same transaction with the signature it was submitted with elsewhere: a body may be signed
  /// more than once, and a batch commits to the signature that it carries.
  public func with(signature: Signature) -> Transaction {
    Transaction(
      id: id, chainID: chainID, submission: submission, validUntil: validUntil,
      isAllOrNothing: isAllOrNothing, calls: callList, body: body, signature: signature,
      attachments: contents)
  }

  /// The same transaction with the contents that were stored beside it.
  public func with(attachments: [[UInt8]]) -> Transaction {
    Transaction(
      id: id, chainID: chainID, submission: submission, validUntil: validUntil,
      isAllOrNothing: isAllOrNothing, calls: callList, body: body, signature: signature,
      attachments: ByteList(joining: attachments))
  }

  /// The `SignedTransaction` message.
  /// - Parameter withAttachments: False for what is kept: attachments are stored by digest.
  public func encoded(withAttachments: Bool = true) -> [UInt8] {
    var writer = WireWriter(capacity: encodedSize(withAttachments: withAttachments))
    write(withAttachments: withAttachments, to: &writer)
    return writer.bytes
  }

  func encodedSize(withAttachments: Bool) -> Int {
    let signed = WireWriter.fieldSize(body.count) + WireWriter.fieldSize(Signature.byteCount)
    guard withAttachments else { return signed }
    return contents.ranges.reduce(signed) { $0 + WireWriter.fieldSize($1.count) }
  }

  func write(withAttachments: Bool, to writer: inout WireWriter) {
    writer.bytes(1, body)
    writer.bytes(2, signature.bytes)
    guard withAttachments else { return }
    let bytes = contents.bytes
    for range in contents.ranges { writer.span(3, bytes.span.extracting(range), evenEmpty: true) }
  }

  /// Reads a `SignedTransaction` and checks everything that needs no state: sizes, counts, digests.
  /// - Parameter attachmentsIncluded: False for stored transactions.
  public convenience init(
    decoding bytes: [UInt8], suite: any CryptoSuite, attachmentsIncluded: Bool = true
  ) throws(ModelFault) {
    try self.init(
      opening: TransactionEnvelope(bytes, suite: suite), attachmentsIncluded: attachmentsIncluded)
  }

  /// Decodes what an envelope holds and checks all the rest that needs no state.
  /// - Parameter attachmentsIncluded: False for stored transactions.
  public convenience init(
    opening envelope: TransactionEnvelope, attachmentsIncluded: Bool = true
  ) throws(ModelFault) {
    try self.init(unchecked: envelope)
    if attachmentsIncluded { try Self.checkAttachments(of: [self], envelope.suite) }
  }

  private convenience init(unchecked envelope: TransactionEnvelope) throws(ModelFault) {
    let wire = envelope.head
    let attachments = try envelope.attachments()
    let idempotencyKey = wire.idempotencyKey.octets
    guard 1...Limits.idempotencyKeyBytes ~= idempotencyKey.count else {
      throw .invalid(
        field: "idempotency_key", value: "\(idempotencyKey.count) bytes",
        remedy: "use 1 to \(Limits.idempotencyKeyBytes) bytes that name this submission")
    }
    let isAllOrNothing: Bool
    switch wire.mode {
    case .independent: isAllOrNothing = false
    case .allOrNothing: isAllOrNothing = true
    case .UNRECOGNIZED(let mode):
      throw .invalid(field: "mode", value: "\(mode)", remedy: "use independent or all-or-nothing")
    }
    let calls = try envelope.calls()
    guard 1...Limits.callsPerTransaction ~= calls.entries.count else {
      throw .invalid(
        field: "calls", value: "\(calls.entries.count)",
        remedy: "put 1 to \(Limits.callsPerTransaction) calls under one signature")
    }
    self.init(
      id: envelope.id, chainID: envelope.chainID,
      submission: Submission(
        member: envelope.member, idempotencyKey: idempotencyKey, suite: envelope.suite),
      validUntil: wire.validUntilHeight, isAllOrNothing: isAllOrNothing, calls: calls,
      body: envelope.body, signature: envelope.signature, attachments: attachments)
    if Member.isValidator(member) { try checkReport() }
  }

  /// Checks that transactions bring the contents that their calls name, hashing all together.
  public static func checkAttachments(
    of transactions: [Transaction], _ suite: any CryptoSuite
  ) throws(ModelFault) {
    if transactions.count == 1 {
      return try checkAttachments(of: transactions, in: transactions[0].contents.bytes, suite)
    }
    var contents: [(transaction: Int, range: Range<Int>)] = []
    for (position, transaction) in transactions.enumerated() {
      for range in transaction.contents.ranges { contents.append((position, range)) }
    }
    var found = HashQueue.digests(of: contents.count, domain: Domain.attachment.rawValue, suite) {
      $1.append(contents[$0].range, of: transactions[contents[$0].transaction].contents.bytes)
    }.makeIterator()
    for transaction in transactions { try transaction.checkAttachments(&found) }
  }

  /// The same without a copy, for transactions that were all read from this buffer.
  package static func checkAttachments(
    of transactions: [Transaction], in bytes: [UInt8], _ suite: any CryptoSuite
  ) throws(ModelFault) {
    let (domain, ranges) = (Domain.attachment.rawValue, transactions.flatMap(\.contents.ranges))
    var found = suite.hashes(domain: domain, of: ranges, in: bytes.span).makeIterator()
    for transaction in transactions { try transaction.checkAttachments(&found) }
  }

  private func checkAttachments(_ found: inout [Digest].Iterator) throws(ModelFault) {
    let (named, attachments) = (callList.digests, contents.ranges)
    let count = named.count
    guard count == attachments.count else {
      throw .invalid(
        field: "attachments", value: "\(attachments.count)",
        remedy: "the calls name \(count): send each once, in the calls' order")
    }
    for (digest, content) in zip(named, attachments) {
      guard content.count <= Limits.attachmentBytes else {
        throw .invalid(
          field: "attachments", value: "\(content.count) bytes",
          remedy: "an attachment has at most \(Limits.attachmentBytes) bytes")
      }
      guard found.next() == digest else {
        throw .invalid(
          field: "attachments", value: digest.hex,
          remedy: "the content sent does not have this digest: send the content that was signed")
      }
    }
  }
}
