import Foundation
import Testing

@testable import NetworkLayout

@Suite("Beyond loopback only TLS, unless the settings name a protected host")
struct ProtectedHostsTests {
  private let home: URL = URL(filePath: "/home")

  @Test(
    "TLS, loopback and named hosts are allowed",
    arguments: [
      "https://a.example", "grpcs://a.example:7051", "http://127.0.0.1:7100", "http://127.8.0.2",
      "http://LOCALHOST:1/x", "http://[::1]:7100", "http://line.example:80/x", "grpc://10.0.0.5:1",
      "http://[fd00::5]:1",
    ])
  func allowed(url: String) {
    #expect(ProtectedHosts(["Line.example", "10.0.0.5", "fd00::5"]).allow(url))
  }

  @Test(
    "Every other address is refused, also one that resembles an allowed one",
    arguments: [
      "http://a.example", "HTTP://a.example", "grpc://10.0.0.6:7051", "http://127.0.0.1.a.example",
      "http://localhost.a.example", "http://127.0.0.1@a.example", "http://127.0.0.1:1@a.example",
      "http://a.example/127.0.0.1", "http://a.example#@localhost", "http://a.line.example",
      "http://", "",
    ])
  func refused(url: String) {
    #expect(!ProtectedHosts(["line.example", "10.0.0.5", ""]).allow(url))
  }

  @Test(
    "A node without a certificate serves clients on loopback only",
    arguments: ["0.0.0.0", "::", "192.0.2.1", "node.example"])
  func node(host: String) {
    let plain = NodeConfiguration(name: "n", apiHost: host, apiPort: 7_100, linkPort: 8_100)
    #expect(plain.servedHost == "127.0.0.1")
    #expect(plain.apiURL == "http://127.0.0.1:7100")
    #expect(plain.confinement?.contains("apiHost \(host) has no certificate") == true)

    var certified = plain
    certified.tlsKey = "api.key"
    var protected = plain
    protected.protectedHosts = [host]
    for configuration in [certified, protected] {
      #expect(configuration.servedHost == host)
      #expect(configuration.confinement == nil)
    }
  }

  @Test("A desk refuses a plain node or webhook, and quotes no secret of its address")
  func desk() throws {
    var desk = DeskConfiguration(
      genesis: "g", key: "k", passphrase: "p", nodes: ["http://127.0.0.1:1", "http://node:1"],
      port: 1)
    desk.webhooks = [.init(url: "http://hook/secret")]
    #expect(refusal { try desk.checkAddresses(home: home) }.contains("nodes would reach 'node'"))

    desk.protectedHosts = ["node"]
    let words = refusal { try desk.checkAddresses(home: home) }
    #expect(words.contains("webhooks would reach 'hook'") && !words.contains("secret"))

    desk.protectedHosts = ["node", "hook"]
    try desk.checkAddresses(home: home)
  }

  @Test("A router refuses plain nodes of any chain, and may send envelopes to a system without TLS")
  func router() throws {
    var router = RouterConfiguration(
      name: "r", chain: "c", genesis: "g", nodes: ["../node-0", "http://node:1"], member: "m",
      memberKey: "k", passphrase: "p", mechanism: "sm", linkPort: 1, statusPort: 2)
    let system = RouterConfiguration.Gateway(
      channel: "s", member: "m", memberKey: "k", url: "http://system:1", systemKey: "k")
    var foreign = system
    foreign.url = "grpcs://peer:1"
    foreign.foreign = RouterConfiguration.ForeignAccess()
    foreign.foreign?.witnesses = ["grpc://witness:1"]
    router.gateways = [system, foreign]
    #expect(refusal { try router.checkAddresses(home: home) }.contains("reach 'node'"))

    router.protectedHosts = ["node"]
    #expect(refusal { try router.checkAddresses(home: home) }.contains("reach 'witness'"))

    router.protectedHosts = ["node", "witness"]
    try router.checkAddresses(home: home)
  }

  private func refusal(_ check: () throws -> Void) -> String {
    #expect(throws: LayoutFault.self, performing: check).map { "\($0)" } ?? ""
  }
}
