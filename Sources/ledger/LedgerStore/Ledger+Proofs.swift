package import Cryptography
public import LedgerModel
internal import Merkle
internal import PagedIndex
internal import Storage
public import Wire

// Proofs against the newest header, which commits to the state of some blocks before (D2).

extension Ledger {
  /// A finalised header and the state it commits to: what proofs are made against.
  ///
  /// The ledger keeps that state for as long as this value lives.
  public struct Anchor: Sendable {
    public let proven: ProvenHeader
    let state: IndexState
    /// From the first epoch to the header's.
    let links: [WireEpochLink]

    /// The height of the state in which facts are proven.
    public var height: UInt64 { proven.header.executed.height }

    /// A bundle with this header and `items`.
    public func bundle(_ items: [WireProofItem]) -> WireProofBundle {
      var bundle = WireProofBundle()
      bundle.format = 1
      bundle.header = proven.wire
      bundle.items = items
      bundle.epochs = links
      return bundle
    }
  }

  /// The newest header that has a certificate of its own; `nil` before the first block.
  /// - Parameter known: The newest epoch that the reader knows: no links lead up to it.
  public func anchor(knownEpoch known: UInt64 = 0) throws(LedgerFault) -> Anchor? {
    while let newest = tip?.header.height, let block = try certified(atOrBelow: newest) {
      if let state = try index.state(at: block.header.executed.height) {
        return Anchor(
          proven: ProvenHeader(header: block.header, finalization: block.finalization),
          state: state,
          links: try epochLinks(from: known, to: block.header.epoch, limit: Limits.epochLinks))
      }
      // Either blocks were committed meanwhile, or a snapshot was just taken over, and headers
      // still commit to states before it.
      if tip?.header.height == newest { break }
    }
    return nil
  }

  /// Proof of an asset's value, or of its absence.
  /// - Parameter showsClosed: Whether the reader may see the value's closed part; others get its
  ///   digest.
  public func prove(
    _ asset: AssetID, at anchor: Anchor, showsClosed: Bool = false
  ) throws(LedgerFault) -> WireProofItem {
    var item = WireProofItem()
    let (path, state) = try path(of: asset, at: anchor)
    if let state {
      item.value = valueProof(asset, state, path, showsClosed: showsClosed)
    } else {
      item.absence = absenceProof(asset, path)
    }
    return item
  }

  /// Proof of an asset's newest events, or of its absence; `trailPage` has those before.
  /// - Parameter most: Events; fewer if they are large.
  public func proveTrail(
    _ asset: AssetID, at anchor: Anchor, most: Int = Limits.trailPageEvents,
    showsClosed: Bool = false
  ) throws(LedgerFault) -> WireProofItem {
    var item = WireProofItem()
    let (path, state) = try path(of: asset, at: anchor)
    guard let state else {
      item.absence = absenceProof(asset, path)
      return item
    }
    let events = try events(endingAt: state.leaf.position, most: most)
    item.trail.current = valueProof(asset, state, path, showsClosed: showsClosed)
    item.trail.events = events.map(\.data)
    item.trail.earlier = state.leaf.sequence - UInt64(events.count - 1)
    return item
  }

  /// The event at a position of the operation log, and those before it in its asset's trail.
  /// - Parameter most: Events; fewer if they are large.
  public func trailPage(
    endingAt position: UInt64, most: Int = Limits.trailPageEvents
  ) throws(LedgerFault) -> WireTrailPage {
    guard position < executed.logSize,
      case .event? = try record(at: position)
    else { throw .notAvailable(what: "an event at log position \(position)") }
    var page = WireTrailPage()
    page.events = try events(endingAt: position, most: most).map(\.data)
    return page
  }

  /// Proof that a record is in the log.
  public func proveRecord(
    at position: UInt64, at anchor: Anchor
  ) throws(LedgerFault) -> WireProofItem {
    guard position < anchor.proven.header.executed.logSize else {
      throw .notProven(position, anchor)
    }
    return try proveRecords(position..<position + 1, at: anchor)[0]
  }

  /// Proofs that consecutive records are in the log, in their order.
  public func proveRecords(
    _ positions: Range<UInt64>, at anchor: Anchor
  ) throws(LedgerFault) -> [WireProofItem] {
    let size = anchor.proven.header.executed.logSize
    let records = positions.upperBound <= size ? try records(positions) : []
    guard records.count == positions.count else {
      throw .notProven(positions.upperBound - 1, anchor)
    }
    let proofs: [InclusionProof]
    do {
      proofs = try now().log.inclusionProofs(
        of: positions, inSize: size, pages: LogPages(store: store))
    } catch {
      throw LedgerFault(error)
    }
    return zip(records, proofs).map { record, proof in
      var item = WireProofItem()
      item.log.kind = WireLogRecordKind(rawValue: Int(record.kind)) ?? .unspecified
      item.log.record = record.bytes.data
      item.log.position = proof.leafIndex
      item.log.path = proof.path.map { $0.bytes.data }
      return item
    }
  }

  /// Proof that the log of an older header is a prefix of the anchor's.
  public func proveConsistency(
    from older: UInt64, at anchor: Anchor
  ) throws(LedgerFault) -> WireProofItem {
    let headers = older <= anchor.proven.header.height ? try headers(from: older, limit: 1) : []
    guard let first = headers.first else { throw .notAvailable(what: "header \(older)") }
    let path = try logPath(from: first.header.executed.logSize, at: anchor)
    var item = WireProofItem()
    item.consistency.older = first.wire
    item.consistency.descendants = headers.dropFirst().map(\.wire)
    item.consistency.path = path.map { $0.bytes.data }
    return item
  }

  /// The nodes that show that the anchor's log begins with the log of an earlier size.
  package func logPath(from size: UInt64, at anchor: Anchor) throws(LedgerFault) -> [Digest] {
    do {
      return try now().log.consistencyProof(
        from: size, to: anchor.proven.header.executed.logSize, pages: LogPages(store: store)
      ).path
    } catch {
      throw LedgerFault(error)
    }
  }

  /// The asset's path in the anchor's index, and its state there.
  private func path(
    of asset: AssetID, at anchor: Anchor
  ) throws(LedgerFault) -> (IndexProof, AssetState?) {
    let key = asset.indexKey(suite)
    let (entry, siblings) = try index.read(anchor.state) { (state) throws(LedgerFault) in
      do throws(PagedIndexFault) { return try state.version.path(to: key) } catch {
        throw LedgerFault(error)
      }
    }
    guard let entry else { return (IndexProof(leaf: nil, siblings: siblings), nil) }
    let value = try value(of: entry, in: anchor.state)
    let leaf = IndexLeaf(key: entry.key, value: value.leafDigest(suite))
    guard leaf.hash(suite) == entry.hash else {
      throw .missing(what: "value of \(asset)", place: "height \(anchor.height)")
    }
    let state = entry.key == key ? try value.state(place: key.hex) : nil
    return (IndexProof(leaf: leaf, siblings: siblings), state)
  }

  /// A part of a trail, in order: each event names the position of the one before.
  private func events(
    endingAt newest: UInt64, most: Int
  ) throws(LedgerFault) -> [[UInt8]] {
    var events: [[UInt8]] = []
    var (position, size) = (newest, 0)
    while events.isEmpty || events.count < most && size < Limits.trailPageBytes {
      guard case .event(let bytes)? = try record(at: position) else {
        throw .missing(what: "event", place: "log position \(position)")
      }
      events.append(bytes)
      size += bytes.count
      let event: AssetEvent
      do {
        event = try AssetEvent(decoding: bytes)
      } catch {
        throw .malformed(what: "event", place: "log position \(position)", reason: "\(error)")
      }
      guard event.sequence > 0 else { break }
      position = event.previousPosition
    }
    return events.reversed()
  }

  private func valueProof(
    _ asset: AssetID, _ state: AssetState, _ proof: IndexProof, showsClosed: Bool
  ) -> WireValueProof {
    var wire = WireValueProof()
    wire.namespace = asset.namespace
    wire.key = asset.key
    wire.leaf = state.leaf.encoded.data
    wire.value = state.value.data
    if showsClosed {
      wire.closed = state.closed.data
    } else if !state.closed.isEmpty {
      wire.closedDigest = suite.closedDigest(state.closed, of: asset.indexKey(suite)).bytes.data
    }
    wire.path.siblings = proof.siblings.map { $0.bytes.data }
    return wire
  }

  private func absenceProof(_ asset: AssetID, _ proof: IndexProof) -> WireAbsenceProof {
    var wire = WireAbsenceProof()
    wire.namespace = asset.namespace
    wire.key = asset.key
    wire.path.siblings = proof.siblings.map { $0.bytes.data }
    if let leaf = proof.leaf {
      wire.path.leafKey = leaf.key.bytes.data
      wire.path.leafValue = leaf.value.bytes.data
    }
    return wire
  }
}

extension LedgerFault {
  /// The log that an anchor proves has no such record.
  fileprivate static func notProven(_ position: UInt64, _ anchor: Ledger.Anchor) -> LedgerFault {
    let size = anchor.proven.header.executed.logSize
    return .notAvailable(what: "log record \(position) (the proven log has \(size))")
  }
}
