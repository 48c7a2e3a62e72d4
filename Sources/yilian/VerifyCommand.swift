internal import ArgumentParser
internal import Cryptography
internal import Foundation
internal import LedgerModel
internal import LightVerifier
internal import NetworkLayout
internal import Wire
internal import Wording
internal import Workflows

/// Checks a proof bundle offline: with nothing but the genesis document.
struct VerifyCommand: ParsableCommand {
  static let configuration = CommandConfiguration(
    commandName: "verify",
    abstract: "Checks a proof file offline; exit code 0 only if everything in it is proven.",
    discussion: """
      Bad news about a proven record, such as a failed check, stands first. With --compare, the \
      exit code is 0 only if each file is an original of one version, and a folder lacks none.
      """)

  @Argument(help: "The proof, as 'yilian invoice trail --bundle' wrote it, or a certificate (PDF).")
  var file: String

  @Option(help: "The chain's genesis document.")
  var genesis: String

  @Option(help: "The record that you asked for, with its number as people write it.")
  var record: String?

  @Option(help: "Compare this file or folder with each version of the record.")
  var compare: String?

  @Option(help: "The file of 'archive show --digests'. A certificate with originals has its own.")
  var digests: String?

  @Flag(help: "The chain runs the programs of commit 4ac7929. Give it to check an absence there.")
  var legacy = false

  @Flag(help: .json) var json = false

  struct Result: Encodable {
    var proven: Bool
    var chain: String
    var epoch: UInt64
    var state: ProvenState
    var money: [MoneySummary]
    var facts: [Words]
    var trails: [TrailView]
    var alerts: [Words]?
    var notices: [Words]?
    var comparison: OriginalComparison.Result?
  }

  func run() throws {
    do {
      let document = try Genesis(document: Files.read(URL(filePath: genesis)), admitsLegacy: true)
      guard
        let verifier = legacy ? LightVerifier(legacy: document) : LightVerifier(genesis: document)
      else { throw Failure.usage("\(genesis) is of a later release: leave out --legacy") }
      let proof = try ProofFile(file, digests: digests)
      let bytes = proof.bundle
      let bundle: WireProofBundle
      do {
        bundle = try WireProofBundle(strict: bytes, limit: Limits.proofFileBytes, counts: .bundle)
      } catch {
        throw Failure.refused("NOT PROVEN: \(file): \(ModelFault.wire(error))")
      }
      let verified: VerifiedBundle
      do {
        verified = try verifier.verify(bundle)
      } catch _ where (try? LightVerifier(legacy: document)?.verify(bundle)) != nil {
        throw Failure.refused(
          "NOT PROVEN: it does not show the absence in today's format. Give --legacy only if the "
            + "chain's administrators say that it runs the programs of commit 4ac7929")
      } catch ProofFault.otherChain(_, let id) where id == document.predecessor?.chainID.hex {
        throw Failure.refused(
          "NOT PROVEN: it is of this chain's predecessor: give genesis-\(id.prefix(8)).json")
      } catch ProofFault.otherChain(_, let id) {
        throw Failure.refused(
          "NOT PROVEN: it is of chain \(id), and \(genesis) of another: to check it, give that "
            + "chain's genesis file")
      } catch {
        throw Failure.refused("NOT PROVEN: \(error)")
      }
      try verified.checkAbsences()
      if let record { try verified.check(isOf: record) }
      let comparison = try compare.map {
        try verified.compare($0, by: proof.digests, suite: document.suite)
      }
      try show(verified, document, comparison)
      if let compare, comparison?.agrees != true {
        throw Failure.refused(
          "the proof holds, but does not show that \(compare) is the recorded one")
      }
    } catch {
      throw Failure(error)
    }
  }

  private func show(
    _ verified: VerifiedBundle, _ genesis: Genesis, _ comparison: OriginalComparison.Result?
  ) throws {
    let (alerts, notices) = verified.news
    let trails = verified.facts.compactMap { fact -> TrailView? in
      guard case .trail(let trail) = fact else { return nil }
      return TrailView(trail, header: verified.header)
    }
    let result = Result(
      proven: true, chain: genesis.chainID.hex, epoch: verified.header.epoch,
      state: ProvenState(verified.header), money: money(in: verified, genesis),
      facts: verified.facts.map(Self.sentence),
      trails: trails, alerts: alerts.isEmpty ? nil : alerts,
      notices: notices.isEmpty ? nil : notices,
      comparison: comparison)
    if json { return try Terminal.json(result) }
    for alert in alerts { Terminal.print("WARNING", alert) }
    comparison?.show()
    for notice in notices { Terminal.print("note", notice) }
    for money in result.money {
      Terminal.print("\(money.record.quoted) as of \(result.state.time), in yuan")
      Terminal.print(table: money.figures.map { ["  \($0.label)", "\($0.yuan)"] })
      for line in money.lines { Terminal.print("  \(line)") }
    }
    for trail in trails { trail.show() }
    for fact in result.facts { Terminal.print("PROVEN", fact) }
    Terminal.print(
      "header",
      "height \(verified.header.height) of epoch \(result.epoch), \(result.state.time)")
    Terminal.print("chain", "\(genesis.name), \(result.chain)")
  }

  /// The values of a legacy chain have another schema.
  private func money(in verified: VerifiedBundle, _ genesis: Genesis) -> [MoneySummary] {
    guard !verified.isLegacy else { return [] }
    let names = Dictionary(genesis.organisations.map { ($0.id, $0.name) }) { first, _ in first }
    return verified.values.compactMap {
      MoneySummary($0.value, atMs: verified.header.timeMs, organisations: names, time: isoTime)
    }
  }

  /// Names are quoted: absence can be proven of any, also of one that reads like another proof.
  private static func sentence(_ fact: ProvenFact) -> Words {
    switch fact {
    case .value(let value):
      "\(name(value.asset)) has the value given, after \(value.leaf.sequence + 1) events"
    case .absence(let asset): "\(name(asset)) does not exist"
    case .trail(let trail):
      trail.isComplete
        ? "\(name(trail.current.asset)): all \(trail.events.count) events of its history"
        : "\(name(trail.current.asset)): the newest \(trail.events.count) events of its history"
    case .event(let event, let position):
      "event \(event.operation.quoted) of \(name(event.asset)) at \(position)"
    case .receipt(let receipt, let position):
      "receipt of call \(receipt.callIndex) of \(receipt.transactionID) at \(position)"
    case .consistency(let older): "nothing was rewritten since height \(older.height)"
    }
  }

  private static func name(_ asset: AssetID) -> String { "\(asset)".quoted }
}
