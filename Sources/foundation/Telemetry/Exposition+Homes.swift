// Gauges that several programs have.
extension Exposition {
  /// How a router or desk stands with its nodes.
  package mutating func addNodes(of program: String, ready: Bool, unusable: Int, clockOffset: Int) {
    gauge("yilian_\(program)_has_node", "1 while one of its nodes is ready.", ready)
    gauge(
      "yilian_\(program)_unusable_nodes", "Its nodes that are away, unready or behind.", unusable)
    gauge(
      "yilian_\(program)_clock_offset_seconds",
      "By how much its clock is ahead of its node's, once the node has refused its time.",
      clockOffset)
  }

  /// - Parameter seconds: Since 1970; `nil` for a home without backups.
  package mutating func addBackup(seconds: UInt64?) {
    gauge(
      "yilian_backup_timestamp_seconds", "When the newest backup was made; 0 without backups.",
      seconds ?? 0)
  }
}
