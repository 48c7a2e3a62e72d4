/// What reads bytes from outside, each with one function that the fuzzer and the tests call.
///
/// The raw value names the folder of kept inputs: `Tests/Fixtures/fuzz/<name>`.
public enum Decoder: String, CaseIterable, Sendable {
  /// Kind of the message 1 ‖ payload.
  case peerMessage = "peer-message"
  case batch
  /// Judged as the first answer to a node that holds nothing.
  case catchUp = "catch-up"
  /// Judged as an offer to a node that holds nothing.
  case snapshot
  case journalRecord = "journal-record"
  case transaction
  case blockHeader = "block-header"
  case genesis
  case bundle
  /// Number of the method 1 ‖ its arguments; those that can be read are executed.
  case arguments
  /// The part of a key file that needs no passphrase.
  case keyFile = "key-file"
  case invoice
  /// An archive or message with an invoice in it. Files that other programs read are left out.
  case invoiceFile = "invoice-file"
  case dialect
  /// An amount or a date as people write it.
  case writtenValue = "written-value"
  /// A file of any kind that `yilian read` knows, with all of its rows.
  case file
  /// An .xls file, or the parts of an .xlsx file as `WorkbookParts` takes them.
  case workbook
  /// A table in HTML, or a workbook in the XML of Excel 2003.
  case markupTable = "markup-table"
  /// Suite and number of the message 1 ‖ the message.
  case handshake
  /// Form 1 ‖ four numbers, which make a signature that the tables and OpenSSL both check.
  case sm2Signature = "sm2-signature"

  /// What a decoder made of an input. A trap is what the fuzzer looks for.
  public enum Outcome: Hashable, Sendable {
    /// By a typed fault.
    case refused
    /// If its format has one encoding of each value, the input is that encoding.
    case accepted
    /// It was read as a value that has this other encoding.
    case ambiguous([UInt8])
    /// Two implementations that must agree gave different answers.
    case disputed

    init(_ input: [UInt8], encodedAgain: [UInt8]) {
      self = input == encodedAgain ? .accepted : .ambiguous(encodedAgain)
    }
  }
}
