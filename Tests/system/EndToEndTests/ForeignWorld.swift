import BuiltinContracts
import Cryptography
import FISCOGateway
import FabricGateway
import ForeignChains
import ForeignNodes
import Foundation
import LedgerClient
import LedgerModel
import NetworkLayout
import SwiftProtobuf
import TestSupport
import Testing
import Wire

/// A chain of one node with the channels `fabric` and `fisco`, and a router that serves both.
struct ForeignWorld: Sendable {
  let folder: URL
  let network: NetworkFolder
  let ledger: RemoteLedger
  let fabric: MemoryFabric
  let fisco: MemoryFISCO

  static func fixture(_ path: String) throws -> [UInt8] {
    try Files.read(Checkout.root.appending(path: "Tests/Fixtures/\(path)"))
  }

  static func with(rules: UInt32 = TestRules.newest, _ body: (ForeignWorld) async throws -> Void)
    async throws
  {
    let folder = FileManager.default.temporaryDirectory.appending(
      path: "yilian-foreign-\(UUID().uuidString)")
    defer { try? FileManager.default.removeItem(at: folder) }
    let (port, chains) = (
      try ValidatorNetwork.basePort(), ChainsFolder(folder.appending(path: "chains").path)
    )
    let manifest = folder.appending(path: "manifest.json")
    try Files.write(Array(Self.manifest(port).utf8), to: manifest)
    let account = try Files.read(TestMember.folder.appending(path: "account-sm2.key"))
    try Files.write(account, to: folder.appending(path: "account.key"))
    try await Programs.succeed(
      "network", "create", "--manifest", manifest.path, "--dir",
      chains.url.path, "--base-port", "\(port)", "--rules-version", "\(rules)")
    let network = chains.chain("province")
    let world = ForeignWorld(
      folder: folder, network: network,
      ledger: RemoteLedger(
        connection: try NodeConnection(
          url: #require(network.firstNodes().nodes.first).url, timeout: .seconds(60)),
        genesis: try Genesis(document: Files.read(network.genesis))
      ).asked(by: network.asker), fabric: try MemoryFabric(), fisco: try MemoryFISCO(.sm))
    let servers = [
      Task { try await world.fabric.serve(on: port + 100) },
      Task { try await world.fisco.node("first").serve(on: port + 101) },
      Task { try await world.fisco.node("second").serve(on: port + 102) },
    ]
    defer { for server in servers { server.cancel() } }
    var failure: (any Error)?
    do {
      try await Programs.succeed("network", "start", "--dir", chains.url.path)
      try await world.open("fabric", fabricRoot())
      try await world.open("fisco", world.fiscoRoot)
      try await body(world)
    } catch {
      let status = try await Programs.yilian("router", "status", "--why", "--dir", chains.url.path)
      Issue.record("\(status)")
      failure = error
    }
    _ = try await Programs.yilian("network", "stop", "--dir", chains.url.path)
    await world.ledger.connection.close()
    if let failure { throw failure }
  }

  private static func manifest(_ port: Int) -> String {
    let members = TestMember.folder.path
    let people = [
      ("insurance", #""reimburser", "sender", "publisher""#), ("gateway", #""router""#),
      ("insurer", #""reimburser", "governor""#),
      ("governor", #""governor", "auditor""#),
    ].map {
      #"{"id": "\#($0)", "organisation": "\#($0 == "insurer" ? "company" : "bureau")", "roles": [\#($1)], "region": "", "indexKey": \#($0 == "insurance")}"#
    }
    let channels = ["fabric", "fisco"].map {
      """
      {"id": "\($0)", "chains": ["province"], "place": "\($0)", "gateway": "gateway",
       "messageTypes": ["notice"], "window": 16, "maxTimeoutHours": 24}
      """
    }
    return """
      {"chains": [{"name": "province", "suite": "sm", "nodes": 1, "participants": {
         "organisations": [{"id": "bureau", "name": "Bureau", "region": ""},
                           {"id": "company", "name": "Company", "region": ""}], "registers": [],
         "members": [\(people.joined(separator: ", "))]}}],
       "routers": [{"name": "router", "chain": "province", "member": "gateway", "gateways": [
         {"channel": "fabric", "url": "grpcs://127.0.0.1:\(port + 100)", "trustRoots": "\(members)/a.pem",
          "foreign": {"organisation": "A", "certificate": "\(members)/a-client.pem",
                      "key": "\(members)/a-client.key", "serverName": "peer0.a"}},
         {"channel": "fisco", "url": "http://127.0.0.1:\(port + 101)",
          "foreign": {"key": "account.key", "witnesses": ["http://127.0.0.1:\(port + 102)"]}}]}],
       "channels": [\(channels.joined(separator: ", "))]}
      """
  }

  private static func fabricRoot() throws -> String {
    """
    \(try MemoryFabric.trust()), "ranges": [{"kind": "invoice", "prefix": "46060225"}],
    "collect": [
      {"type": "invoice.share", "event": "Recorded", "each": "{ids}", "query": ["Read", "{.}"],
       "file": "{file|base64}"},
      {"type": "invoice.status", "event": "Changed", "each": "{ids}", "query": ["Read", "{.}"],
       "body": {"code": "{code}", "number": "{number}", "prints": "{prints}"},
       "state": {"postedFen": "{posted|fen}"}}],
    "submit": [{"type": "invoice.post", "call": ["Post", "{body.number}", "{body.amountFen}"]}]
    """
  }

  private var fiscoRoot: String {
    """
    \(fisco.trust(#""agreeingNodes": 2"#)),
    "ranges": [{"kind": "invoice", "prefix": "46060125"}, {"kind": "settlement", "prefix": "110000"},
               {"kind": "publication", "prefix": "110000"}],
    "collect": [
      {"type": "invoice.share", "event": "Issued(bytes file)", "file": "{file}"},
      {"type": "settlement.share", "event": "Settled(string id, string total, bytes file)",
       "file": "{file}", "body": {"record": "110000:{id}"},
       "state": {"facts": {"carePlace": "110000", "enrolmentPlace": "460000", "date": 20250810,
                           "institution": "H11", "institutionName": "医院", "insurance": "310",
                           "totalFen": "{total|fen}", "cashFen": "{total|fen}"}}},
      {"type": "catalogue.share", "event": "Listed(string name, string items)", "file": "{items}",
       "body": {"record": "110000:{name}"},
       "state": {"status": "IN_FORCE", "facts": {"sort": "CATALOGUE", "title": "目录", "document": "1号",
                                                 "published": 20250101, "fromDate": 20250101}}},
      {"type": "catalogue.items", "event": "Listed(string name, string items)",
       "body": {"record": "110000:{name}"},
       "state": {"items": {"$each": "{items|json}", "as": {"code": "{code}", "terms": [
         {"fromDate": 20250101, "charge": {"name": "{name}", "grade": "{grade}"}}]}}}}],
    "submit": [{"type": "invoice.post",
                "call": ["post(string,uint256)", "{body.number}", "{body.amountFen}"]}]
    """
  }

  private func open(_ channel: String, _ root: String) async throws {
    let file = folder.appending(path: "\(channel).json")
    try Files.write(Array(#"{"recipient": "insurance", "purpose": "归集", \#(root)}"#.utf8), to: file)
    let opened = try await run(["channel", "open", channel, "--trust-root", file.path])
    try #require(opened.status == 0 && opened.output.contains("trust root SHA-256"), "\(opened)")
  }

  func run(_ arguments: [String]) async throws -> Outcome {
    try await Programs.run(Programs.yilian, arguments + ["--dir", network.url.path])
  }

  func identity(_ member: String) throws -> Identity {
    try Identity(
      keyFile: String(decoding: Files.read(network.key(of: member)), as: UTF8.self),
      passphrase: SecretBytes(copying: Files.passphrase(in: network.passphrase)))
  }

  /// A lane that found no trust root pauses for up to a minute.
  func waiting<Value>(_ value: () async throws -> Value?) async throws -> Value {
    for _ in 0..<900 {
      if let found = try await value() { return found }
      try await Task.sleep(for: .milliseconds(200))
    }
    throw NotReady()
  }

  func invoice(_ name: [String], _ isReady: (InvoiceState) -> Bool) async throws -> InvoiceState {
    try await waiting {
      try await ledger.invoice(code: name[0], number: name[1]).state.flatMap {
        isReady($0) ? $0 : nil
      }
    }
  }

  /// The saved proof of an invoice.
  func evidence(of invoice: [String]) async throws -> [UInt8] {
    let file = folder.appending(path: "saved")
    _ = try await run(
      ["invoice", "show"] + invoice + ["--as", "insurance", "--evidence", file.path])
    return try Files.read(file)
  }

  var routerHome: URL { network.url.deletingLastPathComponent().appending(path: "routers/router") }

  /// Stops all programs, lets a test change their files, and starts them again.
  func restart(_ meanwhile: () throws -> Void = {}) async throws {
    let chains = network.url.deletingLastPathComponent().path
    try await Programs.succeed("network", "stop", "--dir", chains)
    try meanwhile()
    try await Programs.succeed("network", "start", "--dir", chains)
  }

  /// Deposits an invoice as the gateway member, without the router's checks.
  func deposit(
    _ share: InvoiceShare, evidence: [UInt8], over channel: String = "fabric",
    as name: String = "forged"
  ) async throws {
    let (terms, suite) = (try #require(try await ledger.terms(channel).terms), ledger.suite)
    var packet = RemoteLedger.packet(share)
    let content = PacketContent(evidence, blinding: randomBytes(32))
    (packet.version, packet.channel, packet.sender, packet.recipient) = (
      1, channel, channel, "insurance"
    )
    (packet.sourceChain, packet.destinationChain) = (terms.remoteChain, terms.localChain)
    (packet.policy, packet.purpose, packet.timeoutMs) = (
      "default", "归集", BureauWorld.nowMs() + 3_600_000
    )
    packet.businessKey = RelayContract.businessKey(of: packet) ?? ""
    packet.commitment = content.commitment(schema: 1, version: 1, suite: suite).bytes.data
    let keyFile = String(decoding: try Files.read(network.key(of: "insurance")), as: UTF8.self)
    let (key, reader) = (
      SecretBytes(randomByteCount: suite.symmetricKeyByteCount),
      try PublicIdentity(text: keyFile).sealing
    )
    let sealed = try content.sealed(
      in: packet, .destination, key: key, nonce: randomBytes(suite.nonceByteCount), suite: suite)
    var call = RelayDeposit.with { ($0.origin, $0.key, $0.packet) = (channel, name, packet) }
    call.document =
      RelayContract.documentHash(channel, channel, name, suite: suite).bytes.data
    call.sealed.attachment = suite.hash(.attachment, sealed).bytes.data
    call.sealed.keys = [
      try .with {
        ($0.recipient, $0.keyID) = (
          "insurance", Member.keyID(of: reader.encoded, suite: suite).data
        )
        $0.wrapped = try suite.wrap(key, to: reader).data
      }
    ]
    let deposit = Transaction.Call(
      contract: "relay", method: "deposit", arguments: call.encoded,
      attachments: [suite.hash(.attachment, sealed)])
    let receipts = try await ledger.submit(
      [deposit], attachments: [sealed], by: identity("gateway"))
    try #require(receipts.first?.isDone == true, "\(receipts)")
  }
}
