internal import Documents

/// A file inside a layout file. Names are ours, and need no escaping.
struct NamedFile {
  let name: String
  let bytes: [UInt8]

  /// The end of the name, such as `xml`.
  var nameExtension: Substring { name.split(separator: ".").last ?? "" }

  /// The media type that the name stands for. An `ofd` may be any ZIP archive.
  var mediaType: String {
    switch nameExtension {
    case "xml", "json", "pdf": "application/\(nameExtension)"
    case "png", "bmp", "webp": "image/\(nameExtension)"
    case "jpg": "image/jpeg"
    case "tif": "image/tiff"
    case "ofd": "application/zip"
    case "gz": "application/gzip"
    default: "application/octet-stream"
    }
  }
}

extension NamedFile {
  /// Names an original by its position and form: `original-1.xml`.
  init(original bytes: [UInt8], number: Int) {
    self.init(name: "original-\(number).\(FileForm.savedEnding(of: bytes))", bytes: bytes)
  }
}
