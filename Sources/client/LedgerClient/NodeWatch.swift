internal import LedgerModel
package import Wire

/// Probes the nodes of a process, and has all its clients leave a node that is silent, unready, or
/// behind a header that another node proves. Calls that wait for such a node go to the next.
///
/// It asks nothing while the process's feed hears of new headers from the node in use.
/// - Source: docs/spec/14-api.md, "Choosing a node".
package struct NodeWatch {
  package typealias Statuses = [String: WireStatusResponse]

  private static let interval: Duration = .seconds(2)
  private static let patience: Duration = .seconds(3)
  /// A feed's longest wait. With one node there is nowhere to go, and so no hurry.
  private static let silenceOfOnlyNode: Duration = .seconds(16)
  fileprivate static let noAnswer: String = "it does not answer"

  private let ledger: RemoteLedger
  private let nodes: [NodeConnection]
  /// The highest height of the round before, with a node that said so.
  private var leader: (node: NodeConnection, height: UInt64)?

  /// - Parameter others: Further clients that share its proofs, and may know further nodes.
  package init(_ ledger: RemoteLedger, others: [RemoteLedger] = []) {
    var known: Set<String> = []
    self.ledger = ledger
    nodes = ([ledger] + others).flatMap(\.nodes.nodes).filter { known.insert($0.url).inserted }
      .map { node in
        // A probe must outlast the decision that it leads to.
        var node = node
        node.health = NodeHealth()
        return node
      }
  }

  /// Runs until the task is cancelled.
  /// - Parameter show: Gets the nodes' statuses of every round, for which all are always asked.
  package consuming func run(show: ((Statuses) async -> Void)? = nil) async {
    let health = ledger.nodes.health
    health.hasChoice = nodes.count > 1
    repeat {
      let current = ledger.connection.url
      // A desk is in a hurry also with one node: its standby may have another.
      let silence = nodes.count > 1 || show != nil ? Self.interval : Self.silenceOfOnlyNode
      func isDue() -> Bool {
        health.obstacle(of: current) != nil || !health.hasHeard(from: current, within: silence)
      }
      let wasDue = isDue()
      guard wasDue || show != nil else { continue }
      let findings = await probe()
      let statuses = findings.compactMapValues(\.status)
      if wasDue || isDue(), !Task.isCancelled {
        let behind = await behind(statuses)
        health.set(
          findings.compactMapValues(\.obstacle).merging(behind) { first, _ in first },
          among: nodes.map(\.url))
      }
      await show?(statuses)
    } while (try? await Task.sleep(for: Self.interval)) != nil
  }

  private typealias Finding = (status: WireStatusResponse?, obstacle: String?)

  private func probe() async -> [String: Finding] {
    let silent: Finding = (nil, Self.noAnswer)
    var findings = Dictionary(uniqueKeysWithValues: nodes.map { ($0.url, silent) })
    await withTaskGroup(of: (String, Finding)?.self) { tasks in
      for node in nodes {
        tasks.addTask {
          guard let status = try? await node.status() else { return (node.url, silent) }
          let said = try? await node.obstacle(within: Self.patience)
          let obstacle = said.map { String($0.prefix { !$0.isNewline }.prefix(200)) }
          return (node.url, (status, obstacle == "" ? nil : obstacle ?? silent.obstacle))
        }
      }
      tasks.addTask {
        try? await Task.sleep(for: Self.patience)
        return nil
      }
      for _ in nodes {
        guard let (url, finding) = await tasks.next() ?? nil else { break }
        findings[url] = finding
      }
      tasks.cancelAll()
    }
    return findings
  }

  /// The nodes that still lack a block which another node had in the round before.
  private mutating func behind(_ statuses: Statuses) async -> [String: String] {
    let before = leader
    leader = nodes.compactMap { node in statuses[node.url].map { (node, $0.height) } }
      .max { $0.1 < $1.1 }
    guard let (node, height) = before, statuses[node.url]?.height ?? 0 >= height else { return [:] }
    let late = statuses.filter { $0.value.height < height }
    guard !late.isEmpty, await isProven(height, by: node) else { return [:] }
    return late.mapValues { "it is at height \($0.height), and another node at \(height)" }
  }

  private func isProven(_ height: UInt64, by node: NodeConnection) async -> Bool {
    var witness = ledger
    witness.nodes = NodeRing([node])
    return await withTaskGroup(of: Bool.self) { [witness] tasks in
      tasks.addTask { (try? await witness.provenHeader(at: height)) != nil }
      tasks.addTask { (try? await Task.sleep(for: Self.patience)) == nil }
      defer { tasks.cancelAll() }
      return await tasks.next() ?? false
    }
  }
}

extension RemoteLedger {
  /// The nodes that the last probe found of no use, each with the reason.
  package var unusableNodes: [(url: String, reason: String)] {
    urls.compactMap { url in nodes.health.obstacle(of: url).map { (url, $0) } }
  }

  /// Why no node is of use; `nil` if one is.
  package var outage: String? {
    let unusable = unusableNodes
    guard unusable.count == urls.count else { return nil }
    return "no node is ready: " + unusable.map { "\($0.url): \($0.reason)" }.joined(separator: "; ")
  }

  /// Whether each node has answered, and is of no use. Silence may be only a busy moment.
  package var isOutageCertain: Bool {
    unusableNodes.count { $0.reason != NodeWatch.noAnswer } == urls.count
  }

  /// Warnings about nodes that do not stop the work.
  package var nodeWarnings: [String] {
    let offset = clockOffsetSeconds
    let clock = "the clock differs by \(offset) s from its node's: check the time service (NTP)"
    return (outage == nil ? unusableNodes : []).map { "node \($0.url) is not used: \($0.reason)" }
      + (offset.magnitude < 30 ? [] : [clock])
  }

  /// By how much this machine's clock is ahead of its node's; 0 while the node accepts its time.
  package var clockOffsetSeconds: Int {
    Int(nodes.health.clockAheadMs(of: connection.url) / -1_000)
  }

  /// One client for the nodes of several.
  package init(joining ledgers: [RemoteLedger]) {
    self = ledgers[0]
    nodes = NodeRing(ledgers.flatMap(\.nodes.nodes))
  }
}
