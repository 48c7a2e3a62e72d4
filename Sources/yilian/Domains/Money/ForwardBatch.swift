internal import ArgumentParser
internal import Cryptography
internal import Foundation
internal import LedgerClient
internal import LedgerModel
internal import LightVerifier
internal import NetworkLayout
internal import Wording
internal import Workflows

struct ForwardBatch: RecordCommand {
  static let configuration: CommandConfiguration = CommandConfiguration(
    commandName: "forward", abstract: "Sends a batch's trail with its proof to another chain.",
    discussion: """
      'yilian fund trail' then shows it there, to the recipient. The payee table stays here. \
      Forward it again after further steps. The channel must carry 'payment.result'.
      """)

  @OptionGroup var name: RecordName<Funds>
  @OptionGroup var connection: ConnectionOptions
  @OptionGroup var crossing: CrossingOptions
  @Flag(help: .json) var json: Bool = false

  func run(in session: Session) async throws {
    let plan = try await session.forward(trailOf: name.record, over: crossing.needed())
    try await perform(plan, in: session, done: "forwarded \(name.record)", json: json)
  }
}

/// The trail of this chain's batch, or else the one that another chain forwarded.
struct ShowBatchTrail: LedgerCommand {
  static let configuration: CommandConfiguration = ShowRecordTrail<Funds>.configuration

  @OptionGroup var name: RecordName<Funds>
  @OptionGroup var connection: ConnectionOptions
  @OptionGroup var trail: TrailOptions

  func run(on ledger: RemoteLedger) async throws {
    guard (try? await ledger.value(of: name.asset).fact) == nil,
      let recipient = try? await ledger.recipient(ofTrail: name.record)
    else { return try await trail.show(name.asset, called: "\(name.asset)", on: ledger) }
    try await connection.act(as: recipient) { session in
      let forwarded = try await session.forwardedTrail(of: name.record)
      if let bundle = trail.bundle {
        try Files.write(forwarded.proof, to: URL(filePath: bundle), isSecret: true)
      }
      let view = TrailView(forwarded.trail, header: forwarded.header, most: trail.limit ?? .max)
      guard !trail.json else { return try Terminal.json(view) }
      Terminal.print("forwarded from chain \(forwarded.genesis.chainID.hex)")
      trail.show(view)
    }
  }
}
