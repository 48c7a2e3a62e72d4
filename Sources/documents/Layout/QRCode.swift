internal import CQREncode

/// A QR code with error correction level M, encoded by libqrencode.
public struct QRCode: Hashable, Sendable {
  /// The modules from the top left, without margin; `true` is dark.
  public let rows: [[Bool]]

  /// Encodes the UTF-8 bytes of a text.
  /// - Returns: `nil` for an empty text, and for more than 2,331 bytes.
  public init?(_ text: String) {
    let bytes = Array(text.utf8)
    guard 1...2_331 ~= bytes.count,
      let code = QRcode_encodeData(Int32(bytes.count), bytes, 0, QR_ECLEVEL_M)
    else { return nil }
    defer { QRcode_free(code) }
    let width = Int(code.pointee.width)
    rows = (0..<width).map { row in
      (0..<width).map { code.pointee.data[row * width + $0] & 1 == 1 }
    }
  }

  /// The dark modules as rectangles that fill a square; neighbours in a row are joined.
  func boxes(in square: Box) -> [Box] {
    let side = square.width / Double(rows.count)
    return rows.enumerated().flatMap { index, row in
      row.split(separator: false).map { dark in
        Box(
          x: square.x + Double(dark.startIndex) * side, y: square.y + Double(index) * side,
          width: Double(dark.count) * side, height: side)
      }
    }
  }
}
