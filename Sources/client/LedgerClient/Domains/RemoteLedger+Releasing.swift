package import BuiltinContracts
internal import Cryptography
internal import ForeignChains
internal import Foundation
internal import LedgerModel
package import LightVerifier
internal import Wire

// The key of a foreign chain's record opens its evidence, which may hold other records.
// docs/spec/38-foreign-chains.md, "Evidence of several records".

extension RemoteLedger {
  /// The heads of the member's records, once each key opens nothing but its own record. Every grant
  /// and every answer to a consent takes its keys from here.
  ///
  /// It may open a foreign chain's record, and then confirms an invoice or adopts another record.
  /// - Returns: In the place of an invoice that is stored with other records, its refusal.
  package func headsToRelease(of records: [ProvenValue], by identity: Identity)
    async throws(LedgerClientFault) -> [Result<RecordHead, LedgerClientFault>]
  {
    var heads: [Result<RecordHead, LedgerClientFault>] = []
    var copies: [(place: Int, packet: AssetID)] = []
    for (place, record) in records.enumerated() {
      let head = try recordHead(record)
      heads.append(.success(head))
      guard let (channel, sequence) = head.packet, head.owner == identity.member else { continue }
      if record.asset.namespace == InvoiceContract.name, try !invoiceState(record.value).hasEvidence
      {
        continue
      }
      copies.append((place, RelayContract.received(channel, sequence)))
    }
    let packets = try await messages(RelayReceivedPacket.self, of: copies.map(\.packet))
    for (copy, packet) in zip(copies, packets) {
      guard let packet, try await needsOpening(records[copy.place], packet, by: identity) else {
        continue
      }
      heads[copy.place] = try await makeReleasable(records[copy.place].asset, packet, by: identity)
    }
    return heads
  }

  private func needsOpening(
    _ record: ProvenValue, _ received: RelayReceivedPacket, by identity: Identity
  ) async throws(LedgerClientFault) -> Bool {
    guard received.hasDepositor else { return false }
    switch EvidenceForm(of: received.packet) {
    case .own: return false
    case .excerpt where record.asset.namespace == InvoiceContract.name:
      let organisation = try await member(identity.member).organisation
      return try invoiceState(record.value).needsVerifying(by: organisation)
    case .excerpt, .kept: return true
    case nil: return try await trustRoot(of: received).root.mayProveSeveral
    }
  }

  private func makeReleasable(
    _ asset: AssetID, _ received: RelayReceivedPacket, by identity: Identity
  ) async throws(LedgerClientFault) -> Result<RecordHead, LedgerClientFault> {
    let reason = AuthorisationReason("check evidence", by: identity.member)
    let use = try await open([asset], because: reason, by: identity)
    let timeMs = connection.askerMs ?? received.packet.sentMs
    let file = try await mainFile(of: asset, under: use, by: identity, timeMs: timeMs)
    let head = try recordHead(file.value)
    guard let proof = file.foreign, proof.holdsOthers || proof.isExcerpt else {
      return .success(head)
    }
    guard asset.namespace != InvoiceContract.name else {
      let fault = ForeignFault(.otherRecords, "invoice \(asset.key) is stored with other records")
      return proof.holdsOthers ? .failure(LedgerClientFault(fault, in: received)) : .success(head)
    }
    let adoption = try await prepareAdoption(
      of: asset, head, under: use, by: identity, timeMs: timeMs)
    try await submitOne(adoption, by: identity)
    guard let adopted = try await record(asset).record?.head, adopted.packet == nil else {
      let code = "record.newer_version"
      throw .refused(
        code: code, field: asset.namespace, value: asset.key,
        remedy: BuiltinContracts.code(code)?.remedy ?? "")
    }
    return .success(adopted)
  }
}
