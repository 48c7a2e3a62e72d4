/// Takes the cells of one worksheet part.
final class XLSXSheet: XMLListener {
  var builder: SheetBuilder
  private let texts: SharedTexts
  private let formats: CellFormats
  /// Whether the writer asks for all formulas to be calculated: it has stored 0 for each.
  private let isUncalculated: Bool

  // Rows and cells may leave out their place, and then follow the one before.
  private var address: SheetBuilder.Address = SheetBuilder.Address(row: -1, column: -1)
  private var type: String = "n"
  private var style: Int = 0
  private var value: String?
  private var formula: String?
  private var runs: TextRuns = TextRuns()
  /// The cells of the conditional formats that follow.
  private var ruled: String = ""

  init(_ builder: SheetBuilder, texts: SharedTexts, formats: CellFormats, isUncalculated: Bool) {
    self.builder = builder
    self.texts = texts
    self.formats = formats
    self.isUncalculated = isUncalculated
  }

  func start(_ element: XMLStream.Element) throws(DocumentFault) {
    switch element.name {
    case "c":
      address =
        element["r"].flatMap(SheetBuilder.Address.init)
        ?? SheetBuilder.Address(row: address.row, column: address.column + 1)
      type = element["t"] ?? "n"
      style = element["s"].flatMap { Int($0) } ?? 0
      value = nil
      formula = nil
      runs.clear()
    case "row":
      let row = element["r"].flatMap { Int32($0) }.map { Int($0) - 1 } ?? address.row + 1
      address = SheetBuilder.Address(row: row, column: -1)
      if element.isHidden(size: "ht", below: 4) { builder.hide(row: row) }
    case "col":
      guard element.isHidden(size: "width", below: 1),
        let first = element["min"].flatMap({ Int32($0) })
      else { break }
      try builder.hide(
        columns: Int(first) - 1, Int(element["max"].flatMap { Int32($0) } ?? first) - 1)
    case "mergeCell":
      let ends = (element["ref"] ?? "").split(separator: ":").compactMap(SheetBuilder.Address.init)
      if ends.count == 2 { try builder.merge(ends[0], ends[1]) }
    case "conditionalFormatting": ruled = element["sqref"] ?? ""
    case "cfRule":
      guard formats.strikingRules.contains(element["dxfId"].flatMap { Int($0) } ?? -1) else {
        break
      }
      for area in ruled.split(separator: " ") {
        let ends = area.split(separator: ":").compactMap(SheetBuilder.Address.init)
        if let first = ends.first, let last = ends.last { try builder.mayStrike(first, last) }
      }
      ruled = ""
    default: runs.start(element)
    }
  }

  func end(_ name: XMLStream.Name, text: [UInt8]) throws(DocumentFault) {
    switch name {
    case "c": try endCell()
    case "v": value = String(decoding: text, as: UTF8.self)
    case "f": formula = String(decoding: text, as: UTF8.self)
    default: try runs.end(name, text: text)
    }
  }

  private func endCell() throws(DocumentFault) {
    guard address.column >= 0 else { throw .damagedWorkbook("a row stands inside a cell") }
    if value != nil || !runs.isEmpty { try builder.mark(address, as: mark) }
    if let formula, runs.isEmpty, lacksValue {
      return try builder.set(address, to: "=" + formula, flaw: .formula)
    }
    if !runs.isEmpty { return try builder.set(address, to: runs.text[...]) }
    guard let value, !value.isEmpty else { return }
    switch type {
    case "s": try builder.set(address, to: texts.text(Int(value)))
    case "n": try builder.set(address, to: formats.text(of: value, style: style))
    case "b": try builder.set(address, to: value == "0" ? "false" : "true")
    case "e": try builder.set(address, to: value, flaw: .error)
    default: try builder.set(address, to: value)
    }
  }

  private var mark: UnseenCells.Mark? {
    let shared = texts.marks.isEmpty || type != "s" ? nil : value.flatMap { Int($0) }
    return runs.mark ?? shared.flatMap { texts.marks[$0] } ?? formats.marks[style]
  }

  /// A formula that gives a text may have stored an empty one.
  private var lacksValue: Bool {
    guard let value else { return true }
    return value.isEmpty && type != "str" || isUncalculated && value == "0" && type == "n"
  }
}

/// A text that is stored in runs of different fonts, perhaps with a guide to its pronunciation.
struct TextRuns {
  private var bytes: [UInt8] = []
  private var isPronunciation: Bool = false
  private var isStruck: Bool = false
  private var struckBytes: Int = 0

  var mark: UnseenCells.Mark? {
    struckBytes == 0 ? nil : struckBytes < bytes.count ? .inPart : .struck
  }

  var isEmpty: Bool { bytes.isEmpty }

  /// With the characters that XML cannot hold, which stand as `_x000D_`.
  var text: [UInt8] {
    guard bytes.contains(UInt8(ascii: "_")) else { return bytes }
    var text: [UInt8] = []
    var rest = bytes[...]
    while let byte = rest.first {
      guard rest.starts(with: "_x".utf8), rest.dropFirst(6).first == UInt8(ascii: "_"),
        let code = UInt16(String(decoding: rest.dropFirst(2).prefix(4), as: UTF8.self), radix: 16),
        let scalar = Unicode.Scalar(code)
      else {
        text.append(byte)
        rest = rest.dropFirst()
        continue
      }
      text += String(scalar).utf8
      rest = rest.dropFirst(7)
    }
    return text
  }

  mutating func clear() {
    bytes.removeAll(keepingCapacity: true)
    struckBytes = 0
  }

  mutating func start(_ element: XMLStream.Element) {
    if "rPh" ~= element.name { isPronunciation = true }
    if "strike" ~= element.name { isStruck = element.isOn }
  }

  mutating func end(_ name: XMLStream.Name, text: [UInt8]) throws(DocumentFault) {
    if "rPh" ~= name { isPronunciation = false }
    guard "t" ~= name, !isPronunciation else { return }
    bytes += text
    if isStruck { struckBytes += text.count }
    isStruck = false
    guard bytes.count <= LineReader.lineBytesMax else {
      throw .valueTooLong(place: "a cell", bytes: bytes.count, limit: LineReader.lineBytesMax)
    }
  }
}

extension XMLStream.Element {
  /// Whether a property of a font holds, as `<strike/>` does.
  var isOn: Bool { self["val"] == nil || isSet("val") }

  /// Whether a row or column is hidden, or too small to be seen.
  func isHidden(_ flag: StaticString = "hidden", size: StaticString, below least: Int128) -> Bool {
    isSet(flag)
      || self[size].flatMap { DecimalNumber(String($0.prefix(6))) }.map {
        $0.millionths < least * 1_000_000
      } == true
  }
}
