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

  private let source: any AuditSource
  private var body: AuditBody
  private var evidence: Evidence
  private var bundles: [WireProofBundle] = []

  /// Makes the file of an export for the newest state.
  /// - Parameters:
  ///   - question: Signer, purpose and scope, and for an incident file the declarations.
  ///   - sign: Signs a digest with the signer's key.
  /// - Throws: `AuditFault`, and what the source throws.
  public static func export(
    _ question: AuditBody, from source: any AuditSource, genesis: Genesis,
    sign: (Digest) throws -> Signature
  ) async throws -> [UInt8] {
    var exporter = try await AuditExporter(question, source, genesis)
    try await exporter.collect()
    var export = AuditExport()
    let body = exporter.body.encoded
    export.body = body.data
    export.signature = try sign(genesis.suite.hash(.auditExport, body)).bytes.data
    return export.encoded
  }

  private init(_ question: AuditBody, _ source: any AuditSource, _ genesis: Genesis) async throws {
    self.source = source
    body = question
    body.format = 1
    try body.check()
    let first = try await source.proveValues(of: Evidence.standing(of: body.signer))
    evidence = try Evidence(first, signer: body.signer, links: first.epochs, genesis: genesis)
    keep(first)
  }

  private mutating func collect() async throws {
    try await collectValues(of: body.scope.namedMembers)
    for member in body.scope.namedMembers { try evidence.requireValue(of: member) }
    if body.scope.isOfLog {
      body.log = try await segment()
    } else {
      try await collectTrails()
    }
    if body.hasIncident { try await collectValues(of: evidence.timeLine(of: body).records) }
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

  private mutating func collectTrails() async throws {
    let lists = body.scope.lists.map(\.list)
    // Most years have no list, and one answer proves that of all.
    try await collectValues(of: lists) { !$0.absence.key.isEmpty }
    for list in lists { try await collectTrail(of: list) }
    for record in try evidence.records(of: body.scope) { try await collectTrail(of: record) }
  }

  private mutating func collectTrail(of asset: AssetID) async throws {
    guard !evidence.hasHistory(of: asset) else { return }
    let bundle = try await source.proveTrail(of: asset)
    try evidence.add(bundle)
    // AU8. The closed part would tell the file's readers whom else the record concerns.
    keep(bundle.withoutClosedParts(evidence.suite))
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
  private mutating func segment() async throws -> AuditSegment {
    let scope = body.scope
    let start = try await firstPosition { !scope.isBeforePeriod($0) }
    let first = try await dated(atOrBefore: max(start, 1) - 1).position
    let last = min(try await firstPosition(where: scope.isAfterPeriod), evidence.logSize - 1)
    guard first <= last else { throw AuditFault.brokenLog }
    guard last - first <= AuditLimits.logRecords else { throw AuditFault.tooLarge }

    var segment = AuditSegment()
    segment.peaks = try await logRecord(at: first).frontier.peaks.map(\.bytes.data)
    segment.records = try await source.logRecords(first..<last).map { ([$0.kind] + $0.bytes).data }
    var proof = try await source.proveLogRecord(at: last)
    try evidence.add(proof)
    proof.epochs = []
    segment.last = proof.encoded.data

    let facts = try evidence.facts(of: segment).facts
    var timed: Set<UInt64> = []
    for case .event(let event) in facts { timed.insert(event.height) }
    for fact in facts where timed.insert(fact.height).inserted {
      segment.headers.append(try await source.proveHeader(at: fact.height).encoded.data)
    }
    return segment
  }

  /// The position from which on the times of all records meet a condition; the log's size if the
  /// newest does not.
  ///
  /// It searches backwards in growing steps, because a node may not hold the oldest records.
  /// Those count as too early: the record before a period is proven afterwards.
  private mutating func firstPosition(where holds: (UInt64) -> Bool) async throws -> UInt64 {
    var (low, high, step) = (UInt64(0), evidence.logSize, UInt64(1))
    while low < high {
      let probe = high - min(step, (high - low + 1) / 2)
      let timeMs: UInt64? = try await unlessLost { try await time(at: probe) }
      if let timeMs, holds(timeMs) {
        (high, step) = (probe, min(2 * step, evidence.logSize))
      } else {
        low = probe + 1
      }
    }
    return high
  }

  private mutating func time(at position: UInt64) async throws -> UInt64 {
    switch try await dated(atOrBefore: position).fact {
    case .event(let event): event.timeMs
    case .receipt(let receipt):
      try evidence.header(await source.proveHeader(at: receipt.height)).timeMs
    }
  }

  /// The record at a position; for a predecessor's receipt, which has no header, the event before.
  private mutating func dated(
    atOrBefore position: UInt64
  ) async throws -> (position: UInt64, fact: AuditEntry.Fact) {
    var position = position
    while true {
      let fact = try await logRecord(at: position).fact
      guard case .receipt(let receipt) = fact, receipt.height == 0, position > receipt.callIndex
      else { return (position, fact) }
      position -= UInt64(receipt.callIndex) + 1
    }
  }

  private mutating func logRecord(at position: UInt64) async throws -> ProvenLogRecord {
    let bundle = try await source.proveLogRecord(at: position)
    let record = try evidence.logRecord(bundle)
    guard record.frontier.size == position else { throw AuditFault.brokenLog }
    return record
  }
}
