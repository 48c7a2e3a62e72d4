internal import Documents
internal import Foundation
package import Wording

/// What became of one file.
package struct ImportRow: Encodable {
  package enum Outcome: String, Encodable, CaseIterable {
    case recorded
    /// The ledger had it before.
    case known
    /// Added to an invoice that is on the ledger.
    case filed
    case refused
    /// It was read and is something else.
    case other

    /// What became of one file.
    package var word: Words {
      switch self {
      case .recorded: "recorded"
      case .known: "known"
      case .filed: "filed"
      case .refused: "refused"
      case .other: "other"
      }
    }

    /// What became of several.
    fileprivate func words(_ count: Int) -> Words {
      switch self {
      case .recorded: "\(count) recorded"
      case .known: "\(count) already on the ledger"
      case .filed: "\(count) added to their invoices"
      case .refused: "\(count) refused"
      case .other: "\(count) not e-invoices"
      }
    }
  }

  package var file: String
  package var outcome: Outcome
  package var invoice: String?
  var yuan: String?
  var issueDate: String?
  package var height: UInt64?
  /// What was unusual in the file, but clear.
  package var notes: [String] = []

  /// How the note begins that says where an invoice differs from its settlement.
  static let differs: String = "they differ: "

  /// The text of that note, without its beginning.
  package var difference: String? {
    notes.first { $0.hasPrefix(Self.differs) }.map { String($0.dropFirst(Self.differs.count)) }
  }
  package var fault: FileFault?

  init(_ file: OriginalFile, _ outcome: Outcome, _ invoice: InvoiceReference? = nil) {
    self.file = file.name
    self.outcome = outcome
    self.invoice = invoice.map { "\($0.code) \($0.number)" }
  }

  /// A file that is refused, or no e-invoice.
  init(_ file: OriginalFile, _ fault: DocumentFault) {
    self.init(file, fault.isOtherKind ? .other : .refused)
    self.fault = FileFault(fault)
  }

  /// A file of an invoice that is refused.
  init(_ file: OriginalFile, _ invoice: InvoiceReference, _ fault: FileFault) {
    self.init(file, .refused, invoice)
    self.fault = fault
  }

  /// Counts all files by what became of them.
  package static func summary(_ rows: [ImportRow]) -> Words {
    let always: [Outcome] = [.recorded, .known, .refused]
    let counts = Outcome.allCases.compactMap { outcome -> Words? in
      let count = rows.count { $0.outcome == outcome }
      return count > 0 || always.contains(outcome) ? outcome.words(count) : nil
    }
    return "\(rows.count) files: \(counts.listed)"
  }

  /// A line for each refused file.
  package static func report(_ rows: [ImportRow]) -> [UInt8] {
    CSV.file([["file", "invoice", "code", "place", "value", "reason"]] + refusals(rows))
  }

  /// The cells of those lines.
  package static func refusals(_ rows: [ImportRow]) -> [[String]] {
    var lines: [[String]] = []
    for row in rows where row.outcome == .refused {
      let fault = row.fault
      lines.append([
        row.file, row.invoice ?? "", fault?.code ?? "", fault?.place ?? "",
        fault.map { "\($0.value)" } ?? "",
        fault.map { "\($0.reason)" } ?? "",
      ])
    }
    return lines
  }
}
