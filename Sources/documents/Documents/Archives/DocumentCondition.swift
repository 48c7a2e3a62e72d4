/// Whether a document can still be opened, as far as a reader here can tell.
/// - Source: docs/spec/30-archives.md, rule F3.
enum DocumentCondition: Equatable {
  case pages(Int)
  /// Whole text or data, which has no pages.
  case text
  /// A whole recording or office document, whose pages nobody counts here.
  case uncounted
  case damaged
  /// No reader here knows its form, or takes a file of its size.
  case unexamined

  private enum Form {
    case pdf, picture, zip, data, recording, other
  }

  /// The form that a name promises.
  private static let endings: [Form: Set<String>] = [
    .pdf: ["pdf"], .picture: ["jpg", "jpeg", "png", "tif", "tiff", "bmp", "webp"],
    .zip: ["ofd", "zip", "docx", "xlsx", "pptx", "odt", "ods"], .data: ["xml", "json"],
    .recording: ["wav", "avi", "mp4", "m4a", "3gp"],
  ]
  private static let textEndings: Set<String> = ["", "txt", "csv", "tsv", "log", "htm", "html"]
  /// Most bytes of a file that is read at once.
  private static let bytesMax: Int = 32 << 20

  /// - Parameter ending: That of its name, in lower case; empty if it has none.
  /// - Throws: If the file cannot be read, or a program is missing.
  init(of file: CaseFile, ending: String) throws(DocumentFault) {
    let head = try file.source.head()
    let form = Self.form(of: head, ending: ending)
    let promised = Self.endings.first { $0.value.contains(ending) }?.key
    guard !head.isEmpty, promised ?? form == form else {
      self = .damaged
      return
    }
    do {
      self = try Self.examine(file, as: form, ending: ending)
    } catch {
      switch error.code {
      case "document.program_missing", "document.unreadable": throw error
      case "document.expands_too_far", "document.too_large": self = .unexamined
      default: self = error.isOfResources ? .unexamined : .damaged
      }
    }
  }

  /// The pages of all documents; `nil` if those of one are not known. Texts count one each, unless
  /// they only describe documents that have pages.
  static func pages(of conditions: [DocumentCondition]) -> Int? {
    var pages = 0
    for condition in conditions where condition != .text {
      guard case .pages(let count) = condition else { return nil }
      pages += count
    }
    return pages > 0 ? pages : conditions.count
  }

  private static func form(of head: [UInt8], ending: String) -> Form {
    if Recording.begins(head) { return .recording }
    switch FileForm(head) {
    case .pdf: return .pdf
    case .picture: return .picture
    case .zip: return .zip
    // A text may begin with a bracket by chance.
    case .text: return !ending.isEmpty && textEndings.contains(ending) ? .other : .data
    case .gzip, .other, .unknown: return .other
    }
  }

  private static func examine(_ file: CaseFile, as form: Form, ending: String)
    throws(DocumentFault) -> DocumentCondition
  {
    func bytes() throws(DocumentFault) -> [UInt8] {
      guard file.size <= bytesMax else { throw .tooLarge(bytes: file.size, limit: bytesMax) }
      return try file.source.bytes(most: bytesMax)
    }
    switch form {
    case .pdf: return try PDFFile.countPages(of: file.source).map(Self.pages) ?? .damaged
    case .picture: return try Picture.countPages(of: bytes()).map(Self.pages) ?? .damaged
    case .recording:
      return try Recording.isWhole(file.source, size: file.size) ? .uncounted : .damaged
    case .zip: return try examine(zip: bytes(), isOFD: ending == "ofd")
    case .data:
      _ = try Document(SourceText(bytes()).bytes, limits: FileLimits.document)
      return .text
    case .other:
      guard textEndings.contains(ending), let text = try? SourceText(bytes()) else {
        return .unexamined
      }
      return text.bytes.contains(0) ? .unexamined : .text
    }
  }

  private static func examine(zip bytes: [UInt8], isOFD: Bool) throws(DocumentFault) -> Self {
    let package = try OFDPackage(bytes, within: Allowance(for: bytes))
    guard package != nil || !isOFD else { return .damaged }
    try package?.parse()
    // Unpacking compares the checksum of each part.
    let archive = try ZIPArchive(bytes)
    let entries = try archive.entries()
    let unpackedMax = 8 * bytesMax
    guard entries.reduce(Int128(0), { $0 + Int128($1.bytes) }) <= unpackedMax else {
      return .unexamined
    }
    for entry in entries { _ = try archive.read(entry) }
    return package.map { .pages($0.pageCount) } ?? .uncounted
  }
}
