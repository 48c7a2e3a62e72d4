internal import LedgerModel
internal import Wire

/// A part of an invoice's use that the status of an external system may leave out. A zero has no
/// bytes, so the packet's policy names the parts that its rule maps.
///
/// - Source: docs/spec/38-foreign-chains.md, "Documents".
package enum MappedUse: String, CaseIterable, Sendable {
  case posted, locked, red

  private static let start: String = "maps"

  package static func policy(of parts: [MappedUse]) -> String {
    ([start] + parts.map(\.rawValue)).joined(separator: "/")
  }

  package static func parts(in policy: String) -> Set<MappedUse> {
    let words = policy.split(separator: "/").map(String.init)
    return words.first == start ? Set(words.compactMap(MappedUse.init)) : []
  }
}

extension InvoiceState {
  /// The copy follows a packet of its origin. Only a chain's contract tells the whole use.
  mutating func follow(_ told: InvoiceUse, in packet: RelayPacket, _ scope: CallScope) {
    guard scope.has(.groundConditions), scope.leadsToPlace(packet.channel)
    else { return follow(told) }
    follow(told, mapping: MappedUse.parts(in: packet.policy))
  }

  /// Whether rules before version 3 would end the reversal by a status that does not say so.
  package func losesReversal(by told: InvoiceUse, policy: String) -> Bool {
    var (whole, mapped) = (self, self)
    whole.follow(told)
    mapped.follow(told, mapping: MappedUse.parts(in: policy))
    return mapped.status == .reversed && whole.status == .recorded
  }

  private mutating func follow(_ told: InvoiceUse, mapping parts: Set<MappedUse>) {
    guard told.events >= use.events else { return }
    var next = told
    next.annulled = told.annulled || use.annulled
    if told.postedFen == 0, !parts.contains(.posted) { next.postedFen = use.postedFen }
    if told.lockedUntilMs == 0, !parts.contains(.locked) { next.lockedUntilMs = use.lockedUntilMs }
    if told.redNumber.isEmpty, !parts.contains(.red) {
      (next.redCode, next.redNumber) = (use.redCode, use.redNumber)
    }
    // A status annuls only the red invoice that an earlier status has named.
    let isNamed = (use.redCode, use.redNumber) == (relatedCode, relatedNumber)
    if status == .reversed, told.redNumber.isEmpty, !isNamed, !next.annulled {
      use = next
    } else {
      follow(next)
    }
  }
}

extension CallScope {
  /// Whether the other end of the call's channel is an external system.
  func leadsToPlace(_ channel: String) -> Bool {
    declared(Channel.asset(channel)).decoded(as: WireChannelRecord.self)?.leadsToPlace == true
  }
}

extension InvoiceState: Deposited {
  /// Routers see the packets of a foreign chain's invoice anyway.
  func isShown(to gateway: Member) -> Bool {
    hasEvidence
      && (gateway.roles.contains(RelayContract.router) || head.contents.first?.sealer == gateway.id)
  }
}
