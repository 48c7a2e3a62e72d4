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
    if entries.contains(where: { $0.name.lowercased() == "ofd.xml" }) { return copied }
    let costs = zip(entries, sizes).map { entry, size in
      let start = try? archive.pieces(of: entry, most: size)()
      return start.map { bytes(beginning: $0, count: size) } ?? unknown
    }
    return costs.sorted().suffix(cores).reduce(copied, +)
  }

  private static func bytes(beginning start: [UInt8], count: Int) -> Int {
    switch FileForm(start) {
    case .pdf, .picture: return copies * count
    case .gzip: return unknown
    case .zip, .other: return growth * count
    case .text, .unknown:
      return count <= archiveMax.bytes && hasGzip(start) ? unknown : growth * count
    }
  }

  /// Whether a text, or a value in it, begins as gzip does in Base64.
  private static func hasGzip(_ text: [UInt8]) -> Bool {
    var rest = text[...]
    while let place = rest.offset(of: "H4sI") {
      if place == 0 || "\">[, \t\n".utf8.contains(text[place - 1]) { return true }
      rest = text[(place + 1)...]
    }
    return false
  }
}
