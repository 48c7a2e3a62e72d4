internal import FoundationEssentials

/// Reads one JSON object of a style, and refuses the settings that nobody asked it for.
struct StyleReader {
  private static let sizes = 1.5...12.0
  /// Most cells in a row.
  private static let cellsMax = 16

  private let path: String
  /// Where the object is, such as `blocks.2.`.
  private let place: String
  private var unread: [String: JSONValue]

  /// The style in a folder's file `KIND.json`, or else the published, or else the built-in one.
  static func style(
    of kind: String, in folder: String?, published: (name: String, json: [UInt8])? = nil,
    builtIn: String
  ) throws(RenderingFault) -> Style {
    let files = FileManager.default
    if let folder {
      guard let names = try? files.contentsOfDirectory(atPath: folder) else {
        throw .unreadableStyle(path: folder)
      }
      let path = "\(folder)/\(kind).json"
      if names.contains("\(kind).json") {
        return try style(files.contents(atPath: path) ?? Data(), at: path)
      }
    }
    guard let published else { return try style(Data(builtIn.utf8), at: "\(kind).json") }
    return try style(published: published)
  }

  /// Another member wrote it, so it names no file of this machine but an installed font.
  static func style(published: (name: String, json: [UInt8])) throws(RenderingFault) -> Style {
    let style = try style(Data(published.json), at: published.name)
    guard style.font.hasPrefix("/usr/share/fonts/"),
      !style.font.split(separator: "/").contains("..")
    else { throw .badStyle(path: published.name, setting: "font") }
    return style
  }

  private static func style(_ bytes: Data, at path: String) throws(RenderingFault) -> Style {
    guard bytes.count <= RenderingLimits.styleBytes, case .object(let root) = JSONValue(bytes)
    else { throw .unreadableStyle(path: path) }
    var reader = StyleReader(path: path, place: "", unread: root)
    return try reader.style()
  }

  private mutating func style() throws(RenderingFault) -> Style {
    var style = Style()
    style.width = try number("width", 100...600) ?? style.width
    style.height = try number("height", 100...600) ?? style.height
    style.margin = try number("margin", 0...25) ?? style.margin
    style.font = try text("font") ?? style.font
    style.size = try number("size", Self.sizes) ?? style.size
    style.colour = try colour() ?? style.colour
    for var reader in try objects("blocks") { style.blocks.append(try reader.block(in: style)) }
    try finish()
    guard !style.blocks.isEmpty else { throw fault("blocks") }
    return style
  }

  private mutating func block(in style: Style) throws(RenderingFault) -> Style.Block {
    var block = Style.Block()
    block.fields = try text("fields")
    if block.fields == nil {
      block.each = try text("each")
      for var reader in try objects("cells") { block.cells.append(try reader.cell()) }
      guard 1...Self.cellsMax ~= block.cells.count else { throw fault("cells") }
    }
    block.across = Int(try number("across", 1...4) ?? 1)
    block.when = try text("when")
    block.title = try text("title")
    block.frame = try value("frame", Style.Frame.init) ?? block.frame
    block.height = try number("height", 0...style.height) ?? block.height
    block.startsPage = try value("startsPage", Bool.init) ?? block.startsPage
    try finish()
    return block
  }

  private mutating func cell() throws(RenderingFault) -> Style.Cell {
    var cell = Style.Cell()
    cell.text = try text("text") ?? cell.text
    cell.head = try text("head") ?? cell.head
    cell.width = try number("width", 1...100) ?? cell.width
    cell.align = try value("align", Style.Alignment.init) ?? cell.align
    cell.size = try number("size", Self.sizes)
    cell.colour = try colour()
    cell.qr = try number("qr", 10...40)
    try finish()
    return cell
  }

  private mutating func value<Value>(
    _ key: String, _ parse: (String) -> Value?
  ) throws(RenderingFault) -> Value? {
    guard let written = unread.removeValue(forKey: key) else { return nil }
    guard case .text(let text) = written, let value = parse(text) else { throw fault(key) }
    return value
  }

  /// A text whose braces come in pairs.
  private mutating func text(_ key: String) throws(RenderingFault) -> String? {
    try value(key) { text in
      let braces = text.filter { $0 == "{" || $0 == "}" }
      return braces == String(repeating: "{}", count: braces.count / 2) ? text : nil
    }
  }

  private mutating func number(
    _ key: String, _ range: ClosedRange<Double>
  ) throws(RenderingFault) -> Double? {
    try value(key) { Double($0).flatMap { range.contains($0) ? $0 : nil } }
  }

  private mutating func colour() throws(RenderingFault) -> Colour? {
    try value("colour") { $0.count == 6 ? UInt32($0, radix: 16).map(Colour.init) : nil }
  }

  private mutating func objects(_ key: String) throws(RenderingFault) -> [StyleReader] {
    guard case .list(let list) = unread.removeValue(forKey: key) else { throw fault(key) }
    return try list.indices.map { index throws(RenderingFault) in
      guard case .object(let object) = list[index] else { throw fault("\(key).\(index)") }
      return StyleReader(path: path, place: "\(place)\(key).\(index).", unread: object)
    }
  }

  private func finish() throws(RenderingFault) {
    if let key = unread.keys.min() { throw fault(key) }
  }

  private func fault(_ key: String) -> RenderingFault {
    .badStyle(path: path, setting: place + key)
  }
}
