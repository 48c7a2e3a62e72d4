/// Finished pages, which both formats write. Lengths are millimetres from the top left.
struct Drawing {
  /// The width of the lines of frames.
  static let lineWidth = 0.2

  let width: Double
  let height: Double
  let pages: [[Mark]]

  /// Each character on the pages once, in ascending order.
  var scalars: [Unicode.Scalar] {
    var all: Set<Unicode.Scalar> = []
    for case .text(let scalars, _, _) in pages.joined() { all.formUnion(scalars) }
    return all.sorted()
  }
}

/// Something on a page.
enum Mark {
  /// Letters on one line; the height of the box is their size.
  case text([Unicode.Scalar], Box, Colour)
  /// The edges of a rectangle.
  case frame(Box, Colour)
  /// Black rectangles.
  case solid([Box])
}

/// A rectangle on a page.
struct Box {
  var x: Double
  var y: Double
  var width: Double
  var height: Double
}

/// Red, green and blue, each up to 255.
struct Colour: Equatable {
  static let black = Colour(rgb: 0)

  let rgb: UInt32

  var parts: [Double] { [16, 8, 0].map { Double(rgb >> $0 & 0xFF) } }
}

extension [Double] {
  /// The numbers with at most three decimals and spaces between, as both formats write them.
  var written: String {
    map { number in
      let text = "\((number * 1_000).rounded() / 1_000)"
      return text.hasSuffix(".0") ? String(text.dropLast(2)) : text
    }.joined(separator: " ")
  }
}

extension BinaryInteger {
  /// The number with leading zeros, in capitals.
  func padded(to count: Int, radix: Int) -> String {
    let digits = String(self, radix: radix, uppercase: true)
    return String(repeating: "0", count: Swift.max(0, count - digits.count)) + digits
  }
}
