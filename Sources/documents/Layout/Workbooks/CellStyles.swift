/// The styles of a workbook, which its cells name by number.
struct CellStyles {
  /// The style of headings: bold text. Style 0 is the spreadsheet's default.
  static let heading: Int = 1
  /// Lower numbers are those of built-in formats.
  private static let firstOwnFormat: Int = 164
  private static let textFormat: Int = 49

  private var formats: [Worksheet.Format] = []

  /// The number of the style with this format, which is added if it is new.
  mutating func number(of format: Worksheet.Format) -> Int {
    if !formats.contains(format) { formats.append(format) }
    return Self.heading + 1 + formats.prefix { $0 != format }.count
  }

  var xml: String {
    var codes: [String] = []
    var styles = [Self.style(format: 0), Self.style(format: Self.textFormat, font: 1)]
    for format in formats {
      guard let code = format.code else {
        styles.append(Self.style(format: Self.textFormat))
        continue
      }
      let number = Self.firstOwnFormat + codes.count
      codes.append(#"<numFmt numFmtId="\#(number)" formatCode="\#(code)"/>"#)
      styles.append(Self.style(format: number))
    }
    let own = codes.isEmpty ? "" : #"<numFmts count="\#(codes.count)">\#(codes.joined())</numFmts>"#
    let font = #"<sz val="11"/><name val="宋体"/><charset val="134"/>"#
    // Excel reserves the first two fills.
    return """
      <styleSheet xmlns="\(WorkbookWriter.namespace)">\(own)\
      <fonts count="2"><font>\(font)</font><font><b/>\(font)</font></fonts>\
      <fills count="2"><fill><patternFill patternType="none"/></fill>\
      <fill><patternFill patternType="gray125"/></fill></fills>\
      <borders count="1"><border><left/><right/><top/><bottom/><diagonal/></border></borders>\
      <cellStyleXfs count="1"><xf numFmtId="0" fontId="0" fillId="0" borderId="0"/></cellStyleXfs>\
      <cellXfs count="\(styles.count)">\(styles.joined())</cellXfs>\
      <cellStyles count="1"><cellStyle name="Normal" xfId="0" builtinId="0"/></cellStyles>\
      </styleSheet>
      """
  }

  private static func style(format: Int, font: Int = 0) -> String {
    """
    <xf numFmtId="\(format)" fontId="\(font)" fillId="0" borderId="0" xfId="0" \
    applyNumberFormat="1" applyFont="1"/>
    """
  }
}

extension Worksheet.Format {
  /// Its number format; that of text is built in.
  fileprivate var code: String? {
    switch self {
    case .text: nil
    case .number(0): "0"
    case .number(let decimals): "0." + String(repeating: "0", count: Int(min(decimals, 30)))
    case .date: #"yyyy\-mm\-dd"#
    case .time: #"yyyy\-mm\-dd\ hh:mm:ss"#
    }
  }
}
