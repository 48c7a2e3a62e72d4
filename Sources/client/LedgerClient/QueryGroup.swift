internal import LedgerModel

extension RemoteLedger {
  /// Reads something for each item, in about as many requests as one item needs.
  ///
  /// The items are read side by side, and their queries for values and trails are sent together.
  /// Nothing is kept, so each answer is as new as if its query had gone alone.
  /// - Parameter read: Asks the ledger that it is given, and submits nothing.
  /// - Throws: The error of the first item that has one.
  package func each<Item: Sendable, Value: Sendable, Fault>(
    of items: [Item], _ read: @escaping @Sendable (RemoteLedger, Item) async throws(Fault) -> Value
  ) async throws(Fault) -> [Value] {
    guard items.count != 1 else { return [try await read(self, items[0])] }
    var values: [Value] = []
    while values.count < items.count {
      let part = items.dropFirst(values.count).prefix(QueryGroup.tasksMax)
      let group = QueryGroup(of: part.count, asking: self)
      let results = await withTaskGroup(of: (Int, Result<Value, Fault>).self) { tasks in
        for (place, item) in part.enumerated() {
          tasks.addTask {
            var ledger = self
            ledger.group = QueryGroup.Seat(group: group, place: place)
            let result: Result<Value, Fault>
            do throws(Fault) { result = .success(try await read(ledger, item)) } catch {
              result = .failure(error)
            }
            await group.leave()
            return (place, result)
          }
        }
        await group.serve()
        var results: [(Int, Result<Value, Fault>)] = []
        for await result in tasks { results.append(result) }
        return results.sorted { $0.0 < $1.0 }
      }
      for (_, result) in results { values.append(try result.get()) }
    }
    return values
  }
}

/// Collects the queries of some tasks until all of them wait, and then asks for all at once. No
/// timer decides, so the same reads always make the same requests.
actor QueryGroup {
  typealias Answer = Result<ProvenItems, LedgerClientFault>

  /// One task's part in the group.
  struct Seat: Sendable {
    let group: QueryGroup
    let place: Int

    func answer(_ query: AssetQuery) async -> Answer { await group.answer(query, at: place) }
  }

  private struct Waiter {
    let place: Int
    let query: AssetQuery
    let task: CheckedContinuation<Answer, Never>
  }

  static let tasksMax: Int = 256

  private let ledger: RemoteLedger
  private var running: Int
  private var waiters: [Waiter] = []
  private var server: CheckedContinuation<Void, Never>?

  init(of tasks: Int, asking ledger: RemoteLedger) { (running, self.ledger) = (tasks, ledger) }

  /// Answers round after round, until all tasks have left.
  func serve() async {
    while running > 0 || !waiters.isEmpty {
      if waiters.count < running { await withCheckedContinuation { server = $0 } }
      let round = waiters.sorted { $0.place < $1.place }
      waiters = []
      await answer(round.filter { !$0.query.withTrails })
      await answer(round.filter(\.query.withTrails))
    }
  }

  func leave() {
    running -= 1
    resumeServer()
  }

  private func answer(_ query: AssetQuery, at place: Int) async -> Answer {
    // A value that was read may keep its ledger, and use it after the group has ended.
    guard running > 0 else { return await ask(query) }
    return await withCheckedContinuation { task in
      waiters.append(Waiter(place: place, query: query, task: task))
      resumeServer()
    }
  }

  private func resumeServer() { if waiters.count >= running { server.take()?.resume() } }

  private func answer(_ all: [Waiter]) async {
    var (rest, most, fitting) = (all[...], all.count, all.count)
    while let first = rest.first {
      var query = AssetQuery(assets: [], withTrails: first.query.withTrails)
      let places = query.join(rest.prefix(most).map(\.query))
      switch await ask(query) {
      case .success(let items):
        // Only the first query is answered in part, as it would be alone.
        let count = items.facts.count
        let answered =
          [Array(places[0].prefix { $0 < count })]
          + places.dropFirst().prefix { $0.allSatisfy { $0 < count } }
        for own in answered {
          // Long trails are read one after the other, so that they are not all in memory.
          let waiter = rest.removeFirst()
          waiter.task.resume(returning: await continued(items.only(own), waiter.query))
        }
        if answered.count < places.count { fitting = answered.count }
        most = min(2 * most, fitting)
      case .failure(let fault) where fault.isOfQuery && places.count > 1:
        // One asset that the member may not see has the whole request refused.
        most = places.count / 2
      case .failure(let fault):
        for _ in 0..<(fault.isOfQuery ? 1 : rest.count) {
          rest.removeFirst().task.resume(returning: .failure(fault))
        }
      }
    }
  }

  private func continued(_ items: ProvenItems, _ query: AssetQuery) async -> Answer {
    do { return .success(try await ledger.continued(items, toEvents: query.events)) } catch {
      return .failure(error)
    }
  }

  private func ask(_ query: AssetQuery) async -> Answer {
    do { return .success(try await ledger.items(query)) } catch { return .failure(error) }
  }
}

extension AssetQuery {
  /// Takes in the first queries, as many as fit one request, and at least one.
  /// - Returns: For each of those, the places of its assets.
  fileprivate mutating func join(_ queries: [AssetQuery]) -> [[Int]] {
    var (known, places) = ([AssetID: Int](), [[Int]]())
    for query in queries {
      guard places.isEmpty || assets.count + query.assets.count <= RemoteLedger.assetsAtOnce else {
        break
      }
      for asset in query.assets where known[asset] == nil {
        known[asset] = assets.count
        assets.append(asset)
      }
      places.append(query.assets.compactMap { known[$0] })
      height = max(height, query.height)
    }
    return places
  }
}

extension LedgerClientFault {
  /// Whether a node has refused something that the query names, and may answer another.
  fileprivate var isOfQuery: Bool {
    guard case .node(.refused(let report)) = self else { return false }
    return report.status < 429
  }
}
