/// A scan or a photograph, as a whole file.
enum Picture {
  /// Decodes a picture in a program of the host.
  /// - Returns: Its number of pages; `nil` if it is cut off or damaged.
  /// - Throws: If the program cannot decode it.
  static func countPages(of file: [UInt8]) throws(DocumentFault) -> Int? {
    // The decoder fills in the missing rows of a JPEG file, and skips the missing pages of a TIFF.
    let pages: Int? =
      switch FileForm.savedEnding(of: file) {
      case "jpg": hasEnd(jpeg: file) ? 1 : nil
      case "png": file.suffix(4_096).offset(of: "IEND") == nil ? nil : 1
      case "tif": countPages(tiff: file)
      default: 1
      }
    guard pages != nil else { return nil }
    if let isWhole = try LargePicture.decodes(jpeg: file) { return isWhole ? pages : nil }
    try QRCodes.decode(file)
    return pages
  }

  /// Skips the segments before the first scan, as they may hold a thumbnail with its own end.
  private static func hasEnd(jpeg file: [UInt8]) -> Bool {
    let startOfScan: UInt8 = 0xDA
    let endOfImage: UInt8 = 0xD9
    var place = 2
    while place + 4 <= file.count, file[place] == 0xFF, file[place + 1] != startOfScan {
      let isFilling = file[place + 1] == 0xFF
      place += isFilling ? 1 : 2 + file.number(at: place + 2, bytes: 2)
    }
    return stride(from: file.count - 2, to: place, by: -1).contains {
      file[$0] == 0xFF && file[$0 + 1] == endOfImage
    }
  }

  /// Each page has a directory, which ends with the place of the next one.
  private static func countPages(tiff file: [UInt8]) -> Int? {
    func number(at place: Int, bytes: Int) -> Int? {
      guard place + bytes <= file.count else { return nil }
      let digits = Array(file[place..<place + bytes])
      let isLittleEndian = file[0] == UInt8(ascii: "I")
      return (isLittleEndian ? digits.reversed() : digits).number(at: 0, bytes: bytes)
    }
    let fieldBytes = 12
    var directories: Set<Int> = []
    var next = number(at: 4, bytes: 4)
    while let place = next, place != 0 {
      guard directories.insert(place).inserted, let fields = number(at: place, bytes: 2) else {
        return nil
      }
      next = number(at: place + 2 + fields * fieldBytes, bytes: 4)
    }
    return next == nil || directories.isEmpty ? nil : directories.count
  }
}
