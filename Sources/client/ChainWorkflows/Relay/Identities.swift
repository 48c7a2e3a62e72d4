package import BuiltinContracts
internal import Clocks
internal import Cryptography
package import LedgerClient
internal import LedgerModel
internal import SwiftProtobuf
package import Wire
internal import Wording

// A member of one chain acts on another as the member that it is recognised as there.
extension Session {
  /// Signs that the member who acts is this member of the other chain.
  /// - Returns: The statement, and the message that the other member completes.
  package func state(
    being member: String, on other: RemoteLedger, scope: [String], days: UInt64
  ) async throws -> (statement: RelayIdentityStatement, message: RelayRecognise) {
    let caller = try await self.member()
    let chain = ledger.genesis.lineageID.bytes
    let lastVersion = try await other.identity(of: caller.id, from: chain).identity?.version ?? 0
    guard lastVersion < .max else {
      throw Objection(
        "\(caller.id) has revoked all versions there: use another member of this chain")
    }
    var statement = RelayIdentityStatement()
    statement.version = lastVersion + 1
    statement.remoteChain = chain.data
    statement.remoteMember = caller.id
    statement.remoteKey = caller.signingKey.data
    statement.localChain = other.genesis.lineageID.bytes.data
    statement.localMember = member
    statement.localKey = try await other.member(member).signingKey.data
    statement.scope = scope
    statement.validFromMs = clock.nowMs()
    statement.validUntilMs = statement.validFromMs + days * ChainTrust.dayMs
    var message = RelayRecognise()
    message.statement = statement.encoded.data
    message.remoteSignature = try ledger.sign(statement: statement.encoded, by: identity).data
    return (statement, message)
  }

  /// Accepts a statement that a member of the other chain signed.
  /// - Parameter router: Brings the other chain's newest header; without it, one that runs is
  ///   waited for.
  package func recognise(
    _ message: RelayRecognise, of member: String, on other: RemoteLedger, router: Identity?,
    waitSeconds: UInt64
  ) async throws -> Plan {
    let (header, proof) = try await HeaderEvidence(ledger: ledger, other: other, clock: clock)
      .registration(of: member, router: router, seconds: waitSeconds)
    return try RelayMethods.recognise {
      $0 = message
      $0.localSignature = try ledger.sign(statement: message.statement.octets, by: identity).data
      $0.header = header
      $0.proof = proof
    }
  }

  /// Ends this chain's recognition of a member of the channel's other chain.
  package func revokeRecognition(of member: String, _ terms: WireChannelRecord) -> Plan {
    RelayMethods.revoke {
      $0.remoteChain = terms.remoteChain
      $0.remoteMember = member
    }
  }

  /// Ends the other chain's recognition of the member who acts.
  package func revokeStatements(upTo version: UInt32, over crossing: Crossing) async throws -> Plan
  {
    try await packet(
      "identity.revoke", RelayRevokeIdentity.with { $0.version = version }, over: crossing)
  }

  /// Calls a method of the other chain, as the member that the caller is recognised as there.
  /// - Parameter method: As `CONTRACT.METHOD`.
  package func callAbroad(
    _ method: String, json: String, id: String, over crossing: Crossing
  ) async throws -> Plan {
    let parts = method.split(separator: ".", maxSplits: 1).map(String.init)
    guard RelayContract.callable.contains(method), parts.count == 2,
      let type = BuiltinContracts.all.first(where: { $0.name == parts[0] })?.method(parts[1])?
        .arguments
    else {
      throw Objection.usage(
        "'\(method)' cannot be called: use \(RelayContract.callable.joined(separator: ", "))")
    }
    var call = RelayMemberCall()
    do { call.arguments = try type.init(jsonString: json).encoded.data } catch {
      throw Objection.usage(
        "the arguments of \(method) cannot be read: \(type.fault(ofJSON: Array(json.utf8)))")
    }
    call.id = id
    call.contract = parts[0]
    call.method = parts[1]
    call.key = try await member().signingKey.data
    return try await packet("member.call", call, over: crossing)
  }
}
