internal import BuiltinContracts
package import LedgerClient
internal import LedgerModel
internal import LightVerifier
internal import SwiftProtobuf
internal import Wire

/// A record that is stored with the evidence of other records, and who has had its key.
package struct ExposedRecord: Encodable, Sendable {
  package let record: String
  /// The foreign chain's block, and the transaction's index in it.
  package let transaction: String
  /// The number of other records in that transaction.
  package let others: Int
  /// Members besides the owner who have ever been given the key.
  package let couldRead: [String]
  /// Members besides the owner who have opened it, or sent it on.
  package let didRead: [String]
  /// Whether its key still opens that evidence.
  package let isCurrent: Bool
}

/// The position of a transaction on a foreign chain.
private struct TransactionPosition: Hashable, Comparable {
  /// The block's number, and then the transaction's index in the block.
  private let numbers: [UInt64]

  /// - Parameter key: It begins with the round of collecting, the block and the transaction.
  init(ofDeposit key: String) {
    numbers = key.split(separator: ":").dropFirst().prefix(2).compactMap { UInt64($0) }
  }

  var name: String { numbers.map { "\($0)" }.joined(separator: ":") }

  static func < (left: Self, right: Self) -> Bool {
    left.numbers.lexicographicallyPrecedes(right.numbers)
  }
}

extension RemoteLedger {
  private static let depositsAtOnce: UInt64 = 1_024

  /// The records of a foreign chain that came several in one transaction, with its whole evidence.
  package func disclosures(on channel: String) async throws -> [ExposedRecord] {
    let state = try await message(RelayChannelState.self, of: RelayContract.channel(channel))
      .message
    var transactions: [TransactionPosition: [RelayPacket]] = [:]
    for part in (1..<(state?.received ?? 0) + 1).parts(of: Self.depositsAtOnce) {
      for deposit in try await depositsWithWholeEvidence(on: channel, among: part) {
        transactions[TransactionPosition(ofDeposit: deposit.key), default: []].append(
          deposit.packet)
      }
    }
    var exposed: [ExposedRecord] = []
    for (position, packets) in transactions.sorted(by: { $0.key < $1.key }) where packets.count > 1
    {
      exposed += try await each(of: packets) { ledger, packet in
        try await ledger.disclosure(by: packet, in: position.name, others: packets.count - 1)
      }.compactMap(\.self)
    }
    return exposed
  }

  private func disclosure(by packet: RelayPacket, in transaction: String, others: Int) async throws
    -> ExposedRecord?
  {
    guard let asset = RelayContract.record(broughtBy: packet),
      let trail = try await trail(of: asset).fact, let head = Records.head(of: trail.current.value)
    else { return nil }
    let granted = trail.events.filter { $0.operation == "addReader" }
      .compactMap { try? RecordAddReader(serializedBytes: $0.details).member }
    let opened = trail.events.filter { $0.operation == "use" && $0.actor != head.owner }.map(
      \.actor)
    let senders = trail.events.filter { $0.operation == "send" }.map(\.actor)
    return ExposedRecord(
      record: "\(asset)", transaction: transaction, others: others,
      couldRead: Set(granted + opened).sorted(), didRead: Set(opened + senders).sorted(),
      isCurrent: head.packet?.sequence == packet.sequence)
  }
}
