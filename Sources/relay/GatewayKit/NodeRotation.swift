package import Clocks
internal import Synchronization

/// The nodes of one endpoint, of which any few that answer will do.
///
/// A node that fails is replaced by the next at once. Beside a silent one the next is asked too,
/// so every question must be safe to repeat. Both then rest, and are asked last.
package final class NodeRotation<Node: Sendable>: Sendable {
  package typealias Question<Value> = @Sendable (Node) async throws -> Value

  private struct Standing {
    var height: UInt64?
    var fault: String?
    var restsUntilMs: UInt64 = 0
  }

  private enum Event<Value: Sendable>: Sendable {
    case answer(Int, Result<Value, any Error>)
    case silence
  }

  private static var restMs: UInt64 { 30_000 }
  /// Blocks by which a node may lag while it keeps up.
  private static var lagMax: UInt64 { 10 }

  package let nodes: [Node]
  private let names: [String]
  private let clock: ProgramClock
  private let standings: Mutex<[Standing]>

  /// - Parameter named: In the order of preference.
  package init(_ named: [(name: String, node: Node)], clock: ProgramClock = .system) {
    (nodes, names) = (named.map(\.node), named.map(\.name))
    self.clock = clock
    standings = Mutex(named.map { _ in Standing() })
  }

  /// The nodes that are away or behind. A single node's faults are those of its lane.
  package var troubles: [String] {
    let all = standings.withLock { $0 }
    guard all.count > 1 else { return [] }
    let best = Self.best(of: all)
    return zip(names, all).compactMap { name, standing in
      if let fault = standing.fault { return "\(name): \(fault)" }
      guard let height = standing.height, height + Self.lagMax < best else { return nil }
      return "\(name) is behind: it has block \(height) of \(best)"
    }
  }

  /// The greatest height that a usable node is known to have.
  package var bestHeight: UInt64 { Self.best(of: standings.withLock { $0 }) }

  /// The answers of the first so many nodes that give one.
  /// - Parameters:
  ///   - block: Nodes that are known to lack it are asked last, and not blamed.
  ///   - patience: How long a node may be silent before the next is asked too.
  /// - Throws: The fault of the first node that failed, if too few answer.
  package func ask<Value: Sendable>(
    _ needed: Int, having block: UInt64 = 0, patience: Duration = .seconds(2),
    _ question: @escaping Question<Value>
  ) async throws -> [Value] {
    try await race(needed, atOnce: needed, block, patience, question).map(\.value)
  }

  /// The answer of the first node that gives one.
  package func first<Value: Sendable>(
    having block: UInt64 = 0, patience: Duration = .seconds(2),
    _ question: @escaping Question<Value>
  ) async throws -> Value {
    try await race(1, atOnce: 1, block, patience, question)[0].value
  }

  /// The answers of all nodes that are not resting, and of at least so many.
  package func askAll<Value: Sendable>(_ needed: Int, _ question: @escaping Question<Value>)
    async throws -> [Value]
  {
    try await survey(needed, question).map(\.value)
  }

  /// The height that so many nodes have reached.
  package func height(of needed: Int, _ question: @escaping Question<UInt64>) async throws -> UInt64
  {
    let answers = try await survey(needed, question)
    standings.withLock { for (index, height) in answers { $0[index].height = height } }
    return answers.map(\.value).sorted(by: >)[needed - 1]
  }

  private func survey<Value: Sendable>(_ needed: Int, _ question: @escaping Question<Value>)
    async throws -> [(index: Int, value: Value)]
  {
    let now = clock.steadyMs()
    let awake = standings.withLock { all in all.count { $0.restsUntilMs <= now } }
    return try await race(needed, atOnce: max(needed, awake), 0, .seconds(2), question)
  }

  /// Its tasks are unstructured, because a node that hangs in a handshake ignores cancellation.
  /// - Returns: At least `needed` answers.
  private func race<Value: Sendable>(
    _ needed: Int, atOnce: Int, _ block: UInt64, _ patience: Duration,
    _ question: @escaping Question<Value>
  ) async throws -> [(index: Int, value: Value)] {
    let (events, sink) = AsyncStream.makeStream(of: Event<Value>.self)
    var (unasked, open, late) = (order(having: block)[...], Set<Int>(), Set<Int>())
    var (answers, faults) = ([(index: Int, value: Value)](), [Int: any Error]())
    let ranks = unasked
    var tasks: [Task<Void, Never>] = []
    defer { for task in tasks { task.cancel() } }
    func ask(_ count: Int) {
      for index in unasked.prefix(count) {
        open.insert(index)
        tasks.append(
          Task { [node = nodes[index]] in
            do { sink.yield(.answer(index, .success(try await question(node)))) } catch {
              sink.yield(.answer(index, .failure(error)))
            }
          })
      }
      unasked = unasked.dropFirst(count)
    }
    ask(atOnce)
    if nodes.count > needed {
      tasks.append(
        Task { [clock] in
          while (try? await clock.sleep(patience)) != nil { sink.yield(.silence) }
        })
    }
    for await event in events {
      switch event {
      case .silence:
        late.formUnion(open)
        ask(max(0, needed - answers.count))
      case .answer(let index, let result):
        open.remove(index)
        switch result {
        case .success(let value): answers.append((index, value))
        case .failure(let fault):
          faults[index] = fault
          if answers.count < needed { ask(1) }
        }
      }
      let waitsForAll = atOnce > needed && late.isEmpty
      if open.isEmpty || answers.count >= needed && !waitsForAll { break }
    }
    try Task.checkCancellation()
    for index in open.intersection(late) { faults[index] = GatewayFault.timedOut }
    note(answers.map(\.index), faults, about: block)
    guard answers.count >= needed else {
      throw ranks.lazy.compactMap { faults[$0] }.first
        ?? GatewayFault.unreachable(reason: "\(needed) nodes are needed")
    }
    return answers
  }

  private func order(having block: UInt64) -> [Int] {
    let (all, now) = (standings.withLock { $0 }, clock.steadyMs())
    let best = Self.best(of: all)
    func rank(_ index: Int) -> (Int, Int) {
      let height = all[index].height ?? best
      let drawbacks = [all[index].restsUntilMs > now, height < block, height + Self.lagMax < best]
      return (drawbacks.reduce(0) { 2 * $0 + ($1 ? 1 : 0) }, index)
    }
    return all.indices.sorted { rank($0) < rank($1) }
  }

  private func note(_ answered: [Int], _ faults: [Int: any Error], about block: UInt64) {
    let until = clock.steadyMs() + Self.restMs
    standings.withLock { all in
      for index in answered { (all[index].fault, all[index].restsUntilMs) = (nil, 0) }
      for (index, fault) in faults where all[index].height ?? .max >= block {
        (all[index].fault, all[index].restsUntilMs) = ("\(fault)", until)
      }
    }
  }

  private static func best(of all: [Standing]) -> UInt64 {
    all.compactMap { $0.fault == nil ? $0.height : nil }.max() ?? 0
  }
}
