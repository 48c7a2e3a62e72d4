extension NodeCoreFault: CustomStringConvertible {
  public var description: String {
    switch self {
    case .ledger(let fault): "\(fault)"
    case .journal(let number, let fault):
      "record \(number) of the consensus journal cannot be read: \(fault)"
    case .state(let fault): "\(fault)"
    case .signing(let fault): "the node cannot sign: \(fault)"
    case .safetyBreach(let breach):
      "more validators are Byzantine than the chain tolerates: \(breach)"
    case .diverged(let height, let expected, let found):
      "the others executed height \(height) to another state: \(expected), here \(found)"
    }
  }
}
