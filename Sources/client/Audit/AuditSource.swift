public import LedgerClient
public import LedgerModel
internal import SwiftProtobuf
public import Wire

/// Where an exporter gets its proofs. It verifies every answer.
public protocol AuditSource {
  /// Values or absences of the first so many assets under one header, at least of one.
  func proveValues(of assets: [AssetID]) async throws -> WireProofBundle
  /// The whole trail of an asset, or its absence.
  func proveTrail(of asset: AssetID) async throws -> WireProofBundle
  /// One record of the operation log.
  func proveLogRecord(at position: UInt64) async throws -> WireProofBundle
  /// The header of a block.
  func proveHeader(at height: UInt64) async throws -> WireHeaderProof
  /// Consecutive records of the operation log, without proofs.
  func logRecords(_ positions: Range<UInt64>) async throws -> [LogRecord]
}

extension RemoteLedger: AuditSource {
  public func proveValues(of assets: [AssetID]) async throws -> WireProofBundle {
    try await values(of: assets).bundle
  }

  public func proveTrail(of asset: AssetID) async throws -> WireProofBundle {
    try await trail(of: asset).bundle
  }

  public func proveLogRecord(at position: UInt64) async throws -> WireProofBundle {
    try await asking { () async throws(ClientFault) in
      try await connection.logRecord(at: position)
    }
  }

  public func proveHeader(at height: UInt64) async throws -> WireHeaderProof {
    try await headerProof(at: height).proof
  }

  public func logRecords(_ positions: Range<UInt64>) async throws -> [LogRecord] {
    guard !positions.isEmpty else { return [] }
    var (records, size) = ([LogRecord](), 0)
    for try await item in try await feed(from: positions.lowerBound) {
      // A node leaves out what the asker may not see.
      guard item.position == positions.lowerBound + UInt64(records.count),
        let record = LogRecord(kind: UInt8(clamping: item.kind.rawValue), bytes: item.record.octets)
      else { throw AuditFault.brokenLog }
      size += record.bytes.count
      guard size <= AuditLimits.fileBytes else { throw AuditFault.tooLarge }
      records.append(record)
      if records.count == positions.count { return records }
    }
    throw ClientFault.unreachable(url: connection.url, reason: "the node ended its events")
  }
}
