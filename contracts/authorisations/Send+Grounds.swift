internal import LedgerModel
internal import Wire

// R33. Under the safeguard `grounds`, owning a record is no ground for sending it.

extension Method {
  /// `relay.send`, which takes one use of the consent that a packet's policy names, and tells an
  /// invoice's status only where the invoice may go.
  var withGrounds: Method {
    amended(
      in: 2, RelaySend.self,
      touches: { call in
        let packet = call.packet
        return (packet.consent.map { [AuthorisationContract.asset($0.name), $0.record] } ?? [])
          + [StatusMessage.share(before: packet)].compactMap(\.self)
      },
      derives: { call, state in
        // A custodian consents for what its own members own.
        let value = call.packet.consent.flatMap { state($0.record)?.value }
        return value.flatMap(Records.head).map { [Member.asset($0.owner)] } ?? []
      },
      perform: { (call, scope, former) throws(Refusal) in
        try former(&scope)
        guard scope.has(.grounds) else { return }
        let packet = call.packet
        if let (name, record) = packet.consent {
          let reason = AuthorisationReason(packet.purpose, by: packet.channel)
          try scope.release(record, under: name, because: reason)
        } else {
          try StatusMessage.checkGround(of: packet, scope)
        }
      })
  }
}

extension RelayPacket {
  /// The consent that the policy names as `authorisation/NUMBER`, and the record that it must
  /// cover; `nil` for another policy, and for a packet that is about no record.
  var consent: (name: String, record: AssetID)? {
    guard let named = AssetID(named: policy), named.namespace == AuthorisationContract.name,
      let record = RelayContract.messageType(messageType)?.delivery(self),
      BuiltinContracts.assets(in: record.namespace)?.value is any Recorded.Type
    else { return nil }
    return (named.key, record)
  }
}

extension CallScope {
  /// Refuses an owner's packet that has no ground and names no consent.
  func checkOwnersGround(of packet: RelayPacket, kind: String, region: String) throws(Refusal) {
    guard has(.grounds), packet.consent == nil else { return }
    try checkGround(of: packet, kind: kind, region: region)
  }
}
