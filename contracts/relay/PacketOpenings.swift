public import LedgerModel
package import Wire

// R19. A packet's content is opened after that is on the ledger. The packet's own value stays as it
// is, because chains of every version read it.

extension RelayContract {
  /// The asset whose trail says who opened a packet's content, and why.
  public static func openings(_ channel: String, _ sequence: UInt64, sent: Bool) -> AssetID {
    AssetID(
      namespace: sent ? "relay.sent.use" : "relay.received.use", key: "\(channel):\(sequence)")
  }

  /// They are shown to the members that opened the packet.
  static let openingKinds: [AssetKind] = [true, false].map { sent in
    var kind = AssetKind.restricted(openings("", 0, sent: sent).namespace) { question in
      let openings = question.value.flatMap {
        try? RelayOpenings(strict: $0, limit: Limits.valueBytes)
      }
      return openings?.newest.contains { $0.member == question.asker.id } ?? false
    }
    kind.since = 2
    return kind
  }

  /// No content of the packet is handed out to the caller.
  package static let cannotOpen: Refusal.Code = Refusal.Code(
    "relay.cannot_open",
    "name a packet that brought a document for this member, or an unsettled one that it carries")
}

extension RelaySentPacket {
  /// The content, unless the member's right has ended. A carrier's ends when the packet is settled.
  /// A gateway member stands for the recipient, and gives the same documents again at any time.
  package func sealed(for member: String, under terms: WireChannelRecord?) -> RelaySealed? {
    let isGateway = terms.map { $0.leadsToPlace && $0.gateway == member } ?? false
    return state == .sent || isGateway ? sealed : nil
  }
}

extension RelayOpenings {
  /// How long an opening is valid, in milliseconds.
  private static let validMs: UInt64 = 24 * 3_600_000

  /// Whether the member declared within the last day that it opens the content.
  package func opens(for member: String, atMs time: UInt64) -> Bool {
    newest.contains {
      $0.member == member && time - min(time, $0.timeMs) < Self.validMs
    }
  }
}
