internal import ArgumentParser
internal import BuiltinContracts
internal import Cryptography
internal import LedgerClient
internal import LedgerModel
internal import Wire
internal import Wording
internal import Workflows

/// Shows a channel as proven now, and why packets wait if they do.
struct ShowChannel: LedgerCommand {
  static let configuration = CommandConfiguration(
    commandName: "status",
    abstract: "Shows a channel's terms, packets and light client, proven, and why it is stalled.")

  @Argument(help: "The channel's id.")
  var id: String

  @OptionGroup var connection: ConnectionOptions
  @OptionGroup var otherChain: OtherChainOptions

  @Flag(help: .json) var json = false

  func run(on ledger: RemoteLedger) async throws {
    let terms = try await ledger.existingTerms(id)
    let remote = terms.remoteChain.octets
    let backlog = await connection.news(of: ledger).backlog(on: id)
    let view = try await withOther(otherChain, of: remote, beside: connection.dir) { other in
      try await ChannelView(terms, on: ledger, other: other, backlog: backlog, nowMs: nowMs())
    }
    if json { try Terminal.json(view) } else { view.show() }
  }
}

extension ChannelView {
  init(
    _ terms: WireChannelRecord, on ledger: RemoteLedger, other: RemoteLedger?,
    backlog: UInt64? = nil, nowMs: UInt64
  ) async throws {
    let client =
      terms.leadsToPlace ? nil : try await Self.client(of: terms, on: ledger, nowMs: nowMs)
    let (state, answer) = try await ledger.message(
      RelayChannelState.self, of: RelayContract.channel(terms.id))
    self.init(
      TermsView(terms), from: ledger.genesis.name,
      client: client, state: state,
      proven: ProvenState(answer.header))
    if unsettled > 0 {
      oldest = try await ledger.unsettled(on: terms.id, sent: sent, count: unsettled).last.map {
        Waiting($0)
      }
    }
    if let other {
      let (answers, there) = try await Self.state(of: terms.id, ifAnswering: other)
      if let there { waitingHere = there.sent - min(received, there.sent) }
      if !answers { unreachable = other.genesis.name }
      if answers, try await other.terms(terms.id).terms?.closed == true { closedThere = true }
    }
    // Only those who carry packets may read them.
    let sinceMs = nowMs - min(nowMs, Self.refusalsMs)
    let refusals = try await unlessRefused {
      try await ledger.refusals(on: terms.id, sinceMs: sinceMs)
    }
    if let refusals, let last = refusals.last {
      let packet = "\(terms.id):\(last.sequence)"
      refused = Refused(count: refusals.count, packet: packet, cause: last.cause)
    }
    self.backlog = backlog
    why = reasons(nowMs: nowMs)
  }
}

extension ChannelView {
  /// A channel's state, unless no node answers: what the other chain knows is shown all the same.
  static func state(
    of channel: String, ifAnswering ledger: RemoteLedger
  ) async throws -> (answers: Bool, state: RelayChannelState?) {
    do {
      let asset = RelayContract.channel(channel)
      return (true, try await ledger.message(RelayChannelState.self, of: asset).message)
    } catch {
      guard case .node = error else { throw error }
      return (false, nil)
    }
  }

  /// How far the chain at the other end is followed.
  fileprivate static func client(
    of terms: WireChannelRecord, on ledger: RemoteLedger, nowMs: UInt64
  ) async throws -> ClientView {
    let (record, _) = try await ledger.message(
      WireChainRecord.self, of: TrustedChain.asset(terms.remoteChain.octets))
    guard let record else {
      throw Failure.refused("chain \(terms.remoteChain.octets.hex) is not trusted")
    }
    let client = try await ledger.message(
      RelayClient.self,
      of: RelayContract.client(record.chainID.octets, revision: record.revision)
    ).message
    return ClientView(record, client, nowMs: nowMs)
  }
}
