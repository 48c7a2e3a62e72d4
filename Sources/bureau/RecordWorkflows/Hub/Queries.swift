package import BuiltinContracts
package import ChainWorkflows
internal import Cryptography
internal import LedgerClient
package import LedgerModel
internal import LightVerifier
internal import SwiftProtobuf
internal import Wire
package import Wording

/// A question to another chain for a record that it holds, by the record's name.
///
/// - Source: docs/spec/21-routers.md, "Queries".
package enum RecordQuery: String, CaseIterable, Sendable {
  case catalogue, policy, voucher

  /// The matter of the notice that answers a query.
  enum Verdict: String {
    case sent
    case notHeld = "not-held"
    case notReleased = "not-released"
  }

  static let purpose: String = "查询"
  fileprivate static let answerPrefix: String = "answer:"

  package var messageType: String { "\(rawValue).query" }

  package init?(messageType: String) {
    guard let query = Self.allCases.first(where: { $0.messageType == messageType }) else {
      return nil
    }
    self = query
  }

  /// The kind of record that answers it: a voucher is the content of its settlement.
  var kind: String { self == .voucher ? SettlementContract.name : PublicationContract.name }

  package func asset(_ name: String) -> AssetID {
    AssetID(namespace: RecordRoute.namespaces[kind] ?? kind, key: name)
  }

  /// The received query that a sent packet answers; `nil` if it is no answer.
  package static func answered(by packet: RelayPacket) -> AssetID? {
    guard packet.messageType == "notice", packet.businessKey.hasPrefix(answerPrefix),
      let sequence = UInt64(packet.businessKey.dropFirst(answerPrefix.count).prefix { $0 != ":" })
    else { return nil }
    return RelayContract.received(packet.channel, sequence)
  }
}

/// How far a query has come.
package enum QueryAnswer: Sendable {
  /// No query was sent, or the last one timed out.
  case notAsked
  case waiting
  /// The record's copy is here with its contents, or a voucher as a document.
  case arrived
  case refused(reason: Words)
}

extension RelayPacket {
  /// The business key of the notice that answers this query. No third chain can guess it.
  var answerKey: String {
    let mark = commitment.isEmpty ? channel : commitment.octets.prefix(16).hex
    return "\(RecordQuery.answerPrefix)\(sequence):\(mark)"
  }
}

extension Session {
  /// Asks the other chain of a channel for a record.
  /// - Parameter afterRefusal: Whether a query that was refused is repeated.
  /// - Returns: `nil` if the record is here, or was asked for already.
  package func ask(
    _ query: RecordQuery, for name: String, over crossing: Crossing, afterRefusal: Bool = false
  ) async throws -> Plan? {
    switch try await answer(to: query, for: name, over: crossing.channel) {
    case .notAsked: break
    case .refused: guard afterRefusal else { return nil }
    case .waiting, .arrived: return nil
    }
    return try await document(Array(name.utf8), query.messageType, key: name, over: crossing)
  }

  /// The outcome of the newest query for a record, as this chain proves it.
  package func answer(
    to query: RecordQuery, for name: String, over channel: String
  ) async throws -> QueryAnswer {
    let copy = try await ledger.record(query.asset(name)).record
    if let copy, copy.lackedContents.isEmpty { return .arrived }
    if query == .voucher, try await hasVoucher(name, from: channel) { return .arrived }
    guard let sent = try await newestQuery(query, for: name, over: channel) else {
      return .notAsked
    }
    guard sent.state != .compensated else {
      return sent.outcome.failure == .timedOut ? .notAsked : .refused(reason: sent.refusal)
    }
    let asset = AssetID(namespace: "notice.received", key: sent.packet.answerKey)
    guard let notice = try await ledger.message(RelayReceivedNotice.self, of: asset).message,
      notice.origin == sent.packet.destinationChain
    else { return .waiting }
    switch RecordQuery.Verdict(rawValue: notice.matter) {
    case .sent:
      // Packets keep their order, so the record has come before the notice.
      if try await ledger.record(query.asset(name)).record?.lackedContents.isEmpty == true {
        return .arrived
      }
      if query == .voucher, try await hasVoucher(name, from: channel) { return .arrived }
      return .refused(
        reason: "\(name) was sent, but its contents are not here: ask its owner to forward it")
    case .notReleased:
      return .refused(
        reason: "no sharing rule of channel \(channel) releases \(name): ask that chain's governors"
      )
    case .notHeld, nil:
      return .refused(
        reason: "the other chain of \(channel) has no \(name) that it may send: check the name")
    }
  }

  private func hasVoucher(_ name: String, from channel: String) async throws -> Bool {
    let asset = PassedDocument.voucher.asset(name)
    return try await ledger.message(RelayReceivedDocument.self, of: asset).message?.channel
      == channel
  }

  private func newestQuery(
    _ query: RecordQuery, for name: String, over channel: String
  ) async throws -> RelaySentPacket? {
    let terms = try await ledger.existingTerms(channel)
    var newest: RelaySentPacket?
    for version in 1...RelayContract.Limit.versionStep {
      var document = RelayDocument()
      document.key = name
      document.version = version
      var packet = RelayPacket(query.messageType, document)
      packet.sourceChain = terms.localChain
      packet.destinationChain = terms.remoteChain
      guard name.utf8.count <= RelayContract.Limit.documentKeyBytes,
        let key = RelayContract.businessKey(of: packet),
        let sent = try await lastPacket(of: query.messageType, key: key)
      else { break }
      newest = sent
    }
    return newest
  }
}
