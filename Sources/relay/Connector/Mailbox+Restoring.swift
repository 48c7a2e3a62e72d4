internal import Clocks
internal import Cryptography
internal import ForeignChains
internal import Foundation
internal import GatewayKit
internal import Storage
internal import Wire

// No cursor or number comes to name another document after the store was restored or lost.

extension Mailbox {
  /// 1 January 2026. Seconds since then fit the 32 bits in which a system may keep a number.
  private static let epochSeconds: UInt64 = 1_767_225_600

  /// A number, and the start of its document's hash: a restored mailbox gives the number again.
  static func cursor(_ number: UInt64, _ document: [UInt8]) -> GatewayCursor? {
    GatewayCursor(Array("\(number) \(sha256(document).prefix(8).hex)".utf8))
  }

  /// The number after which the router reads on. If its cursor does not prove that, as a bare
  /// number cannot, it reads again from the oldest document without an outcome.
  func lastRead(by cursor: GatewayCursor?) throws -> UInt64 {
    guard let cursor else { return 0 }
    let text = String(decoding: cursor.bytes, as: UTF8.self)
    guard let named = text.wholeMatch(of: /([0-9]+)(?: [0-9a-f]{16})?/).flatMap({ UInt64($0.1) })
    else { throw GatewayFault.refused(.unknownCursor) }
    if let document = try store.get(Self.table, key(.outgoingDocument, named)),
      Self.cursor(named, document) == cursor
    {
      return named
    }
    var last = try count(.outgoing)
    var open = try last - count(.settled)
    while open > 0, let bytes = try store.get(Self.table, key(.outgoingDocument, last)) {
      let name = try GatewayDocument(encoded: bytes).id.key
      if try entry(at: key(.outgoing, name))?.outcome.status == .pending { open -= 1 }
      last -= 1
    }
    return min(last, named)
  }

  /// The number of a new document for the system. If packets before it are missing, a mailbox that
  /// was lost may have given them the next numbers. Then it leaps by the clock.
  func number(for id: DocumentID) throws -> UInt64 {
    var next: UInt64 = 1
    try store.scan(Self.table, in: KeyRange(prefix: [Kind.incomingID.rawValue]), reversed: true) {
      key, _ in
      next = Self.number(key.dropFirst()) + 1
      return false
    }
    guard let (_, channel, digits) = "\(id)".wholeMatch(of: /(.+):([0-9]{1,15})/)?.output,
      let sequence = UInt64(digits), sequence > 1,
      try entry(at: key(.incoming, "\(channel):\(sequence - 1)")) == nil
    else { return next }
    let seconds = clock.nowMs() / 1_000
    return max(next, seconds - min(seconds, Self.epochSeconds) + sequence)
  }
}
