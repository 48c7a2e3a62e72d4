internal import BuiltinContracts
internal import Consensus
internal import Cryptography
internal import Documents
internal import LedgerModel
internal import LedgerStore
internal import LightVerifier
internal import NodeCore
internal import SM2Oracle
internal import Wire

extension Decoder {
  /// Lets the decoder read an input.
  public func judge(_ input: [UInt8], on chain: FuzzChain) -> Outcome {
    do {
      return switch self {
      case .peerMessage: try chain.message(input)
      case .batch:
        Outcome(
          input, encodedAgain: BatchCheck.encode(try BatchCheck.decode(input, suite: chain.suite)))
      case .catchUp: try chain.catchUp(input)
      case .snapshot:
        Outcome(
          input,
          encodedAgain: try JoiningStep.proven(input, genesis: chain.genesis, suite: chain.suite)
            .wire.encoded)
      case .journalRecord:
        Outcome(input, encodedAgain: try JournalRecord(decoding: input).encoded)
      case .transaction:
        Outcome(
          input, encodedAgain: try Transaction(decoding: input, suite: chain.suite).encoded())
      case .blockHeader:
        Outcome(input, encodedAgain: try BlockHeader(decoding: input, suite: chain.suite).encoded)
      case .genesis: Outcome(input, encodedAgain: try Genesis(document: input).document)
      case .bundle: try chain.bundle(input)
      case .arguments: try chain.arguments(input)
      case .keyFile: try Self.accepted(KeyFile.readPublic(String(decoding: input, as: UTF8.self)))
      case .invoice: try Self.accepted(InvoiceParser().parse(input))
      case .invoiceFile: try Self.invoiceFile(input)
      case .dialect: try Self.accepted(Dialect.load(json: String(decoding: input, as: UTF8.self)))
      case .writtenValue: Self.writtenValue(String(decoding: input, as: UTF8.self))
      case .file: try Self.readFile(input)
      case .workbook: try Self.readFile(input.first == 0xD0 ? input : WorkbookParts.file(of: input))
      case .markupTable: try Self.markupTable(input)
      case .handshake: try chain.handshake(input)
      case .sm2Signature: Self.sm2Signature(input)
      }
    } catch {
      return .refused
    }
  }

  private static func sm2Signature(_ input: [UInt8]) -> Outcome {
    switch SignedDigest(fuzzed: input)?.verdict {
    case .valid: .accepted
    case .invalid, nil: .refused
    case .disputed: .disputed
    }
  }

  private static func invoiceFile(_ input: [UInt8]) throws -> Outcome {
    switch FileForm(input) {
    case .text, .zip: accepted(try InvoiceParser().read(input))
    default: .refused
    }
  }

  /// What is read is written again, and that must be read as the same.
  private static func writtenValue(_ text: String) -> Outcome {
    if let number = DecimalNumber(text), DecimalNumber(number.description) != number {
      return .ambiguous(Array(number.description.utf8))
    }
    if let date = WrittenDate(text)?.date, WrittenDate(date.description)?.date != date {
      return .ambiguous(Array(date.description.utf8))
    }
    return DecimalNumber(text) == nil && WrittenDate(text) == nil ? .refused : .accepted
  }

  /// Also with the visible cells alone, and as each kind of table that the page shows.
  private static func markupTable(_ input: [UInt8]) throws -> Outcome {
    guard case .text = FileForm(input) else { return .refused }
    let source = ByteSource(input, choices: TableChoices(cells: .visible))
    let previews = try [.bankAnswer, .catalogue, PayeeTable.sought].map {
      try TablePreview(source, $0)
    }
    _ = try? PayeeTable.recognised(in: source)
    _ = try? readFile(input)
    return previews.contains { $0 != nil } ? .accepted : .refused
  }

  private static func readFile(_ input: [UInt8]) throws -> Outcome {
    switch FileForm(input) {
    // Programs of the host read these.
    case .pdf, .picture, .gzip: return .refused
    default: break
    }
    let content = try FileReader().read(ByteSource(input)).content
    _ = content.outline
    switch content {
    case .catalogue(let file):
      _ = try CatalogueIndex(file)
      var entries = try file.entries()
      while let entry = try entries.next() { _ = entry.outline }
    case .settlements(let file):
      var lines = try file.lines()
      var totals = SettlementTotals()
      while let line = try lines.next() { totals.add(line) }
    default: break
    }
    return .accepted
  }

  private static func accepted(_ value: some Any) -> Outcome { .accepted }
}
