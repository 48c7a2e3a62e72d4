package import BuiltinContracts
package import ChainWorkflows
internal import LedgerClient
internal import LedgerModel
package import LightVerifier
internal import SwiftProtobuf
internal import Wire

/// A settlement as its invoice's chain knows it: by its number without the region code.
package struct SettledShare: Hashable, Sendable {
  package let number: String
  /// CODE:NUMBER; empty if the settlement has no invoice.
  package let invoice: String

  package init(number: String, invoice: String) {
    self.number = number
    self.invoice = invoice
  }

  /// The share that a settlement of this chain, or the state of an upload, is about.
  package init?(_ value: ProvenValue) {
    if value.asset.namespace == Self.uploads,
      let sent = try? SettlementUploadState(strict: value.value, limit: Limits.valueBytes)
    {
      self.init(number: sent.facts.id, invoice: sent.facts.invoice)
    } else if value.asset.namespace == Settlements.name,
      let settlement = try? SettlementState(strict: value.value, limit: Limits.valueBytes),
      !settlement.head.hasOrigin
    {
      self.init(number: value.asset.key.settlementNumber, invoice: settlement.partner)
    } else {
      return nil
    }
  }

  /// The namespace in which a chain keeps the state of its uploads.
  package static let uploads: String = "settlement.sent"
}

extension Session {
  private static let uploadType: String = "settlement.upload"
  private static let revocationType: String = "settlement.revoke"

  /// The uploads (S05) and revocations (S06) that the invoices' chain still needs. The fund's share
  /// is reserved there for as long as a settlement in force has a copy that came over the channel.
  package func uploadSteps(for shares: [SettledShare], over crossing: Crossing) async throws
    -> [(share: SettledShare, step: SyncStep)]
  {
    guard !shares.isEmpty, try await ledger.hasReservations() else { return [] }
    let maker = try await PacketMaker(self, over: crossing)
    let unit = try await member().organisation
    let sent = try await ledger.messages(
      SettlementUploadState.self,
      of: shares.map { try maker.state(ofUpload: $0.number, type: Self.uploadType) })
    let invoices = shares.map(\.invoice) + sent.compactMap { $0?.facts.invoice }
    let paid = try await paidShares(of: invoices, cameOver: crossing.channel, unit: unit)
    var steps: [(share: SettledShare, step: SyncStep)] = []
    var numbers: Set<String> = []
    for (share, sent) in zip(shares, sent) {
      let due = [share.invoice, sent?.facts.invoice ?? ""].compactMap { paid[$0] }
        .first { $0.upload.id == share.number && $0.needsUpload }
      var upload = due?.upload
      var type = Self.uploadType
      var isNumberUsed = false
      switch sent?.status {
      case nil, .undelivered: if due?.isUsable != true { continue }
      case .underWay, .revoking, .UNRECOGNIZED: continue
      case .revoked: isNumberUsed = true
      case .uploaded:
        guard let facts = sent?.facts, facts.unit == unit else { continue }
        if paid[facts.invoice]?.upload.id == facts.id {
          isNumberUsed = true
          if upload == facts { continue }
        } else {
          guard try await wasLinked(facts) else { continue }
          upload = facts
          type = Self.revocationType
        }
      }
      guard let upload, !isNumberUsed || due?.exceedsStated == true else { continue }
      let resolved = SettledShare(number: share.number, invoice: upload.invoice)
      guard !isNumberUsed else {
        steps.append((resolved, SyncStep(plan: nil, failure: upload.numberUsed)))
        continue
      }
      guard numbers.insert(share.number).inserted else { continue }
      var step = SyncStep(plan: try maker.plan(type, upload))
      if let sent, sent.facts == upload, sent.failure != .none {
        step.failure = try await maker.refusal(ofPacket: sent.sequence, over: sent.channel)
      }
      steps.append((resolved, step))
    }
    return steps
  }

  /// The upload of a settlement to a channel's other chain, as that chain has it.
  package func uploaded(settlement name: String, over crossing: Crossing) async throws
    -> SettlementUpload?
  {
    let asset = try await PacketMaker(self, over: crossing)
      .state(ofUpload: name.settlementNumber, type: Self.uploadType)
    let sent = try await ledger.message(SettlementUploadState.self, of: asset).message
    return sent?.status == .uploaded ? sent?.facts : nil
  }

  /// The fund's share of an invoice, as this chain would upload it.
  private struct PaidShare {
    let upload: SettlementUpload
    let isUsable: Bool
    /// Whether no reservation takes the upload's place.
    let needsUpload: Bool
    /// Whether the fund paid more than the invoice states, which its chain keeps free anyway.
    let exceedsStated: Bool
  }

  /// The fund's share of each invoice that has a settlement in force, by the invoice's name.
  private func paidShares(of names: [String], cameOver channel: String, unit: String) async throws
    -> [String: PaidShare]
  {
    let assets = Set(names).sorted().compactMap { AssetID(named: "\(InvoiceContract.name)/\($0)") }
    let invoices = try await ledger.messages(InvoiceState.self, of: assets).compactMap(\.self)
      .filter { $0.head.origin.channel == channel && !$0.link.settlement.isEmpty }
    let settlements = try await ledger.messages(
      SettlementState.self, of: invoices.map { Settlements.asset($0.link.settlement) })
    let reserves = try await ledger.reserves(over: channel)
    let terms = try await ledger.existingTerms(channel)
    var shares: [String: PaidShare] = [:]
    for case (let invoice, let settlement?) in zip(invoices, settlements) {
      var upload = SettlementUpload()
      upload.id = invoice.link.settlement.settlementNumber
      upload.unit = unit
      upload.code = invoice.facts.code
      upload.number = invoice.facts.number
      upload.amountFen = settlement.uploadedFen
      guard settlement.isInForce, settlement.partner == upload.invoice, upload.amountFen > 0
      else { continue }
      let isUnreserved = !reserves || settlement.pair.olderOrigin
      let isCarried = !settlement.pair.needsOrigin || terms.carriesUploads(for: invoice)
      shares[upload.invoice] = PaidShare(
        upload: upload, isUsable: invoice.status == .recorded,
        needsUpload: isUnreserved && !settlement.pair.waived && isCarried,
        exceedsStated: upload.amountFen > invoice.facts.settled.pooledFen)
    }
    return shares
  }

  /// Whether the upload's settlement was ever linked to its invoice. If not, a person made the
  /// upload, and its revocation is left to a person too.
  private func wasLinked(_ upload: SettlementUpload) async throws -> Bool {
    let invoice = InvoiceContract.asset(code: upload.code, number: upload.number)
    return try await ledger.trail(of: invoice).fact?.events.contains { event in
      let link = try? SettlementLink(strict: event.details, limit: Limits.valueBytes)
      return event.operation == "link" && link?.record.settlementNumber == upload.id
    } ?? false
  }
}

extension PacketMaker {
  fileprivate func state(ofUpload number: String, type: String) throws -> AssetID {
    let packet = try plan(type, SettlementUpload.with { $0.id = number }).packet
    return AssetID(namespace: SettledShare.uploads, key: packet?.businessKey ?? "")
  }
}

extension SettlementUpload {
  fileprivate var invoice: String { "\(code):\(number)" }

  fileprivate var numberUsed: LedgerClientFault {
    .refused(
      code: "sync.number_used", field: "settlement", value: id,
      remedy: "a settlement's number is uploaded once: ask finance to lock the invoice")
  }
}

extension String {
  /// A settlement's name without its region code.
  package var settlementNumber: String { String(drop { $0 != ":" }.dropFirst()) }
}
