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
  private let identities: [@Sendable () throws -> Identity?]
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

  /// The same for keys that may not open. Those are left out, unless their device is away.
  package init(nowMs: @escaping @Sendable () -> UInt64, opening: [@Sendable () throws -> Identity?])
  {
    self.nowMs = nowMs
    identities = opening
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
  func identity() throws(ClientFault) -> Identity? {
    try state.withLock { (state) throws(ClientFault) in
      if let known = state.identity { return known }
      do { state.identity = .some(try identities[state.turn]()) } catch {
        if case .node(let fault)? = error as? LedgerClientFault { throw fault }
        state.identity = .some(nil)
      }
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
  ) throws(ClientFault) -> String? {
    let suite = genesis.suite
    var question = WireQueryBody()
    question.chainID = genesis.chainID.bytes.data
    question.member = member
    question.timeMs = timeMs
    question.target = target
    if let body { question.content = suite.hash(.query, body).bytes.data }
    var signed = WireSignedQuery()
    signed.body = question.encoded.data
    do throws(CryptographyFault) {
      signed.signature =
        try suite.sign(suite.hash(.query, question.encoded).bytes.span, with: key).bytes.data
    } catch {
      if error.isOfDevice { throw ClientFault(device: error) }
      return nil
    }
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
