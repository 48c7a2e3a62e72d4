internal import ArgumentParser
internal import BuiltinContracts
internal import Console
internal import Foundation
internal import LedgerClient
internal import NetworkLayout
internal import Wording
internal import Workflows

// Two members vouch for where a claim's money goes, and for what it rests on.

struct NamePayee: AsyncParsableCommand {
  static let configuration: CommandConfiguration = CommandConfiguration(
    commandName: "payee", abstract: "Enters or confirms the payee of a claim (收款账户).",
    discussion: """
      A handler enters name and account from the claimant's papers. A second member confirms them \
      by entering the same. After the claim's first review, that member must be a reviewer. \
      Without --name and --account, both take the claimant's standing payee ('account payee'); a \
      person's or unit's claim without invoices then needs --person or --unit from its papers.
      """)

  @OptionGroup var claim: RecordName<Claims>
  @OptionGroup var connection: ConnectionOptions
  @Option(help: "The account holder's name (收款人).")
  var name: String?
  @Option(help: "The account's digits (收款账号).")
  var account: String?
  @OptionGroup var owner: PayeeOwnerOptions
  @Option(
    help: """
      For the second member, if the holder is not the patient: proxy (named by the patient), or \
      guardian, heir or carer (who show you their originals).
      """)
  var relation: String?
  @Flag(help: "Replace another payee that the claim has.")
  var replace: Bool = false
  @OptionGroup var decision: StepOptions
  @OptionGroup var options: CallOptions

  func validate() throws {
    guard (name == nil) == (account == nil), name == nil || owner.value == nil else {
      throw ValidationError(
        "Give both --name and --account, or neither. --person and --unit go with neither.")
    }
  }

  func run() async throws {
    let typed = try name.map {
      try PayeeEntry(claim: claim.record, name: $0, account: account ?? "")
    }
    let relation = try relation.map { try choice($0, "--relation", of: PayeeRelation.allCases) }
    try await connection.act(as: Claims.recorder) { session in
      let session = options.rehearse ? session.rehearsing(.recordsReadings) : session
      var entry =
        if let typed { typed } else {
          try await session.standingPayee(
            ofClaim: claim.record, for: owner.value, by: decision.value.person, replaces: replace)
        }
      entry.relation = relation
      let (plan, isConfirmed) = try await session.namePayee(
        entry, decision.value, replaces: replace)
      let done: Words =
        isConfirmed
        ? "the payee of \(claim.record) is confirmed"
        : "the payee of \(claim.record) waits for a second member"
      try await options.run(plan, in: session, done: done)
    }
  }
}

struct NamePayees: AsyncParsableCommand {
  static let configuration: CommandConfiguration = CommandConfiguration(
    commandName: "payees", abstract: "Enters or confirms the payees of many claims.",
    discussion: """
      It does what 'claim payee' does, for each row. The second member uses a table from the \
      claimants' papers, not the first member's file. No table confirms a person's account. \
      Repeating is safe.
      """)

  @Argument(help: "A table with 受理单号, 收款人 and 收款账号, or claims, name and account.")
  var file: String
  @OptionGroup var table: TableOptions
  @OptionGroup var connection: ConnectionOptions
  @Option(help: "The region code of claims whose names lack one.")
  var place: String?
  @Flag(help: "Replace another payee that the claim has.")
  var replace: Bool = false
  @OptionGroup var why: ReasonOptions

  func run() async throws {
    let entries = try PayeeEntry.all(
      in: Files.read(URL(filePath: file), atMost: Files.dataBytesMax), region: place,
      choices: table.choices()
    ) {
      Terminal.error("note: \(Words(note: $0))")
    }
    var (entered, confirmed, refused) = (0, 0, 0)
    try await connection.act(as: Claims.recorder) { session in
      let outcomes = try await session.namePayees(entries, why.value, replaces: replace)
      for (entry, outcome) in zip(entries, outcomes) {
        switch outcome {
        case .entered: entered += 1
        case .confirmed: confirmed += 1
        case .refused(let reason):
          refused += 1
          Terminal.print("refused", "\(entry.claim): \(reason)")
        }
      }
    }
    Terminal.print(
      "\(confirmed) confirmed, \(entered) wait for a second member, \(refused) refused")
    guard refused == 0 else { throw Failure.refused("\(refused) were refused: see the reasons") }
  }
}

struct ConfirmBasis: AsyncParsableCommand {
  static let configuration: CommandConfiguration = CommandConfiguration(
    commandName: "confirm-basis",
    abstract: "Confirms, as a second handler, the filing, task or payment that claims rest on.")

  @Argument(help: "The claims, each as REGION:NUMBER.")
  var names: [String] = []
  @Option(help: "A file with one REGION:NUMBER in each line.")
  var file: String?
  @OptionGroup var table: TableOptions
  @OptionGroup var connection: ConnectionOptions
  @OptionGroup var step: StepOptions
  @Option(parsing: .unconditional, help: .total) var total: Yuan?

  func run() async throws {
    let claims = try names + (file.map(table.claimNames) ?? [])
    guard !claims.isEmpty else { throw Failure.usage("name the claims, or give --file") }
    var decision = step.value
    decision.totalFen = total?.fen
    var refusals = 0
    try await connection.act(as: Claims.recorder) { session in
      for (name, outcome) in try await session.confirmBasis(ofClaims: claims, decision) {
        refusals += 1
        Terminal.print("refused", "\(name): \(outcome.sentence)")
      }
    }
    Terminal.print("\(claims.count - refusals) done, \(refusals) refused")
    guard refusals == 0 else { throw Failure.refused("\(refusals) were refused: see the reasons") }
  }
}
