internal import ArgumentParser
internal import BuiltinContracts
internal import Cryptography
internal import Documents
internal import LedgerClient
internal import LedgerModel
internal import SwiftProtobuf
internal import Wire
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
  @Option(help: "Minutes until the lock expires, at block time.")
  var minutes: UInt64 = 60
  @OptionGroup var genuineness: GenuinenessOptions
  @OptionGroup var crossing: CrossingOptions
  @OptionGroup var options: CallOptions

  func run() async throws {
    try await withLedger(connection) { ledger in
      try await genuineness.check(invoice, on: ledger)
      guard 1...10_080 ~= minutes else {
        throw Failure.usage("--minutes is \(minutes): use 1 to 10080 (7 days)")
      }
      var call = InvoiceLock()
      call.code = invoice.code
      call.number = invoice.number
      call.purpose = purpose
      call.expiresMs = nowMs() + minutes * 60_000
      var act = InvoiceRemoteLock()
      act.code = call.code
      act.number = call.number
      act.purpose = purpose
      act.expiresMs = call.expiresMs
      if let packet = crossing.packet("invoice.lock", act) {
        return try await crossing.send(
          packet, content: nil, by: connection.identity(), on: ledger,
          done: "locked \(invoice.text) for \(minutes) min", options)
      }
      try await options.run(
        ledger.prepare("lock", call), by: connection.identity(), on: ledger,
        done: "locked \(invoice.text) for \(minutes) min")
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
    try await withLedger(connection) { ledger in
      var call = InvoiceUnlock()
      call.code = invoice.code
      call.number = invoice.number
      if crossing.channel != nil {
        var act = InvoiceRemoteUnlock()
        act.code = call.code
        act.number = call.number
        act.expiresMs =
          try await ledger.invoice(code: call.code, number: call.number).state?.hold.expiresMs ?? 0
        if let packet = crossing.packet("invoice.unlock", act) {
          return try await crossing.send(
            packet, content: nil, by: connection.identity(), on: ledger,
            done: "asked to unlock \(invoice.text)", options)
        }
      }
      try await options.run(
        ledger.prepare("unlock", call), by: connection.identity(), on: ledger,
        done: "unlocked \(invoice.text)")
    }
  }
}

struct PostInvoice: AsyncParsableCommand {
  static let configuration = CommandConfiguration(
    commandName: "post", abstract: "Posts (books) a part or the whole of an invoice's amount.")
  @OptionGroup var invoice: InvoiceName
  @OptionGroup var connection: ConnectionOptions
  @Option(help: "Amount in yuan, e.g. 120.50.")
  var amount: String
  @Option(help: "The unit's own voucher number for this posting.")
  var posting: String
  @OptionGroup var genuineness: GenuinenessOptions
  @OptionGroup var crossing: CrossingOptions
  @OptionGroup var options: CallOptions

  func run() async throws {
    try await withLedger(connection) { ledger in
      try await genuineness.check(invoice, on: ledger)
      guard let fen = Fen(yuan: amount) else {
        throw Failure.usage("--amount is '\(amount)': use yuan with at most two decimals")
      }
      var call = InvoicePost()
      call.code = invoice.code
      call.number = invoice.number
      call.amountFen = fen.rawValue
      call.postingID = posting
      let identity = try connection.identity()
      var act = InvoiceRemotePost()
      act.code = call.code
      act.number = call.number
      act.amountFen = call.amountFen
      act.postingID = posting
      if crossing.channel != nil {
        act.unit = try await ledger.member(identity.member).organisation
      }
      if let packet = crossing.packet("invoice.post", act) {
        return try await crossing.send(
          packet, content: nil, by: identity, on: ledger,
          done: "posted \(fen) yuan of \(invoice.text)", options)
      }
      try await options.run(
        ledger.prepare("post", call), by: identity, on: ledger,
        done: "posted \(fen) yuan of \(invoice.text)", before: invoice.asset)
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
    try await withLedger(connection) { ledger in
      var call = InvoiceUnpost()
      call.code = invoice.code
      call.number = invoice.number
      call.postingID = posting
      let identity = try connection.identity()
      if crossing.channel != nil {
        var act = InvoiceRemoteUnpost()
        act.code = call.code
        act.number = call.number
        act.unit = try await ledger.member(identity.member).organisation
        act.postingID = posting
        if let packet = crossing.packet("invoice.unpost", act) {
          return try await crossing.send(
            packet, content: nil, by: identity, on: ledger,
            done: "asked to revoke posting \(posting) of \(invoice.text)", options)
        }
      }
      try await options.run(
        ledger.prepare("unpost", call), by: connection.identity(), on: ledger,
        done: "revoked posting \(posting) of \(invoice.text)")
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
    try await withLedger(connection) { ledger in
      var call = InvoicePrint()
      call.code = invoice.code
      call.number = invoice.number
      try await options.run(
        ledger.prepare("print", call), by: connection.identity(), on: ledger,
        done: "recorded a print of \(invoice.text)")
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
    try await withLedger(connection) { ledger in
      var call = InvoiceExchangePaper()
      call.code = invoice.code
      call.number = invoice.number
      call.paperCode = paperCode
      call.paperNumber = paperNumber
      try await options.run(
        ledger.prepare("exchangePaper", call), by: connection.identity(), on: ledger,
        done: "exchanged \(invoice.text) for paper \(paperCode) \(paperNumber)",
        repeats: {
          $0.code == "invoice.already_exchanged" && $0.value == "\(paperCode):\(paperNumber)"
        })
    }
  }
}

struct AuthoriseInvoice: AsyncParsableCommand {
  static let configuration = CommandConfiguration(
    commandName: "authorise", abstract: "Lets another member read the sealed content.")
  @OptionGroup var invoice: InvoiceName
  @OptionGroup var connection: ConnectionOptions
  @Option(help: "The member who may read.")
  var grantee: String
  @OptionGroup var options: CallOptions

  func run() async throws {
    try await withLedger(connection) { ledger in
      let identity = try connection.identity()
      let call = try await ledger.prepareReader(grantee, of: invoice.asset, by: identity)
      try await options.run(
        call, by: identity, on: ledger, done: "\(grantee) may read \(invoice.text)")
    }
  }
}

struct RevokeInvoice: AsyncParsableCommand {
  static let configuration = CommandConfiguration(
    commandName: "revoke", abstract: "Revokes a member's right to read the sealed content.")
  @OptionGroup var invoice: InvoiceName
  @OptionGroup var connection: ConnectionOptions
  @Option(help: "The member who may no longer read.")
  var grantee: String
  @OptionGroup var options: CallOptions

  func run() async throws {
    try await withLedger(connection) { ledger in
      var call = RecordRemoveReader()
      call.record = invoice.asset.key
      call.member = grantee
      try await options.run(
        ledger.prepare("removeReader", call), by: connection.identity(), on: ledger,
        done: "\(grantee) may no longer read \(invoice.text)")
    }
  }
}

struct AttributeInvoice: AsyncParsableCommand {
  static let configuration = CommandConfiguration(
    commandName: "attribute",
    abstract: "Says whom an invoice concerns, if who recorded it could not.",
    discussion: """
      The member who acts has the chain's index key and may read the invoice: its payer is taken \
      from the file. An invoice is reimbursed only once this is known.
      """)
  @OptionGroup var invoice: InvoiceName
  @OptionGroup var connection: ConnectionOptions
  @OptionGroup var opening: OpeningOptions
  @OptionGroup var dialects: DialectOptions
  @Option(help: "The person's identity number, if the file has none.")
  var person: String?
  @Flag(help: "One JSON document on standard output.")
  var json = false

  func run() async throws {
    try await withLedger(connection) { ledger in
      let identity = try connection.identity()
      let index = try await ledger.blindIndex(for: identity)
      let use = try await ledger.open(
        [invoice.asset], because: opening.reason("invoice attribute", by: identity), by: identity)
      let (_, file) = try await ledger.read(
        code: invoice.code, number: invoice.number, under: use, by: identity, timeMs: nowMs())
      var call = RecordAttribute()
      call.record = invoice.asset.key
      call.subjects = index.subjects(of: try dialects.parser().parse(file))
      if let person {
        call.subjects.subjects = [
          RecordSubject.with { $0.tag = index.person(person).bytes.data }
        ]
      }
      try await perform(
        ledger.prepare("attribute", call), by: identity, on: ledger,
        done: "named whom \(invoice.text) concerns", json: json)
    }
  }
}
