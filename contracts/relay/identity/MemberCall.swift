internal import Cryptography
internal import LedgerModel
internal import Wire

// C05: members act on other chains with the identity that they have.

extension RelayContract {
  static let identityTypes: [any MessageType.Type] = [
    RevokeIdentityMessage.self, MemberCallMessage.self,
  ]
}

/// `member.call`: the sender calls a method of the destination as the member that it is there, the
/// packet's recipient. The trail of the sender's identity there keeps every call.
enum MemberCallMessage: PlainMessage {
  static let name = "member.call"

  static func businessKey(_ packet: RelayPacket, _ call: RelayMemberCall) -> String {
    packet.key(call.id)
  }

  static func delivery(_ packet: RelayPacket) -> AssetID {
    RelayContract.identity(packet.sourceChain.octets, packet.sender)
  }

  static func besides(_ packet: RelayPacket, _ direction: Direction) -> [AssetID] {
    guard direction == .received, let call = body(of: packet) else { return [] }
    return call.touches(upTo: 2)
  }

  static func check(_ call: RelayMemberCall) throws(Refusal) {
    try call.id.checkElement("id")
    for (field, name) in [("contract", call.contract), ("method", call.method)] {
      guard name.isRelayWord(within: Limits.nameBytes) else {
        throw Refusal(RelayContract.malformed, field: "packet.body.\(field)", value: name)
      }
    }
  }

  /// So that the destination learns whose key the source has for the sender.
  static func checkSent(
    _ packet: RelayPacket, _ call: RelayMemberCall, _ scope: CallScope
  ) throws(Refusal) {
    guard call.key.octets == scope.caller.signingKey else {
      throw Refusal(
        RelayContract.malformed, field: "packet.body.key",
        value: call.key.octets.prefix(80).hex)
    }
  }

  static func received(
    _ packet: RelayPacket, _ sealed: RelaySealed, _ call: RelayMemberCall,
    _ before: RelayIdentity?, _ scope: inout CallScope
  ) throws(Refusal) -> RelayIdentity {
    guard call.isCallable, let method = scope.method(call.method, of: call.contract) else {
      throw Refusal(RelayContract.notCallable, field: "packet.body.method", value: call.name)
    }
    let member = try scope.member(packet.recipient, field: "packet.recipient")
    guard let identity = before,
      let statement = identity.statement(inForceAtMs: packet.sentMs, arrivedAtMs: scope.timeMs),
      statement.localMember == member.id, statement.localKey.octets == member.signingKey,
      statement.remoteKey == call.key
    else {
      throw Refusal(RelayContract.senderUnknown, field: "packet.sender", value: packet.sender)
    }
    guard statement.scope.contains(call.name) else {
      throw Refusal(RelayContract.outOfScope, field: "packet.body.method", value: call.name)
    }
    try member.checkStanding(atMs: scope.timeMs, roster: scope.standing.roster)
    let prepared = try method.prepare(call.arguments.octets)
    try method.permit(member, of: call.contract, scope.standing.permissions)
    try scope.perform(prepared, as: member)
    return identity
  }

  static func answer(_ delivery: RelayIdentity) -> [UInt8] { [] }
}

/// `identity.revoke`: the sender ends, from the time of sending on, that it is recognised at the
/// destination by what it has signed up to a version.
enum RevokeIdentityMessage: PlainMessage {
  static let name = "identity.revoke"

  static func businessKey(_ packet: RelayPacket, _ revoke: RelayRevokeIdentity) -> String {
    packet.key(packet.sender, "\(revoke.version)")
  }

  static func delivery(_ packet: RelayPacket) -> AssetID { MemberCallMessage.delivery(packet) }

  static func besides(_ packet: RelayPacket, _ direction: Direction) -> [AssetID] { [] }

  static func check(_ revoke: RelayRevokeIdentity) throws(Refusal) {
    guard revoke.version > 0 else {
      throw Refusal(RelayContract.malformed, field: "packet.body.version", value: "0")
    }
  }

  static func checkSent(
    _ packet: RelayPacket, _ revoke: RelayRevokeIdentity, _ scope: CallScope
  ) throws(Refusal) {}

  static func received(
    _ packet: RelayPacket, _ sealed: RelaySealed, _ revoke: RelayRevokeIdentity,
    _ before: RelayIdentity?, _ scope: inout CallScope
  ) throws(Refusal) -> RelayIdentity {
    var identity = before ?? RelayIdentity()
    guard revoke.version >= identity.version else {
      throw Refusal(
        RelayContract.olderVersion, field: "packet.body.version", value: "\(identity.version)")
    }
    guard identity.allows(revoke.version) else {
      throw Refusal(
        RelayContract.versionTooFar, field: "packet.body.version", value: "\(identity.version)")
    }
    // What was signed and not yet submitted does not count any more either.
    identity.version = revoke.version
    identity.revoke(fromMs: packet.sentMs)
    return identity
  }

  static func answer(_ delivery: RelayIdentity) -> [UInt8] { [] }
}

extension RelayPacket {
  /// The further assets that the method of a `member.call` touches under version 3 of the rules.
  var laterTouches: [AssetID] {
    guard messageType == MemberCallMessage.name, let call = MemberCallMessage.body(of: self) else {
      return []
    }
    return Array(call.touches(upTo: 3).dropFirst(call.touches(upTo: 2).count))
  }
}

extension RelayMemberCall {
  /// What a statement's scope calls the method.
  fileprivate var name: String { "\(contract).\(method)" }

  /// Whether the method can be called from another chain.
  fileprivate var isCallable: Bool { RelayContract.callable.contains(name) }

  /// The method's assets under the versions up to one: which holds is known when the call's
  /// turn comes.
  fileprivate func touches(upTo version: UInt64) -> [AssetID] {
    guard isCallable else { return [] }
    // Their number counts against a block's budget, so a later version repeats none.
    let forms = BuiltinContracts.rules.methods(method, of: contract)
    return forms.filter { $0.rules <= version }.reduce([]) { known, method in
      let own = (try? method.prepare(arguments.octets))?.touches ?? []
      return known + own.filter { !known.contains($0) }
    }
  }
}
