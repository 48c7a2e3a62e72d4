internal import BuiltinContracts
internal import LedgerModel
internal import LightVerifier
internal import Wire

// P8. Proposed codes stay on their chain. Their approval is one event, which sends them all.

extension Forwarder {
  /// The codes of one call, and the position that names their packet.
  private typealias Codes = (assets: [AssetID], position: UInt64)

  /// The codes that are not delivered yet, by their approval's position. It only saves reading.
  private actor Backlog {
    private(set) var calls: [UInt64: [Codes]] = [:]

    func keep(_ rest: [Codes]?, of position: UInt64) { calls[position] = rest }
  }

  /// Packets under one signature, and packets of one approval that are under way together.
  private static let (packetsAtOnce, packetsOpen): (Int, Int) = (64, 512)

  /// The lane of a ground's publications, which passes over proposals and follows approvals.
  func followingApprovals(_ lane: Lane, on ground: WireGround) -> Lane {
    let backlog = Backlog()
    return Lane(
      name: lane.name,
      concerns: { event in
        // Codes that count at once leave by their own events.
        let isList =
          event.operation == "setItems" && event.asset.namespace != PublicationContract.items
        let local = [PublicationContract.proposing, PublicationContract.backdating]
        return !isList && !local.contains(event.operation) && lane.concerns(event)
      },
      handle: { changes in
        var outcomes = try await lane.handle(changes)
        for (index, change) in changes.enumerated() where change.operation == "approve" {
          outcomes[index] = max(outcomes[index], try await deliver(change, on: ground, backlog))
        }
        return outcomes
      }, joinedNamespace: lane.joinedNamespace)
  }

  /// Leaves out a delivered publication whose version only an open proposal has raised since.
  func withoutProposed(_ values: [ProvenValue?], on ground: WireGround) async throws
    -> [ProvenValue?]
  {
    var values = values
    for case (let index, let value?) in values.enumerated()
    where value.asset == PublicationContract.asset(value.asset.key) {
      guard let state = PublicationState(stored: value.value), state.hasProposal else { continue }
      let packets = stride(from: state.proposal.version, through: state.head.version, by: 1)
        .prefix(Self.packetsAtOnce).compactMap { dispatch(value, on: ground, version: $0)?.packet }
      if try await fates(of: packets).contains(where: { $0?.status == .delivered }) {
        values[index] = nil
      }
    }
    return values
  }

  private func deliver(_ approval: LogChange, on ground: WireGround, _ backlog: Backlog)
    async throws -> Outcome
  {
    let known = await backlog.calls[approval.position]
    var rest = if let known { known[...] } else { try await calls(approvedBy: approval)[...] }
    var (open, worst) = ([Codes](), Outcome.done)
    while !rest.isEmpty, open.count < Self.packetsOpen {
      let part = rest.prefix(Self.packetsAtOnce)
      let outcomes = try await deliver(part.map { codes($0.assets, at: $0.position, on: ground) })
      open += zip(part, outcomes).filter { $0.1 != .done }.map(\.0)
      (rest, worst) = (rest.dropFirst(part.count), outcomes.reduce(worst, max))
    }
    await backlog.keep(worst == .done ? nil : open + Array(rest), of: approval.position)
    return worst
  }

  private func calls(approvedBy approval: LogChange) async throws -> [Codes] {
    let name = approval.assets[0].key
    return try await ledger.changes(of: name, approvedAt: approval.sequence)
      .filter { !$0.change.codes.isEmpty }
      .map { position, change in
        // The codes' events stand before the publication's, so no other call has these positions.
        let first = position + 1 - min(position, UInt64(change.codes.count))
        return (change.codes.map { PublicationContract.item($0, of: name) }, first)
      }
  }
}
