/// What the first bytes of a file say that it is.
public enum FileForm: Sendable {
  /// XML or JSON.
  case text
  case pdf
  /// An archive; an OFD document is one too.
  case zip
  case gzip
  /// PNG, JPEG, TIFF, BMP or WebP.
  case picture
  /// Another known form, by its name for people.
  case other(String)
  case unknown

  /// How names of such files mostly end.
  public var nameExtension: String {
    switch self {
    case .text: "xml"
    case .pdf: "pdf"
    case .zip: "ofd"
    case .gzip: "gz"
    case .picture: "image"
    case .other, .unknown: "bin"
    }
  }

  /// The ending of a file's name, which unlike `nameExtension` tells JSON from XML.
  package static func ending(of bytes: [UInt8]) -> String {
    let form = FileForm(bytes)
    guard case .text = form else { return form.nameExtension }
    return bytes.first(where: "<{[".utf8.contains) == UInt8(ascii: "<") ? "xml" : "json"
  }

  /// The ending under which a file is saved, which also tells the forms of pictures apart.
  package static func savedEnding(of bytes: [UInt8]) -> String {
    guard case .picture = FileForm(bytes), let first = bytes.first else { return ending(of: bytes) }
    return [0x89: "png", 0xFF: "jpg", 0x42: "bmp", 0x52: "webp"][first] ?? "tif"
  }

  /// The ending under which people save a whole file: it tells OFD, workbooks and ZIP apart.
  /// - Parameter usual: Gives the ending of any other file.
  package static func openedEnding(of bytes: [UInt8], else usual: ([UInt8]) -> String) -> String {
    guard case .zip = FileForm(bytes), let entries = try? ZIPArchive(bytes).entries() else {
      return usual(bytes)
    }
    let names = Set(entries.map { $0.name.lowercased() })
    if names.contains(where: { $0.hasSuffix("ofd.xml") }) { return "ofd" }
    if names.contains("xl/workbook.xml") { return "xlsx" }
    return names.contains("word/document.xml") ? "docx" : "zip"
  }

  /// Looks at the beginning of a file.
  public init(_ bytes: some Collection<UInt8>) {
    let start = Array(bytes.prefix(1_024))
    func begins(_ signature: String) -> Bool { start.starts(with: signature.utf8) }
    switch start.first {
    // Readers accept some bytes before the signature.
    case _ where start.offset(of: "%PDF-") != nil: self = .pdf
    case _ where begins("PK\u{3}\u{4}") || begins("PK\u{5}\u{6}"): self = .zip
    case _ where start.starts(with: [0x89, 0x50, 0x4E, 0x47]): self = .picture
    case _ where start.starts(with: [0xFF, 0xD8, 0xFF]): self = .picture
    // A bank's answer begins with its batch's number, which may begin so too.
    case _ where begins("BM") && start.prefix(18).contains(0): self = .picture
    case _ where begins("II*\0") || begins("MM\0*"): self = .picture
    case _ where begins("RIFF") && start.dropFirst(8).starts(with: "WEBP".utf8): self = .picture
    case _ where start.starts(with: [0x1F, 0x8B]): self = .gzip
    case _ where begins("Rar!"): self = .other("RAR archive")
    case _ where begins("7z"): self = .other("7z archive")
    case _ where start.starts(with: [0xD0, 0xCF, 0x11, 0xE0]):
      self = .other("document of an old office program")
    default: self = Self.isText(start) ? .text : .unknown
    }
  }

  private static func isText(_ start: [UInt8]) -> Bool {
    let body = start.dropFirst(ByteOrderMark.of(start)?.bytes.count ?? 0)
    return body.first { !$0.isXMLSpace && $0 != 0 }.map { "<{[".utf8.contains($0) } ?? false
  }
}
