internal import BuiltinContracts
package import ChainWorkflows
internal import LedgerClient
package import LedgerModel
internal import LightVerifier
internal import Wire
internal import Wording

// Tells another chain who may read an invoice.

extension Session {
  /// The packets that tell another chain who may read the member's invoice: each grant in force
  /// that it lacks, and the end of each ended grant that it has (S07).
  /// - Parameter grantee: Only this member's grants. With `nil`, all but those within the owner's
  ///   organisation: the invoice does not leave it, and the trail has them.
  package func grantSteps(for asset: AssetID, of grantee: String? = nil, over crossing: Crossing)
    async throws -> [SyncStep]
  {
    guard let trail = try await ledger.trail(of: asset).fact else { return [] }
    let invoice = try ledger.invoiceState(trail.current.value)
    guard invoice.head.owner == identity.member, !invoice.isAnnulled else { return [] }
    let maker = try await PacketMaker(self, over: crossing)
    var steps: [SyncStep] = []
    for event in trail.events where event.operation == "addReader" {
      guard let call = try? RecordAddReader(strict: event.details, limit: Limits.argumentBytes),
        grantee ?? call.member == call.member
      else { continue }
      var grant = InvoiceGrantee()
      grant.code = invoice.facts.code
      grant.number = invoice.facts.number
      grant.grantee = call.member
      grant.sinceMs = event.timeMs
      let isInForce = invoice.head.reader(call.member)?.sinceMs == event.timeMs
      if isInForce, grantee == nil, try await isColleague(call.member) { continue }
      var plan = try maker.plan("invoice.authorise", grant)
      var use = try await keyUse(of: plan)
      if !isInForce {
        guard use?.released == false else { continue }
        plan = try maker.plan("invoice.revoke", grant)
        use = try await keyUse(of: plan)
      }
      guard use?.released ?? true else { continue }
      var step = SyncStep(plan: plan)
      if let use {
        step.failure = try await maker.refusal(ofPacket: use.sequence, over: use.channel)
      }
      steps.append(step)
    }
    return steps
  }

  /// Tells another chain of a member's right to read an invoice, or of its end.
  /// - Returns: The packets; none if that chain was told before.
  package func tellGrants(of grantee: String, for asset: AssetID, over crossing: Crossing)
    async throws -> [PacketName]
  {
    var names: [PacketName] = []
    for step in try await grantSteps(for: asset, of: grantee, over: crossing) {
      guard let plan = step.plan else { continue }
      if let refusal = try await send([plan], over: crossing.channel).first ?? nil { throw refusal }
      guard let use = try await keyUse(of: plan) else { continue }
      names.append(PacketName(channel: use.channel, sequence: use.sequence))
    }
    return names
  }

  /// Refuses a channel that does not carry a type of message, before anything changes here.
  package func check(_ crossing: Crossing, carries type: String) async throws {
    guard let terms = try await ledger.terms(crossing.channel).terms else {
      throw LedgerClientFault.foreseen("relay.unknown_channel", "channel", crossing.channel)
    }
    guard terms.messageTypes.contains(type) else {
      throw Objection("channel \(crossing.channel) does not carry \(type): add it to its terms")
    }
    guard try await member().roles.contains(RelayContract.sender) else {
      throw Objection("\(identity.member) cannot send packets: it needs the role sender")
    }
  }

  private func isColleague(_ id: String) async throws -> Bool {
    try await ledger.member(id).organisation == member().organisation
  }

  private func keyUse(of plan: Plan) async throws -> RelayBusinessKeyUse? {
    guard let packet = plan.packet else { return nil }
    return try await ledger.sentPacket(of: packet.messageType, key: packet.businessKey)
  }
}
