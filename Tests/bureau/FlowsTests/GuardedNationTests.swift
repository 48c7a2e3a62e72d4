import BuiltinContracts
import LedgerClient
import LedgerModel
import TestSupport
import Testing

@testable import BureauStories
@testable import ClaimWorkflowsTests
@testable import MemoryNation
@testable import PaymentWorkflowsTests

/// The nation's banks get files by hand. `LiveOrderTests` switches off the guard of queued orders.
@Suite(.serialized, .judged) struct GuardedNationTests {
  @Test(
    "A history goes wrong without its guard, and ends well with it",
    arguments: [
      (.allFunds, .overpaid), (.originReservations, .overpaid), (.lateFacts, .factRefused),
      (.debts, .noDebt), (.persons, .overpaid), (.groundConditions, .noGround),
      (.successorChecks, .overpaid),
    ] as [(RuleChange, MemoryNation.Finding.Kind)])
  func switchedOff(_ change: RuleChange, finds kind: MemoryNation.Finding.Kind) async throws {
    let unguarded = try await Play.played(Self.plot(for: change), without: change)
    #expect(unguarded.findings.map(\.kind).contains(kind), "\(unguarded.story)")
    unguarded.nation.expectedFindings = Set(unguarded.findings.map(\.kind))
    let guarded = try await Play.played(Self.plot(for: change))
    #expect(guarded.findings == [], "\(guarded.story)")
  }

  /// `PromiseTests` runs the same stories with all guards.
  @Test(
    "Each change of version 4 is missed", arguments: RuleChange.allCases.filter { $0.since == 4 })
  func fourthRules(without change: RuleChange) async throws {
    let nation = try await Nation(without: change, needsEnrolments: true)
    let story = try await PromiseTests(in: nation)
    nation.expectedFindings = [.noDebt]
    switch change {
    case .billEntries:
      // No origin compares the paper, so it is never paid.
      nation.expectedFindings = [.unfinished]
      #expect(await code { try await story.lateExchange() } == "invoice.paper_waits")
    case .oneMonth: try await story.clearingRevoked()
    case .latestWord: try await story.repaymentBounced()
    case .keptApplications:
      nation.expectedFindings = [.otherPayee]
      try await story.flowAsFirstPerson(hasOlderClients: true)
    case .approvedPublications:
      nation.expectedFindings = [.overpaid]
      try await story.policyAlone()
    case .consentTags:
      nation.expectedFindings = []
      try await switchedOff(change, finds: .unfinished)
    case .cityPolicies:
      nation.expectedFindings = []
      try await nation.publish(.policy, "XE", in: "hainan", NewerPolicyTests.table(capFen: 1_000))
      try await nation.settle()
      #expect(try await nation["national"].ledger.codes(["310"], of: "460000:XE").approved == [nil])
      #expect(nation.causes(of: "460000:XE", at: "hainan/insurance") == ["publication.not_taken"])
    default: Issue.record("no story shows \(change)")
    }
  }

  @Test("A red invoice between a posting and the approval is a cause on a screen")
  func redAfterPosting() async throws {
    let (nation, visit) = (try await Nation(), Visit(1))
    let (hainan, desk) = (Bureau(nation["hainan"]), nation.desk("hainan/insurance"))
    try await nation.publish()
    try await nation.record(invoice: visit.invoiceFile())
    let claim = try await nation.apply(visit, in: "hainan")
    try await hainan.review(claim)
    try await hainan.decide(claim)
    nation.absentee = "hainan-router"
    try await nation.settle()
    nation.absentee = desk.name
    try await nation.settle()
    try #require(try nation.posted(visit) == [claim: Visit.benefitFen])
    try await nation.record(invoice: visit.redFile())
    try await nation.settle()
    nation.absentee = nil
    try await nation.settle()
    #expect(nation.causes(of: claim, at: desk.name).contains("invoice.red_flushed"))
  }

  private static func plot(for change: RuleChange) -> Plot {
    let isSettled = [.allFunds, .debts, .persons].contains(change)
    let matter = Matter(
      Visit(1, isSettled: isSettled, otherFundsFen: change == .allFunds ? 30_000 : 0))
    matter.provinces = ["hainan"]
    var plot = Plot(matters: [matter])
    switch change {
    case .allFunds: matter.cheat = .plainPosting
    case .originReservations:
      matter.cheat = .uncheckedMonth
      (matter.provinces, matter.share, plot.absentee) = (
        ["beijing"], Matter.Share(), "hainan-router"
      )
    case .lateFacts: matter.correction = (.redInvoice, .approved)
    case .debts: (matter.provinces, matter.correction) = ([], (.refund, .paid))
    case .persons: matter.cheat = .twoKeys
    case .groundConditions: matter.cheat = .noApplication
    case .successorChecks: matter.losesPayment = true
    case .consentTags:
      (matter.hasConsent, matter.moments[.indexKey]) = (true, .atOnce)
      plot.absentee = "hospital"
    default: break
    }
    return plot
  }
}
