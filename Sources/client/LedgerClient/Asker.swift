internal import Cryptography
internal import Foundation
internal import LedgerModel
internal import Synchronization
internal import Wire

/// As whom a client asks nodes: members are answered more than strangers.
///
/// - Source: docs/spec/14-api.md, "Who may ask"
public final class Asker: Sendable {
  let nowMs: @Sendable () -> UInt64
  private let identities: [@Sendable () -> Identity?]
  private let state = Mutex<(turn: Int, identity: Identity??)>((0, nil))

  /// - Parameters:
  ///   - nowMs: Milliseconds since 1970.
  ///   - identity: Called with the first question that needs it, as opening a key costs a moment;
  ///     without an identity questions are a stranger's.
  public convenience init(
    nowMs: @escaping @Sendable () -> UInt64, identity: @escaping @Sendable () -> Identity?
  ) {
    self.init(nowMs: nowMs, firstOf: [identity])
  }

  /// Asks as the first identity that has a say on the chain: members are suspended, and keys end.
  public init(nowMs: @escaping @Sendable () -> UInt64, firstOf: [@Sendable () -> Identity?]) {
    self.nowMs = nowMs
    identities = firstOf
  }

  /// Whose turn it is to ask.
  var turn: Int { state.withLock(\.turn) }

  /// Leaves questions to the next identity. Several questions may find out at once that the chain
  /// refuses the one of a turn.
  /// - Returns: Whether there is another one.
  func passOn(from turn: Int) -> Bool {
    state.withLock { state in
      guard state.turn == turn else { return true }
      guard turn + 1 < identities.count else { return false }
      state = (turn + 1, nil)
      return true
    }
  }

  /// The identity whose turn it is; `nil` for a stranger.
  var identity: Identity? {
    state.withLock { state in
      if state.identity == nil { state.identity = .some(identities[state.turn]()) }
      return state.identity ?? nil
    }
  }

  /// The header that says who asks this, valid for a minute; `nil` if the key does not sign.
  /// - Parameters:
  ///   - target: The request's method, path and query.
  ///   - body: Of the request, if it has one.
  static func header(
    _ target: String, body: [UInt8]?, _ genesis: Genesis, by member: String, _ key: PrivateKey,
    atMs timeMs: UInt64
  ) -> String? {
    let suite = genesis.suite
    var question = WireQueryBody()
    question.chainID = genesis.chainID.bytes.data
    question.member = member
    question.timeMs = timeMs
    question.target = target
    if let body { question.content = suite.hash(.query, body).bytes.data }
    var signed = WireSignedQuery()
    signed.body = question.encoded.data
    guard
      let signature = try? suite.sign(
        suite.hash(.query, question.encoded).bytes.span, with: key)
    else { return nil }
    signed.signature = signature.bytes.data
    return "Yilian " + signed.encoded.data.base64EncodedString()
  }
}

extension ClientFault {
  /// Whether the node refuses who asks, and not the question.
  var isOfAsker: Bool {
    guard case .refused(let report) = self else { return false }
    let codes: [Refusal.Code] = [
      .unknownMember, .memberNotValid, .memberSuspended, .organisationSuspended, .wrongSignature,
    ]
    return report.code == "query.not_signed" || codes.contains { $0.name == report.code }
  }
}
