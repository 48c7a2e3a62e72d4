internal import ArgumentParser
internal import BuiltinContracts
internal import Documents
internal import LedgerClient
internal import Wording
internal import Workflows

struct ClaimCommand: ParsableCommand {
  static let configuration = CommandConfiguration(
    commandName: "claim", abstract: "Submits, assesses, reviews and shows claims (报销与应付).",
    subcommands: Claims.commands + [
      ClaimMonth.self, AssessClaimCommand.self, PostClaim.self, ApproveClaim.self,
      DecideClaim.self, FeedBackClaim.self, ListDebts.self, WriteOffDebt.self,
      StepClaims.self, NamePayee.self, NamePayees.self, ConfirmBasis.self, CorrectClaim.self,
      ReportEarlierRecords.self,
    ], defaultSubcommand: StepRecord<Claims>.self)
}

struct FundCommand: ParsableCommand {
  static let configuration = CommandConfiguration(
    commandName: "fund",
    abstract: "Pays approved claims in batches, from the payee table to the bank's answer (基金拨付).",
    subcommands: Funds.commands.map { $0 == ShowRecordTrail<Funds>.self ? ShowBatchTrail.self : $0 }
      + [
        GenerateBatch.self, ApproveBatch.self, StopPayments.self, ReturnBatch.self,
        RevokeBatch.self, OrderBatch.self,
        ReportResults.self, CorrectResult.self, ReconcileBatch.self, SetBudget.self,
        OverridePayments.self, ReceiveOrder.self, PickClaims.self, ForwardBatch.self,
        CompareOrders.self,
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
    discussion: "'yilian statement issue --help' has examples, also as lines for 'import'.",
    subcommands: Statements.commands + [
      CheckStatements.self, IssueStatement.self, IssueGap.self, ReportMonth.self,
      WriteStatementLayout.self,
    ],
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

/// A month on the command line, as yyyymm or yyyy-mm.
struct Month: ExpressibleByArgument {
  let first: CalendarDate

  init?(argument: String) {
    let argument = argument.replacing(/^(\d{4})-/) { $0.1 }
    guard argument.utf8.count == 6,
      let first = UInt32(argument + "01").flatMap(CalendarDate.init(number:))
    else { return nil }
    self.first = first
  }

  var number: UInt32 { first.number / 100 }
}

/// Prints a batch's status and tallies as they are now.
func summarise(batch name: String, on ledger: RemoteLedger, json: Bool) async throws {
  let (record, header) = try await ledger.existingRecord(Funds.asset(name))
  guard !json else { return try Terminal.json(RecordView(name, record, at: header)) }
  guard let batch = record as? FundState else { return }
  let tallies =
    [
      "waiting": batch.waiting, "paid": batch.paid, "failed": batch.failed,
      "bounced": batch.bounced, "stopped": batch.stopped,
    ] as KeyValuePairs
  for (status, tally) in tallies where tally.count > 0 {
    Terminal.print(
      "\(FundPaymentState.inWords(status))",
      "\(tally.count) for \(Fen(rawValue: tally.fen)) yuan")
  }
  Terminal.print("\(name) is \(batch.statusInWords), proven at \(header.stateInWords)")
}

extension Claims: ImportedDomain {
  typealias Options = TableImportOptions
}
extension Funds: ImportedDomain {}
