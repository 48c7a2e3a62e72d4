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
    var response = WireSealedResponse()
    response.bundle = try prove([query.asset] + (query.packet.map { [$0] } ?? []))
    response.ciphertext = try chain.ledger.content(query.attachment).data
    let asked = try WireQueryBody(serializedBytes: WireSignedQuery(serializedBytes: body).body)
    handouts.append(MemoryChain.Handout(member: asked.member, asset: query.asset))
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

  private func admitted<Query>(
    _ body: [UInt8], _ check: ([UInt8], Admission, Ledger, UInt64) throws -> Query
  ) throws -> Query {
    let ledger = chain.ledger
    let rules = try ChainRules(ledger, BlockExecutor(suite: ledger.suite, rules: chain.rules))
    let admission = Admission(ledger: ledger, rules: rules, poolBytes: 1 << 20, stages: Stages()) {
      ledger.timeMs
    }
    do {
      return try check(body, admission, ledger, ledger.timeMs)
    } catch let problem as Problem {
      throw ClientFault(problem)
    }
  }
}

extension ClientFault {
  fileprivate init(_ problem: Problem) {
    self = .refused(
      ProblemReport(
        code: problem.code, status: problem.status, field: problem.field, value: problem.value,
        remedy: problem.remedy, retryAfter: nil))
  }
}
