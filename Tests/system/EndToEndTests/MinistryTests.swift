import BuiltinContracts
import BureauServer
import Cryptography
import Foundation
import GatewayConformance
import GatewayKit
import LedgerModel
import NetworkLayout
import RESTGateway
import SwiftProtobuf
import Synchronization
import TestLedger
import Testing
import Wire

extension EndToEnd {
  /// `genesis/ministry.json`: two chains, their routers, and the platform behind REST servers.
  @Suite("The platform for cross-province reimbursement")
  struct Ministry {
    @Test("An invoice is collected, checked, locked, paid and compared; an outsider's lock wins")
    func reimbursement() async throws {
      try await MinistryWorld.with { world in
        try await collect(world)
        try await pay(world)
        try await lose(world)
        try await compare(world)
        try await govern(world)
      }
    }

    private static let post = "--channel hainan-beijing --to finance --as insurance"
    private static let compare = "invoice compare --channel beijing-ministry --as gateway --json"

    private func invoice(_ number: Int) -> String { "\(Samples.code) \(Samples.number(number))" }

    private func bill(_ number: Int) -> String { "\(Samples.code):\(Samples.number(number))" }

    private func collect(_ world: MinistryWorld) async throws {
      for number in [1, 2] {
        let file = world.chains.folder.url.appending(path: "\(number).xml")
        try Files.write(Samples.blue(number: number).file, to: file)
        try await world.chains.done("hainan", "invoice import \(file.path) --as finance")
      }
      try await world.chains.done(
        "hainan", "invoice share --from 0 --channel hainan-beijing --to insurance --as finance")
      try await world.requestInvoices()
      try await world.until { $0.bills.count == 2 }

      let check = "invoice check \(invoice(1)) --channel beijing-ministry --to ministry"
      try await world.chains.done(
        "beijing", "\(check) --as insurance --date 20250408 --amount 213.60")
      let forged = try await world.chains.run(
        "beijing", "\(check) --as insurance --date 20250408 --amount 913.60")
      #expect(forged.status == 1 && forged.error.contains("not authentic"), "\(forged)")
      try await world.chains.until(
        "beijing", "invoice show \(invoice(2))", says: "shared in packet")
    }

    private func pay(_ world: MinistryWorld) async throws {
      let show = "invoice show \(invoice(1))"
      let payment =
        "invoice report-payment \(invoice(1)) --posting V1 --amount 40 --transaction T-77 "
        + "--time 2025-05-02T10:15:00+08:00 --as insurance"
      await world.beijing.disturb(.busy)
      try await world.chains.done(
        "beijing", "invoice post \(invoice(1)) --amount 40 --posting V1 \(Self.post)")
      try await world.chains.until("beijing", show, says: "not settled: waiting for ministry")
      #expect(try await world.chains.run("beijing", payment).error.contains("invoice.not_settled"))

      await world.beijing.disturb(nil)
      try await world.chains.until("beijing", show, says: "  settled")
      try await world.chains.done("beijing", payment)
      try await world.until { $0.bills[bill(1)]?.locks.first?.value.payment != nil }
      let paid = world.platform.withLock { $0.bills[bill(1)]?.locks.first?.value.payment }
      #expect(paid?.timeMs == 1_746_152_100_000)
      #expect(paid?.amountFen == 4_000 && paid?.transaction == "T-77")
      try await world.chains.until("beijing", show, says: "transaction T-77")
      // The origin keeps the platform's status of the invoice current.
      try await world.until { $0.bills[bill(1)]?.postedAtOriginFen == 4_000 }
    }

    /// The posting that the platform refuses is freed on both chains.
    private func lose(_ world: MinistryWorld) async throws {
      world.platform.withLock { _ = $0.payOutsider(bill(2), 21_360, atMs: BureauWorld.nowMs()) }
      try await world.chains.done(
        "beijing", "invoice post \(invoice(2)) --amount 40 --posting V2 \(Self.post)")
      for chain in ["beijing", "hainan"] {
        try await world.chains.until(
          chain, "invoice show \(invoice(2))", says: "0.00 yuan, 49.13 remain")
      }
      let trail = try await world.chains.done("beijing", "invoice trail \(invoice(2)) --events")
      #expect(trail.output.contains("compensate"), "\(trail)")
      let history = try await world.chains.done("beijing", "invoice trail \(invoice(2))")
      for words in ["refused over beijing-ministry", "reimbursement revoked  40.00"] {
        #expect(history.output.contains(words), "\(history)")
      }
    }

    private func compare(_ world: MinistryWorld) async throws {
      let agreeing = try await world.chains.done("beijing", Self.compare).json()
      #expect(agreeing["compared"].number == 2 && agreeing["repaired"].all.isEmpty)

      world.platform.withLock { $0.forget(bill(1)) }
      let lost = try await world.chains.done("beijing", Self.compare).json()
      #expect(lost["repaired"].all.map { $0["posting"].text } == ["V1"])
      #expect(
        world.platform.withLock { $0.bills[bill(1)]?.locks.first?.value.payment?.transaction }
          == "T-77")

      world.platform.withLock {
        $0.forget(bill(1))
        $0.payOutsider(bill(1), 21_360, atMs: BureauWorld.nowMs())
      }
      let disputed = try await world.chains.run("beijing", Self.compare)
      #expect(disputed.status == 1)
      #expect(try disputed.json()["disputed"].all.map { $0["posting"].text } == ["V1"])
      try await world.chains.until("beijing", "invoice show \(invoice(1))", says: "now refuses it")
      try await world.chains.until(
        "hainan", "invoice show \(invoice(1))", says: "40.00 yuan, 9.13 remain")
    }

    private func govern(_ world: MinistryWorld) async throws {
      try await world.chains.until("beijing", "register list", says: "ministry")
      let kept = try await world.chains.done(
        "hainan", "governance propose give --give-invoices 4606 finance-bureau --as governor")
      #expect(kept.output.contains("ministry must acknowledge postings"), "\(kept)")
      try await world.chains.done(
        "hainan", "governance propose move --set-place 46 other --as governor")
      try await world.chains.done("hainan", "governance vote move yes --as governor")
      try await world.chains.until("hainan", "register list", says: "other\n")
    }
  }
}

/// The network of `genesis/ministry.json`, and one platform behind a server for each province.
private final class MinistryWorld: Sendable {
  let chains: TwoChains
  let platform = Mutex(ReimbursementPlatform())
  let hainan = MemoryGateway("ministry", nowMs: BureauWorld.nowMs())
  let beijing = MemoryGateway("ministry", nowMs: BureauWorld.nowMs())

  private init(_ chains: TwoChains) { self.chains = chains }

  static func with(_ body: (MinistryWorld) async throws -> Void) async throws {
    let url = FileManager.default.temporaryDirectory.appending(path: "yilian-\(UUID().uuidString)")
    try FileManager.default.createDirectory(at: url, withIntermediateDirectories: true)
    defer { try? FileManager.default.removeItem(at: url) }
    let (keyFile, passphrase) = (url.appending(path: "ministry.key"), url.appending(path: "secret"))
    try await Programs.succeed(
      "key", "create", "ministry", "--suite", "sm", "--out", keyFile.path, "--passphrase-file",
      passphrase.path)
    let keys = try KeyFile.decode(
      String(decoding: Files.read(keyFile), as: UTF8.self),
      passphrase: SecretBytes(copying: Files.passphrase(in: passphrase)))
    let port = try ValidatorNetwork.basePort() + 100
    let example = try Files.read(Samples.fixtures.appending(path: "../../genesis/ministry.json"))
    let manifest = String(decoding: example, as: UTF8.self)
      .replacing(":8091", with: ":\(port)").replacing(":8092", with: ":\(port + 1)")
    let file = url.appending(path: "manifest.json")
    try Files.write(Array(manifest.utf8), to: file)
    try await TwoChains.with(manifest: file) { chains in
      let world = MinistryWorld(chains)
      let servers = [
        try world.server("hainan", world.hainan, keys, port: port),
        try world.server("beijing", world.beijing, keys, port: port + 1),
      ]
      var failure: (any Error)?
      do {
        for server in servers { try await server.start() }
        let started = try await chains.yilian("network", "start")
        try #require(started.status == 0, "\(started)")
        try await body(world)
      } catch {
        failure = error
      }
      for server in servers { await server.stop() }
      if let failure { throw failure }
    }
  }

  private func server(
    _ chain: String, _ place: MemoryGateway, _ own: KeyFile, port: Int
  ) throws -> BureauServer {
    place.decide { [self] document in
      let answer = try? platform.withLock {
        try $0.take(
          document.heading.messageType, document.body, told: document.told, from: chain,
          atMs: BureauWorld.nowMs())
      }
      return switch answer {
      case .done(let result): result.isEmpty ? .done : .answered(result)
      case .refused(let code): .refused(GatewayCode(code) ?? .conflict)
      case nil: .refused(.conflict)
      }
    }
    let member = try Files.read(chains.folder.chain(chain).key(of: "gateway"))
    let keys = try EnvelopeKeys(
      name: "ministry", signing: own.signing, sealing: own.sealing,
      peer: KeyFile.readPublic(String(decoding: member, as: UTF8.self)))
    return BureauServer(place, keys: keys, stranger: keys, port: port)
  }

  /// The platform asks Hainan for all that it recorded.
  func requestInvoices() async throws {
    let genesis = try Genesis(document: Files.read(chains.folder.chain("hainan").genesis))
    let chain = genesis.chainID.bytes
    let packet = RelayPacket.with {
      $0.sourceChain = Channel.placeID("ministry", of: chain, suite: genesis.suite).bytes.data
      ($0.destinationChain, $0.messageType) = (chain.data, "invoice.request")
      $0.body = InvoiceRequest.with { ($0.number, $0.most) = (1, 100) }.encoded.data
    }
    await hainan.offer([
      try GatewayDocument(
        id: DocumentID(origin: "ministry", key: "request-1"),
        heading: GatewayDocument.Heading(
          messageType: packet.messageType, sender: "ministry", recipient: "finance",
          policy: "default", purpose: "票据归集", timeoutMs: BureauWorld.nowMs() + 3_600_000,
          businessKey: RelayContract.businessKey(of: packet) ?? ""),
        body: packet.body.octets, content: nil)
    ])
  }

  func until(_ isMet: (ReimbursementPlatform) -> Bool) async throws {
    let end = ContinuousClock.now + .seconds(120)
    while !isMet(platform.withLock { $0 }) {
      try #require(ContinuousClock.now < end, "the platform never got it")
      try await Task.sleep(for: .milliseconds(200))
    }
  }
}
