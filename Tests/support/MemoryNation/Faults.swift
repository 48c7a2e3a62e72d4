import LedgerClient
import LedgerModel
import NetworkLayout
import TestSupport

@testable import Flows

/// A mishap that a nation must survive.
enum Fault: CaseIterable {
  /// A desk or router dies after a submission, before it has stored its place.
  case crash
  /// A transaction is executed, and its sender does not hear so.
  case lostAnswer
  /// All packets under way arrive too late.
  case timeout
  /// Channels have room for two packets.
  case fullWindow
  case chainAway
  case routerAway
  /// A chain loses all that neither a neighbour nor its bank has seen.
  case restore
  /// A second desk of a member starts with an empty home.
  case secondDesk
  case laggingFinder
  /// A manager turns a desk's flows off, and later on again.
  case changedRules
}

/// A defect that is put into the desks on purpose. The judge must notice each.
enum Plant: CaseIterable {
  case placeBeforeWork, timeoutNotResent, droppedTodo

  func spoil(_ follower: Follower, in home: MemoryHome) -> Follower {
    Follower(
      name: follower.name, namespaces: follower.namespaces, resume: follower.resume,
      rewind: follower.rewind
    ) { events, stride in
      switch self {
      case .placeBeforeWork:
        try await home.store(stride.place(), of: follower.name)
        return try await follower.handle(events, stride)
      case .timeoutNotResent:
        let late = events.filter { $0.event.operation == "timeOut" }.assets
        return try await follower.handle(events.filter { !late.contains($0.event.asset) }, stride)
      case .droppedTodo:
        defer { home.loseTodos() }
        return try await follower.handle(events, stride)
      }
    }
  }
}

/// The phase of a play in which faults strike.
struct Weather {
  private let faults: [Fault]
  private let nation: Nation
  /// Ends each fault that lasts.
  private var repairs: [() async -> Void] = []
  /// Each takes half a week, and the chains trust each other for 30 days.
  private var timeoutsLeft = 6

  init(_ faults: [Fault], planting plant: Plant?, over nation: Nation) {
    self.faults = faults
    self.nation = nation
    guard let plant else { return }
    for desk in nation.desks {
      desk.plant = plant.spoil
      desk.start()
    }
  }

  /// Runs the nation under its faults, and then ends them all.
  /// - Parameter moving: Each of these chains moves to the newest rules in some round.
  mutating func last(rounds: Int, moving: [String]) async throws {
    let moves = moving.map { (chain: $0, round: nation.random.number(0..<rounds)) }
    for round in 0..<rounds {
      for move in moves where move.round == round && TestRules.version > 2 {
        try nation.move(move.chain, toRules: TestRules.version)
      }
      for fault in faults where nation.random.chance(fault.percent) { try await strike(fault) }
      if !repairs.isEmpty, nation.random.chance(12 * repairs.count) {
        await repairs.removeFirst()()
      }
      if try await !nation.round() || nation.random.chance(15) { nation.pass(seconds: 3) }
    }
    for repair in repairs { await repair() }
    for program in nation.programs { program.line.mend() }
    nation.history.append("faults end")
  }

  private mutating func strike(_ fault: Fault) async throws {
    switch fault {
    case .crash:
      let program = draw(fault, nation.programs) { $0.name }
      program.line.breakAtSubmission(for: .max) { [home = program.home] in home.isWritable = false }
    case .lostAnswer:
      // A client submits three times before it gives up.
      draw(fault, nation.programs) { $0.name }.line
        .breakAtSubmission(for: nation.random.chance(50) ? 1 : 3)
    case .timeout:
      guard timeoutsLeft > 0, try nation.ways.contains(where: { try $0.undelivered() != nil })
      else {
        return
      }
      timeoutsLeft -= 1
      nation.history.append("\(fault)")
      nation.pass(seconds: 85 * 3_600)
    case .fullWindow: break
    case .chainAway: hold(\.isAway, of: draw(fault, nation.chains, \.name))
    case .routerAway: hold(\.isAway, of: draw(fault, nation.routers, \.name))
    case .laggingFinder: hold(\.lags, of: draw(fault, nation.desks, \.name).finder)
    case .restore:
      let chain = draw(fault, nation.chains, \.name)
      if !chain.isAway { try await chain.restore() }
    case .secondDesk:
      let desk = draw(fault, nation.desks, \.name)
      guard nation.desks.count(where: { $0.member == desk.member }) == 1 else { return }
      nation.addDesk("\(desk.name)-2", of: desk.member, on: desk.line.chain)
    case .changedRules:
      let desk = draw(fault, nation.desks, \.name)
      await desk.resume { $0.flows = [] }
      repairs.append { await desk.resume { $0.flows = desk.member.flows } }
    }
  }

  private func draw<Part>(_ fault: Fault, _ parts: [Part], _ name: (Part) -> String) -> Part {
    let part = parts[nation.random.number(parts.indices)]
    nation.history.append("\(fault): \(name(part))")
    return part
  }

  private mutating func hold<Part>(_ flag: ReferenceWritableKeyPath<Part, Bool>, of part: Part) {
    part[keyPath: flag] = true
    repairs.append { [nation] in
      part[keyPath: flag] = false
      nation.pass(seconds: 1)
    }
  }
}

extension Fault {
  /// Its chance to strike in a round.
  fileprivate var percent: Int {
    switch self {
    case .crash, .lostAnswer: 20
    case .secondDesk: 2
    default: 6
    }
  }
}
