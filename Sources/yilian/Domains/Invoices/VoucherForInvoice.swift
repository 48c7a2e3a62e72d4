internal import ArgumentParser
internal import Documents
internal import Foundation
internal import NetworkLayout
internal import Wording
internal import Workflows

/// Writes a posting back into the accounting form of an invoice, as the Ministry's standard for
/// electronic vouchers asks of who books it.
struct VoucherForInvoice: ParsableCommand {
  static let configuration = CommandConfiguration(
    commandName: "voucher",
    abstract: "Writes the posting of an invoice into its accounting form (XBRL).",
    discussion: """
      FILE is the invoice or its accounting form; it stays as it is. Debits must equal credits:
        --debit 待遇支出/门诊=100.00 --credit 支出户存款=100.00
      """)

  @Argument(help: "The e-invoice, or its accounting form (XBRL or JSON).")
  var file: String

  @Option(help: "The number of the accounting document (凭证号).")
  var posting: String

  @Option(help: "The day of the posting (入账日期).")
  var date: String

  @Option(help: "The accounting period (会计期间), such as 2025-08 (default: the month of the date).")
  var period: String?

  @Option(help: "The summary (摘要).")
  var summary: String?

  @Option(help: "ACCOUNT[/SUBACCOUNT]=YUAN that is debited (借方). Repeat it for further entries.")
  var debit: [String] = []

  @Option(help: "ACCOUNT[/SUBACCOUNT]=YUAN that is credited (贷方). Repeat it for further entries.")
  var credit: [String] = []

  @Option(help: "CODE:NAME of the accounting entity (会计主体).")
  var entity: String?

  @Option(help: "The file to create: the accounting form with the posting.")
  var out: String

  @OptionGroup var dialects: DialectOptions

  func run() throws {
    guard !FileManager.default.fileExists(atPath: out) else {
      throw Failure.usage("\(out) already exists: choose another name or remove it")
    }
    let posting = try accountingPosting()
    let writer = AccountingWriter(entity: try accountingEntity())
    let bytes = try Files.read(URL(filePath: file), atMost: Files.dataBytesMax)
    do {
      let reader = FileReader(invoices: try dialects.parser())
      let written =
        switch try reader.read(ByteSource(bytes)).content {
        case .accounting: try writer.add(posting, to: bytes)
        case .invoice(let invoice): try writer.write(posting, of: AccountingForm(invoice))
        case let other:
          throw Failure.refused(
            "\(file) is of the kind “\(other.kind.label)”: give the invoice or its accounting form")
        }
      try Files.write(written, to: URL(filePath: out), isSecret: true)
    } catch let fault as DocumentFault {
      throw Failure(fault)
    }
    Terminal.print("wrote \(out) with posting \(self.posting)")
  }

  private func accountingPosting() throws -> AccountingPosting {
    guard let day = WrittenDate(date)?.date else {
      throw Failure.usage("--date is '\(date)': write a day such as 2025-08-31")
    }
    var posting = AccountingPosting()
    posting.number = self.posting
    posting.date = day
    posting.period = period ?? String(day.description.prefix(7))
    posting.summary = summary
    posting.entries =
      try debit.map { try Self.entry(.debit, $0) } + credit.map { try Self.entry(.credit, $0) }
    return posting
  }

  private func accountingEntity() throws -> (code: String, name: String)? {
    guard let entity else { return nil }
    let parts = entity.split(separator: ":", maxSplits: 1).map(String.init)
    guard parts.count == 2 else {
      throw Failure.usage("--entity is '\(entity)': write CODE:NAME")
    }
    return (parts[0], parts[1])
  }

  private static func entry(
    _ side: AccountingEntry.Side, _ text: String
  ) throws -> AccountingEntry {
    guard let mark = text.lastIndex(of: "="),
      let amount = Fen(yuan: String(text[text.index(after: mark)...]))
    else { throw Failure.usage("'\(text)' is not an entry: write ACCOUNT=YUAN") }
    let names = text[..<mark].split(separator: "/", maxSplits: 1).map(String.init)
    guard let account = names.first else {
      throw Failure.usage("'\(text)' has no account: write ACCOUNT=YUAN")
    }
    return AccountingEntry(
      side, account: account, subaccount: names.count == 2 ? names[1] : nil, amount: amount)
  }
}
