internal import CLibXML2

/// Takes the parts of a document as `XMLStream` meets them.
protocol XMLListener: AnyObject {
  func start(_ element: XMLStream.Element) throws(DocumentFault)
  func end(_ name: XMLStream.Name, text: [UInt8]) throws(DocumentFault)
  /// The text before a start tag.
  func add(_ text: [UInt8])
}

extension XMLListener {
  func end(_ name: XMLStream.Name, text: [UInt8]) throws(DocumentFault) {}
  func add(_ text: [UInt8]) {}
}

/// Owns one libxml2 parser that is fed in pieces, for documents too large for a tree.
///
/// It loads nothing and refuses a document type, so there is no entity to resolve.
final class XMLStream {
  /// A local name, valid while the listener is called.
  struct Name {
    fileprivate let letters: UnsafePointer<xmlChar>

    static func ~= (pattern: StaticString, name: Name) -> Bool {
      var place = 0
      while place < pattern.utf8CodeUnitCount {
        guard name.letters[place] == pattern.utf8Start[place] else { return false }
        place += 1
      }
      return name.letters[place] == 0
    }
  }

  /// A start tag, valid while the listener is called.
  struct Element {
    let name: Name
    /// Five pointers for each: local name, prefix, namespace, and both ends of the value.
    fileprivate let attributes: UnsafeBufferPointer<UnsafePointer<xmlChar>?>

    subscript(attribute: StaticString) -> String? {
      for first in stride(from: 0, to: attributes.count, by: 5) {
        guard let name = attributes[first], attribute ~= Name(letters: name),
          let start = attributes[first + 3], let end = attributes[first + 4]
        else { continue }
        let bytes = UnsafeBufferPointer(start: start, count: end - start)
        let value = String(decoding: bytes, as: UTF8.self)
        // libxml2 leaves this one reference for the builder of a tree.
        return bytes.contains(UInt8(ascii: "&")) ? value.replacing("&#38;", with: "&") : value
      }
      return nil
    }

    func isSet(_ attribute: StaticString) -> Bool { ["1", "true"].contains(self[attribute]) }
  }

  /// libxml2 compares each attribute of a tag with each other one, so a tag must end soon.
  private static let pieceBytes: Int = 1 << 15
  private static let silentPiecesMax: Int = 3
  private static let attributesMax: Int32 = 100
  private static let depthMax: Int = 64

  private let listener: any XMLListener
  private let part: String
  private var parser: xmlParserCtxtPtr?
  private var fault: DocumentFault?
  /// The text since the last tag.
  private var text: [UInt8] = []
  private var depth: Int = 0
  private var silentPieces: Int = 0

  /// - Parameter part: The document's name, for faults.
  static func read(
    _ next: ByteSource.Next, named part: String, into listener: any XMLListener
  ) throws(DocumentFault) {
    let stream = XMLStream(listener, part)
    while true {
      let piece = try next()
      guard !piece.isEmpty else { return try stream.feed([]) }
      for start in stride(from: 0, to: piece.count, by: pieceBytes) {
        try stream.feed(piece[start...].prefix(pieceBytes))
      }
    }
  }

  private init(_ listener: any XMLListener, _ part: String) {
    self.listener = listener
    self.part = part
    _ = XMLReader.library
    var handler = xmlSAXHandler()
    handler.initialized = XML_SAX2_MAGIC
    handler.startElementNs = { stream, name, _, _, namespaces, _, count, _, attributes in
      guard let stream, let name else { return }
      let all = UnsafeBufferPointer(start: attributes, count: Int(count) * 5)
      XMLStream.from(stream).start(
        Element(name: Name(letters: name), attributes: all), count: count + namespaces)
    }
    handler.endElementNs = { stream, name, _, _ in
      if let stream, let name { XMLStream.from(stream).end(Name(letters: name)) }
    }
    handler.characters = { stream, bytes, count in
      guard let stream else { return }
      XMLStream.from(stream).add(UnsafeBufferPointer(start: bytes, count: Int(count)))
    }
    handler.ignorableWhitespace = handler.characters
    handler.cdataBlock = handler.characters
    handler.internalSubset = { stream, _, _, _ in
      if let stream { XMLStream.from(stream).stop(.doctypeRefused(offset: 0)) }
    }
    handler.serror = { stream, error in
      guard let stream, let error, error.pointee.level.rawValue >= XML_ERR_ERROR.rawValue else {
        return
      }
      XMLStream.from(stream).stopAsMalformed()
    }
    parser = xmlCreatePushParserCtxt(
      &handler, Unmanaged.passUnretained(self).toOpaque(), nil, 0, nil)
    xmlCtxtUseOptions(parser, Int32(XML_PARSE_NONET.rawValue | XML_PARSE_IGNORE_ENC.rawValue))
  }

  deinit {
    xmlFreeParserCtxt(parser)
  }

  private static func from(_ pointer: UnsafeMutableRawPointer) -> XMLStream {
    Unmanaged<XMLStream>.fromOpaque(pointer).takeUnretainedValue()
  }

  /// - Parameter piece: Empty at the end.
  private func feed(_ piece: ArraySlice<UInt8>) throws(DocumentFault) {
    silentPieces += 1
    if silentPieces > Self.silentPiecesMax {
      stop(.damagedWorkbook("\(part) has a tag that does not end"))
    }
    let code = piece.withUnsafeBytes { bytes in
      let start = bytes.baseAddress?.assumingMemoryBound(to: CChar.self)
      return xmlParseChunk(parser, start, Int32(bytes.count), bytes.isEmpty ? 1 : 0)
    }
    if code != 0 { stopAsMalformed() }
    if let fault { throw fault }
  }

  private func start(_ element: Element, count: Int32) {
    depth += 1
    guard depth <= Self.depthMax, count <= Self.attributesMax else {
      return stop(.damagedWorkbook("\(part) has too many levels or attributes"))
    }
    if !text.isEmpty { listener.add(text) }
    do { try listener.start(element) } catch { stop(error) }
    silentPieces = 0
    text.removeAll(keepingCapacity: true)
  }

  private func end(_ name: Name) {
    depth -= 1
    do { try listener.end(name, text: text) } catch { stop(error) }
    silentPieces = 0
    text.removeAll(keepingCapacity: true)
  }

  private func add(_ bytes: UnsafeBufferPointer<UInt8>) {
    silentPieces = 0
    text += bytes
    if text.count > LineReader.lineBytesMax {
      stop(.valueTooLong(place: part, bytes: text.count, limit: LineReader.lineBytesMax))
    }
  }

  private func stopAsMalformed() { stop(.damagedWorkbook("\(part) is not well-formed XML")) }

  /// Stopping frees the parser's input, to which names and attributes point: nothing reads them
  /// afterwards.
  private func stop(_ reason: DocumentFault) {
    guard fault == nil else { return }
    fault = reason
    xmlStopParser(parser)
  }
}
