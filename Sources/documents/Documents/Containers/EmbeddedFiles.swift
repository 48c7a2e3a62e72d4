internal import FoundationEssentials

/// Files that texts carry: XML or JSON as it is, or any file in Base64.
enum EmbeddedFiles {
  /// Most of them that are looked at: each may need programs that take seconds.
  private static let most = 8
  private static let shortest = 64

  /// Those in the texts of a message.
  static func find(in document: Document) -> [(name: String, bytes: [UInt8])] {
    var files: [(String, [UInt8])] = []
    for node in document.nodes.indices where !document.nodes[node].hasElements {
      guard files.count < most else { break }
      if let bytes = file(in: Array(document.text(of: node).utf8)) {
        files.append((document.path(of: node), bytes))
      }
    }
    return files
  }

  /// The file that a text is; `nil` for any other text.
  static func file(in text: [UInt8]) -> [UInt8]? {
    guard text.count >= shortest else { return nil }
    if case .text = FileForm(text) { return text }
    // A `data:` address has its type before a comma.
    let code =
      text.starts(with: "data:".utf8)
      ? text.drop { $0 != UInt8(ascii: ",") }.dropFirst() : text[...]
    guard let bytes = base64(code) else { return nil }
    if case .unknown = FileForm(bytes) { return nil }
    return bytes
  }

  /// Reads Base64 in lines of any length, with either pair of signs, also without its end.
  static func base64(_ text: ArraySlice<UInt8>) -> [UInt8]? {
    var code: [UInt8] = []
    code.reserveCapacity(text.count + 3)
    for byte in text where !byte.isXMLSpace && byte != UInt8(ascii: "=") {
      switch byte {
      case UInt8(ascii: "-"): code.append(UInt8(ascii: "+"))
      case UInt8(ascii: "_"): code.append(UInt8(ascii: "/"))
      default: code.append(byte)
      }
    }
    // One sign alone says nothing.
    if code.count % 4 == 1 { code.removeLast() }
    while !code.count.isMultiple(of: 4) { code.append(UInt8(ascii: "=")) }
    return Data(base64Encoded: Data(code)).map { Array($0) }
  }
}

/// A file that was packed with gzip.
enum GzipFile {
  /// What is in it, as far as the sandbox lets it grow.
  static func contents(of file: [UInt8], within allowance: Allowance? = nil)
    throws(DocumentFault) -> [UInt8]
  {
    try Sandbox(file)
      .run("gzip", ["--decompress", "--stdout"], package: "gzip", allowance: allowance)
  }
}
