/// A PDF file, read by Poppler's programs.
struct PDFFile {
  fileprivate static let package = "poppler-utils"
  /// Most embedded files that are looked at.
  private static let attachmentsMax = 16

  /// In points.
  private typealias Size = (width: Double, height: Double)

  private let sandbox: Sandbox
  private let pageCount: Int
  /// By the number of the page.
  private let sizes: [Int: Size]

  /// - Throws: For a file that cannot be read, needs a password, or has a script.
  init(_ bytes: [UInt8]) throws(DocumentFault) {
    sandbox = try Sandbox(bytes)
    let arguments = ["-box", "-l", "\(PrintedPage.countMax)", Sandbox.input]
    let lines = String(
      decoding: try sandbox.run("pdfinfo", arguments, package: Self.package), as: UTF8.self
    ).split(separator: "\n")
    let hasScript = lines.contains { $0.hasPrefix("JavaScript:") && $0.hasSuffix("yes") }
    // pdfinfo does not look at what runs when the file is opened.
    guard !hasScript, bytes.offset(of: "/JavaScript") == nil else {
      throw .scriptRefused("PDF file")
    }
    pageCount = Self.pageCount(in: lines)
    sizes = Self.sizes(in: lines)
  }

  /// The pages of a file of any size; `nil` if its end is cut off, or a page is damaged.
  /// - Throws: For a file that cannot be read, or needs a password.
  static func countPages(of source: ByteSource) throws(DocumentFault) -> Int? {
    // Poppler repairs a file whose end is missing.
    let endBytes = 2_048
    var end: [UInt8] = []
    try source.forEachPiece { end = Array((end + $0.suffix(endBytes)).suffix(endBytes)) }
    guard end.offset(of: "%%EOF") != nil else { return nil }
    let report = try Sandbox(source).run("pdfinfo", [Sandbox.input], package: package)
    let count = pageCount(in: String(decoding: report, as: UTF8.self).split(separator: "\n"))
    let secondsMax = 10 + min(count, 600)
    return try drawsWhole(in: Sandbox(source, secondsMax: secondsMax)) ? count : nil
  }

  /// Draws all pages very small. The decoders make up for damaged pictures, and only warn of them.
  static func drawsWhole(in sandbox: Sandbox) throws(DocumentFault) -> Bool {
    let damage = #/premature end|bad Huffman code|instead of RST|in flate stream/#
    var isWhole = true
    _ = try sandbox.run(
      "pdftoppm", ["-scale-to", "32", "-gray", Sandbox.input], package: package,
      warned: { warnings in isWhole = !warnings.contains(damage) })
    return isWhole
  }

  /// The last such line counts: the file's title, which may say anything, comes before it.
  private static func pageCount(in lines: [Substring]) -> Int {
    lines.last { $0.hasPrefix("Pages:") }?.split(separator: " ").last.flatMap { Int($0) } ?? 1
  }

  /// The embedded files.
  func attachments(
    within allowance: Allowance
  ) throws(DocumentFault) -> [(name: String, bytes: [UInt8])] {
    let list = String(
      decoding: try sandbox.run("pdfdetach", ["-list", Sandbox.input], package: Self.package),
      as: UTF8.self)
    var files: [(String, [UInt8])] = []
    // `1 embedded files`, then `1: name` for each.
    for line in list.split(separator: "\n").dropFirst().prefix(Self.attachmentsMax) {
      guard let colon = line.firstIndex(of: ":"), let number = Int(line[..<colon]) else { continue }
      let bytes = try sandbox.run(
        "pdfdetach", ["-save", "\(number)", "-o", Sandbox.output, Sandbox.input],
        package: Self.package, allowance: allowance)
      files.append((String(line[colon...].dropFirst(2)), bytes))
    }
    return files
  }

  /// The text of each page as it stands there; empty where its author forbids copying.
  func texts() throws(DocumentFault) -> [String] {
    guard pageCount <= PrintedPage.countMax else {
      throw .expandsTooFar("PDF file", what: "\(pageCount) pages", limit: "\(PrintedPage.countMax)")
    }
    let notPermitted: Int32 = 3
    let formFeed: UInt8 = 0x0C
    let texts = try sandbox.run(
      "pdftotext", ["-layout", "-enc", "UTF-8", Sandbox.input, "-"], package: Self.package,
      succeeds: [0, notPermitted]
    ).split(separator: formFeed, maxSplits: max(0, pageCount - 1), omittingEmptySubsequences: false)
    return texts.map { String(decoding: $0, as: UTF8.self) }
      + Array(repeating: "", count: max(0, pageCount - texts.count))
  }

  /// A page as a grey picture, at a lower resolution if it is as large as a poster. Programs make
  /// such pages of photos.
  /// - Parameter page: From 1.
  func picture(ofPage page: Int) throws(DocumentFault) -> [UInt8] {
    let pointsPerInch = 72.0
    var dotsPerInch = 200.0
    if let size = sizes[page] {
      let byArea = (Double(QRCodes.pixelsMax) / (size.width * size.height)).squareRoot()
      let bySide = Double(QRCodes.sideMax) / max(size.width, size.height)
      dotsPerInch = min(dotsPerInch, min(byArea, bySide) * pointsPerInch)
    }
    return try Self.draw(page: page, in: sandbox, dotsPerInch: dotsPerInch)
  }

  /// A page of the sandbox's file as a grey picture (PGM).
  static func draw(
    page: Int, in sandbox: Sandbox, dotsPerInch: Double
  ) throws(DocumentFault) -> [UInt8] {
    try sandbox.run(
      "pdftoppm",
      ["-r", "\(dotsPerInch)", "-gray", "-singlefile", "-f", "\(page)", "-l", "\(page)"]
        + [Sandbox.input], package: package)
  }

  /// The sizes in lines such as `Page    1 MediaBox:  0.00  0.00  595.00  397.00`.
  private static func sizes(in lines: [Substring]) -> [Int: Size] {
    var sizes: [Int: Size] = [:]
    for line in lines {
      let words = line.split(separator: " ")
      let box = words.dropFirst(3).compactMap { Double($0) }
      guard box.count == 4, words[2] == "MediaBox:", let page = Int(words[1]) else { continue }
      let size = (width: abs(box[2] - box[0]), height: abs(box[3] - box[1]))
      if (size.width * size.height).isNormal { sizes[page] = size }
    }
    return sizes
  }
}

extension FileForm {
  /// The file of a name inside a PDF file. Nothing else of the PDF file is read or judged.
  /// - Returns: `nil` if it has no such file that can be read.
  package static func attachment(named name: String, in pdf: [UInt8]) throws(DocumentFault)
    -> [UInt8]?
  {
    let unreadable: Int32 = 1
    let missing: Int32 = 99
    let bytes = try Sandbox(pdf).run(
      "pdfdetach", ["-savefile", name, "-o", Sandbox.output, Sandbox.input],
      package: PDFFile.package, succeeds: [0, unreadable, missing])
    return bytes.isEmpty ? nil : bytes
  }
}
