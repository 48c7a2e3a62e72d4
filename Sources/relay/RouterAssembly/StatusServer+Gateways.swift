extension StatusServer {
  /// How the bridge to one system stands, in `/v1/status`.
  struct Gateway: Codable {
    /// One direction. Counts are absent while the outbox cannot be read.
    struct Lane: Codable {
      let from: String
      let to: String
      /// Documents that ever came from the source.
      let carried: UInt64?
      /// Not delivered yet; delivered and not decided yet; all whose source was not told yet.
      let waiting: Int?
      let pending: Int?
      let underWay: Int?
      /// Documents that ever had no effect, the newest of them in words, and how many of those
      /// that are kept have which code.
      let failures: UInt64?
      let newestFailures: [String]
      let codes: [String: Int]
      /// Whether the source has answered since the bridge runs.
      let reached: Bool
      /// Who is waited for and why, since when; absent: for nobody.
      let why: String?
      let sinceMs: UInt64?
      /// Documents that wait apart from the lane, and the oldest of them in words.
      let setAside: Int
      let oldestSetAside: [String]
    }

    let channel: String
    let system: String
    let lanes: [Lane]
    /// Each node of a foreign chain that is away or behind, in words.
    let unusableNodes: [String]
  }
}
