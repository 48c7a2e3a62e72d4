public import LedgerModel
public import LedgerStore
public import Listening
public import NetworkLayout
public import NodeCore
internal import Storage

/// Why a node does not start, or stops.
public enum NodeFault: Error, Sendable {
  case layout(LayoutFault)
  /// The system lets this process open too few files.
  case files(OpenFilesFault)
  case genesis(ModelFault)
  case ledger(LedgerFault)
  /// The archive that has content of this node is not in its folder.
  case archive(folder: String)
  /// The key file cannot be opened.
  case key(path: String, reason: String)
  /// The client API cannot be served as configured.
  case api(String)
  /// Links to other nodes cannot be served as configured.
  case links(String)
  /// The operators' listener cannot be served as configured.
  case operators(String)
  /// The machine cannot go on.
  case core(NodeCoreFault)
  /// More validators lied, or forgot votes, than the chain bears.
  case forked(String)
  case stopped(String)
}

extension NodeFault: CustomStringConvertible {
  public var description: String {
    switch self {
    case .layout(let fault): "\(fault)"
    case .files(let fault): "\(fault)"
    case .genesis(let fault): "the genesis document is not usable: \(fault)"
    case .ledger(let fault): "\(fault)" + (fault.isDamage ? ". \(Self.replaceData)" : "")
    case .archive(let folder):
      "the content of old blocks is in an archive, and \(folder) holds none: mount its disk, or "
        + "take 'archive' out of node.json, and the node starts without that content"
    case .key(let path, let reason): "cannot open the key file \(path): \(reason)"
    case .api(let reason): "the client API cannot be served: \(reason)"
    case .links(let reason): "links to other nodes cannot be served: \(reason)"
    case .operators(let reason): "the monitoring port cannot be served: \(reason)"
    case .core(let fault): Self.words(fault)
    case .forked(let reason), .stopped(let reason): reason
    }
  }
}

extension NodeFault {
  /// What to do where peers cannot give back what is damaged.
  static let replaceData: String =
    "move the data directory away and start the node without one: it fetches everything from the "
    + "other nodes, and votes again once that contradicts nothing. Do not put an older copy back. "
    + "If there is no other node, keep the directory: only its newest copy can replace it"
}

extension LedgerFault {
  /// Whether what is stored is wrong, rather than the device or the question.
  fileprivate var isDamage: Bool {
    switch self {
    case .inconsistent, .missing, .malformed: true
    case .storage(let fault): if case .corrupt(reason: _) = fault { true } else { false }
    case .otherChain, .otherFormat, .unknownFormat, .notNext, .notAvailable, .notHeld, .noArchive:
      false
    }
  }
}
