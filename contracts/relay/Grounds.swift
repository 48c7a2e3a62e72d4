internal import LedgerModel
public import Wire

// R33. Contents leave a chain by their owner's will, or on a ground that a joint decision names.
extension WireGround {
  /// Whether records of this kind may be released to the member of the other chain.
  func isFor(_ member: String, kind: String) -> Bool {
    recipient.utf8.elementsEqual(member.utf8) && self.kind.utf8.elementsEqual(kind.utf8)
  }

  /// Whether a record of this region is meant.
  public func covers(region: String) -> Bool {
    (try? Region(code: self.region, field: "region"))?.contains(region) ?? false
  }
}

extension RelayPacket {
  /// The namespace by which a policy names a consent.
  private static let consentNamespace: String = "authorisation"

  /// The consent that the policy names as `authorisation/NUMBER`, and the record that it must
  /// cover; `nil` for another policy, and for a packet that is about no record.
  var consent: (name: String, record: AssetID)? {
    guard let named = AssetID(named: policy), named.namespace == Self.consentNamespace,
      let record = RelayContract.messageType(messageType)?.delivery(self),
      BuiltinContracts.assets(in: record.namespace)?.value is any Recorded.Type
    else { return nil }
    return (named.key, record)
  }
}

extension CallScope {
  /// Refuses unless the channel's terms release such records to the packet's recipient.
  func checkGround(of packet: RelayPacket, kind: String, region: String) throws(Refusal) {
    let isReleased = try terms(packet.channel).grounds.contains {
      $0.isFor(packet.recipient, kind: kind) && $0.covers(region: region)
    }
    guard isReleased else {
      throw Refusal(RelayContract.noGround, field: "packet.recipient", value: packet.recipient)
    }
  }

  /// Refuses an owner's packet that has no ground and names no consent.
  func checkOwnersGround(of packet: RelayPacket, kind: String, region: String) throws(Refusal) {
    guard has(.grounds), packet.consent == nil else { return }
    try checkGround(of: packet, kind: kind, region: region)
  }
}
