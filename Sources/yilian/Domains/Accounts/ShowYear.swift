internal import ArgumentParser
internal import BuiltinContracts
internal import Documents
internal import LedgerClient
internal import Wording
internal import Workflows

struct ShowYear: RegistrarCommand {
  static let configuration: CommandConfiguration = CommandConfiguration(
    commandName: "year",
    abstract:
      "Shows a person's visits of a year, and the deductibles and caps that are left (个人累计).",
    discussion: "It is proven complete, but for settlements that are linked to no person yet.")

  @OptionGroup var connection: ConnectionOptions
  @Option(help: "The person's identity number.")
  var person: String
  @Option(help: "The year of care, yyyy.")
  var year: Int
  @Option(help: "A policy, as REGION:NUMBER, beside those of the person's claims.")
  var policy: [String] = []
  @Flag(help: .json) var json: Bool = false

  func run(in session: Session) async throws {
    let report = try await session.year(year, of: AccountOwner.person(person), policies: policy)
    guard !json else { return try Terminal.json(report) }
    let visits: [[Words]] = report.visits.map { visit in
      let day = CalendarDate(number: visit.careDate)?.description ?? ""
      let care: Words =
        visit.reversed ? "reversed" : "\(RecordCare(named: visit.care)?.label ?? "-")"
      let figures = [visit.eligibleFen, visit.pooledFen, visit.seriousFen, visit.aidFen]
      return ["\(day)", "\(visit.insurance)", care] + figures.map { "\(Fen(rawValue: $0))" }
        + ["\(visit.records.joined(separator: " "))"]
    }
    Terminal.print(
      table: [["DAY", "INSURANCE", "CARE", "ELIGIBLE", "POOLED", "SERIOUS", "AID", "RECORDS"]]
        + visits)
    for limit in report.limits {
      let row = "\(limit.policy) \(limit.conditions)"
      if limit.deductibleFen > 0 {
        let left = Fen(rawValue: limit.deductibleLeftFen)
        Terminal.print(
          "deductible", "\(row): \(left) of \(Fen(rawValue: limit.deductibleFen)) yuan are left")
      }
      if limit.capFen > 0 {
        let left = Fen(rawValue: limit.capLeftFen)
        Terminal.print("cap", "\(row): \(left) of \(Fen(rawValue: limit.capFen)) yuan are left")
      }
    }
    if report.limits.isEmpty, !report.visits.isEmpty, policy.isEmpty {
      Terminal.error("note: to see deductibles and caps, name the policy with --policy")
    }
    for claim in report.pending { Terminal.print("pending", "\(claim)") }
    if let header = report.header { Terminal.print("proven", ProvenState(header).words) }
  }
}
