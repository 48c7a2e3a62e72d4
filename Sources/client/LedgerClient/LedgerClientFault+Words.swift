extension LedgerClientFault: CustomStringConvertible {
  /// One sentence for people: what was wrong, where, and what to do.
  public var description: String {
    switch self {
    case .node(.unreachable(ClientFault.keyDevice, let reason)):
      "the key device failed (\(reason)): check it, and try again"
    case .node(.unreachable(let url, let reason)) where isTooLargeForProxy:
      "at \(url), \(reason): raise that proxy's limit on the size of a request"
    case .node(.unreachable(let url, let reason)) where isOfProxy:
      "at \(url), \(reason): check the address, and that proxy's rules"
    case .node(.unreachable(let url, let reason)):
      "no node answers at \(url) (\(reason)): start it, or name another with --node"
    case .node(.timedOut(let url)):
      "the node at \(url) did not answer in time: see 'yilian network status --why'"
    case .node(.refused(let report)):
      report.value.isEmpty
        ? "\(report.code): \(report.field): \(report.remedy)"
        : "\(report.code): \(report.field) is '\(report.value)': \(report.remedy)"
    case .node(.protocolViolation(let reason)):
      "the node does not speak this protocol (\(reason)): is it a Yilian node of this version?"
    case .notProven(let fault):
      "the node's answer is NOT PROVEN: \(fault). Do not use it; ask another node"
    case .outdated(let height, let ageMs, let maxAgeMs):
      "the newest header that the node proves, \(height), is \(ageMs / 1_000) s old; --max-age "
        + "allows \(maxAgeMs / 1_000) s: the node hides newer ones, the chain has stopped ('yilian "
        + "network status --why'), or this machine's clock is wrong"
    case .sealing(let fault): "\(fault)"
    case .cryptography(let fault): "cryptography failed: \(fault)"
    case .refused(let code, let field, let value, let remedy):
      "\(code): \(field) is '\(value)': \(remedy)"
    }
  }
}
