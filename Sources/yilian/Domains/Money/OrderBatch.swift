internal import ArgumentParser
internal import BuiltinContracts
internal import Cryptography
internal import Documents
internal import Foundation
internal import LedgerClient
internal import LedgerModel
internal import LightVerifier
internal import NetworkLayout
internal import SwiftProtobuf
internal import Wire
internal import Wording
internal import Workflows

/// Orders an approved batch (下达), and writes the bank's file.
struct OrderBatch: AsyncParsableCommand {
  static let configuration = CommandConfiguration(
    commandName: "order", abstract: "Orders an approved batch (下达) and writes the bank's file.",
    discussion: """
      The bank's members may read the payee table from then on. With --channel the file is sent as \
      'payment.order'. Until the bank answers, repeating the command writes the same file again.
      """)

  @OptionGroup var name: RecordName<Funds>
  @OptionGroup var connection: ConnectionOptions
  @Option(help: "The fund's account, which pays (付款账号).")
  var account: String
  @Option(help: "The file's format: icbc (工商银行), cmb (招商银行) or text.")
  var format = "text"
  @Option(help: "Write the order file here, in GB18030.")
  var out: String?
  @Flag(help: "Order it although payees were suspended after their payments were added.")
  var despiteSuspensions = false
  @OptionGroup var crossing: CrossingOptions
  @OptionGroup var decision: StepOptions
  @Flag(help: "One JSON document on standard output.")
  var json = false

  func validate() throws {
    guard out != nil || crossing.channel != nil else {
      throw ValidationError("Name the file with --out, or the bank's channel with --channel.")
    }
  }

  func run() async throws {
    let format = try choice(format, "--format", of: BankOrder.Format.allCases)
    guard let payer = BankOrder.account(account) else {
      throw Failure.usage("--account is '\(account)': write its 10 to 32 digits")
    }
    try await withLedger(connection) { ledger in
      let identity = try connection.identity(default: Funds.recorder)
      let batch = try await WholeBatch(name.record, on: ledger)
      // A second file of a batch that the bank works on could be paid a second time.
      let isUnanswered = batch.ordered.allSatisfy { $0.state.status == .waiting }
      guard [.approved, .ordered].contains(batch.state.status), isUnanswered else {
        throw Failure.foreseen(
          "record.wrong_status", "status", isUnanswered ? batch.state.statusName : "answered")
      }
      let reason = AuthorisationReason("fund order", by: decision.why.person ?? identity.member)
      let order = try await batch.order(for: reason, by: identity, on: ledger)
      let file = try order.file(format, from: payer)
      guard crossing.channel == nil || file.count <= SealedContent.bytesMax else {
        throw Failure.usage("the order is too large for a packet: use --format text")
      }
      if batch.state.status == .approved { try await self.order(batch, by: identity, on: ledger) }
      if !order.payees.isEmpty { try await deliver(file, of: order, by: identity, on: ledger) }
      let incoming = batch.payments.filter {
        $0.state.status == .waiting && $0.state.facts.amountFen < 0
      }
      for payment in incoming {
        Terminal.error(
          "\(payment.value.asset.key) is money that comes in, and is not in the file: the bank "
            + "reports it with 'fund report --payment'")
      }
      try await ledger.summarise(batch: name.record, json: json)
    }
  }

  /// The order and the bank's right to read take effect together.
  private func order(_ batch: WholeBatch, by identity: Identity, on ledger: RemoteLedger)
    async throws
  {
    if !despiteSuspensions { try await checkPayees(of: batch, on: ledger) }
    var calls = [ledger.prepare(Funds.name, "order", decision.step(batch.name, batch.state.head))]
    let registers = try await ledger.registers().registers
    for member in try await ledger.members()
    where member.roles.contains(FundContract.bank) && batch.state.head.reader(member.id) == nil
      && registers.speaks(member.organisation, for: batch.state.facts.bank)
    {
      calls.append(try await ledger.prepareReader(member.id, of: name.asset, by: identity))
    }
    _ = try await ledger.submit(together: calls.map(\.call), by: identity)
  }

  private func deliver(
    _ file: [UInt8], of order: BankOrder, by identity: Identity, on ledger: RemoteLedger
  ) async throws {
    if let out {
      try Files.write(file, to: URL(filePath: out), isSecret: true)
      Terminal.error("wrote \(order.payees.count) payments for \(order.total) yuan to \(out)")
    }
    guard crossing.channel != nil else { return }
    // Always version 1: the chain then lets one order of a batch through, however often it is sent.
    let document = RelayDocument.with { ($0.key, $0.version) = (name.record, 1) }
    var packet = try crossing.neededPacket("payment.order", document)
    (packet.schema, packet.schemaVersion) = (1, 1)
    guard try await !ledger.isSent(packet) else {
      return Terminal.error("the order of \(name.record) was sent before")
    }
    let sent = try await submit(packet, content: file, by: identity, on: ledger)
    Terminal.error("sent packet \(sent.name) at height \(sent.receipt.height)")
  }

  /// The contract marks who is suspended when a payment is added, and reviewers see that. Nobody
  /// has seen a suspension that came later.
  private func checkPayees(of batch: WholeBatch, on ledger: RemoteLedger) async throws {
    let persons = batch.ordered.filter { $0.state.facts.institution.isEmpty && !$0.state.suspended }
    let tags = persons.compactMap { $0.value.subjects?.subjects.first?.tag.octets.hex }
    guard tags.count == persons.count else {
      throw Failure.refused(
        "only a member with the chain's index key can tell whether payees are suspended: use one, "
          + "or --despite-suspensions")
    }
    let led = try await ledger.messages(AccountTagged.self, of: tags.map(AccountContract.tagged))
    let accounts = Set(tags + led.compactMap { $0?.account }).subtracting([""]).sorted()
    let states = try await ledger.messages(AccountState.self, of: accounts.map(Accounts.asset))
    let standings = Dictionary(
      uniqueKeysWithValues: zip(accounts, states.map { $0?.standings ?? [] }))
    let day = today().number
    let barred = persons.indices.filter { index in
      let place = persons[index].state.facts.claims.first?.placeOfRecord ?? ""
      return [tags[index], led[index]?.account ?? ""].flatMap { standings[$0] ?? [] }
        .contains { $0.bars(in: place, on: day) }
    }.map { persons[$0].value.asset.key }
    guard barred.isEmpty else {
      throw Failure.refused(
        "fund.payee_suspended: the payees of \(barred.joined(separator: " ")) were suspended after "
          + "the batch was made: use 'fund stop' for them, or --despite-suspensions")
    }
  }
}
