internal import BuiltinContracts
internal import Clocks
internal import Documents
internal import Foundation
internal import LedgerClient
internal import LedgerModel
internal import NetworkLayout
internal import Wording
internal import Workflows

/// Claims beside the sample month, each taken so far that another post's queue has it. Every step
/// follows from the ledger, so an interrupted trial resumes.
struct SampleClaims: Sendable {
  enum Stage: Int, CaseIterable, Sendable {
    case returned, reviewed, approved, picked, ordered, paid
  }

  struct Case: Sendable {
    let visit: SampleMonth.Visit
    let stage: Stage

    var isOfBeijing: Bool { visit.patient.region.hasPrefix("11") }
  }

  static let payingAccount: String = "9900000000000009"
  static let reviewers: [String] = ["review-1", "review-2", "review-3"]
  /// The flows of a busy machine may be slow.
  static let patience: Duration = .seconds(300)

  private let ledger: RemoteLedger
  private let sessions: [String: Session]
  /// The beginning of the batches' names.
  private let batchPrefix: String

  init(in folder: NetworkFolder, on ledger: RemoteLedger, batchPrefix: String) throws {
    (self.ledger, self.batchPrefix) = (ledger, batchPrefix)
    sessions = try Dictionary(
      uniqueKeysWithValues: (Self.reviewers + [Funds.recorder, "bank"]).map { member in
        let identity = try folder.identity(of: member, passphrase: folder.passphrase)
        let asked = ledger.asked(by: Asker(nowMs: nowMs) { identity })
        var session = Session(asked, as: identity, clock: .system)
        session.news = { await folder.news(of: ledger) }
        return (member, session)
      })
  }

  /// One for each stage at Hainan's counter, and a paid application to Beijing.
  static func cases(of month: SampleMonth) -> [Case] {
    let stages = Stage.allCases + [.paid]
    return stages.enumerated().map { index, stage in
      Case(visit: month.furtherVisit(index + 1, ofBeijing: index == stages.count - 1), stage: stage)
    }
  }

  /// - Parameter claims: With the name that each has, or will have.
  func advance(_ claims: [(name: String, sample: Case)]) async throws {
    try await withThrowingDiscardingTaskGroup { tasks in
      for (stage, own) in Dictionary(grouping: claims, by: \.sample.stage) {
        tasks.addTask {
          try await withThrowingDiscardingTaskGroup { reviews in
            for (name, sample) in own { reviews.addTask { try await review(name, sample) } }
          }
          guard stage.rawValue > Stage.approved.rawValue else { return }
          // A batch is paid from one fund.
          for (insurance, own) in Dictionary(grouping: own, by: \.sample.visit.patient.insurance) {
            try await pay(
              own.map(\.name), by: "\(batchPrefix)\(insurance)\(stage.rawValue)", upTo: stage)
          }
        }
      }
    }
  }

  private func review(_ name: String, _ sample: Case) async throws {
    let claim = try await wait(for: Claims.asset(name)) { (claim: ClaimState) in
      claim.facts.hasAssessment
    }
    guard sample.stage != .returned else {
      guard claim.status == .assessed else { return }
      return try await take("return", Claims.self, name, as: "review-1", "请与本人再核对票据和险种")
    }
    if claim.status == .assessed {
      let (patient, first) = (sample.visit.patient, try session("review-1"))
      let payee = try PayeeEntry(claim: name, name: patient.name, account: patient.account)
      try await first.submit(first.namePayee(payee, decision(by: first), replaces: false).plan)
      try await take("review", Claims.self, name, as: "review-1")
    }
    guard sample.stage != .reviewed, !claim.isGranted else { return }
    if !claim.isDecided { try await take("decide", Claims.self, name, as: "review-2") }
    _ = try await wait(for: Claims.asset(name)) { (claim: ClaimState) in claim.isGranted }
  }

  private func pay(_ claims: [String], by name: String, upTo stage: Stage) async throws {
    let treasurer = try session(Funds.recorder)
    let known = try await treasurer.ledger.record(Funds.asset(name)).record as? FundState
    if known?.status ?? .generated == .generated {
      let terms = BatchTerms(
        bank: "bank", payer: Self.payingAccount, person: "staff:\(Funds.recorder)")
      try await treasurer.generate(batch: name, paying: claims, terms)
    }
    let batch = try await wait(for: Funds.asset(name)) { (batch: FundState) in
      batch.status != .generated
    }
    guard stage != .picked else { return }
    let due: [FundState.Status] = [.accepted, .reviewed, .rechecked, .approved]
    let done = due.firstIndex(of: batch.status) ?? due.count
    for (step, member) in zip(["review", "recheck", "approve"], Self.reviewers).dropFirst(done) {
      try await take(step, Funds.self, name, as: member)
    }
    if done < due.count {
      try await treasurer.order(
        batch: name, as: .text, from: Self.payingAccount, over: nil, decision(by: treasurer),
        checksPayees: true
      ) { _, _ in }
    }
    if stage == .paid { try await session("bank").reportAllPaid(batch: name) }
  }

  private func take<Kind: RecordDomain>(
    _ step: String, _ kind: Kind.Type, _ name: String, as member: String, _ reason: String? = nil
  ) async throws {
    let session = try session(member)
    let (record, _) = try await session.ledger.existingRecord(Kind.asset(name))
    let decision = decision(by: session, reason, basedOn: record.head.version)
    try await session.submit(Kind.checked(step, with: name, record, decision, in: session))
  }

  /// Each post's login has its name as the staff number.
  private func decision(
    by session: Session, _ reason: String? = nil, basedOn version: UInt32? = nil
  ) -> Decision {
    Decision(reason: reason, by: "staff:\(session.identity.member)", basedOn: version)
  }

  private func session(_ member: String) throws -> Session {
    guard let session = sessions[member] else { throw Failure.usage("\(member) has no key") }
    return session
  }

  /// Waits for the work of a flow.
  private func wait<State: Recorded>(for asset: AssetID, until isReady: (State) -> Bool)
    async throws -> State
  {
    let end = ContinuousClock.now + Self.patience
    while ContinuousClock.now < end {
      if let state = try await ledger.record(asset).record as? State, isReady(state) {
        return state
      }
      try await Task.sleep(for: .milliseconds(500))
    }
    throw Failure.refused("\("\(asset)") does not go on: the desk's to-do list has the reason")
  }
}
