public import BuiltinContracts
public import LedgerModel
internal import LightVerifier
internal import Wire

/// Says whom records concern if those who recorded them could not (归户).
///
/// It needs no memory but a position of the operation log: what it or another keeper has said
/// already is done.
/// - Source: docs/spec/25-records.md, rule J5.
public struct Keeper: Sendable {
  /// Tells whom a record concerns from its main content, or throws why that cannot be told.
  public typealias Reading =
    @Sendable (_ record: AssetID, _ content: [UInt8], _ index: BlindIndex) throws -> RecordSubjects

  /// A record that needs people.
  public struct Left: Sendable {
    public let record: AssetID
    /// Digest of the content that says nothing: another one may.
    public let content: [UInt8]
    public let reason: String
  }

  /// Says on the ledger that these records are opened, and returns the use that says so.
  public typealias Opening =
    @Sendable (_ records: [AssetID]) async throws(LedgerClientFault) -> AssetID

  /// Records that are looked at together.
  private static let roundCount = 1_024
  /// Records opened by one use, and calls under one signature: one receipt page of proofs.
  private static let batchCount = 64

  private let ledger: RemoteLedger
  private let identity: Identity
  private let readings: [String: Reading]
  private let opening: Opening
  private let nowMs: @Sendable () -> UInt64

  /// - Parameters:
  ///   - ledger: As the keeper asks it.
  ///   - readings: By kind of record; others are passed over.
  public init(
    _ ledger: RemoteLedger, as identity: Identity, readings: [String: Reading],
    opening: @escaping Opening, nowMs: @escaping @Sendable () -> UInt64
  ) {
    self.ledger = ledger
    self.identity = identity
    self.readings = readings
    self.opening = opening
    self.nowMs = nowMs
  }

  /// Records that something happened to, from a position of the log on, and where to go on.
  /// - Parameter others: Namespaces of further assets to tell of.
  public func news(
    from position: UInt64, and others: Set<String> = []
  ) async throws(LedgerClientFault) -> (records: [AssetID], next: UInt64) {
    let news = try await ledger.news(
      from: position, in: others.union(readings.keys), most: Self.roundCount)
    return (news.assets, news.next)
  }

  /// Names whom these records concern, where nobody did and this member can open them.
  /// - Parameter known: Digests of contents that are not opened again.
  /// - Returns: How many were named now, and those of which this cannot be told.
  public func attribute(
    _ records: [AssetID], except known: Set<[UInt8]> = []
  ) async throws(LedgerClientFault) -> (count: Int, left: [Left]) {
    var (count, left) = (0, [Left]())
    // Each time: the key may have been replaced, or taken from this member.
    let index = try await ledger.blindIndex(for: identity)
    var rest = records[...]
    while !rest.isEmpty {
      let values = try await ledger.values(of: Array(rest.prefix(Self.roundCount))).values
      rest = rest.dropFirst(values.count)
      let closed = values.compactMap { value -> Closed? in
        guard let value, value.subjects?.subjects.isEmpty ?? true,
          let content = Records.head(of: value.value)?.contents(readableBy: identity.member).first,
          case let digest = content.content.attachment.octets, !known.contains(digest)
        else { return nil }
        return Closed(record: value.asset, content: digest)
      }
      for start in stride(from: 0, to: closed.count, by: Self.batchCount) {
        try await attribute(Array(closed[start...].prefix(Self.batchCount)), index, &count, &left)
      }
    }
    return (count, left)
  }

  /// A record that concerns nobody yet.
  private struct Closed {
    let record: AssetID
    let content: [UInt8]

    func left(because reason: String) -> Left {
      Left(record: record, content: content, reason: reason)
    }
  }

  private func attribute(
    _ records: [Closed], _ index: BlindIndex, _ count: inout Int, _ left: inout [Left]
  ) async throws(LedgerClientFault) {
    let use: AssetID
    do throws(LedgerClientFault) {
      use = try await opening(records.map(\.record))
    } catch {
      guard case .refused(let code, _, _, _) = error, Self.isOfRecord(code) else { throw error }
      // One that was closed to this member meanwhile has the whole use refused.
      guard records.count > 1 else {
        left += records.map { $0.left(because: "\(error)") }
        return
      }
      for record in records { try await attribute([record], index, &count, &left) }
      return
    }
    var calls: [(call: Transaction.Call, record: Closed)] = []
    for record in records {
      switch try await subjects(of: record.record, under: use, index) {
      case .success(let subjects):
        var call = RecordAttribute()
        call.record = record.record.key
        call.subjects = subjects
        calls.append((ledger.prepare(record.record.namespace, "attribute", call).call, record))
      case .failure(let obstacle): left.append(record.left(because: obstacle.reason))
      }
    }
    guard !calls.isEmpty else { return }
    let receipts = try await ledger.submit(calls.map(\.call), by: identity)
    for (receipt, (_, record)) in zip(receipts, calls) {
      switch receipt.outcome {
      case .done: count += 1
      // Another keeper was first.
      case .refused(let refused) where BuiltinContracts.code(refused.code)?.isDoneAlready ?? false:
        break
      case .refused(let refused) where Self.isOfRecord(refused.code):
        left.append(record.left(because: refused.code))
      case .refused(let refused): throw LedgerClientFault(refused)
      }
    }
  }

  /// Whether a refusal is about a record, and not about the member or a transaction that came late.
  package static func isOfRecord(_ code: String) -> Bool {
    !code.hasPrefix("registry.") && !code.hasPrefix("transaction.")
  }

  private struct Obstacle: Error { let reason: String }

  /// - Throws: What may be over when this is tried again.
  private func subjects(
    of record: AssetID, under use: AssetID, _ index: BlindIndex
  ) async throws(LedgerClientFault) -> Result<RecordSubjects, Obstacle> {
    let content: [UInt8]
    do throws(LedgerClientFault) {
      content = try await ledger.content(
        of: record, under: use, by: identity, timeMs: nowMs()
      ).content
    } catch {
      // One record that stays closed for good must not hold up the others.
      guard error.isOfOneRecord else { throw error }
      return .failure(Obstacle(reason: "\(error)"))
    }
    do {
      guard let subjects = try readings[record.namespace]?(record, content, index) else {
        return .failure(Obstacle(reason: "nothing reads contents of \(record.namespace)"))
      }
      return .success(subjects)
    } catch {
      return .failure(Obstacle(reason: "\(error)"))
    }
  }
}

extension LedgerClientFault {
  /// Codes of nodes that do not have a content, or no longer give it to this member.
  private static let codesOfContents = ["ledger.not_held", "query.unknown_attachment"]

  /// Whether opening another record may succeed where this one failed.
  public var isOfOneRecord: Bool {
    switch self {
    case .node(.refused(let report)):
      report.code.hasPrefix("record.") || Self.codesOfContents.contains(report.code)
    case .node, .notProven(.tooOld), .outdated: false
    case .notProven, .sealing, .cryptography, .refused: true
    }
  }
}
