/// An OFD document: a ZIP archive whose files name each other.
///
/// Programs write the names in other letters than the archive has them, and relative to one file or
/// another; both are followed.
struct OFDPackage {
  private static let limits = DocumentLimits(bytes: 8 << 20, elements: 200_000)
  /// Most attachments that are looked at.
  private static let filesMax = 64
  /// Most bytes of all pages together.
  private static let bytesMax: Int = 64 << 20

  private let archive: ZIPArchive
  private let allowance: Allowance
  private let entries: [ZIPArchive.Entry]
  /// Entries by their name in lower case.
  private let names: [String: ZIPArchive.Entry]

  /// - Returns: `nil` for a ZIP archive that is no OFD document.
  init?(_ bytes: [UInt8], within allowance: Allowance) throws(DocumentFault) {
    self.allowance = allowance
    archive = try ZIPArchive(bytes, title: "OFD or ZIP file")
    entries = try archive.entries()
    names = Dictionary(entries.map { ($0.name.lowercased(), $0) }) { first, _ in first }
    guard names["ofd.xml"] != nil else { return nil }
  }

  /// The attachments: named by the list of attachments, or else wherever they are.
  func attachments() throws(DocumentFault) -> [(name: String, bytes: [UInt8])] {
    var found = try listedAttachments()
    if found.isEmpty {
      found = entries.filter { $0.name.lowercased().contains("/attach") }
    }
    return try found.prefix(Self.filesMax).map { (entry) throws(DocumentFault) in
      (entry.name, try read(entry))
    }
  }

  /// The text of each page and of each template behind pages, one object of text a line.
  func texts() throws(DocumentFault) -> [(name: String, text: String, isTemplate: Bool)] {
    let pages = entries.filter { $0.name.lowercased().hasSuffix("content.xml") }
    guard pages.count <= PrintedPage.countMax else {
      throw .expandsTooFar(
        "OFD document", what: "\(pages.count) pages", limit: "\(PrintedPage.countMax)")
    }
    let bytes = pages.reduce(Int128(0)) { $0 + Int128($1.bytes) }
    guard bytes <= Self.bytesMax else {
      throw .expandsTooFar(
        "OFD document", what: "\(bytes) bytes of pages", limit: "\(Self.bytesMax)")
    }
    var texts: [(String, String, Bool)] = []
    for entry in pages {
      let page = try document(entry)
      let lines = page.key("TextCode").map { page.nodes(of: $0).map(page.text) } ?? []
      let name = entry.name.lowercased()
      let isTemplate = name.contains("/tpl") || name.contains("/temp")
      texts.append((entry.name, lines.joined(separator: "\n"), isTemplate))
    }
    return texts
  }

  /// Reads each of its files in XML.
  /// - Throws: For a damaged one, and if it names no document.
  func parse() throws(DocumentFault) {
    let parts = entries.filter { $0.name.lowercased().hasSuffix(".xml") }
    let bytes = parts.reduce(Int128(0)) { $0 + Int128($1.bytes) }
    guard bytes <= Self.bytesMax else {
      throw .expandsTooFar(
        "OFD document", what: "\(bytes) bytes of pages", limit: "\(Self.bytesMax)")
    }
    for part in parts { _ = try document(part) }
    guard try !files("DocRoot", named: "OFD.xml").isEmpty else {
      throw .missing("DocRoot", sought: ["OFD.xml"])
    }
  }

  /// The pages that its documents name.
  var pageCount: Int {
    let roots = (try? files("DocRoot", named: "OFD.xml")) ?? []
    return roots.compactMap { try? document($0) }.reduce(0) { count, root in
      count + (root.key("Page").map { Array(root.nodes(of: $0)).count } ?? 0)
    }
  }

  /// The resources, of which any picture may show a QR code. Fonts are left out by their names.
  var resources: [ZIPArchive.Entry] {
    entries.filter { entry in
      let name = entry.name.lowercased()
      return name.contains("/res/") && ![".ttf", ".otf", ".ttc"].contains(where: name.hasSuffix)
    }
  }

  /// - Returns: `nil` for a resource that is no picture.
  func picture(_ resource: ZIPArchive.Entry) throws(DocumentFault) -> [UInt8]? {
    let bytes = try read(resource)
    return if case .picture = FileForm(bytes) { bytes } else { nil }
  }

  // OFD.xml names the documents, a document its list of attachments, the list the files.

  private func listedAttachments() throws(DocumentFault) -> [ZIPArchive.Entry] {
    var found: [ZIPArchive.Entry] = []
    // Each once, however often it is named.
    var seen: Set<String> = []
    for root in try files("DocRoot", named: "OFD.xml") {
      var lists = try files("Attachments", named: root.name)
      // Some documents have the list and do not name it.
      let folder = root.name.split(separator: "/").dropLast().joined(separator: "/")
      for place in ["Attachments.xml", "Attachs/Attachments.xml"] where lists.isEmpty {
        if let entry = names["\(folder)/\(place)".lowercased()] { lists.append(entry) }
      }
      for list in lists where seen.insert(list.name).inserted {
        found += try files("FileLoc", named: list.name)
          .filter { seen.insert($0.name).inserted }
      }
    }
    return found
  }

  /// The files that elements of a name point to, in a file of the archive.
  private func files(
    _ element: String, named name: String
  ) throws(DocumentFault) -> [ZIPArchive.Entry] {
    guard let entry = names[name.lowercased()] else { return [] }
    let document = try document(entry)
    guard let key = document.key(element) else { return [] }
    var files: [ZIPArchive.Entry] = []
    var seen: Set<String> = []
    for node in document.nodes(of: key) {
      guard !document.nodes[node].hasElements, files.count < Self.filesMax else { continue }
      if let file = try self.entry(document.text(of: node), from: name),
        seen.insert(file.name).inserted
      {
        files.append(file)
      }
    }
    return files
  }

  /// The entry that a path means: from the folder of the file that names it, or from the root.
  private func entry(
    _ path: String, from name: String
  ) throws(DocumentFault) -> ZIPArchive.Entry? {
    let folder = path.hasPrefix("/") ? [] : name.split(separator: "/").dropLast()
    var parts = Array(folder)
    for part in path.split(whereSeparator: { $0 == "/" || $0 == "\\" }) {
      switch part {
      case ".": continue
      case "..":
        guard parts.popLast() != nil else { throw .outsideContainer("OFD document", name: path) }
      default: parts.append(part)
      }
    }
    return names[parts.joined(separator: "/").lowercased()] ?? names[path.lowercased()]
  }

  private func document(_ entry: ZIPArchive.Entry) throws(DocumentFault) -> Document {
    try Document(SourceText(read(entry)).bytes, limits: Self.limits)
  }

  /// An entry that is larger than it claims is refused at that size.
  private func read(_ entry: ZIPArchive.Entry) throws(DocumentFault) -> [UInt8] {
    try allowance.spend(Int(clamping: entry.bytes))
    return try archive.read(entry)
  }
}
