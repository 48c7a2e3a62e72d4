// The names that programs of commit 4ac7929 use.

extension BlockResult.Executed {
  public var member: String { submission.member }
  public var idempotencyKey: [UInt8] { submission.idempotencyKey }
}

extension ChainSettings {
  /// Settings with version 1 of the rules.
  public init(
    heartbeatMs: UInt64, blockCalls: UInt64, blockBytes: UInt64,
    poolTransactionsPerMember: UInt64, poolBytesPerMember: UInt64
  ) {
    self.init(
      heartbeatMs: heartbeatMs, blockCalls: blockCalls, blockBytes: blockBytes,
      poolTransactionsPerMember: poolTransactionsPerMember, poolBytesPerMember: poolBytesPerMember,
      rulesVersion: 1)
  }
}

extension Limits {
  /// The longest trail that a legacy node proves. Today's come in pages, and have no such bound.
  public static let trailEvents: UInt64 = 65_536
}
