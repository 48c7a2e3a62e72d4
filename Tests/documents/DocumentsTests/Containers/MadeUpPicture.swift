import Foundation

@testable import Documents

/// Makes photos and scans of PDF files with Poppler's programs.
enum MadeUpPicture {
  /// - Parameter options: Of `pdftoppm`, with the form of the picture.
  static func of(_ pdf: [UInt8], _ options: String...) throws -> [UInt8] {
    try Sandbox(pdf, secondsMax: 120).run(
      "pdftoppm", options + ["-singlefile", Sandbox.input], package: "poppler-utils")
  }

  /// The pages of several files in one, with the attachments of all.
  static func merged(_ files: [UInt8]...) throws -> [UInt8] {
    let folder = FileManager.default.temporaryDirectory.appending(path: UUID().uuidString)
    try FileManager.default.createDirectory(at: folder, withIntermediateDirectories: true)
    defer { try? FileManager.default.removeItem(at: folder) }
    let paths = (0...files.count).map { folder.appending(path: "\($0).pdf") }
    for (file, path) in zip(files, paths) { try Data(file).write(to: path) }
    _ = try Sandbox([1]).run("pdfunite", paths.map(\.path), package: "poppler-utils")
    return Array(try Data(contentsOf: paths[files.count]))
  }

  /// An OFD document with a page for each text.
  static func ofd(
    _ pages: String..., template: String? = nil, pictures: [[UInt8]] = [],
    attached: [[UInt8]] = []
  ) throws -> [UInt8] {
    func page(_ text: String) -> [UInt8] {
      let objects = text.split(separator: "\n").map { "<TextCode>\($0)</TextCode>" }
      return Array("<Page>\(objects.joined())</Page>".utf8)
    }
    var files = [("OFD.xml", Array("<OFD/>".utf8))]
    if let template { files.append(("Doc_0/Tpls/Tpl_0/Content.xml", page(template))) }
    files += pages.enumerated().map { ("Doc_0/Pages/Page_\($0)/Content.xml", page($1)) }
    files += pictures.enumerated().map { ("Doc_0/Res/image_\($0).png", $1) }
    files += attached.enumerated().map { ("Doc_0/Attachs/file_\($0)", $1) }
    return try MadeUpArchive.zip(files)
  }
}
