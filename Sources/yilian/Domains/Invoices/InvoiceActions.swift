internal import ArgumentParser
internal import Clocks
internal import Documents
internal import Wording
internal import Workflows

// One command for each status change. All share the connection, the member and the answer.

struct LockInvoice: AsyncParsableCommand {
  static let configuration = CommandConfiguration(
    commandName: "lock", abstract: "Locks an invoice for reimbursement until an expiry.")
  @OptionGroup var invoice: InvoiceName
  @OptionGroup var connection: ConnectionOptions
  @Option(help: "The purpose of the lock.")
  var purpose: String
  @Option(help: "Minutes until the lock expires, by the chain's clock.")
  var minutes: UInt64 = 60
  @OptionGroup var genuineness: GenuinenessOptions
  @OptionGroup var crossing: CrossingOptions
  @OptionGroup var options: CallOptions

  func run() async throws {
    guard 1...10_080 ~= minutes else {
      throw Failure.usage("--minutes is \(minutes): use 1 to 10080 (7 days)")
    }
    try await options.run(connection, done: "locked \(invoice.text) for \(minutes) min") {
      try await genuineness.check(invoice, on: $0.ledger)
      let lock = InvoiceAct.lock(
        purpose: purpose, expiresMs: $0.clock.timeMs(inSeconds: minutes * 60))
      return try await $0.act(lock, on: invoice.value, over: crossing.value)
    }
  }
}

struct UnlockInvoice: AsyncParsableCommand {
  static let configuration = CommandConfiguration(
    commandName: "unlock", abstract: "Releases the lock of this member's organisation.")
  @OptionGroup var invoice: InvoiceName
  @OptionGroup var connection: ConnectionOptions
  @OptionGroup var crossing: CrossingOptions
  @OptionGroup var options: CallOptions

  func run() async throws {
    let done: Words =
      crossing.value == nil ? "unlocked \(invoice.text)" : "asked to unlock \(invoice.text)"
    try await options.run(connection, done: done) {
      try await $0.act(.unlock, on: invoice.value, over: crossing.value)
    }
  }
}

struct PostInvoice: AsyncParsableCommand {
  static let configuration = CommandConfiguration(
    commandName: "post", abstract: """
      Records a reimbursement (入账) of a part or the whole of an invoice.
      """)
  @OptionGroup var invoice: InvoiceName
  @OptionGroup var connection: ConnectionOptions
  @Option(help: "Amount in yuan, e.g. 120.50.")
  var amount: String
  @Option(help: "Your organisation's voucher number for this reimbursement (入账).")
  var posting: String
  @OptionGroup var genuineness: GenuinenessOptions
  @OptionGroup var crossing: CrossingOptions
  @OptionGroup var options: CallOptions

  func run() async throws {
    let fen = try fen(amount)
    try await options.run(connection, done: "posted \(Fen(rawValue: fen)) yuan of \(invoice.text)")
    {
      try await genuineness.check(invoice, on: $0.ledger)
      return try await $0.act(
        .post(fen: fen, posting: posting), on: invoice.value, over: crossing.value)
    }
  }
}

struct UnpostInvoice: AsyncParsableCommand {
  static let configuration = CommandConfiguration(
    commandName: "unpost", abstract: "Revokes a posting of this member's unit.")
  @OptionGroup var invoice: InvoiceName
  @OptionGroup var connection: ConnectionOptions
  @Option(help: "The voucher number under which it was posted.")
  var posting: String
  @OptionGroup var crossing: CrossingOptions
  @OptionGroup var options: CallOptions

  func run() async throws {
    let done: Words =
      crossing.value == nil
      ? "revoked posting \(posting) of \(invoice.text)"
      : "asked to revoke posting \(posting) of \(invoice.text)"
    try await options.run(connection, done: done) {
      try await $0.act(.unpost(posting: posting), on: invoice.value, over: crossing.value)
    }
  }
}

struct PrintInvoice: AsyncParsableCommand {
  static let configuration = CommandConfiguration(
    commandName: "print", abstract: "Records that the invoice was printed.")
  @OptionGroup var invoice: InvoiceName
  @OptionGroup var connection: ConnectionOptions
  @OptionGroup var options: CallOptions

  func run() async throws {
    try await options.run(connection, done: "recorded a print of \(invoice.text)") {
      $0.recordPrint(of: invoice.value)
    }
  }
}

struct ExchangePaper: AsyncParsableCommand {
  static let configuration = CommandConfiguration(
    commandName: "exchange-paper", abstract: "Records the exchange for a paper invoice.")
  @OptionGroup var invoice: InvoiceName
  @OptionGroup var connection: ConnectionOptions
  @Option(help: "The paper invoice's code.")
  var paperCode: String
  @Option(help: "The paper invoice's number.")
  var paperNumber: String
  @OptionGroup var options: CallOptions

  func run() async throws {
    let done: Words = "exchanged \(invoice.text) for paper \(paperCode) \(paperNumber)"
    try await options.run(connection, done: done) {
      $0.exchange(invoice.value, forPaper: (paperCode, paperNumber))
    }
  }
}

struct AuthoriseInvoice: AsyncParsableCommand {
  static let configuration = CommandConfiguration(
    commandName: "authorise", abstract: "Lets another member read the encrypted content.",
    aliases: ["add-reader"])
  @OptionGroup var invoice: InvoiceName
  @OptionGroup var connection: ConnectionOptions
  @Option(name: [.long, .customLong("reader")], help: "The member who may read.")
  var grantee: String
  @OptionGroup var crossing: CrossingOptions
  @OptionGroup var options: CallOptions

  func run() async throws {
    try await connection.act { session in
      try await options.run(
        session.addReader(grantee, to: invoice.asset), in: session,
        done: "\(grantee) may read \(invoice.text)", telling: "invoice.authorise",
        over: crossing.value
      ) { try await session.tellGrants(of: grantee, for: invoice.asset, over: $0) }
    }
  }
}

struct RevokeInvoice: AsyncParsableCommand {
  static let configuration = CommandConfiguration(
    commandName: "revoke", abstract: "Revokes a member's right to read the encrypted content.",
    aliases: ["remove-reader"])
  @OptionGroup var invoice: InvoiceName
  @OptionGroup var connection: ConnectionOptions
  @Option(name: [.long, .customLong("reader")], help: "The member who may no longer read.")
  var grantee: String
  @OptionGroup var crossing: CrossingOptions
  @OptionGroup var options: CallOptions

  func run() async throws {
    try await connection.act { session in
      try await options.run(
        session.removeReader(grantee, from: invoice.asset), in: session,
        done: "\(grantee) may no longer read \(invoice.text)", telling: "invoice.revoke",
        over: crossing.value
      ) { try await session.tellGrants(of: grantee, for: invoice.asset, over: $0) }
    }
  }
}

struct AttributeInvoice: SessionCommand {
  static let configuration = CommandConfiguration(
    commandName: "attribute",
    abstract: "Links an invoice to its payer, for submitters without the index key.",
    discussion: """
      The acting member has the chain's index key and may read the invoice: its payer is taken \
      from the file. An invoice is reimbursed only once this is known.
      """)
  @OptionGroup var invoice: InvoiceName
  @OptionGroup var connection: ConnectionOptions
  @OptionGroup var opening: OpeningOptions
  @OptionGroup var dialects: DialectOptions
  @Option(help: "The person's identity number, if the file has none.")
  var person: String?
  @Flag(help: .json) var json = false

  func run(in session: Session) async throws {
    let plan = try await session.attribute(
      invoice: invoice.asset, parser: dialects.parser(), person: person,
      for: opening.purpose ?? "invoice attribute", by: opening.person.name)
    try await perform(plan, in: session, done: "linked \(invoice.text) to its payer", json: json)
  }
}
