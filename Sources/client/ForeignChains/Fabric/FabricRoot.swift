internal import Cryptography
internal import Foundation
internal import Wire

/// The trust root of a Fabric channel.
package struct FabricRoot: Codable, Hashable, Sendable {
  package struct Organisation: Codable, Hashable, Sendable {
    /// Its MSP id.
    package var id: String
    /// Certificates in DER and base64.
    package var roots: [String]
    package var intermediates: [String]?
    /// The organisational unit of its peers' certificates, if that is not `peer`.
    package var peerUnit: String?
    /// Serial numbers of certificates that count no longer.
    package var revoked: [String]?
  }

  package var channel: String
  package var chaincode: String
  package var organisations: [Organisation]
  package var policy: String

  /// Evidence waits in an outbox while this chain is away, and clocks differ.
  private static let ageSeconds: ClosedRange<Int> = -600...7 * 86_400
  private static let endorsersMax: Int = 64

  var name: String { "Fabric \(channel)/\(chaincode)" }

  package var endorsementPolicy: EndorsementPolicy {
    get throws(ForeignFault) { try EndorsementPolicy(policy, of: organisations.map(\.id)) }
  }

  func check() throws(ForeignFault) {
    try require(!channel.isEmpty && !chaincode.isEmpty, "channel or chaincode is empty")
    try require(
      1...Self.endorsersMax ~= organisations.count,
      "organisations has \(organisations.count) entries, not 1 to \(Self.endorsersMax)")
    var seen: Set<String> = []
    for member in organisations {
      try require(seen.insert(member.id).inserted, "organisations has \(member.id) twice")
      let roots = try member.roots.certificates("roots of \(member.id)")
      try require(
        !roots.isEmpty && roots.allSatisfy(\.isAuthority),
        "roots of \(member.id) must be certificates of authorities, from its msp/cacerts")
      // Else one peer could endorse in the name of two.
      try require(
        member.roots.allSatisfy { seen.insert($0).inserted },
        "a root of \(member.id) is named twice")
      _ = try member.intermediates?.certificates("intermediates of \(member.id)")
    }
    _ = try endorsementPolicy
  }

  /// Checks that the policy's peers endorsed a call of the chaincode.
  /// - Parameter time: Seconds since 1970 at which their certificates must be valid.
  /// - Returns: Each peer with its organisation.
  package func endorsers(of transaction: FabricTransaction, at time: Int) throws(ForeignFault)
    -> [String]
  {
    let (header, action) = (transaction.header, transaction.response.action)
    guard header.type == FabricTransaction.callType, header.channel == channel,
      header.target.chaincode.name == chaincode, action.chaincode.name == chaincode
    else {
      throw ForeignFault(.otherCall, "it is a call of \(header.channel)/\(action.chaincode.name)")
    }
    guard transaction.answersProposal else {
      throw ForeignFault(.altered, "the endorsers answered another proposal")
    }
    let endorsed = transaction.action.endorsed
    guard endorsed.endorsements.count <= Self.endorsersMax else {
      throw ForeignFault(.malformed, "it has \(endorsed.endorsements.count) endorsements")
    }
    var (members, names) = ([String](), [String]())
    for endorsement in endorsed.endorsements {
      let (member, certificate) = try peer(endorsement.endorser.octets, at: time)
      let name = "\(certificate.name) (\(member))"
      let signed = endorsed.response.octets + endorsement.endorser.octets
      guard certificate.isSignature(endorsement.signature.octets, of: signed) else {
        throw ForeignFault(.altered, "\(name) did not sign this answer")
      }
      members.append(member)
      names.append(name)
    }
    guard try endorsementPolicy.isSatisfied(by: members) else {
      let who = names.isEmpty ? "nobody" : names.joined(separator: ", ")
      throw ForeignFault(
        Set(members).count < members.count ? .countedTwice : .tooFewSigners,
        "endorsed by \(who), and the policy is \(policy)")
    }
    guard 200..<400 ~= action.response.status else {
      throw ForeignFault(.notCommitted, "the chaincode answered \(action.response.status)")
    }
    return names
  }

  private func peer(_ endorser: [UInt8], at time: Int) throws(ForeignFault) -> (
    organisation: String, MemberCertificate
  ) {
    let identity = try FabricIdentity(foreign: endorser)
    guard let certificate = MemberCertificate(identity.certificate.octets) else {
      throw ForeignFault(.malformed, "an endorser of \(identity.organisation) has no certificate")
    }
    let name = "\(certificate.name) (\(identity.organisation))"
    guard let member = organisations.first(where: { $0.id == identity.organisation }) else {
      throw ForeignFault(.unknownSigner, "the trust root does not name the organisation of \(name)")
    }
    guard certificate.isValid(at: time) else {
      throw ForeignFault(.expired, "the certificate of \(name) is not valid at \(time)")
    }
    guard
      certificate.isIssued(
        by: try member.roots.certificates("roots"),
        through: try member.intermediates?.certificates("intermediates") ?? [], at: time),
      !(member.revoked ?? []).contains(where: certificate.hasSerialNumber)
    else {
      throw ForeignFault(.unknownSigner, "no valid root certifies \(name), or it is revoked")
    }
    let units = certificate.units
    guard units.contains(member.peerUnit ?? "peer"), !certificate.isAuthority,
      Set(units).isDisjoint(with: ["client", "admin", "orderer"])
    else { throw ForeignFault(.notPeer, "\(name) has the units \(units)") }
    return (member.id, certificate)
  }

  /// Checks an endorsed query. Unlike a transaction's event, its answer is the committed state.
  func events(in payload: [UInt8], by rules: [TrustRoot.Collected], at time: Int)
    throws(ForeignFault) -> [ProvenEvent]
  {
    let query = try FabricTransaction(payload: payload)
    let signers = try endorsers(of: query, at: time)
    let asked = Int(clamping: query.header.time.seconds)
    guard Self.ageSeconds ~= time - asked else {
      throw ForeignFault(.oldAnswer, "it was asked at \(asked), and deposited at \(time)")
    }
    let read = try query.newestRead(in: chaincode)
    let named = FabricHint.place(in: query.creator.nonce.octets)
    guard query.writes(in: chaincode).isEmpty,
      let written = read ?? (query.scans(in: chaincode).isEmpty ? nil : named)
    else {
      throw ForeignFault(.notCommitted, "the endorsed call writes, or reads no committed key")
    }
    let version = max(written, named ?? 0)
    let grade = ForeignGrade(chain: name, basis: .endorsed, signers: signers, block: written >> 32)
    let answer = query.answer
    return rules.filter { rule in
      let wanted = rule.query ?? []
      return wanted.count == query.arguments.count
        && zip(wanted, query.arguments).allSatisfy { !$0.isLiteral || $0.argument == $1 }
    }.map { ProvenEvent(rule: $0, fields: answer, version: version, time: asked, grade: grade) }
  }
}
