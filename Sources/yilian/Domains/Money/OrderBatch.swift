internal import ArgumentParser
internal import Documents
internal import Foundation
internal import NetworkLayout
internal import Wording
internal import Workflows

/// Orders an approved batch (下达), and writes the bank's file.
struct OrderBatch: AsyncParsableCommand {
  static let configuration = CommandConfiguration(
    commandName: "order", abstract: "Orders an approved batch (下达) and writes the bank's file.",
    discussion: """
      The bank's members may read the payee table from then on. With --channel the file is sent as \
      'payment.order'. Until the bank answers, repeating the command writes the same file again; \
      with a profile for icbc, its time differs. The format cmb needs --profile. Without it, \
      another format lacks the bank's fixed elements and the payees' banks.
      """)

  @OptionGroup var name: RecordName<Funds>
  @OptionGroup var connection: ConnectionOptions
  @Option(help: "The fund's account, which pays (付款账号).")
  var account: String
  @Option(help: "The file's format: icbc (工商银行), cmb (招商银行) or text.")
  var format = "text"
  @Option(help: "The bank profile: JSON with the bank's fixed elements, for icbc or cmb.")
  var profile: String?
  @Option(help: "Write the order file here, in GB18030.")
  var out: String?
  @Flag(help: "Order it although payees are suspended. A reviewer must have agreed.")
  var despiteSuspensions = false
  @OptionGroup var silence: SilenceOption
  @OptionGroup var crossing: CrossingOptions
  @OptionGroup var decision: StepOptions
  @Flag(help: .json) var json = false

  func validate() throws {
    guard out != nil || crossing.channel != nil else {
      throw ValidationError("Name the file with --out, or the bank's channel with --channel.")
    }
  }

  func run() async throws {
    let format = try choice(format, "--format", of: BankOrder.Format.allCases)
    let payer = try payingAccount(account)
    let profile = try profile.map(bankProfile)
    if let profile, profile.format != format {
      throw Failure.usage("the bank profile needs --format \(String(describing: profile.format))")
    }
    try await connection.act(as: Funds.recorder) { session in
      try await session.order(
        batch: name.record, as: format, profile: profile, from: payer, over: crossing.value,
        silence.added(to: decision.value), checksPayees: !despiteSuspensions
      ) { file, order in
        guard let out else { return }
        try Files.write(file, to: URL(filePath: out), isSecret: true)
        Terminal.error("wrote \(order.payees.count) payments for \(order.total) yuan to \(out)")
      }
      try await summarise(batch: name.record, on: session.ledger, json: json)
    }
  }
}

/// The digits that `--account` gives.
func payingAccount(_ text: String) throws -> String {
  guard let digits = BankOrder.account(text) else {
    throw Failure.usage("--account is '\(text)': write its 10 to 32 digits")
  }
  return digits
}

/// The profile in the file that `--profile` names.
func bankProfile(_ path: String) throws -> BankProfile {
  let file = try Files.read(URL(filePath: path), atMost: Files.dataBytesMax)
  do { return try BankProfile(file) } catch { throw Failure(error) }
}
