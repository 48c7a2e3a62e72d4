import CLibZip
import Foundation
import Testing

/// Writes ZIP archives, as libzip does or as an attacker would.
enum MadeUpArchive {
  /// - Parameter files: Names and contents, packed.
  static func zip(_ files: [(name: String, bytes: [UInt8])]) throws -> [UInt8] {
    let path = FileManager.default.temporaryDirectory.appending(path: "\(UUID()).zip").path
    defer { try? FileManager.default.removeItem(atPath: path) }
    let archive = try #require(zip_open(path, ZIP_CREATE, nil))
    // libzip reads the contents when it closes the archive.
    var buffers: [UnsafeMutableRawBufferPointer] = []
    defer { buffers.forEach { $0.deallocate() } }
    for file in files {
      let buffer = UnsafeMutableRawBufferPointer.allocate(byteCount: file.bytes.count, alignment: 1)
      buffer.copyBytes(from: file.bytes)
      buffers.append(buffer)
      let source = zip_source_buffer(archive, buffer.baseAddress, UInt64(buffer.count), 0)
      try #require(zip_file_add(archive, file.name, source, 0) >= 0)
    }
    try #require(zip_close(archive) == 0)
    return Array(try Data(contentsOf: URL(filePath: path)))
  }

  /// An OFD document with a page and an attachment, whose parts find each other as given.
  static func ofd(
    invoice: [UInt8]?, list: String = "Doc_0/Attachs/Attachments.xml",
    listed: String? = "Attachs/Attachments.xml", location: String = "original.xml",
    stored: String = "Doc_0/Attachs/original.xml", page: String = "医疗门诊收费票据（电子）",
    picture: [UInt8]? = nil
  ) throws -> [UInt8] {
    let named = listed.map { "<ofd:Attachments>\($0)</ofd:Attachments>" } ?? ""
    var files: [(String, [UInt8])] = [
      (
        "OFD.xml",
        Array(
          "<ofd:OFD xmlns:ofd='o'><ofd:DocBody><ofd:DocRoot>Doc_0/Document.xml</ofd:DocRoot></ofd:DocBody></ofd:OFD>"
            .utf8)
      ),
      ("Doc_0/Document.xml", Array("<ofd:Document xmlns:ofd='o'>\(named)</ofd:Document>".utf8)),
      (
        "Doc_0/Pages/Page_0/Content.xml",
        Array("<ofd:Page xmlns:ofd='o'><ofd:TextCode>\(page)</ofd:TextCode></ofd:Page>".utf8)
      ),
    ]
    if let invoice {
      let entry =
        "<ofd:Attachment Format='xml'><ofd:FileLoc>\(location)</ofd:FileLoc></ofd:Attachment>"
      files.append((list, Array("<ofd:Attachments xmlns:ofd='o'>\(entry)</ofd:Attachments>".utf8)))
      files.append((stored, invoice))
    }
    if let picture { files.append(("Doc_0/Res/image_1.bmp", picture)) }
    return try zip(files)
  }
}
