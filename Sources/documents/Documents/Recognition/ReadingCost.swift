/// Estimates the most memory that reading a file takes, from its form and size.
package enum ReadingCost {
  /// More than any reader takes.
  package static let unknown: Int = 1 << 40
  /// The cells of a workbook, twice if hidden ones are left out. Trees and tables grow less.
  package static let growth: Int = 2 * WorkbookBudget.growthMax
  /// Copies of bytes that are passed on without being parsed.
  package static let copies: Int = 6
  /// A larger archive is not opened for the estimate.
  private static let archiveMax: (bytes: Int, entries: Int) = (4 << 20, 2_048)

  /// - Parameter cores: How many files of an archive are read at once.
  package static func bytes(of file: [UInt8], cores: Int) -> Int {
    guard case .zip = FileForm(file), file.count <= archiveMax.bytes,
      let archive = try? ZIPArchive(file), let entries = try? archive.entries(),
      !XLSXFile.isSpreadsheet(entries)
    else { return bytes(beginning: file, count: file.count) }
    guard entries.count <= archiveMax.entries else { return unknown }
    let sizes = entries.map { min(Int(clamping: $0.bytes), OriginalFiles.bytesMax) }
    let copied = copies * sizes.reduce(file.count, +)
    // An OFD document has fonts and pictures, and its texts have an invoice's limits.
    if entries.contains(where: { $0.name.lowercased() == "ofd.xml" }) {
      return copies * file.count + unpacking(file.count)
    }
    let costs = zip(entries, sizes).map { entry, size in
      let start = try? archive.pieces(of: entry, most: size)()
      return start.map { bytes(beginning: $0, count: size) } ?? unknown
    }
    return costs.sorted().suffix(cores).reduce(copied, +)
  }

  private static func bytes(beginning start: [UInt8], count: Int) -> Int {
    switch FileForm(start) {
    case .picture: return copies * count
    case .pdf: return copies * count + unpacking(count)
    case .gzip: return unknown
    case .zip: return max(growth * count, unpacking(count))
    case .other: return growth * count
    case .text, .unknown:
      guard count <= archiveMax.bytes else { return growth * count }
      if hasValue(beginning: "H4sI", in: start) { return unknown }
      let hasPrint = ["JVBERi0", "UEsDB"].contains { hasValue(beginning: $0, in: start) }
      return growth * count + (hasPrint ? unpacking(count) : 0)
    }
  }

  /// The allowance of a PDF file or an OFD document, one copy of it, and a page that is drawn.
  private static func unpacking(_ count: Int) -> Int {
    2 * Allowance.total(forFileOf: count) + Sandbox.outputMax
  }

  /// Whether a text, or a value in it, begins as a form of file does in Base64.
  private static func hasValue(beginning code: String, in text: [UInt8]) -> Bool {
    var rest = text[...]
    while let place = rest.offset(of: code) {
      if place == 0 || "\">[, \t\n".utf8.contains(text[place - 1]) { return true }
      rest = text[(place + 1)...]
    }
    return false
  }
}
