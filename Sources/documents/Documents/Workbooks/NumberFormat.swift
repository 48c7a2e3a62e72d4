/// The part of a cell's format that says what its number means.
enum NumberFormat: Equatable {
  /// With at least so many digits before and after the point.
  case plain(whole: Int, decimals: Int)
  case percent
  case date
  /// Shown with a foreign currency, or with 万 or 分, so that it is no amount in yuan.
  case unit(Character)

  static let general: NumberFormat = .plain(whole: 1, decimals: 0)

  /// A format that files name by its number alone (ECMA-376, part 1, 18.8.30).
  init(builtIn number: Int) {
    switch number {
    case 2, 4, 7, 8, 39, 40, 43, 44: self = .plain(whole: 1, decimals: 2)
    case 9, 10: self = .percent
    case 14...22, 27...36, 45...47, 50...58: self = .date
    default: self = .general
    }
  }

  /// Reads a format's code, such as `yyyy"年"m"月"d"日"` or `#,##0.00;[Red]-#,##0.00`.
  init(code: String) {
    let (signs, literal) = Self.firstSection(of: code.prefix(255))
    let parts = signs.split(separator: ".", omittingEmptySubsequences: false)
    if signs.lowercased().contains(where: "ymdhs".contains) {
      self = .date
    } else if (signs + literal).contains("%") {
      // A sign in quotes does not scale the number.
      self = signs.contains("%") ? .percent : .unit("%")
    } else if let unit = (signs + literal).first(where: Self.isOtherUnit) {
      self = .unit(unit)
    } else if literal.contains(/[A-Z]{3}/),
      !["CNY", "RMB"].contains(where: { literal.contains($0) })
    {
      self = .unit("¤")
    } else if signs.contains(where: { "Ee".contains($0) }) {
      self = .general
    } else {
      let zeros = parts.map { $0.count { $0 == "0" } }
      self = .plain(whole: max(1, zeros[0]), decimals: zeros.dropFirst().first ?? 0)
    }
  }

  /// The text of a number that a file stores as `170.96999999999999` or `1.7097E2`.
  /// - Parameter countsFrom1904: Whether the workbook counts days as old Macs did.
  /// - Returns: `nil` if the file's text is no number.
  func text(of stored: String, countsFrom1904: Bool) -> String? {
    guard var number = StoredNumber(stored) else { return nil }
    switch self {
    case .plain(let whole, let decimals): return number.text(whole: whole, decimals: decimals)
    case .unit(let unit): return "\(number.text())\(unit)"
    case .percent:
      number.point += 2
      return number.text() + "%"
    case .date:
      let text = number.text()
      return SerialDate.text(of: text, countsFrom1904: countsFrom1904) ?? text
    }
  }

  /// Whether a format hides its cell, as `;;;` does.
  static func showsNothing(_ code: String) -> Bool {
    code.contains(";") && code.prefix { $0 != ";" }.allSatisfy("\" ".contains)
  }

  private static func isOtherUnit(_ sign: Character) -> Bool {
    "万亿千分角美港欧日".contains(sign) || sign.isCurrencySymbol && !"¥￥".contains(sign)
  }

  /// The section for numbers above zero: the signs that format, and the text that is shown.
  private static func firstSection(of code: Substring) -> (signs: String, literal: String) {
    var rest = code
    var signs = ""
    var literal = ""
    while let sign = rest.popFirst(), sign != ";" {
      switch sign {
      case "\"", "[":
        let inner = rest.prefix { $0 != (sign == "[" ? "]" : sign) }
        rest = rest.dropFirst(inner.count + 1)
        // `[$€-407]` is a currency with its locale; other brackets are colours and conditions.
        if sign == "\"" { literal += inner }
        if sign == "[", inner.first == "$" { literal += inner.dropFirst().prefix { $0 != "-" } }
      case "\\", "!": if let next = rest.popFirst() { literal.append(next) }
      case "_", "*": rest = rest.dropFirst()
      default: signs.append(sign)
      }
    }
    return (signs, literal)
  }
}

/// The formats of a workbook's cells, by the number of a cell's style.
struct CellFormats {
  var countsFrom1904: Bool = false
  private var codes: [Int: NumberFormat] = [:]
  private var styles: [Int] = []
  /// The conditional formats that strike out, by their number.
  var strikingRules: Set<Int> = []
  /// Whether each font is struck out.
  private var fonts: [Bool] = []
  /// The formats that show nothing, such as `;;;`.
  private var blank: Set<Int> = []
  /// By the number of a style.
  private(set) var marks: [Int: UnseenCells.Mark] = [:]

  mutating func addFont(isStruck: Bool) {
    if fonts.count < WorkbookBudget.formatsMax { fonts.append(isStruck) }
  }

  func isStruck(font: Int) -> Bool { fonts.indices.contains(font) && fonts[font] }

  mutating func define(format number: Int, as code: String) {
    guard codes.count < WorkbookBudget.formatsMax else { return }
    codes[number] = NumberFormat(code: code)
    if NumberFormat.showsNothing(code) { blank.insert(number) }
  }

  mutating func addStyle(withFormat number: Int, font: Int) throws(DocumentFault) {
    guard styles.count < WorkbookBudget.formatsMax else {
      throw .largeWorkbook("more than \(styles.count) styles")
    }
    marks[styles.count] = blank.contains(number) ? .hidden : isStruck(font: font) ? .struck : nil
    styles.append(number)
  }

  func text(of stored: String, style: Int) throws(DocumentFault) -> String {
    // Without its format, 10 % would be read as 0.1 and a day as a count.
    guard style == 0 || styles.indices.contains(style) else {
      throw .damagedWorkbook("a cell names a style that is missing")
    }
    let number = styles.isEmpty ? 0 : styles[style]
    let format = codes[number] ?? NumberFormat(builtIn: number)
    guard let text = format.text(of: stored, countsFrom1904: countsFrom1904) else {
      throw .damagedWorkbook("“\(stored)” is stored as a number")
    }
    return text
  }
}
