import BuiltinContracts
import SwiftProtobuf
import TestSupport
import Wire

@testable import MemoryNation
@testable import RecordWorkflows

// How a seed becomes a history. Most begin in a state that honest members reached, which is made
// once and copied: so their turns are spent where the money leaves.
extension History {
  enum Opening: CaseIterable {
    /// The channels are open, and nothing is recorded.
    case empty
    /// One of the two has no payee yet.
    case claimsApproved
    case batchApproved
    /// The bank paid one line and failed the other.
    case batchAnswered

    /// The members among whom the dishonest one is drawn; those with more to gain, more often.
    fileprivate var suspects: [String] {
      let all = [
        "insurance", "review-1", "review-2", "treasurer", "treasurer-2", "bank", "teller",
        "finance", "insurer", "platform", "mutual", "province-router",
      ]
      let often = self == .empty ? ["insurance"] : ["treasurer", "treasurer-2"]
      return all + often + often + often
    }
  }

  static func played(seed: UInt64, rules: UInt64, canary: Canary? = nil) async throws -> History {
    var random = SeededGenerator(seed: seed)
    let opening = Opening.allCases[random.number(0..<Opening.allCases.count)]
    let history = try await History(opening, rules: rules, canary: canary, seed: random.next())
    history.dishonest = history.pick(opening.suspects) ?? ""
    history.world.hasInsurers = random.chance(opening == .empty ? 70 : 20)
    history.world.bankBounces = random.chance(20)
    history.world.bankPaysLate = random.chance(40)
    if opening == .empty {
      history.world.hasAllowance = random.chance(20)
      history.world.treatments =
        history.world.hasAllowance ? [] : [Treatment.all[random.number(0..<Treatment.all.count)]]
      history.world.hasDesk = random.chance(50)
      history.world.hasDecisions = rules > 1 && random.chance(50)
    }
    try await history.play(turns: opening == .empty ? 70 : 32, mischief: 4)
    return history
  }

  convenience init(_ opening: Opening, rules: UInt64, canary: Canary?, seed: UInt64) async throws {
    let (network, world) = try await Prepared.shared.state(opening, rules: rules)
    self.init(
      try network.copy(rules: canary?.rules ?? BuiltinContracts.rules), world, rules: rules,
      canary: canary, seed: seed)
  }
}

private actor Prepared {
  typealias State = (Network, History.World)

  static let shared = Prepared()

  private var states: [UInt64: [History.Opening: Task<State, any Error>]] = [:]

  func state(_ opening: History.Opening, rules: UInt64) async throws -> State {
    let task = states[rules]?[opening] ?? Task { try await Self.make(opening, rules: rules) }
    states[rules, default: [:]][opening] = task
    return try await task.value
  }

  private static func make(_ opening: History.Opening, rules: UInt64) async throws -> State {
    let history = History(
      try Network(rules: rules), History.World(), rules: rules, canary: nil, seed: 0)
    for person in Set(Treatment.all.map(\.person)).sorted() {
      try await Bureau(history.province).enter(
        .enrolment, "310", for: .person(person), region: "460000")
    }
    guard opening != .empty else { return (history.network, history.world) }
    history.world.treatments = [Treatment.all[1]]
    history.world.tried = ["insurance claims the month of 1"]
    history.world.hasAllowance = true
    // Each stage takes the steps that are due, but for those that begin with these words.
    let stages: [(History.Opening?, [String])] = [
      (nil, ["submits"]), (.claimsApproved, ["generates", "vouches for the payee of 460000:C2"]),
      (nil, ["generates"]), (.batchApproved, ["orders"]), (.batchAnswered, ["generates"]),
    ]
    for (reached, left) in stages {
      try await history.play(turns: 60) { step in
        step.member != "treasurer-2" && !left.contains(where: step.label.hasPrefix)
      }
      if reached == opening { break }
    }
    return (history.network, history.world)
  }
}
