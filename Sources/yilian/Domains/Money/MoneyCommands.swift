internal import ArgumentParser
internal import BuiltinContracts
internal import Documents
internal import LedgerModel
internal import Wording
internal import Workflows

struct ClaimCommand: ParsableCommand {
  static let configuration = CommandConfiguration(
    commandName: "claim", abstract: "Submits, assesses, reviews and shows claims (报销与应付).",
    subcommands: Claims.commands + [
      ClaimMonth.self, AssessClaim.self, PostClaim.self, ApproveClaim.self, FeedBackClaim.self,
      StepClaims.self,
    ], defaultSubcommand: StepRecord<Claims>.self)
}

struct FundCommand: ParsableCommand {
  static let configuration = CommandConfiguration(
    commandName: "fund",
    abstract: "Pays approved claims in batches, from the payee table to the bank's answer (基金拨付).",
    subcommands: Funds.commands + [
      GenerateBatch.self, StopPayments.self, ReturnBatch.self, RevokeBatch.self, OrderBatch.self,
      ReportResults.self, CorrectResult.self, ReconcileBatch.self, SetBudget.self,
    ], defaultSubcommand: StepRecord<Funds>.self)
}

struct PaymentCommand: ParsableCommand {
  static let configuration = CommandConfiguration(
    commandName: "payment", abstract: "Shows payments (进账单); 'yilian fund' changes them.",
    subcommands: [
      ShowRecord<Payments>.self, ShowRecordTrail<Payments>.self, ListRecords<Payments>.self,
    ])
}

struct BudgetCommand: ParsableCommand {
  static let configuration = CommandConfiguration(
    commandName: "budget", abstract: "Shows budgets (预算); 'yilian fund budget' sets them.",
    subcommands: [ShowRecord<Budgets>.self, ShowRecordTrail<Budgets>.self])
}

struct StatementCommand: ParsableCommand {
  static let configuration = CommandConfiguration(
    commandName: "statement",
    abstract: "Issues and answers statements (对账单), and checks that a month's sums agree.",
    subcommands: Statements.commands + [CheckStatements.self],
    defaultSubcommand: StepRecord<Statements>.self)
}

/// An amount on the command line.
struct Yuan: ExpressibleByArgument {
  let fen: Int64

  /// Bounded, so that sums of some cannot overflow.
  init?(argument: String) {
    guard let amount = Fen(yuan: argument), amount.rawValue.magnitude < 1 << 56 else { return nil }
    fen = amount.rawValue
  }
}

/// A month on the command line, as yyyymm.
struct Month: ExpressibleByArgument {
  let first: CalendarDate

  init?(argument: String) {
    guard argument.utf8.count == 6,
      let first = UInt32(argument + "01").flatMap(CalendarDate.init(number:))
    else { return nil }
    self.first = first
  }

  var number: UInt32 { first.number / 100 }
}

extension Failure {
  /// What a contract would refuse, found before anything is submitted.
  static func foreseen(_ code: String, _ field: String, _ found: String) -> Failure {
    .refused(.refusal(code, field, found, BuiltinContracts.code(code)?.remedy ?? ""))
  }
}

extension String {
  /// The place with which a record's name begins.
  var placeOfRecord: String { String(prefix { $0 != ":" }) }

  /// A record's name, from a number that may lack its place.
  func inPlace(of other: String) -> String {
    contains(":") ? self : "\(other.placeOfRecord):\(self)"
  }
}
