package import Foundation

/// Why no successor was made. The old chain's folder is as it was.
package enum SuccessionFault: Error, CustomStringConvertible {
  /// The stored chain does not follow from its genesis document.
  case notProven(String)
  case running(URL)
  case refused(reason: String)

  package var description: String {
    switch self {
    case .notProven(let part):
      "the stopped chain is not proven: \(part). Read another node's data with --node"
    case .running(let home):
      "a program still runs in \(home.path): stop all nodes, routers and desks of the chain first"
    case .refused(let reason): reason
    }
  }
}
