/// A PDF file, read by Poppler's programs.
struct PDFFile {
  private static let package = "poppler-utils"
  /// Most embedded files and pages that are looked at.
  private static let attachmentsMax = 16
  private static let pagesMax = 3

  private let sandbox: Sandbox

  /// - Throws: For a file that cannot be read, needs a password, or has a script.
  init(_ bytes: [UInt8]) throws(DocumentFault) {
    sandbox = try Sandbox(bytes)
    let lines = String(
      decoding: try sandbox.run("pdfinfo", [Sandbox.input], package: Self.package), as: UTF8.self
    ).split(separator: "\n")
    let hasScript = lines.contains { $0.hasPrefix("JavaScript:") && $0.hasSuffix("yes") }
    // pdfinfo does not look at what runs when the file is opened.
    guard !hasScript, bytes.offset(of: "/JavaScript") == nil else {
      throw .scriptRefused("PDF file")
    }
  }

  /// The embedded files.
  func attachments() throws(DocumentFault) -> [(name: String, bytes: [UInt8])] {
    let list = String(
      decoding: try sandbox.run("pdfdetach", ["-list", Sandbox.input], package: Self.package),
      as: UTF8.self)
    var files: [(String, [UInt8])] = []
    // `1 embedded files`, then `1: name` for each.
    for line in list.split(separator: "\n").dropFirst().prefix(Self.attachmentsMax) {
      guard let colon = line.firstIndex(of: ":"), let number = Int(line[..<colon]) else { continue }
      let bytes = try sandbox.run(
        "pdfdetach", ["-save", "\(number)", "-o", Sandbox.output, Sandbox.input],
        package: Self.package)
      files.append((String(line[colon...].dropFirst(2)), bytes))
    }
    return files
  }

  /// The text of the first pages as it stands on them; empty where its author forbids copying.
  func text() throws(DocumentFault) -> String {
    let notPermitted: Int32 = 3
    return String(
      decoding: try sandbox.run(
        "pdftotext", ["-layout", "-l", "\(Self.pagesMax)", "-enc", "UTF-8", Sandbox.input, "-"],
        package: Self.package, succeeds: [0, notPermitted]), as: UTF8.self)
  }

  /// The first page as a picture.
  func picture() throws(DocumentFault) -> [UInt8] {
    try sandbox.run(
      "pdftoppm", ["-r", "200", "-gray", "-png", "-singlefile", "-l", "1", Sandbox.input],
      package: Self.package)
  }
}

/// QR codes in pictures, read by ZBar's program.
enum QRCodes {
  /// The text of each code in a picture.
  static func read(_ picture: [UInt8]) throws(DocumentFault) -> [String] {
    let sandbox = try Sandbox(picture)
    let nothingFound: Int32 = 4
    let output = try sandbox.run(
      "zbarimg", ["--quiet", "--raw", "--nodbus", "-Sdisable", "-Sqrcode.enable", "-"],
      package: "zbar-tools", succeeds: [0, nothingFound])
    return String(decoding: output, as: UTF8.self).split(separator: "\n").map(String.init)
  }
}
