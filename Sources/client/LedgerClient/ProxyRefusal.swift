// A proxy's refusal travels as a node that cannot be reached. So the next node is asked, and nobody
// takes a bare status for a proven absence, for a lie, or for a transaction that had no effect.

extension ClientFault {
  private static let proxyRefused: String = "a proxy refused"
  private static let tooLargeStatus: Int = 413

  init(proxyStatus status: Int, at url: String, sentBytes: Int) {
    let reason =
      sentBytes > 0
      ? "a proxy refused \(sentBytes) bytes with HTTP status \(status)"
      : "a proxy refused the request with HTTP status \(status)"
    self = .unreachable(url: url, reason: reason)
  }

  package var isOfProxy: Bool {
    guard case .unreachable(_, let reason) = self else { return false }
    return reason.hasPrefix(Self.proxyRefused)
  }

  var isTooLargeForProxy: Bool {
    guard case .unreachable(_, let reason) = self else { return false }
    return isOfProxy && reason.hasSuffix(" \(Self.tooLargeStatus)")
  }
}

extension LedgerClientFault {
  package var isOfProxy: Bool {
    if case .node(let fault) = self { fault.isOfProxy } else { false }
  }

  package var isTooLargeForProxy: Bool {
    if case .node(let fault) = self { fault.isTooLargeForProxy } else { false }
  }
}
