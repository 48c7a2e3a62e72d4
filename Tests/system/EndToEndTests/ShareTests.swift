import BuiltinContracts
import Cryptography
import Foundation
import LedgerClient
import LedgerModel
import LightVerifier
import NetworkLayout
import Testing
import Wire

extension EndToEnd {
  /// Invoices that one chain asks of another, through real routers.
  @Suite("Requests for invoices")
  struct Shares {
    @Test("A chain asks, the other's routers share what it recorded, the next request goes on")
    func requests() async throws {
      try await TwoChains.with(starting: true, withRouters: true, sharing: true) { chains in
        let source = try await chains.ledger("a")
        let destination = try await chains.ledger("b")
        let recorder = try await Recorder(source, chains.identity("clerk", on: source))
        // One of them belongs to somebody else, who lets nobody read it.
        let other = try await Recorder(
          source, recorder.identity, owner: source.member("governor"))
        for number in 1...5 {
          let call = try (number == 2 ? other : recorder).put(number: number)
          let receipts = try await source.submit(
            [call.call], attachments: call.attachments, by: recorder.identity)
          try #require(receipts.first?.isDone == true)
        }

        let first = try await request(chains, from: ["--from", "0"], most: 3)
        #expect(first["arrived"].all.map { $0["number"].text } == [1, 3, 4].map(Samples.number))
        // Both routers of `a` answer, and each invoice went once.
        let state = try await source.message(
          RelayChannelState.self, of: RelayContract.channel("ab")
        ).message
        #expect(state?.sent == 3)

        let second = try await request(chains, from: [], most: 1)
        #expect(second["from"].number == first["next"].number)
        #expect(second["arrived"].all.map { $0["number"].text } == [Samples.number(5)])

        let clerk = try chains.identity("clerk", on: destination)
        for number in [1, 3, 4, 5] {
          let read = try await destination.read(
            code: Samples.code, number: Samples.number(number), by: clerk,
            timeMs: UInt64(Date().timeIntervalSince1970 * 1_000))
          #expect(try read.file == Samples.blue(number: number).file)
          #expect(read.state.head.origin.chain == source.genesis.chainID.bytes.data)
        }
        // The packets do not lead around what the invoices' trails tell.
        let contents = try await destination.packetContents(
          channel: "ab", received: true, sequences: [1, 2, 3, 4], by: clerk,
          timeMs: UInt64(Date().timeIntervalSince1970 * 1_000))
        #expect(contents.isEmpty)
        let trail = try #require(
          try await source.trail(of: recorder.asset(number: 1)).fact)
        // Both routers may have opened it for the first request.
        #expect(trail.events.map(\.operation).prefix(2) == ["putBlue", "use"])
        try await shareAgain(chains, destination)
        try await refuse(chains, recorder)
        let metrics = try await metrics(chains)
        #expect(metrics.contains("yilian_router_unshared_total{channel=\"ab\"} 1"))
        #expect(metrics.contains("\nyilian_router_stalled{channel=\"ab\"} 0\n"))
        await source.connection.close()
        await destination.connection.close()
      }
    }

    /// The owner shares an invoice once more, with a member who had nothing to read so far.
    private func shareAgain(_ chains: TwoChains, _ destination: RemoteLedger) async throws {
      let share = ["invoice", "share", Samples.code, Samples.number(1), "--channel", "ab"]
      let (to, at) = (
        ["--to", "governor"], ["--as", "clerk", "--dir", chains.folder.chain("a").url.path]
      )
      let twice = try await Programs.run(Programs.yilian, share + to + at)
      #expect(twice.error.contains("relay.business_key_used"), "\(twice)")
      let again = try await Programs.run(Programs.yilian, share + ["--again"] + to + at)
      try #require(again.status == 0, "\(again)")
      let governor = try chains.identity("governor", on: destination)
      let end = ContinuousClock.now + .seconds(60)
      var file: [UInt8]?
      while file == nil, ContinuousClock.now < end {
        file = try? await destination.read(
          code: Samples.code, number: Samples.number(1), by: governor,
          timeMs: UInt64(Date().timeIntervalSince1970 * 1_000)
        ).file
        try await Task.sleep(for: .milliseconds(200))
      }
      #expect(try file == Samples.blue(number: 1).file)
    }

    /// The clerk of `b` gets a file that is not the invoice's, and says so; a right one it keeps.
    private func refuse(_ chains: TwoChains, _ recorder: Recorder) async throws {
      let (a, b) = (chains.folder.chain("a").url.path, chains.folder.chain("b").url.path)
      let call = try recorder.ledger.prepare(
        Samples.blue(number: 9).invoice, file: Array("no invoice".utf8), owner: recorder.owner,
        index: recorder.index, by: recorder.identity)
      _ = try await recorder.ledger.submit(
        [call.call], attachments: call.attachments, by: recorder.identity)
      try await Programs.succeed(
        "invoice", "share", Samples.code, Samples.number(9), "--channel", "ab", "--to", "clerk",
        "--as", "clerk", "--dir", a)
      func refuse(_ number: Int) async throws -> Outcome {
        try await Programs.yilian(
          "invoice", "refuse", Samples.code, Samples.number(number), "--as", "clerk", "--dir", b)
      }
      #expect(try await refuse(3).error.contains("opens and is this invoice's"))

      let end = ContinuousClock.now + .seconds(60)
      while try await refuse(9).status != 0 {
        try #require(ContinuousClock.now < end, "the share did not arrive")
        try await Task.sleep(for: .milliseconds(200))
      }

      var trail = ""
      while !trail.contains("receive invoice.refuse"), ContinuousClock.now < end {
        trail = try await Programs.yilian(
          "invoice", "trail", Samples.code, Samples.number(9), "--events", "--as", "clerk", "--dir",
          a
        ).output
      }
      #expect(trail.contains("receive invoice.refuse"), "\(trail)")
    }

    /// The clerk of `b` asks that of `a`.
    private func request(_ chains: TwoChains, from: [String], most: Int) async throws -> JSON {
      let outcome = try await Programs.run(
        Programs.yilian,
        ["invoice", "request", "--channel", "ab", "--to", "clerk", "--as", "clerk", "--limit"]
          + ["\(most)", "--wait", "60", "--json", "--dir", chains.folder.chain("b").url.path]
          + from)
      try #require(outcome.status == 0, "\(outcome)")
      return try outcome.json()
    }

    private func metrics(_ chains: TwoChains) async throws -> String {
      let home = chains.folder.home(ofRouter: TwoChains.routers[0])
      let url = try RouterConfiguration(home: home).statusURL
      let connection = try NodeConnection(url: url)
      let metrics = try await connection.metrics()
      await connection.close()
      return metrics
    }
  }
}
