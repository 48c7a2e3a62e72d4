internal import BuiltinContracts
public import Cryptography
public import LedgerModel
public import LightVerifier

/// Why a client has no proven answer.
public enum LedgerClientFault: Error, Hashable, Sendable {
  /// The node did not answer, or refused.
  case node(ClientFault)
  /// The node's answer is not proven: it may lie.
  case notProven(ProofFault)
  /// What the node proves was true too long ago.
  case outdated(height: UInt64, ageMs: UInt64, maxAgeMs: UInt64)
  case sealing(SealingFault)
  case cryptography(CryptographyFault)
  /// The member may not do this, or something named does not exist here.
  case refused(code: String, field: String, value: String, remedy: String)
}

extension LedgerClientFault {
  /// A contract's refusal with its remedy.
  public init(_ refused: Receipt.Refused) {
    self = .refused(
      code: refused.code, field: refused.field, value: refused.value,
      remedy: BuiltinContracts.code(refused.code)?.remedy ?? "")
  }

  private static let codesOfThoseBehind = [
    "request.height_not_reached", "ledger.not_available", "query.unknown_use",
  ]

  /// Whether another node may have a better answer.
  package var isOfOneNode: Bool {
    switch self {
    // Heights asked for were seen proven, and what is asked for was told by a node: who has not
    // got so far is behind.
    case .node(.refused(let report)) where Self.codesOfThoseBehind.contains(report.code): true
    // The wrong clock may be the node's.
    case .node(.refused(let report)) where report.code == "query.out_of_time": true
    case .node(let fault): fault.isTransient
    case .notProven(.tooOld), .outdated: true
    case .notProven, .sealing, .cryptography, .refused: false
    }
  }
}

extension ClientFault {
  /// Whether the same request may succeed later.
  public var isTransient: Bool {
    switch self {
    case .unreachable, .timedOut: true
    case .refused(let report): report.status == 429 || report.status == 503
    case .protocolViolation: false
    }
  }

  /// Most seconds that a node can make a client wait.
  private static let longestPause = 60

  var retryAfter: Int? {
    guard case .refused(let report) = self, let seconds = report.retryAfter else { return nil }
    return min(max(seconds, 0), Self.longestPause)
  }
}

extension LedgerClientFault {
  /// Whether the member may not ask for something that it named.
  package var isNotPermitted: Bool {
    if case .node(.refused(let report)) = self {
      report.code == "query.not_permitted"
    } else {
      false
    }
  }
}
