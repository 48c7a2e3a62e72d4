internal import Cryptography
package import FabricGateway
package import ForeignChains
internal import Foundation
package import GatewayConformance
internal import GatewayKit
internal import SwiftProtobuf
internal import Synchronization
internal import Wire

/// A peer of the channel `finance` in memory, which can be told to lie.
///
/// Its chaincode `records` has `Read(key)` and `Count(prefix)`, and takes every other call: once
/// for each transaction.
package final class MemoryFabric: FabricPeer {
  package enum Lie: Sendable {
    case altersAnswer, repeatsAnswer, withholdsBlock, dropsTransaction, claimsCommit
  }

  package struct State: Sendable {
    package var endorsers: [TestMember]
    package var lie: Lie?
    package var disturbance: Disturbance?
    /// By the first argument of a call.
    package var verdicts: [String: Verdict] = [:]
    /// Keys whose query or call takes too long.
    package var slow: Set<String> = []
    /// So many of the next transactions lose against another's write.
    package var conflicts = 0
    /// The calls that had effect.
    package fileprivate(set) var calls: [[[UInt8]]] = []
    package fileprivate(set) var lastEnvelope: FabricSigned?
    fileprivate var values: [String: (value: [UInt8], block: UInt64)] = [:]
    fileprivate var blocks = [FabricBlock()]
    fileprivate var committed: [String: FabricProcessed] = [:]
    fileprivate var lastAnswer: [UInt8]?
    fileprivate var losesAnswers = false
  }

  private let state: Mutex<State>

  package init() throws {
    state = Mutex(
      State(endorsers: [try TestMember("a-peer", of: "A"), try TestMember("b-peer", of: "B")]))
  }

  /// The part of a trust root that trusts it.
  package static func trust() throws -> String {
    """
    "fabric": {"channel": "finance", "chaincode": "records", "policy": "AND('A.peer', 'B.peer')",
      "organisations": [{"id": "A", "roots": ["\(try TestMember.entry("a"))"]},
                        {"id": "B", "roots": ["\(try TestMember.entry("b"))"]}]}
    """
  }

  @discardableResult
  package func with<Value: Sendable>(_ change: (inout State) -> Value) -> Value {
    state.withLock { change(&$0) }
  }

  /// Adds a block whose transaction writes a key, and names it in an event.
  /// - Parameters:
  ///   - value: Empty to delete the key.
  ///   - payload: Of the event, in place of a list with the key.
  ///   - takesEffect: `false` for a transaction that was endorsed and never committed.
  ///   - verdict: The peer's word on it.
  package func record(
    _ key: String, _ value: [UInt8], event: String = "Recorded", payload: String? = nil,
    takesEffect: Bool = true, verdict: UInt8 = 0
  ) throws {
    try state.withLock { state in
      var action = FabricResponsePayload.Action()
      action.event.name = event
      action.event.payload = Data((payload ?? #"{"ids": ["\#(key)"]}"#).utf8)
      action.results.namespaces = [
        .with {
          ($0.name, $0.keys.writes) = (
            "records", [.with { ($0.key, $0.value) = (Data(key.utf8), value.data) }]
          )
        }
      ]
      action.results.namespaces[0].keys.writes[0].deletes = value.isEmpty
      var header = FabricChannelHeader()
      (header.type, header.channel, header.target.chaincode.name) = (3, "finance", "records")
      (header.transaction, header.time.seconds) = ("t\(state.blocks.count)", 1_800_000_000)
      let headers = FabricHeader.with { $0.channelHeader = header.encoded.data }
      let proposal = FabricPayload.with { $0.header = headers.encoded.data }
      if takesEffect {
        state.values[key] = value.isEmpty ? nil : (value, UInt64(state.blocks.count))
      }
      state.add(try state.endorse(proposal, action), verdict: verdict)
    }
  }

  /// The number of the newest block.
  package var height: Int { state.withLock { $0.blocks.count - 1 } }

  package func close() {}

  package func call(_ method: FabricMethod, _ request: [UInt8]) throws -> [UInt8] {
    try state.withLock { state in
      switch state.disturbance {
      case .unreachable: throw GatewayFault.unreachable(reason: "as told")
      case .busy: throw GatewayFault.busy(retryAfter: nil)
      case .answerLost where state.losesAnswers: throw GatewayFault.unreachable(reason: "lost")
      case .answerLost, nil: break
      }
      let answer = try state.answer(method, request)
      state.losesAnswers = state.disturbance == .answerLost && method == .submit
      if state.losesAnswers { throw GatewayFault.unreachable(reason: "lost") }
      return answer
    }
  }
}

extension MemoryFabric.State {
  fileprivate mutating func answer(_ method: FabricMethod, _ bytes: [UInt8]) throws -> [UInt8] {
    guard method != .commitStatus else {
      let id = try FabricStatusQuestion(foreign: FabricSigned(foreign: bytes).payload.octets)
      guard let done = committed[id.transaction] else { throw GatewayFault.timedOut }
      return FabricNumber.with { $0.number = UInt64(done.verdict) }.encoded
    }
    let signed = try FabricRequest(foreign: bytes).signed
    let proposal = try FabricPayload(foreign: signed.payload.octets)
    let signer = try FabricSignatureHeader(
      foreign: FabricHeader(foreign: proposal.header.octets).signatureHeader.octets)
    let certificate = MemberCertificate(
      try FabricIdentity(foreign: signer.creator.octets).certificate.octets)
    guard certificate?.isSignature(signed.signature.octets, of: signed.payload.octets) == true
    else {
      throw GatewayFault.violation(reason: "the creator did not sign")
    }
    guard method != .submit else { return try commit(signed) }
    let words = try FabricProposalPayload(foreign: proposal.data.octets).invocation.call.input
      .arguments.map { String(decoding: $0, as: UTF8.self) }
    guard method == .endorse else {
      return try FabricEvaluated.with { $0.response.payload = try ledger(words).data }.encoded
    }
    if lie == .repeatsAnswer, let lastAnswer { return lastAnswer }
    let prepared = try FabricPrepared.with { $0.envelope = try endorse(proposal, run(words)) }
    lastAnswer = prepared.encoded
    return prepared.encoded
  }

  private func ledger(_ words: [String]) throws -> [UInt8] {
    switch words[0] {
    case "GetChainInfo": return FabricNumber.with { $0.number = UInt64(blocks.count) }.encoded
    case "GetBlockByNumber":
      guard lie != .withholdsBlock, let number = Int(words[2]), number < blocks.count else {
        throw ChaincodeError("no")
      }
      var block = blocks[number]
      if lie == .dropsTransaction { block.envelopes.parts = [] }
      return block.encoded
    default:
      guard let done = committed[words[2]] else { throw ChaincodeError("no such transaction ID") }
      return done.encoded
    }
  }

  private func run(_ words: [String]) throws -> FabricResponsePayload.Action {
    var (action, keys) = (FabricResponsePayload.Action(), FabricResults.Keys())
    guard !slow.contains(words[1]) else { throw GatewayFault.timedOut }
    if words[0] == "Read" {
      guard let (value, block) = values[words[1]] else { throw ChaincodeError("it does not exist") }
      keys.reads = [.with { ($0.key, $0.version.block) = (Data(words[1].utf8), block) }]
      action.response.payload = value.data
    } else if words[0] == "Count" {
      var scan = FabricResults.Scan()
      (scan.start, scan.end) = (Data(words[1].utf8), Data((words[1] + "~").utf8))
      scan.found.reads = values.filter { $0.key.hasPrefix(words[1]) }.map { key, value in
        .with { ($0.key, $0.version.block) = (Data(key.utf8), value.block) }
      }
      (keys.scans, action.response.payload) = ([scan], Data("\(scan.found.reads.count)".utf8))
    } else if case .returns(let number, let hasEffect) = verdicts[words[1]] {
      if hasEffect { keys.writes = [.with { $0.key = Data(words[1].utf8) }] }
      action.response.payload = Data("\(number)".utf8)
    } else {
      if case .refuses(let reason) = verdicts[words[1]] { throw ChaincodeError(reason) }
      keys.writes = [.with { $0.key = Data(words[1].utf8) }]
      action.response.payload = Data((words.last ?? "").utf8)
    }
    action.results.namespaces = [.with { ($0.name, $0.keys) = ("records", keys) }]
    return action
  }

  fileprivate func endorse(_ proposal: FabricPayload, _ action: FabricResponsePayload.Action) throws
    -> FabricSigned
  {
    let headers = try FabricHeader(foreign: proposal.header.octets)
    var response = FabricResponsePayload()
    response.proposalHash =
      sha256((headers.channelHeader + headers.signatureHeader + proposal.data).octets).data
    response.action = action
    (response.action.response.status, response.action.chaincode.name) = (200, "records")
    var body = FabricActionPayload()
    body.proposal = proposal.data
    body.endorsed.endorsements = try endorsers.map { peer in
      try .with {
        ($0.endorser, $0.signature) = (
          peer.identity.data, try peer.sign(response.encoded + peer.identity).data
        )
      }
    }
    if lie == .altersAnswer { response.action.response.payload.append(0x20) }
    body.endorsed.response = response.encoded.data
    let actions = FabricActions.with { $0.actions = [.with { $0.data = body.encoded.data }] }
    let payload = FabricPayload.with {
      ($0.header, $0.data) = (proposal.header, actions.encoded.data)
    }
    return FabricSigned.with { $0.payload = payload.encoded.data }
  }

  private mutating func commit(_ envelope: FabricSigned) throws -> [UInt8] {
    let transaction = try FabricTransaction(payload: envelope.payload.octets)
    let (id, key) = (
      transaction.header.transaction, String(decoding: transaction.arguments[1], as: UTF8.self)
    )
    guard committed[id] == nil, verdicts[key] != .holds else { return [] }
    let verdict: UInt8 = conflicts > 0 ? 11 : 0
    conflicts = max(0, conflicts - 1)
    committed[id] = .with { ($0.envelope, $0.verdict) = (envelope, UInt32(verdict)) }
    if verdict == 0, lie != .claimsCommit {
      calls.append(transaction.arguments)
      values[key] = (transaction.arguments.last ?? [], UInt64(blocks.count))
    }
    add(envelope, verdict: verdict)
    return []
  }

  fileprivate mutating func add(_ envelope: FabricSigned, verdict: UInt8) {
    var block = FabricBlock()
    (block.head.number, block.head.dataHash) = (UInt64(blocks.count), sha256(envelope.encoded).data)
    (block.envelopes.parts, block.metadata.parts) = (
      [envelope.encoded.data], [Data(), Data(), Data([verdict])]
    )
    blocks.append(block)
    lastEnvelope = envelope
  }
}
