import BuiltinContracts
import Execution
import HTTPServer
import LedgerClient
import LedgerModel
import LedgerStore
import SwiftProtobuf
import TestLedger
import Wire

@testable import NodeAssembly

// The node's own code decides who gets sealed content.
extension MemoryChain.State {
  mutating func sealed(_ body: [UInt8]) throws -> WireSealedResponse {
    let query = try admitted(body, SealedQuery.init(decoding:admission:ledger:nowMs:))
    let response = try query.answer(from: chain.ledger, at: chain.ledger.existingAnchor())
    let asked = try WireQueryBody(serializedBytes: WireSignedQuery(serializedBytes: body).body)
    handouts.append(MemoryChain.Handout(member: asked.member, asset: query.asset))
    return response
  }

  mutating func contents(_ body: [UInt8]) throws -> WireContentsResponse {
    let query = try admitted(body, ContentsQuery.init(decoding:admission:ledger:nowMs:))
    let response = try query.answer(from: chain.ledger, at: chain.ledger.existingAnchor())
    let asked = try WireQueryBody(serializedBytes: WireSignedQuery(serializedBytes: body).body)
    for case (.success(let one), _) in zip(query.queries, response.answers) {
      handouts.append(MemoryChain.Handout(member: asked.member, asset: one.asset))
    }
    return response
  }

  mutating func packets(_ body: [UInt8]) throws -> WirePacketContents {
    let query = try admitted(body, PacketsQuery.init(decoding:admission:ledger:nowMs:))
    let answer = try query.contents(of: chain.ledger).mapError { ClientFault($0) }.get()
    let asked = try WirePacketsQueryBody(
      serializedBytes: WireSignedQuery(serializedBytes: body).body)
    let asset = asked.received ? RelayContract.received : RelayContract.sent
    handouts += answer.contents.map {
      MemoryChain.Handout(member: asked.member, asset: asset(asked.channel, $0.sequence))
    }
    return answer
  }

  mutating func reader(_ member: String) throws -> Reader {
    let admission = try currentAdmission()
    return Reader(
      try admission.member(member), standing: admission.rules.standing, ledger: chain.ledger)
  }

  private mutating func admitted<Query>(
    _ body: [UInt8], _ check: ([UInt8], Admission, Ledger, UInt64) throws -> Query
  ) throws -> Query {
    try check(body, currentAdmission(), chain.ledger, nowMs)
  }

  private mutating func currentAdmission() throws -> Admission {
    if let admission { return admission }
    let ledger = chain.ledger
    let rules = try ChainRules(ledger, BlockExecutor(suite: ledger.suite, rules: chain.rules))
    let made = Admission(ledger: ledger, rules: rules, poolBytes: 1 << 20, stages: Stages()) {
      ledger.timeMs
    }
    admission = made
    return made
  }
}

extension ClientFault {
  /// No node answers. A client tries again at once, so that no real time passes.
  static let away = ClientFault.refused(
    ProblemReport(code: "node.away", status: 503, field: "", value: "", remedy: "", retryAfter: 0))

  init(_ problem: Problem) {
    self = .refused(
      ProblemReport(
        code: problem.code, status: problem.status, field: problem.field, value: problem.value,
        remedy: problem.remedy, retryAfter: nil))
  }
}
