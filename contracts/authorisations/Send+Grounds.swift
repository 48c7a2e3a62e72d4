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
