/// Makes an .xlsx file of a fuzzer's input: changed bytes of a whole file would fail its check sums
/// before any part is read.
enum WorkbookParts {
  private static let names = ["workbook", "styles", "strings", "sheet"]
  private static let relationships = """
    <Relationships><Relationship Id="1" Type="worksheet" Target="sheet.xml"/>\
    <Relationship Id="2" Type="styles" Target="styles.xml"/>\
    <Relationship Id="3" Type="sharedStrings" Target="strings.xml"/></Relationships>
    """

  /// - Parameter input: The XML of the workbook, its styles, its strings and a sheet, with a zero
  ///   byte after each.
  static func file(of input: [UInt8]) -> [UInt8] {
    let texts = input.split(separator: 0, maxSplits: names.count - 1).map(Array.init)
    let parts = zip(names.map { "xl/\($0).xml" }, texts).map { ($0, $1) }
    return archive(parts + [("xl/_rels/workbook.xml.rels", Array(relationships.utf8))])
  }

  /// A ZIP archive without compression.
  private static func archive(_ parts: [(name: String, bytes: [UInt8])]) -> [UInt8] {
    var file: [UInt8] = []
    var list: [UInt8] = []
    for (name, content) in parts {
      let size = bytes(content.count, 4)
      var head: [UInt8] = bytes(10, 10) + bytes(checkSum(content), 4)
      head += size + size + bytes(name.utf8.count, 4)
      list += [0x50, 0x4B, 1, 2, 10, 0] + head + bytes(0, 10)
      list += bytes(file.count, 4) + Array(name.utf8)
      file += [0x50, 0x4B, 3, 4] + head + Array(name.utf8) + content
    }
    var end: [UInt8] = [0x50, 0x4B, 5, 6, 0, 0, 0, 0] + bytes(parts.count, 2)
    end += bytes(parts.count, 2) + bytes(list.count, 4) + bytes(file.count, 6)
    return file + list + end
  }

  private static func bytes(_ number: Int, _ count: Int) -> [UInt8] {
    (0..<count).map { UInt8(truncatingIfNeeded: number >> (8 * $0)) }
  }

  /// CRC-32.
  private static func checkSum(_ bytes: [UInt8]) -> Int {
    var sum: UInt32 = .max
    for byte in bytes {
      sum ^= UInt32(byte)
      for _ in 0..<8 { sum = sum >> 1 ^ (sum & 1) * 0xEDB8_8320 }
    }
    return Int(~sum)
  }
}
