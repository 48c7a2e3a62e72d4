internal import BuiltinContracts
internal import Cryptography
package import LedgerModel
package import LightVerifier
internal import Wire

/// A record's main file, with the standard form that was recorded or came beside it.
package struct MainFile: Sendable {
  /// The record when the file was opened.
  package let value: ProvenValue
  package let original: [UInt8]
  package var standard: [UInt8]?
  package var foreign: ForeignProof?

  /// Takes a parcel of an original and its standard form apart.
  init(_ content: PlainContent, of value: ProvenValue) {
    let parts = content.unpacked
    let isPair = parts.count == 2 && parts[1].schema == SealedContent.standardForm
    self.value = value
    original = isPair ? parts[0].bytes : content.bytes
    standard = isPair ? parts[1].bytes : nil
  }
}

extension RemoteLedger {
  /// Files that are in memory together: each may have 2 MiB.
  private static let filesAtOnce: Int = 16
  /// Uses whose files are asked for side by side: each answer may have 8 MiB.
  private static let usesAtOnce: Int = 8

  /// A client that has the contents of so many records.
  private typealias Batch = (ledger: RemoteLedger, count: Int)

  /// Opens the main files of many records: one use and one request for 64 of them.
  /// - Parameters:
  ///   - opening: Records on the ledger that the member opens these records.
  ///   - take: Gets the next few in their order: each file, or why it alone stays closed.
  package func mainFiles(
    of records: [AssetID], by identity: Identity, nowMs: @escaping @Sendable () -> UInt64,
    opening: @escaping Keeper.Opening,
    take: ([Result<MainFile, LedgerClientFault>]) async throws -> Void
  ) async throws {
    let most = AuthorisationContract.Limit.records
    let groups = stride(from: 0, to: records.count, by: most).map {
      Array(records[$0...].prefix(most))
    }
    let uses = try await groups.mapTogether { try await Self.uses(of: $0, opening) }.joined()
    var rest = Array(zip(records, uses))[...]
    var suites: [[UInt8]: any CryptoSuite] = [:]
    var checked: [CheckedEvidence] = []
    var batch: Batch = (ledger: self, count: 0)
    var ahead: [AssetID: Batch] = [:]
    var asked: Set<AssetID> = []
    while let first = rest.first {
      if batch.count == 0, case .success(let use) = first.1 {
        if ahead[use] == nil {
          // The rest of a use whose files filled an answer comes alone.
          let uses = asked.contains(use) ? 1 : Self.usesAtOnce
          let new = try await batches(of: rest, uses: uses, by: identity, timeMs: nowMs())
          asked.formUnion(new.keys)
          ahead.merge(new) { $1 }
        }
        batch = ahead.removeValue(forKey: use) ?? batch
      }
      // The first file of a chain's records finds that chain's suite for the others.
      let count = rest.count == records.count ? 1 : min(max(1, batch.count), Self.filesAtOnce)
      let next = Array(rest.prefix(count))
      (rest, batch.count) = (rest.dropFirst(count), max(0, batch.count - count))
      let files = try await next.mapTogether { [suites, ledger = batch.ledger] record, use in
        try await Self.forOneRecord { () async throws(LedgerClientFault) in
          try await ledger.mainFile(
            of: record, under: use.get(), by: identity, timeMs: nowMs(), suites: suites,
            confirms: false)
        }
      }
      for case .success(let file) in files {
        if let one = CheckedEvidence(file.value, file.foreign) { checked.append(one) }
        guard let head = Records.head(of: file.value.value), head.packet != nil,
          suites[head.origin.suiteKey] == nil
        else { continue }
        suites[head.origin.suiteKey] = try await suite(of: head.origin)
      }
      try await take(files)
    }
    await confirm(checked, by: identity)
  }

  /// The first files of each of the first uses.
  private func batches(
    of records: ArraySlice<(AssetID, Result<AssetID, LedgerClientFault>)>, uses most: Int,
    by identity: Identity, timeMs: UInt64
  ) async throws -> [AssetID: Batch] {
    var groups: [(use: AssetID, records: [AssetID])] = []
    for (record, opening) in records {
      guard case .success(let use) = opening else { break }
      if groups.last?.use != use {
        guard groups.count < most, !groups.contains(where: { $0.use == use }) else { break }
        groups.append((use, []))
      }
      groups[groups.count - 1].records.append(record)
    }
    let batches = try await groups.mapTogether { group in
      try await fetching(group.records, under: group.use, by: identity, timeMs: timeMs) {
        $0 == SealedContent.standardForm
      }
    }
    return Dictionary(zip(groups.map(\.use), batches)) { $1 }
  }

  /// The use of each record. One that was closed to the member has a whole use refused.
  private static func uses(
    of records: [AssetID], _ opening: Keeper.Opening
  ) async throws -> [Result<AssetID, LedgerClientFault>] {
    let use = try await forOneRecord { () async throws(LedgerClientFault) in
      try await opening(records)
    }
    guard case .failure = use, records.count > 1 else { return records.map { _ in use } }
    var uses: [Result<AssetID, LedgerClientFault>] = []
    for record in records { uses += try await Self.uses(of: [record], opening) }
    return uses
  }

  /// - Throws: A fault that is the member's or the node's, and not that of a record.
  private static func forOneRecord<Value>(
    _ work: () async throws(LedgerClientFault) -> Value
  ) async throws -> Result<Value, LedgerClientFault> {
    do { return .success(try await work()) } catch {
      if case .refused(let code, _, _, _) = error, !Keeper.isOfRecord(code) { throw error }
      guard error.isOfOneRecord else { throw error }
      return .failure(error)
    }
  }
}

extension RecordOrigin {
  /// The same for all copies whose packets came from one chain.
  var suiteKey: [UInt8] { Array(channel.utf8) + chain.octets }
}

extension Array where Element: Sendable {
  /// Transforms all elements at the same time, and keeps their order.
  package func mapTogether<Value: Sendable>(
    _ transform: @escaping @Sendable (Element) async throws -> Value
  ) async throws -> [Value] {
    try await withThrowingTaskGroup(of: (Int, Value).self) { tasks in
      for (place, element) in enumerated() {
        tasks.addTask { (place, try await transform(element)) }
      }
      var values: [(Int, Value)] = []
      for try await value in tasks { values.append(value) }
      return values.sorted { $0.0 < $1.0 }.map(\.1)
    }
  }
}
