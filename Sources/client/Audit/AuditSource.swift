public import LedgerClient
public import LedgerModel
internal import SwiftProtobuf
public import Wire

/// Where an exporter gets its proofs. It verifies every answer.
public protocol AuditSource {
  /// Values or absences of the first so many assets under one header, at least of one.
  func proveValues(of assets: [AssetID]) async throws -> WireProofBundle
  /// The whole trail of each asset, or its absence.
  func proveTrails(of assets: [AssetID]) async throws -> [WireProofBundle]
  /// One record of the operation log.
  func proveLogRecord(at position: UInt64) async throws -> WireProofBundle
  /// Several records of the operation log, without those that a node does not hold.
  func proveHeldLogRecords(at positions: [UInt64]) async throws -> [WireProofBundle]
  /// The headers of some blocks.
  func proveHeaders(at heights: [UInt64]) async throws -> [WireHeaderProof]
  /// Consecutive records of the operation log, without proofs, and one at a time.
  func readLog(_ positions: Range<UInt64>, take: (LogRecord) async throws -> Void) async throws
}

extension RemoteLedger: AuditSource {
  public func proveValues(of assets: [AssetID]) async throws -> WireProofBundle {
    try await values(of: assets).bundle
  }

  public func proveTrails(of assets: [AssetID]) async throws -> [WireProofBundle] {
    try await each(of: assets) { try await $0.trail(of: $1).bundle }
  }

  public func proveLogRecord(at position: UInt64) async throws -> WireProofBundle {
    try await logRecord(at: position).bundle
  }

  public func proveHeldLogRecords(at positions: [UInt64]) async throws -> [WireProofBundle] {
    try await each(of: positions) { ledger, position in
      try await unlessLost { try await ledger.proveLogRecord(at: position) }
    }.compactMap(\.self)
  }

  public func proveHeaders(at heights: [UInt64]) async throws -> [WireHeaderProof] {
    try await each(of: heights) { try await $0.headerProof(at: $1).proof }
  }

  public func readLog(_ positions: Range<UInt64>, take: (LogRecord) async throws -> Void)
    async throws
  {
    var rest = positions
    while !rest.isEmpty {
      let before = rest
      for try await item in try await feed(from: rest.lowerBound) {
        // A node leaves out what the asker may not see.
        guard item.position == rest.popFirst(),
          let record = LogRecord(
            kind: UInt8(clamping: item.kind.rawValue), bytes: item.record.octets)
        else { throw AuditFault.brokenLog }
        try await take(record)
        if rest.isEmpty { break }
      }
      guard rest != before else {
        throw ClientFault.unreachable(url: connection.url, reason: "the node ended its events")
      }
    }
  }
}
