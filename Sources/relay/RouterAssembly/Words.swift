internal import LedgerClient

/// What failed on the own chain, to a router's operators: they name its nodes in `router.json`.
func wordsForOperators(_ error: any Error) -> String {
  guard let fault = error as? LedgerClientFault,
    case .node(.unreachable(let url, let reason)) = fault,
    url != ClientFault.keyDevice, !fault.isOfProxy
  else {
    return "\(error)"
  }
  return "no node answers at \(url) (\(reason)): start it, or name another in router.json"
}
