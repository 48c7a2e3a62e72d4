internal import BuiltinContracts
internal import Cryptography
internal import GatewayKit
internal import LedgerClient
internal import LedgerModel
internal import LightVerifier
internal import Wire

/// The nodes of one chain, asked one at a time; after one that fails the next has its turn.
///
/// No submission is tried twice here: whoever carries documents does that.
final class ChainNodes: Sendable {
  private let ledger: RemoteLedger
  private let identity: Identity

  /// - Parameter ledgers: They share what they have seen, so that no answer is older than another.
  init(
    ledgers: [RemoteLedger], identity: Identity, nowMs: @escaping @Sendable () -> UInt64
  ) {
    let asker = Asker(nowMs: nowMs) { identity }
    ledger = RemoteLedger(joining: ledgers).asked(by: asker)
    self.identity = identity
  }

  var genesis: Genesis { ledger.genesis }
  var suite: any CryptoSuite { genesis.suite }
  var member: String { identity.member }

  /// Assets as they are now, under one header: of the first so many that fit an answer.
  func values(of assets: [AssetID]) async throws(GatewayFault) -> ProvenAnswers {
    try await ask { (ledger) async throws(LedgerClientFault) in
      try await ledger.values(of: assets)
    }
  }

  /// `nil` also if the member may not see it: a node does not say which of the two holds.
  func invoice(_ asset: AssetID) async throws(GatewayFault) -> InvoiceState? {
    try await ask { (ledger) async throws(LedgerClientFault) in
      do throws(LedgerClientFault) {
        return try await ledger.message(InvoiceState.self, of: asset).message
      } catch {
        guard case .node(.refused(let report)) = error, report.code == "query.not_permitted" else {
          throw error
        }
        return nil
      }
    }
  }

  func settings() async throws(GatewayFault) -> ChainSettings {
    try await ask { (ledger) async throws(LedgerClientFault) in try await ledger.settings() }
  }

  /// Contents of packets that were sent from here, by sequence.
  func contents(
    _ channel: String, _ sequences: [UInt64], timeMs: UInt64
  ) async throws(GatewayFault) -> [UInt64: [UInt8]] {
    guard !sequences.isEmpty else { return [:] }
    let contents = try await ask { [identity] (ledger) async throws(LedgerClientFault) in
      try await ledger.packetContents(
        channel: channel, received: false, sequences: sequences, by: identity, timeMs: timeMs)
    }
    return Dictionary(
      contents.map { ($0.sequence, $0.ciphertext) }, uniquingKeysWith: { first, _ in first })
  }

  /// Submits one call, once, and waits for its receipt.
  /// - Throws: `busy` only if the call had no effect.
  func submit(
    _ call: Transaction.Call, attachments: [[UInt8]]
  ) async throws(GatewayFault) -> Receipt {
    try await submit(all: [call], attachments: attachments)[0]
  }

  /// The same for calls that take effect together or not at all.
  func submit(
    all calls: [Transaction.Call], attachments: [[UInt8]]
  ) async throws(GatewayFault) -> [Receipt] {
    let identity = identity
    let (ledger, transaction) = try await ask { (ledger) async throws(LedgerClientFault) in
      let status = try await node { () async throws(ClientFault) in
        try await ledger.connection.status()
      }
      // The height is the node's word.
      let (last, overflow) = status.height.addingReportingOverflow(Self.validBlocks)
      let transaction = try ledger.sign(
        calls, attachments: attachments, allOrNothing: calls.count > 1,
        validUntil: overflow ? .max : last, by: identity)
      _ = try await node { () async throws(ClientFault) in
        try await ledger.connection.submitOnce(transaction)
      }
      return (ledger, transaction)
    }
    do throws(LedgerClientFault) {
      return try await ledger.receipts(of: transaction)
    } catch {
      moveOn()
      let fault = GatewayFault(error)
      guard case .busy = fault else { throw fault }
      throw .unreachable(reason: "the node is too busy to report the outcome of a call")
    }
  }

  private func node<Value>(
    _ body: () async throws(ClientFault) -> Value
  ) async throws(LedgerClientFault) -> Value {
    do { return try await body() } catch { throw .node(error) }
  }

  /// Blocks for which a transaction stays valid.
  private static let validBlocks: UInt64 = 10_000

  /// The next question goes to another node.
  func moveOn() { ledger.leave(ledger.connection) }

  func ask<Value: Sendable>(
    _ body: (RemoteLedger) async throws(LedgerClientFault) -> Value
  ) async throws(GatewayFault) -> Value {
    let node = ledger.connection
    do throws(LedgerClientFault) {
      return try await body(ledger)
    } catch {
      ledger.leave(node)
      throw GatewayFault(error)
    }
  }
}

extension GatewayFault {
  /// What a chain's client says, in the words of gateways.
  init(_ fault: LedgerClientFault) {
    self =
      switch fault {
      case .node(.unreachable(ClientFault.keyDevice, _)): .unreachable(reason: "\(fault)")
      case .node(.unreachable(let url, let reason)): .unreachable(reason: "\(url): \(reason)")
      case .node(.timedOut): .timedOut
      case .node(.protocolViolation(let reason)): .violation(reason: reason)
      case .node(.refused(let report)):
        switch report.status {
        case 429, 503: .busy(retryAfter: report.retryAfter.map { .seconds(max($0, 0)) })
        case 408, 500...: .unreachable(reason: "HTTP status \(report.status), \(report.code)")
        default: .refusal(report.code)
        }
      // A node that is behind gets on.
      case .notProven(.tooOld(let wanted, let proven)):
        .unreachable(reason: "the node is at height \(proven), not at \(wanted)")
      case .outdated: .unreachable(reason: "\(fault)")
      case .notProven, .sealing, .cryptography: .violation(reason: "\(fault)")
      case .refused(let code, _, _, _): .refusal(code)
      }
  }

  /// A20. A call that the chain or a node refuses. It is no refusal of a gateway (A4): once
  /// somebody has seen to it, the same call is answered.
  static func refusal(_ code: String) -> GatewayFault {
    guard let code = GatewayCode(code) else {
      return .violation(reason: "a refusal without a code")
    }
    return .violation(reason: "the chain refuses the call: \(code)")
  }

  /// What a chain's refusal to settle a packet means; `nil`: it was settled alike before.
  static func settling(_ code: String) -> GatewayFault? {
    switch code {
    case "relay.settled": nil
    case "relay.settled_otherwise": .refused(.settledOtherwise)
    case "relay.unknown_packet": .refused(.unknownDocument)
    default: GatewayFault.refusal(code)
    }
  }
}
