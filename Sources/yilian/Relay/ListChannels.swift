internal import ArgumentParser
internal import LedgerClient
internal import NetworkLayout
internal import Wording
internal import Workflows

struct ListChannels: LedgerCommand {
  static let configuration: CommandConfiguration = CommandConfiguration(
    commandName: "list", abstract: "Lists a chain's channels, and when each other end was heard.",
    discussion: """
      The channels and their counts are proven. Their states and times are only reported by the \
      chain's routers: with --dir those of that network, and else those of --router.
      """)

  @OptionGroup var connection: ConnectionOptions
  @Flag(help: .json) var json: Bool = false

  func run(on ledger: RemoteLedger) async throws {
    let facts = try await ledger.facts(ofChannels: ledger.channelIDs())
    let map = NetworkMap(facts, await connection.news(of: ledger))
    guard !json else { return try Terminal.json(map) }
    guard !map.channels.isEmpty else { return Terminal.print("this chain has no channel") }
    let header: [Words] = ["CHANNEL", "TO", "SENT", "UNSETTLED", "RECEIVED", "STATE", "LAST HEARD"]
    Terminal.print(table: [header] + map.channels.map(Self.row))
    for router in map.routers {
      if let trouble = router.trouble { Terminal.print("\(router.url ?? ""): \(trouble)") }
    }
    for channel in map.channels {
      if let trouble = channel.trouble { Terminal.print("\(channel.id): \(trouble)") }
      if let detail = channel.detail { Terminal.print("\(channel.id): \(detail)") }
      for origin in channel.behind { Terminal.print("\(channel.id): \(origin.words)") }
    }
    Terminal.print("The counts are proven. The states and times are only reported by routers.")
  }

  private static func row(_ channel: NetworkMap.Channel) -> [Words] {
    let heard: Words = channel.heardAgoMs.map { "\(Age($0).words) ago" } ?? "unknown"
    return [
      "\(channel.id)", "\(channel.name)", "\(channel.sent)", "\(channel.unsettled)",
      "\(channel.received)", channel.state.words, heard,
    ]
  }
}
