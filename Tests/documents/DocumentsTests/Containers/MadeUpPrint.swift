/// Draws prints of an invoice: PDF files and pictures with its QR code.
enum MadeUpPrint {
  /// A PDF file as its objects say; the first is the catalogue.
  private static func file(_ objects: [String]) -> [UInt8] {
    var text = "%PDF-1.7\n"
    var places: [Int] = []
    for (index, object) in objects.enumerated() {
      places.append(text.utf8.count)
      text += "\(index + 1) 0 obj\n\(object)\nendobj\n"
    }
    let table = text.utf8.count
    text += "xref\n0 \(objects.count + 1)\n0000000000 65535 f \n"
    for place in places {
      text += String(repeating: "0", count: 10 - "\(place)".count) + "\(place) 00000 n \n"
    }
    text += "trailer\n<< /Size \(objects.count + 1) /Root 1 0 R >>\nstartxref\n\(table)\n%%EOF\n"
    return Array(text.utf8)
  }

  private static func stream(_ text: String, _ keys: String = "") -> String {
    "<< /Length \(text.utf8.count) \(keys) >>\nstream\n\(text)\nendstream"
  }

  private static func hexadecimal(_ bytes: some Sequence<UInt8>) -> String {
    bytes.map { ($0 < 16 ? "0" : "") + String($0, radix: 16) }.joined()
  }

  /// - Parameters:
  ///   - lines: Text on the page.
  ///   - hasCode: Whether the QR code is there.
  ///   - attachment: An embedded file, and the filters that it passes.
  ///   - catalogue: Further keys of the catalogue.
  ///   - size: Points that the page measures.
  static func pdf(
    lines: [String] = [], hasCode: Bool = false, attachment: [UInt8]? = nil,
    filters: String = "/ASCIIHexDecode", catalogue: String = "", size: Int = 400
  ) -> [UInt8] {
    var content = ""
    for (index, line) in lines.enumerated() {
      let units = line.utf16.flatMap { [UInt8($0 >> 8), UInt8(truncatingIfNeeded: $0)] }
      content += "BT /F 10 Tf 20 \(380 - 14 * index) Td <\(hexadecimal(units))> Tj ET\n"
    }
    if hasCode {
      for (row, modules) in code.enumerated() {
        for (column, module) in modules.enumerated() where module == "#" {
          content += "\(40 + column * 4) \(200 - row * 4) 4 4 re f\n"
        }
      }
    }
    let map = """
      /CIDInit /ProcSet findresource begin begincmap /CMapName /U def
      1 begincodespacerange <0000> <FFFF> endcodespacerange
      1 beginbfrange <0000> <FFFF> <0000> endbfrange endcmap end
      """
    let names =
      attachment == nil
      ? "" : "/Names << /EmbeddedFiles << /Names [(invoice.xml) 8 0 R] >> >>"
    return file([
      "<< /Type /Catalog /Pages 2 0 R \(names) \(catalogue) >>",
      "<< /Type /Pages /Kids [3 0 R] /Count 1 >>",
      "<< /Type /Page /Parent 2 0 R /MediaBox [0 0 \(size) \(size)] /Contents 4 0 R "
        + "/Resources << /Font << /F 5 0 R >> >> >>",
      stream(content),
      "<< /Type /Font /Subtype /Type0 /BaseFont /S /Encoding /Identity-H /ToUnicode 6 0 R "
        + "/DescendantFonts [7 0 R] >>",
      stream(map),
      "<< /Type /Font /Subtype /CIDFontType2 /BaseFont /S /CIDSystemInfo "
        + "<< /Registry (Adobe) /Ordering (Identity) /Supplement 0 >> >>",
      "<< /Type /Filespec /F (invoice.xml) /EF << /F 9 0 R >> >>",
      stream(hexadecimal(attachment ?? []) + ">", "/Type /EmbeddedFile /Filter [\(filters)]"),
    ])
  }

  /// The QR code as a picture in the form BMP.
  static func bmp() -> [UInt8] {
    let (scale, margin) = (6, 4)
    let side = (code.count + 2 * margin) * scale
    let rowBytes = (side * 3 + 3) / 4 * 4
    func little(_ number: Int) -> [UInt8] {
      (0..<4).map { UInt8(truncatingIfNeeded: number >> (8 * $0)) }
    }
    var picture = Array("BM".utf8) + little(54 + rowBytes * side) + little(0) + little(54)
    picture += little(40) + little(side) + little(side) + [1, 0, 24, 0] + little(0)
    picture += little(rowBytes * side) + little(2_835) + little(2_835) + little(0) + little(0)
    // Rows go from the bottom up.
    for y in (0..<side).reversed() {
      var row: [UInt8] = []
      for x in 0..<side {
        let (line, column) = (y / scale - margin, x / scale - margin)
        let isDark =
          code.indices.contains(line) && code.indices.contains(column)
          && Array(code[line].utf8)[column] == UInt8(ascii: "#")
        row += Array(repeating: isDark ? 0 : 255, count: 3)
      }
      picture += row + Array(repeating: 0, count: rowBytes - row.count)
    }
    return picture
  }

  /// `CZ-EI-46,1.0.0,46060125,0719279514,82abaf,20250906,153.60`
  private static let code = [
    "#######...#..##....#.####.#######", "#.....#...#..###....#...#.#.....#",
    "#.###.#.##.###.......#.#..#.###.#", "#.###.#.#..##.#####.#..#..#.###.#",
    "#.###.#.##..#..#...#.####.#.###.#", "#.....#.#..########.##..#.#.....#",
    "#######.#.#.#.#.#.#.#.#.#.#######", "........####..##..#..#..#........",
    "#.#####..#####.####.#...#.#####..", ".#.##....###..#....#.#.#####...##",
    "#.##..###..##..####..##.#..#.....", "####.#.##.#...##.....##.#.#...##.",
    "###..##..#.#.....##.#....#.##....", "###.#..#.###.####.##..###.#..###.",
    ".#...#####.##........##.##....##.", "#..#.#..#..##...#...##.##.##..###",
    "##....#....#..#.#####.......#....", "##.#.#...#..#.#..###.####.##.#.##",
    "###...#.#...#..###...#..#....##..", "..###..#..##..##..####.#.#..####.",
    ".#..#.#..#.#.#.#.##....#.#.##.##.", "####...#.#...#.#.#.#.####.#..#...",
    "#.....#.###..###.....##.#####.##.", "#.####.#.#.#####..####.....#..##.",
    "#..#..#...#....####.#..#######..#", "........###..##....#..#.#...#####",
    "#######...##..####...#.##.#.###..", "#.....#.#...#.#.#.#..##.#...####.",
    "#.###.#.######.#.##.#...#####.#.#", "#.###.#.###..#.#...#.####..##..##",
    "#.###.#.#.#..###..#...#.####..#..", "#.....#..##...##..#..#...#....#..",
    "#######.#..#..#####.#...#.####.#.",
  ]
}
