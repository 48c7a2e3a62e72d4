/// The bytes that may still be unpacked from one file, with all containers inside it.
/// - Source: docs/spec/13-e-invoice-files.md, "Limits".
final class Allowance {
  /// The largest invoice fits several times into the least.
  private static let totals: ClosedRange<Int> = (8 << 20)...(96 << 20)
  /// The pages of a print grow some twenty times.
  private static let growthMax: Int = 40

  private let total: Int
  private var left: Int
  /// Whether a part was refused, so that the file cannot be judged as a whole.
  private(set) var isExceeded: Bool = false

  init(for file: [UInt8]) {
    total = Self.total(forFileOf: file.count)
    left = total
  }

  static func total(forFileOf bytes: Int) -> Int {
    min(max(growthMax * bytes, totals.lowerBound), totals.upperBound)
  }

  /// Counts bytes before they are unpacked into this process.
  func spend(_ bytes: Int) throws(DocumentFault) {
    guard bytes <= left else {
      isExceeded = true
      throw .expandsTooFar(
        "file", what: "more than \(total) bytes packed inside", limit: "\(total) bytes")
    }
    left -= bytes
  }
}
