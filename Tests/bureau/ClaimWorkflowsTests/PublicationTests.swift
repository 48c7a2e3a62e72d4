import BuiltinContracts
import ChainWorkflows
import LedgerClient
import LedgerModel
import PaymentWorkflows
import RecordWorkflows
import Testing

@testable import MemoryNation

@Suite struct PublicationTests {
  @Test("Publishing under a known name makes the next version")
  func versions() async throws {
    let chain = try MemoryChain()
    let publisher = chain["insurance"]
    var methods: [String] = []
    for title in ["门诊待遇", "门诊待遇（修订）"] {
      let facts = PublicationFacts(.policy, title: title, document: "", from: 20_250_101, until: 0)
      let plan = try await publisher.publish("460000:DY", facts, documents: [Array(title.utf8)])
      methods.append(try await publisher.submit(plan).method)
    }
    #expect(methods == ["put", "update"])
    let state = try await chain.ledger.existing(
      PublicationState.self, Publications.asset("460000:DY"))
    #expect(state.facts.title == "门诊待遇（修订）")
  }

  @Test("Steps with a public record reach its contract, whose name is not the record's namespace")
  func steps() async throws {
    let chain = try MemoryChain()
    let (publisher, asset) = (chain["insurance"], Publications.asset("460000:DY"))
    let facts = PublicationFacts(.policy, title: "门诊待遇", document: "", from: 20_250_101, until: 0)
    try await publisher.submit(publisher.publish(asset.key, facts, documents: []))
    try await chain.step("withdraw", asset, as: "insurance")
    #expect(try await chain.ledger.existing(PublicationState.self, asset).status == .withdrawn)
    #expect(publisher.annul(asset).calls.map(\.contract) == [Publications.name])
  }
}
