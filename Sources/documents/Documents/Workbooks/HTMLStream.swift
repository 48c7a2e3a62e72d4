internal import CLibXML2

/// Takes the parts of a page as `HTMLStream` meets them. Each element that starts also ends.
protocol HTMLListener: AnyObject {
  /// Names are in lower case.
  func start(_ name: String, _ attributes: [String: String]) throws(DocumentFault)
  func end(_ name: String) throws(DocumentFault)
  func add(_ text: UnsafeBufferPointer<UInt8>) throws(DocumentFault)
}

/// Runs libxml2's parser of HTML, which repairs a page as browsers do, and loads nothing.
final class HTMLStream {
  private static let depthMax: Int = 200

  private let listener: any HTMLListener
  private var depth: Int = 0
  private var fault: DocumentFault?

  /// - Parameter text: In UTF-8, whatever the page declares.
  static func read(_ text: [UInt8], into listener: any HTMLListener) throws(DocumentFault) {
    try checkTags(text)
    _ = XMLReader.library
    let stream = HTMLStream(listener)
    guard let parser = htmlNewParserCtxt() else { throw .damagedWorkbook("it cannot be read") }
    defer { htmlFreeParserCtxt(parser) }
    parser.pointee._private = Unmanaged.passUnretained(stream).toOpaque()
    parser.pointee.sax.pointee = handler
    let options = [
      HTML_PARSE_RECOVER, HTML_PARSE_NONET, HTML_PARSE_NOERROR, HTML_PARSE_NOWARNING,
      HTML_PARSE_IGNORE_ENC,
    ].reduce(0) { $0 | Int32($1.rawValue) }
    // The handler builds no tree.
    text.withUnsafeBytes { bytes in
      let start = bytes.baseAddress?.assumingMemoryBound(to: CChar.self)
      _ = htmlCtxtReadMemory(parser, start, Int32(clamping: bytes.count), nil, "UTF-8", options)
    }
    if let fault = stream.fault { throw fault }
  }

  private init(_ listener: any HTMLListener) {
    self.listener = listener
  }

  private static var handler: xmlSAXHandler {
    var handler = xmlSAXHandler()
    handler.startElement = { parser, name, pairs in
      guard let name else { return }
      var attributes: [String: String] = [:]
      var next = pairs
      while let pair = next, let key = pair[0] {
        attributes[String(cString: key)] = pair[1].map { String(cString: $0) } ?? ""
        next = pair + 2
      }
      HTMLStream.run(parser, step: 1) { listener throws(DocumentFault) in
        try listener.start(String(cString: name), attributes)
      }
    }
    handler.endElement = { parser, name in
      guard let name else { return }
      HTMLStream.run(parser, step: -1) { listener throws(DocumentFault) in
        try listener.end(String(cString: name))
      }
    }
    handler.characters = { parser, bytes, count in
      HTMLStream.run(parser, step: 0) { listener throws(DocumentFault) in
        try listener.add(UnsafeBufferPointer(start: bytes, count: Int(count)))
      }
    }
    handler.ignorableWhitespace = handler.characters
    handler.cdataBlock = handler.characters
    return handler
  }

  /// - Parameter step: By how much the depth changes.
  private static func run(
    _ pointer: UnsafeMutableRawPointer?, step: Int,
    _ work: (any HTMLListener) throws(DocumentFault) -> Void
  ) {
    guard let parser = pointer?.assumingMemoryBound(to: xmlParserCtxt.self),
      let own = parser.pointee._private
    else { return }
    let stream = Unmanaged<HTMLStream>.fromOpaque(own).takeUnretainedValue()
    guard stream.fault == nil else { return }
    stream.depth += step
    do throws(DocumentFault) {
      guard stream.depth <= depthMax else { throw .damagedWorkbook("it has too many levels") }
      try work(stream.listener)
    } catch {
      stream.fault = error
      xmlStopParser(parser)
    }
  }

  /// libxml2 compares each attribute of a tag with each other one. Every `<` is tried as a tag,
  /// since only the parser knows which stand in comments and scripts.
  private static func checkTags(_ text: [UInt8]) throws(DocumentFault) {
    var left = (4 << 20) + 32 * text.count
    for start in text.indices where text[start] == UInt8(ascii: "<") {
      var (place, attributes) = (start + 1, 0)
      var quote: UInt8?
      var last: UInt8 = 0
      while place < text.count, quote != nil || text[place] != UInt8(ascii: ">") {
        let byte = text[place]
        if quote == nil, byte.isXMLSpace || byte == UInt8(ascii: "=") { attributes += 1 }
        if byte == quote {
          quote = nil
        } else if quote == nil, last == UInt8(ascii: "="), "\"'".utf8.contains(byte) {
          quote = byte
        }
        if !byte.isXMLSpace { last = byte }
        place += 1
      }
      left -= place - start + attributes * attributes / 8
      guard left > 0 else { throw .damagedWorkbook("it has tags that are too long") }
    }
  }
}
