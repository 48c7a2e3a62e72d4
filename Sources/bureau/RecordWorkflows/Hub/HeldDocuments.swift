package import BuiltinContracts
internal import ChainWorkflows
internal import Cryptography
internal import LedgerClient
package import LedgerModel
internal import SwiftProtobuf
internal import Wire
package import Wording

// A hub's router passes documents on. An addressed document that goes nowhere must not wait unseen.

extension RelayPacket {
  /// The kind of the packet's document and its asset at the destination, if a hub passes it on.
  package var passedDocument: (kind: PassedDocument, asset: AssetID)? {
    guard let kind = PassedDocument(messageType: messageType),
      let body = try? RelayDocument(strict: body.octets, limit: Limits.valueBytes)
    else { return nil }
    return (kind, kind.asset(body.key))
  }
}

extension Session {
  /// Why a document that is addressed beyond this hub is neither under way nor delivered.
  /// - Returns: `nil` if the document is under way, delivered, or for the hub itself.
  package func obstacle(ofPassing asset: AssetID) async throws -> Words? {
    let registers = try await ledger.registers().registers
    guard registers.isHub,
      let kind = PassedDocument.allCases.first(where: { $0.key(of: asset) != nil }),
      let key = kind.key(of: asset),
      let held = try await ledger.message(RelayReceivedDocument.self, of: asset).message,
      kind.isAddressed(held)
    else { return nil }
    // A paper in no chain's range has no finance bureau to tell.
    if kind == .feedback, held.regions.isEmpty,
      case let name = PassedDocument.invoice(ofFeedback: key),
      registers.reserver(ofPaper: name) == nil,
      try await !visible([InvoiceContract.paper(name)]).values.isEmpty
    {
      return nil
    }
    var refusal: Words?
    for chain in Set(registers.records.map(\.chain.octets)) where !chain.isEmpty {
      guard let sent = try await onward(held, key: key, kind, to: chain) else { continue }
      guard sent.state == .compensated else { return nil }
      refusal = sent.refusal
    }
    return refusal ?? """
      \(asset.key) is not passed on: give the channel to its chain a sharing rule \
      '\(kind.rawValue)', and name \(held.recipient) in the router's 'shares' for that channel
      """
  }

  /// The newest packet that passes this version of a document on to a chain.
  func onward(
    _ held: RelayReceivedDocument, key: String, _ kind: PassedDocument, to chain: [UInt8]
  ) async throws -> RelaySentPacket? {
    var body = RelayDocument()
    body.key = key
    body.version = held.version
    var packet = RelayPacket(kind.messageType, body)
    packet.sourceChain = ledger.genesis.lineageID.bytes.data
    packet.destinationChain = chain.data
    return try await lastPacket(
      of: kind.messageType, key: RelayContract.businessKey(of: packet) ?? "")
  }
}
