internal import ArgumentParser
internal import BuiltinContracts
internal import Documents
internal import Wording
internal import Workflows

struct ListDebts: SessionCommand {
  static let configuration: CommandConfiguration = CommandConfiguration(
    commandName: "debts", abstract: "Lists the money that was paid too much (欠款).",
    discussion: "The flow 'postings' does the work of --check by itself.")

  @Option(help: "First has the ledger check this claim again, as after a repayment.")
  var check: String?
  @OptionGroup var connection: ConnectionOptions
  @Flag(help: .json) var json: Bool = false

  var defaultMember: String? { Claims.recorder }

  func run(in session: Session) async throws {
    if let check { try await session.checkDebt(of: check) }
    let debts = try await session.allDebts(by: nil)
    guard !json else { return try Terminal.json(["debts": debts]) }
    Terminal.print(
      table: debts.map { debt in
        let name = debt.claim.isEmpty ? "\(debt.institution) \(debt.period)" : debt.claim
        let causes = debt.causes.joined(separator: " ")
        let fund = [debt.insurance, debt.fund?.lowercased()].compactMap(\.self).joined(
          separator: " ")
        return ["\(name)", "\(fund)", "\(Fen(rawValue: debt.fen)) yuan", "\(causes)"]
      })
    for debt in debts where debt.proposedFen > 0 {
      Terminal.print("the write-off of \(debt.claim) waits for a reviewer")
    }
    let fen = Fen(rawValue: debts.reduce(0) { $0 + $1.fen })
    Terminal.print("open debts: \(debts.count), for \(fen) yuan")
  }
}

struct WriteOffDebt: AsyncParsableCommand {
  static let configuration: CommandConfiguration = CommandConfiguration(
    commandName: "write-off", abstract: "Gives up a claim's debt (核销).",
    discussion: """
      A handler proposes it, and a reviewer confirms it with the same command. The postings stay, \
      so the treatment is not paid again.
      """)

  @OptionGroup var name: RecordName<Claims>
  @Option(help: "The whole debt, in yuan.")
  var amount: Yuan
  @OptionGroup var connection: ConnectionOptions
  @OptionGroup var why: ReasonOptions
  @OptionGroup var options: CallOptions

  func run() async throws {
    try await connection.act(as: Claims.recorder) { session in
      let done: Words =
        try await session.confirmsWriteOff(amount.fen, of: name.record)
        ? "wrote off the debt of \(name.record)"
        : "the write-off of \(name.record) waits for a reviewer"
      try await options.run(
        session.writeOff(amount.fen, of: name.record, why.value), in: session, done: done)
    }
  }
}
