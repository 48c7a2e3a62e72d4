internal import Foundation
internal import LedgerModel
internal import Logging

/// One message of a log. Peers and clients choose parts of it, so that it never holds another line
/// or moves a cursor.
struct LogLine: Encodable {
  let time: String
  let level: String
  let program: String
  let module: String
  let message: String
  /// The message's metadata.
  let facts: [String: String]

  func text(_ format: LogFormat) -> String {
    switch format {
    case .text:
      let facts = facts.sorted { $0.key < $1.key }.map { " \($0.key)=\($0.value)" }.joined()
      return "\(time) \(level) \(program):\(facts) [\(module)] \(message)".plain
    case .json:
      let encoder = JSONEncoder()
      encoder.outputFormatting = [.sortedKeys, .withoutEscapingSlashes]
      // Texts are all that it has, and they can always be encoded.
      let bytes = (try? encoder.encode(self)) ?? Data()
      return String(decoding: bytes, as: UTF8.self).plainJSON
    }
  }
}

extension Logger.Level {
  /// The journal's priority of a line that begins with it (sd-daemon(3)).
  var priority: Int {
    switch self {
    case .trace, .debug: 7
    case .info: 6
    case .notice: 5
    case .warning: 4
    case .error: 3
    case .critical: 2
    }
  }
}
