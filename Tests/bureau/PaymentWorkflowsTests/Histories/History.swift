import BuiltinContracts
import ChainWorkflows
import Documents
import LedgerClient
import LedgerModel
import PaymentWorkflows
import SwiftProtobuf
import TestSupport

@testable import MemoryNation

/// One random history of three chains, in which one member is dishonest.
///
/// Each turn takes one of the steps that are due. All choices follow from the seed.
final class History {
  /// Something that a member can do now.
  struct Step {
    let member: String
    /// A step is tried once under its label. So the label names the state that it is based on.
    let label: String
    var weight = 4
    let run: () async throws -> Void
  }

  /// All that a history has outside the chains.
  struct World {
    var treatments: [Treatment] = []
    var hasAllowance = false
    /// Whether a desk links invoices and settlements.
    var hasDesk = true
    /// Whether commercial insurers reimburse too.
    var hasInsurers = false
    /// Whether the last reviewer decides first, and the handler's desk posts and completes.
    var hasDecisions = false
    var bankBounces = false
    var bankPaysLate = false
    var tried: Set<String> = []
    /// Files that are on their way to the bank by hand.
    var carried: [(batch: String, file: [UInt8])] = []
    /// Files that no workflow wrote.
    var forged: Set<[UInt8]> = []
    /// The bank's answers that are not on the ledger yet.
    var answers: [(batch: String, answer: BankAnswer)] = []
    var lines: [BankLine] = []
    /// For new names.
    var count = 0
  }

  let network: Network
  let rules: UInt64
  let canary: Canary?
  /// Empty if all are honest.
  var dishonest = ""
  var world: World
  var random: SeededGenerator
  /// What was tried, with the outcome.
  private(set) var steps: [String] = []
  /// The first of each kind.
  private(set) var findings: [Finding] = []

  var province: MemoryChain { network.province }

  init(_ network: Network, _ world: World, rules: UInt64, canary: Canary?, seed: UInt64) {
    self.network = network
    self.world = world
    self.rules = rules
    self.canary = canary
    random = SeededGenerator(seed: seed)
  }

  /// Takes turns until nothing is due, and judges each.
  /// - Parameters:
  ///   - mischief: How often the dishonest member acts out of turn.
  ///   - isDue: Leaves out the other steps.
  func play(turns: Int, mischief: Int = 0, only isDue: (Step) -> Bool = { _ in true }) async throws
  {
    var mischief = mischief
    for _ in 0..<turns {
      let due = try await (invoiceSteps() + claimSteps() + batchSteps() + bankSteps() + carrying())
        .filter { !world.tried.contains("\($0.member) \($0.label)") && isDue($0) }
      var step = pick(due)
      if mischief > 0, step == nil || random.chance(25) {
        mischief -= 1
        step = try pick(mischiefSteps())
      }
      guard let step else { return }
      try await take(step)
      try await judge()
    }
  }

  func note(_ kind: Finding.Kind, _ words: String) {
    guard !findings.contains(where: { $0.kind == kind }) else { return }
    findings.append(Finding(kind: kind, words: "step \(steps.count): \(words)"))
  }

  /// Whether the member is the dishonest one, and cheats at what it is about to do.
  func cheats(_ member: String) -> Bool { member == dishonest && random.chance(60) }

  func pick<Element>(_ elements: [Element]) -> Element? { elements.randomElement(using: &random) }

  func newName(_ prefix: String) -> String {
    world.count += 1
    return "460000:\(prefix)\(world.count)"
  }

  /// The province's records of a kind, the oldest first.
  func records<State: Message>(
    _ type: State.Type, _ kind: String
  ) throws -> [(name: String, state: State)] {
    try province.records(type, kind)
  }

  private func pick(_ steps: [Step]) -> Step? {
    pick(steps.indices.flatMap { repeatElement($0, count: steps[$0].weight) }).map { steps[$0] }
  }

  /// A refusal is an outcome. Any other error is a finding.
  private func take(_ step: Step) async throws {
    let name = "\(step.member) \(step.label)"
    world.tried.insert(name)
    steps.append(name)
    var outcome = "done"
    do {
      try await step.run()
    } catch LedgerClientFault.refused(let code, _, _, _) {
      outcome = code
      // The bank reports again, since the order's packet will be settled.
      if code == FundContract.underWay.name { world.tried.remove(name) }
    } catch LedgerClientFault.node(.refused(let report)) {
      outcome = report.code
    } catch LedgerClientFault.sealing {
      outcome = "does not open"
    } catch let objection as Objection {
      outcome = "\(objection)"
    } catch let fault as DocumentFault {
      outcome = fault.code
    } catch {
      note(.unexpected, "\(error)")
    }
    steps[steps.count - 1] += ": \(outcome)"
  }

  private func carrying() throws -> [Step] {
    try network.ways.flatMap { way in
      var steps: [Step] = []
      if let next = try way.undelivered() {
        steps.append(
          Step(member: way.source.router, label: "delivers \(way.channel):\(next)", weight: 8) {
            try await way.deliver(next)
          })
      }
      if let next = try way.unacknowledged() {
        steps.append(
          Step(member: way.source.router, label: "acknowledges \(way.channel):\(next)") {
            try way.acknowledge(next)
          })
      }
      return steps
    }
  }
}
