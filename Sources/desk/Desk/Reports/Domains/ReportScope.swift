internal import BuiltinContracts
internal import Documents
internal import HTTPServer
internal import LedgerClient
internal import LedgerModel
internal import NetworkLayout
internal import Projection
internal import Workflows

extension Desk {
  /// The reimbursements that an operator's report counts. A member who reimburses counts those of
  /// its own organisation, which it may list also under the safeguard `listing`.
  func reportScope(of call: Call) async throws -> Tally.Scope {
    let month = try call.number("month", in: 197_001...999_912) ?? Int64(today.number / 100)
    guard 1...12 ~= month % 100 else {
      throw Problem.invalid("month", .number(month), remedy: "write it as yyyymm")
    }
    let member = try await ledger.member(identity.member)
    let posts = [
      InvoiceContract.reimburser, AccountContract.handler, AccountContract.reviewer,
      FundContract.treasurer,
    ]
    let handlesClaims = posts.dropFirst().contains(where: member.roles.contains)
    let seesAll = member.roles.contains("auditor") || member.isKeeper
    let roles = Kind.all.first { $0.name == ClaimContract.name }?.roles ?? []
    let countsClaims = (handlesClaims || seesAll) && call.user.has(roles)
    return Tally.Scope(
      [Measure.posting, countsClaims ? Measure.claim : Measure.claimPosting],
      unit: posts.contains(where: member.roles.contains) ? member.organisation : nil, month: month)
  }
}

extension Tally.Scope {
  var countsClaims: Bool { measures.contains(Measure.claim) }

  /// Its reimbursements that are postings.
  var postings: Self { Self(measures.filter { $0 != Measure.claim }, unit: unit, month: month) }

  func passed(_ stage: String) -> Self { Self([Measure.passed(stage)], unit: unit, month: month) }

  func waiting(_ stage: String) -> Self { Self([Measure.waiting(stage)], unit: unit, month: 0) }
}
