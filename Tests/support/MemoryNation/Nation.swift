import BuiltinContracts
import Clocks
import Cryptography
import Foundation
import LedgerClient
import LedgerModel
import NetworkLayout
import SwiftProtobuf
import TestSupport
import Wire

@testable import ChainWorkflows

/// The chains, desks and routers of `network/nation.json` in one process. A seed chooses whose turn
/// is next, so the same seed gives the same history.
///
/// Contracts, proofs, workflows, flows and lanes are the real ones. There is no consensus, no HTTP,
/// and no link between routers: the simulators of nodes and of routers cover those.
final class Nation {
  struct Restless: Error, CustomStringConvertible { let description: String }

  static let chainNames = ["hainan", "beijing", "finance", "national"]
  private static let shipped = Result {
    try ChainsManifest(file: Checkout.root.appending(path: "network/nation.json"))
  }

  let time: SharedTime
  let chains: [MemoryChain]
  private(set) var ways: [Way] = []
  private(set) var desks: [MemoryDesk] = []
  private(set) var routers: [MemoryRouter] = []
  /// Without any, only a test's own calls decide.
  var people: [Worker] = []
  /// No worker whose name begins so gets a turn, and no such router carries.
  var absentee: String?
  /// No packet reaches or leaves this chain.
  var isolated: String?
  var random: SeededGenerator
  /// The actor, method and outcome of each call, with the faults between them.
  var history: [String] = []
  let judge: Judge
  /// The wrong results that a test shows on purpose. The judge must find these, and no others.
  var expectedFindings: Set<Finding.Kind> = []
  /// Whether both provinces enrol each patient whose first invoice is recorded.
  let enrols: Bool
  private var carriers: [Worker] = []

  /// Founds the chains, links them, and starts a desk for each member with flows.
  /// - Parameters:
  ///   - rules: The version with which a chain begins, by its name. The default is the newest.
  ///   - disabled: A change that the contracts of all chains lack. Clients still count on it.
  ///   - lifting: These safeguards are off until a chain moves. It has all others of its rules.
  ///   - needsEnrolments: The story enrols its patients. Otherwise the nation does that.
  ///   - reportsVouchers: That flow moves no money, and its turns would change each seed's history.
  ///   - daysLater: The nation begins so many days after 10 October 2025.
  init(
    seed: UInt64 = 1, rules: [String: UInt64] = [:], without disabled: RuleChange? = nil,
    lifting: [Safeguard] = [], needsEnrolments: Bool = false, reportsVouchers: Bool = false,
    daysLater: UInt64 = 0,
    changing change: (inout ChainsManifest) throws -> Void = { _ in }
  ) async throws {
    guard let judged = Judged.founded else { throw Judged.Missing() }
    var manifest = try Self.shipped.get()
    try change(&manifest)
    time = SharedTime(daysLater: daysLater)
    random = SeededGenerator(seed: seed)
    enrols = !needsEnrolments && !lifting.contains(.enrolments)
    let book = disabled.map(BuiltinContracts.rules.without)
    chains = try manifest.chains.map { [time] chain in
      // A hub needs version 2.
      let version = rules[chain.name] ?? chain.rulesVersion ?? TestRules.atLeast(2)
      let founded = try MemoryChain(
        chain.name, of: chain.participants ?? .province, rules: version,
        safeguards: Safeguard.all(in: version).filter { !lifting.contains($0) },
        providers: version > 1 ? [Provider.record()] : [],
        suite: SuiteID(name: chain.suite) ?? .intl, time: time)
      return try book.map(founded.copy) ?? founded
    }
    judge = Judge(of: chains)
    judged.nations.append(self)
    try await link(by: manifest)
    for chain in manifest.chains {
      for var member in chain.participants?.members ?? [] where member.flows != nil {
        if !reportsVouchers { member.flows?.removeAll { $0 == "vouchers" } }
        addDesk("\(chain.name)/\(member.id)", of: member, on: self[chain.name])
      }
    }
    routers = manifest.routers.map { MemoryRouter($0, on: self[$0.chain], time) }
    ways = manifest.channels.flatMap { channel in
      zip(channel.chains, channel.chains.reversed()).map {
        Way(channel: channel.id, source: self[$0], destination: self[$1])
      }
    }
    carriers = ways.flatMap(carriers(of:))
  }

  /// The same version of the rules for all chains.
  static func everywhere(_ version: UInt64) -> [String: UInt64] {
    Dictionary(uniqueKeysWithValues: chainNames.map { ($0, version) })
  }

  /// The cause with which a client or a ledger refuses some work. Any other error is thrown.
  static func refusal(of work: () async throws -> Void) async throws -> String? {
    do {
      try await work()
      return nil
    } catch LedgerClientFault.refused(let code, _, _, _) {
      return code
    } catch let objection as Objection {
      return "\(objection)"
    }
  }

  /// A chain moves to a later version by joint decisions, and then turns on its safeguards.
  func move(_ chain: String, toRules version: UInt64 = UInt64(TestRules.newest)) throws {
    try self[chain].move(toRules: version)
    self[chain].backUp()
    history.append("\(chain) moves to version \(version)")
  }

  /// Moves each chain that needs the upgrade, and lets the desks report its earlier records.
  func upgrade() async throws {
    for chain in chains where try await chain.ledger.settings().needsUpgrade {
      try move(chain.name)
    }
    pass(seconds: 3_600)
    try await settle()
  }

  subscript(chain: String) -> MemoryChain { named(chain, among: chains, \.name) }
  func desk(_ name: String) -> MemoryDesk { named(name, among: desks, \.name) }
  func router(of chain: String) -> MemoryRouter { named(chain, among: routers, \.line.chain.name) }

  var programs: [any Program] { desks + routers }
  /// Rises whenever an asset of any chain changes.
  var revision: Int { chains.reduce(0) { $0 + $1.revision } }

  func addDesk(_ name: String, of member: Participants.Member, on chain: MemoryChain) {
    desks.append(MemoryDesk(name, of: member, on: chain, time))
  }

  /// Lets time pass, after which everybody looks for work again.
  func pass(seconds: UInt64) {
    time.pass(ms: seconds * 1_000)
    for worker in workers { worker.wake() }
  }

  /// Gives each worker that may have work one turn at most, in the order that the seed draws.
  /// - Returns: Whether there was one.
  @discardableResult
  func round() async throws -> Bool {
    let awake = workers.filter { !$0.isIdle && absentee.map($0.name.hasPrefix) != true }
    guard let earliest = awake.map(\.notBeforeMs).min() else { return false }
    time.pass(ms: max(100, earliest - min(earliest, time.nowMs)))
    // Some miss a round, or several, so that any worker can overtake any other.
    for worker in awake.shuffled(using: &random)
    where worker.notBeforeMs <= time.nowMs && random.chance(70) {
      try await worker.takeTurn()
      for chain in chains { history += chain.takeOutcomes().map { "\(worker.name): \($0)" } }
      try judge.seeHandouts()
      // A program that begins again has new workers.
      if await revive() { break }
    }
    return true
  }

  /// Runs until nothing changes any more, or for about a minute of the nation's time while a
  /// program waits for something that is away.
  func settle() async throws {
    for chain in chains { history += chain.takeOutcomes().map { "\(chain.name): \($0)" } }
    var pauses: [UInt64] = []
    var seen = -1
    for _ in 0..<2_000 {
      if seen != revision { (seen, pauses) = (revision, [40, 3, 0]) }
      var rounds = 0
      while seen == revision, rounds < 30, try await round() { rounds += 1 }
      guard seen == revision else { continue }
      guard let seconds = pauses.popLast() else { return }
      pass(seconds: seconds)
    }
    throw Restless(description: history.suffix(40).joined(separator: "\n"))
  }

  private var workers: [Worker] {
    desks.flatMap(\.workers) + routers.filter { !$0.isAway }.flatMap(\.workers) + carriers + people
  }

  /// Starts a program that has crashed, or followers whose chain was restored.
  private func revive() async -> Bool {
    if let crashed = programs.first(where: { !$0.home.isWritable }) {
      history.append("\(crashed.name) has crashed")
      await crashed.restart()
      return true
    }
    guard let desk = desks.first(where: \.hasEndedRun) else { return false }
    history.append("\(desk.name) notices the restore")
    await desk.resume()
    return true
  }

  private func link(by manifest: ChainsManifest) async throws {
    let links = ManifestLinks(manifest: manifest) {
      try self[$0.chain].routerRecord()
    }
    let ledgers = Dictionary(uniqueKeysWithValues: chains.map { ($0.name, $0.ledger) })
    for chain in chains {
      var clock = chain.clock
      clock.sleep = { _ in try chain.enactDecisions() }
      let governors = chain.governors.map { one in Governor(member: one) { chain[one.id].identity }
      }
      try await links.decide(
        on: chain.name, among: ledgers, clock: clock, by: { _ in governors }, decided: { _, _ in })
    }
    for chain in chains { _ = chain.takeOutcomes() }
  }

  /// A chain whose header another has seen is backed up, because no restore may go behind that.
  private func carriers(of way: Way) -> [Worker] {
    let ends = [way.source, way.destination]
    let routers = ends.map { router(of: $0.name) }
    func carrier(
      _ verb: String, showing chain: MemoryChain, _ carry: @escaping () async throws -> Bool
    )
      -> Worker
    {
      Worker("\(way.source.name) to \(way.destination.name) \(verb)", on: ends) { [unowned self] in
        guard !ends.contains(where: { $0.isAway || $0.name == isolated }),
          !routers.contains(where: { $0.isAway || $0.name == absentee }), try await carry()
        else { return .idle }
        chain.backUp()
        return .worked
      }
    }
    return [
      carrier("delivers", showing: way.source) {
        guard let next = try way.undelivered() else { return false }
        try await way.deliver(next)
        return true
      },
      carrier("settles", showing: way.destination) {
        if try way.unacknowledged().map(way.acknowledge) != nil { return true }
        guard let late = try way.overdue() else { return false }
        try await way.timeOut(late)
        return true
      },
    ]
  }

  private func named<Part>(_ name: String, among parts: [Part], _ nameOf: (Part) -> String) -> Part
  {
    guard let part = parts.first(where: { nameOf($0) == name }) else {
      preconditionFailure("the nation has no '\(name)': use one of \(parts.map(nameOf))")
    }
    return part
  }
}
