public import Cryptography
internal import Wire

/// A transaction as it came: who is said to have signed which bytes. Its calls are counted and not
/// decoded, so that strangers' bytes cost no more than reading and hashing them.
///
/// - Source: docs/spec/02-transactions.md, "How a node admits".
public struct TransactionEnvelope: Sendable {
  /// Covers the body, never the signature (D7).
  public let id: Digest
  public let chainID: Digest
  public let member: String
  public let signature: Signature
  /// The buffer in which the `SignedTransaction` came, and its place there.
  private let bytes: [UInt8]
  private let range: Range<Int>
  let body: [UInt8]
  /// The body without its calls, which are its last fields.
  let head: WireTransactionBody
  let suite: any CryptoSuite
  /// Where the calls begin in `body`, and the attachments in `bytes`.
  private let starts: (calls: Int, attachments: Int)

  private static let signedName = WireSignedTransaction.protoMessageName
  private static let bodyName = WireTransactionBody.protoMessageName
  private static let callsField = UInt64(CallList.field)
  private static let signedCounts = FieldCounts(
    most: [3: Limits.callsPerTransaction * Limits.attachmentsPerCall])
  private static let bodyCounts = FieldCounts(
    most: [callsField: Limits.callsPerTransaction],
    // Some more than a call may have, so that the call is named that has them.
    inner: [callsField: FieldCounts(most: [4: 2 * Limits.attachmentsPerCall])])

  /// Reads who signed what. The signature is not yet checked.
  public init(_ bytes: [UInt8], suite: any CryptoSuite) throws(ModelFault) {
    try self.init(bytes.indices, of: bytes, suite: suite)
  }

  /// The same for one of many in a buffer, which the transaction then keeps whole.
  package init(_ range: Range<Int>, of bytes: [UInt8], suite: any CryptoSuite) throws(ModelFault) {
    (self.bytes, self.range) = (bytes, range)
    self.suite = suite
    let signature: [UInt8]
    do {
      (body, signature, starts.attachments) = try Self.parts(range, of: bytes)
      (head, starts.calls) = try Self.head(of: body)
    } catch {
      throw .wire(error)
    }
    guard head.format == 1 else {
      throw .invalid(field: "format", value: "\(head.format)", remedy: "this node reads format 1")
    }
    chainID = try Digest(head.chainID, field: "chain_id")
    member = try Member.checkedSigner(head.member, field: "member")
    guard let signature = Signature(signature) else {
      throw .invalid(
        field: "signature", value: "\(signature.count) bytes",
        remedy: "a signature has 64 bytes (r and s, 32 each, or Ed25519's encoding), never DER")
    }
    self.signature = signature
    id = suite.hash(.transaction, body)
  }

  /// The calls, each within its limits.
  func calls() throws(ModelFault) -> CallList { try CallList(reading: body, from: starts.calls) }

  /// The contents that travel beside the body.
  func attachments() throws(ModelFault) -> ByteList {
    var reader = WireReader(bytes, in: starts.attachments..<range.upperBound)
    var contents: [Range<Int>] = []
    while let content = reader.range(3, evenEmpty: true) { contents.append(content) }
    guard reader.isAtEnd else { throw .wire(WireSignedTransaction.fault(of: Array(bytes[range]))) }
    return ByteList(contents, of: contents.isEmpty ? [] : bytes)
  }

  private static func parts(
    _ range: Range<Int>, of bytes: [UInt8]
  ) throws(WireFault) -> (body: [UInt8], signature: [UInt8], end: Int) {
    guard range.count <= Limits.transactionBytes else {
      throw .tooLarge(message: signedName, bytes: range.count, limit: Limits.transactionBytes)
    }
    try signedCounts.check(bytes, in: range, of: signedName)
    var reader = WireReader(bytes, in: range)
    let parts = (reader.bytes(1) ?? [], reader.bytes(2) ?? [], reader.position)
    var rest = EncodedFields(bytes, in: reader.position..<range.upperBound)
    if let field = try rest.next(of: signedName), field.number < 3 {
      throw field.isDelimited ? .notCanonical(message: signedName) : .malformed(message: signedName)
    }
    return parts
  }

  private static func head(of body: [UInt8]) throws(WireFault) -> (WireTransactionBody, end: Int) {
    try bodyCounts.check(body, of: bodyName)
    var end = 0
    var fields = EncodedFields(body)
    while let field = try fields.next(of: bodyName), field.number < callsField {
      end = field.content.upperBound
    }
    return (try WireTransactionBody(strict: Array(body.prefix(end)), limit: end), end)
  }
}
