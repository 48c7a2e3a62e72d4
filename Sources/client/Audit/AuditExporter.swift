public import Cryptography
internal import Foundation
internal import LedgerClient
public import LedgerModel
internal import Merkle
internal import SwiftProtobuf
internal import Wire

/// Collects the proofs that a scope needs, and signs them as one file.
///
/// - Source: docs/spec/37-audit.md.
public struct AuditExporter {
  /// Most assets that a node proves in one answer.
  private static let assetsAtOnce = 1_024

  private static let portionBytes: Int = 4 << 20

  private let source: any AuditSource
  private var body: AuditBody
  private var evidence: Evidence
  private var bundles: [WireProofBundle] = []
  private var affected: AffectedCount

  /// Makes the file of an export for the newest state. Verify it before anybody gets it.
  /// - Parameters:
  ///   - question: Signer, purpose and scope, and for an incident file the declarations.
  ///   - portionRecords: The most records of the log that are in memory at once.
  ///   - spill: Keeps the next bytes of the file's end, which only a long period has.
  ///   - sign: Signs a digest with the signer's key.
  /// - Returns: The beginning of the file.
  /// - Throws: `AuditFault`, and what the source throws.
  public static func export(
    _ question: AuditBody, from source: any AuditSource, genesis: Genesis,
    portionRecords: Int = 8_192, spill: ([UInt8]) throws -> Void, sign: (Digest) throws -> Signature
  ) async throws -> [UInt8] {
    var exporter = try await AuditExporter(question, source, genesis)
    try await exporter.collect(portionRecords, spill)
    var export = AuditExport()
    let body = exporter.body.encoded
    export.body = body.data
    export.signature = try sign(genesis.suite.hash(.auditExport, body)).bytes.data
    return export.encoded
  }

  private init(_ question: AuditBody, _ source: any AuditSource, _ genesis: Genesis) async throws {
    self.source = source
    affected = AffectedCount(genesis.suite)
    body = question
    body.format = 1
    try body.check()
    let first = try await source.proveValues(of: Evidence.standing(of: body.signer))
    evidence = try Evidence(first, signer: body.signer, links: first.epochs, genesis: genesis)
    keep(first)
  }

  private mutating func collect(_ portionRecords: Int, _ spill: ([UInt8]) throws -> Void)
    async throws
  {
    try await collectValues(of: body.scope.namedMembers)
    for member in body.scope.namedMembers { try evidence.requireValue(of: member) }
    let entries =
      body.scope.isOfLog
      ? try await collectPeriod(portionRecords, spill) : try await collectTrails()
    if body.hasIncident { try await collectValues(of: affected.newRecords(in: entries)) }
    body.epochs = evidence.links.map(\.encoded.data)
    body.bundles = bundles.map(\.encoded.data)
  }

  /// Puts proofs into the file. Links are there once, and so is a header for proofs in a row.
  private mutating func keep(_ bundle: WireProofBundle) {
    if let last = bundles.indices.last, bundles[last].header == bundle.header,
      bundles[last].items.count < Self.assetsAtOnce
    {
      bundles[last].items += bundle.items
    } else if !bundle.items.isEmpty {
      bundles.append(bundle)
      bundles[bundles.count - 1].epochs = []
    }
  }

  // MARK: Records and persons

  /// - Returns: The entries of the time line.
  private mutating func collectTrails() async throws -> [AuditEntry] {
    let lists = body.scope.lists.map(\.list)
    // Most years have no list, and one answer proves that of all.
    try await collectValues(of: lists) { !$0.absence.key.isEmpty }
    try await collectTrails(of: lists)
    try await collectTrails(of: evidence.records(of: body.scope))
    return try evidence.trails(of: body.scope)
  }

  private mutating func collectTrails(of assets: [AssetID]) async throws {
    let missing = assets.distinct.filter { !evidence.hasHistory(of: $0) }
    for bundle in try await source.proveTrails(of: missing) {
      try evidence.add(bundle)
      // AU8. The closed part would tell the file's readers whom else the record concerns.
      keep(bundle.withoutClosedParts(evidence.suite))
    }
  }

  private mutating func collectValues(
    of assets: [AssetID], keeping isKept: (WireProofItem) -> Bool = { _ in true }
  ) async throws {
    var rest = assets[...]
    while !rest.isEmpty {
      var bundle = try await source.proveValues(of: Array(rest.prefix(Self.assetsAtOnce)))
      try evidence.add(bundle)
      rest = rest.dropFirst(bundle.items.count)
      bundle.items = bundle.items.filter(isKept)
      keep(bundle)
    }
  }

  // MARK: Periods

  /// AU5. The records of the period, with the one before it and the one after it.
  /// - Returns: The entries among the records that the body has.
  private mutating func collectPeriod(_ portionRecords: Int, _ spill: ([UInt8]) throws -> Void)
    async throws -> [AuditEntry]
  {
    let positions = try await evidence.positions(ofPeriod: body.scope, in: source)
    let first = try await evidence.logRecord(at: positions.lowerBound, in: source)
    body.log.peaks = first.frontier.peaks.map(\.bytes.data)
    var timeline = Timeline(from: positions.lowerBound)
    var records: [LogRecord] = []
    var bytes = 0
    let source = source
    try await source.readLog(positions.lowerBound..<positions.upperBound) { record in
      if records.count == portionRecords || bytes >= Self.portionBytes {
        var end = AuditExport()
        end.portions = [try await portion(of: records, &timeline)]
        try spill(end.encoded)
        records.removeAll(keepingCapacity: true)
        bytes = 0
      }
      records.append(record)
      bytes += record.bytes.count
    }
    var proof = try await source.proveLogRecord(at: positions.upperBound)
    let last = try evidence.logRecord(proof)
    proof.epochs = []
    body.log.last = proof.encoded.data
    body.log.records = records.map(\.exported)
    let dated = try await date(records.facts() + [last.fact], &timeline)
    body.log.headers = dated.headers
    return dated.entries
  }

  private mutating func portion(of records: [LogRecord], _ timeline: inout Timeline) async throws
    -> AuditPortion
  {
    var portion = AuditPortion()
    portion.records = records.map(\.exported)
    let dated = try await date(records.facts(), &timeline)
    portion.headers = dated.headers
    if body.hasIncident {
      // A copy collects the values, so that none of them stays in memory.
      let new = affected.newRecords(in: dated.entries)
      var values = self
      values.bundles = []
      try await values.collectValues(of: new)
      try evidence.follow(values.evidence.links)
      portion.bundles = values.bundles.map(\.encoded.data)
    }
    body.format = 2
    body.log.earlier += UInt64(records.count)
    body.log.seal = portion.seal(after: body.log.seal.octets, evidence.suite).data
    return portion
  }

  /// - Returns: The entries that the scope asks for, and the headers that the records' times need.
  private func date(_ facts: [AuditEntry.Fact], _ timeline: inout Timeline) async throws
    -> (entries: [AuditEntry], headers: [Data])
  {
    let proofs = try await source.proveHeaders(at: timeline.undatedHeights(of: facts))
    let headers = proofs.map(\.encoded.data)
    let entries = try timeline.entries(of: facts, headers: headers, by: evidence)
    return (entries.filter(body.scope.includes), headers)
  }
}

extension LogRecord {
  fileprivate var exported: Data { ([kind] + bytes).data }
}

extension [LogRecord] {
  fileprivate func facts() throws(AuditFault) -> [AuditEntry.Fact] {
    do { return try map(AuditEntry.Fact.init) } catch { throw .brokenLog }
  }
}
