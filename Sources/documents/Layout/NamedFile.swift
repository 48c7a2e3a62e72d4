internal import Documents

/// A file inside a layout file. Names are ours, and need no escaping.
struct NamedFile {
  let name: String
  let bytes: [UInt8]

  /// The end of the name, such as `xml`.
  var nameExtension: Substring { name.split(separator: ".").last ?? "" }
}

extension NamedFile {
  /// Names an original by its position and form: `original-1.xml`.
  init(original bytes: [UInt8], number: Int) {
    let form = FileForm(bytes)
    var ending = form.nameExtension
    if case .text = form, bytes.first(where: "<{[".utf8.contains) != UInt8(ascii: "<") {
      ending = "json"
    } else if case .picture = form, let first = bytes.first {
      ending = [0x89: "png", 0xFF: "jpg", 0x42: "bmp", 0x52: "webp"][first] ?? "tif"
    }
    self.init(name: "original-\(number).\(ending)", bytes: bytes)
  }
}
