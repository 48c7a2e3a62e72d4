/// Files that are handed over to an archive by DA/T 93: a folder with an explanation (说明文件.TXT), a
/// catalogue (目录文件.XML) and a folder for each file.
public struct ArchiveTransfer: Hashable, Sendable {
  /// Who hands them over (移交单位).
  public internal(set) var sender: String?
  /// What they are about (内容描述).
  public internal(set) var subject: String?
  /// The first and last number (起止档号).
  public internal(set) var codes: String?
  /// How many files the explanation counts (档案数量).
  public internal(set) var count: Int?
  /// The number of the medium (载体编号).
  public internal(set) var medium: String?
  /// What is needed to read them (软硬件环境).
  public internal(set) var environment: String?
  /// The files of the catalogue.
  public internal(set) var files: [ArchivedFile] = []

  init() {}
}

extension ArchiveTransfer: Tabular {
  static let fields = FieldTable<ArchiveTransfer>([
    Field(\.sender, "sender", "移交单位", "移交单位", "载体保管单位"),
    Field(\.subject, "subject", "内容描述", "内容描述"),
    Field(\.codes, "codes", "起止档号", "起止档号"),
    Field(\.count, "count", "档案数量", "档案数量"),
    Field(\.medium, "medium", "载体编号", "载体编号"),
    Field(\.environment, "environment", "软硬件环境", "软硬件环境"),
    .list(\.files, "files", "文件", "文件", "案卷"),
  ])

  /// The elements around a catalogue.
  private static let roots: Set = ["文件目录", "案卷目录", "目录文件"]

  /// The element around the entries; `nil` for another kind of document.
  static func list(in document: Document) -> Int? {
    guard roots.contains(document.name(of: 0)) else { return nil }
    // 目录文件 has the list of files in an element of its own.
    return roots.sorted().lazy.compactMap { document.children(of: 0, named: $0).first }.first ?? 0
  }

  /// Reads a catalogue alone.
  /// - Returns: `nil` for another kind of document.
  init?(_ reader: inout ContentReader) throws(DocumentFault) {
    let document = reader.document
    guard let list = Self.list(in: document) else { return nil }
    self = try reader.read(at: list)
    files = files.map(\.settled)
    guard !files.isEmpty else { throw .missing("文件", sought: ["\(document.name(of: 0))/文件"]) }
  }

  /// Reads an explanation alone.
  /// - Returns: `nil` for another text.
  init?(explanation text: [UInt8]) throws(DocumentFault) {
    let fewest = 2
    guard try explain(text) >= fewest else { return nil }
  }

  /// The name of the explanation that lies beside the catalogue.
  static let explanationName = "说明文件.TXT"

  /// Adds the explanation that lies beside the catalogue, and compares both with the folders.
  mutating func complete(
    from folder: FileFolder, _ notes: inout Notes
  ) throws(DocumentFault) {
    let paths = folder.paths
    guard let path = paths.first(where: { $0.uppercased() == Self.explanationName }),
      let explanation = try folder.read(path)
    else { return }
    _ = try explain(try SourceText(explanation).bytes)
    try check(paths, &notes)
  }

  // Steps.

  /// Reads lines such as `移交单位：示例市医疗保障局`.
  /// - Returns: How many were read.
  mutating func explain(_ text: [UInt8]) throws(DocumentFault) -> Int {
    var count = 0
    for line in String(decoding: text, as: UTF8.self).split(whereSeparator: \.isNewline) {
      guard let mark = line.firstIndex(where: { ":：=".contains($0) }) else { continue }
      let name = String(line[..<mark]).withoutSpaceAround
      let value = String(line[line.index(after: mark)...]).withoutSpaceAround
      guard !value.isNothing, let match = Self.fields.match(name),
        case .value(let form) = Self.fields.list[match.field].form
      else { continue }
      guard form.set(value, &self) else {
        throw form.fault("\(Self.explanationName), \(name)", value)
      }
      count += 1
    }
    return count
  }

  /// Refuses a count that is not that of the catalogue, and notes files without a folder.
  private func check(_ paths: [String], _ notes: inout Notes) throws(DocumentFault) {
    if let count, count != files.count {
      throw .contradictory(
        "档案数量", (Self.explanationName, "\(count)"), ("目录文件.XML", "\(files.count)"))
    }
    let folder = DocumentFolder(paths)
    for code in files.compactMap(\.code)
    where folder.files(inFolder: code).isEmpty && folder.files(named: code).isEmpty {
      notes.add(place: "目录文件.XML, 档号", value: code, meaning: "no folder or file has this name")
    }
  }
}
