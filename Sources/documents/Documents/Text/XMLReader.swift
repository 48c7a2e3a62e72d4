internal import CLibXML2

/// Owns one libxml2 reader over bytes in memory.
///
/// The reader loads nothing, resolves no entity, includes no file and prints nothing. Each reader
/// is used by one thread; several may work at once.
struct XMLReader: ~Copyable {
  /// libxml2 keeps one copy of each name for as long as the reader lives, so that its address tells
  /// the name and each name is read once.
  private typealias Names = [UnsafePointer<xmlChar>: Document.Name]

  /// libxml2 takes longer for each further name or namespace that it keeps.
  private static let namesMax: Int = 20_000

  private let reader: xmlTextReaderPtr
  private let errors: ErrorLog
  private let bytesCount: Int
  private let lastByte: UInt8?
  private var elementNames = Names(minimumCapacity: Document.usualNames)
  private var attributeNames: Names = [:]
  private var namespaces: Set<String> = []
  /// The namespace of the element before, which was found harmless.
  private var lastNamespace: UnsafePointer<xmlChar>?

  /// Reads valid UTF-8 into a tree.
  static func read(
    _ text: [UInt8], limits: DocumentLimits, into builder: inout DocumentBuilder
  ) throws(DocumentFault) {
    try TagScan.check(text, attributesMax: limits.attributes)
    let text = withoutDeclaration(text)
    try text.withUnsafeBufferPointer { text throws(DocumentFault) in
      var reader = try XMLReader(text)
      while try reader.readNext(into: &builder) {}
    }
  }

  /// The text with spaces for its `<?xml … ?>`: the encoding is known, and banks write declarations
  /// that are not well-formed.
  static func withoutDeclaration(_ text: [UInt8]) -> [UInt8] {
    guard let start = text.firstIndex(where: { !$0.isXMLSpace }),
      text[start...].starts(with: "<?xml".utf8), text.dropFirst(start + 5).first != 0x2D,
      let end = text.offset(of: "?>")
    else { return text }
    var text = text
    for index in start..<(end + 2) { text[index] = UInt8(ascii: " ") }
    return text
  }

  /// Starts at the first byte of valid UTF-8 without a declaration. The bytes must outlive the
  /// reader.
  private init(_ bytes: UnsafeBufferPointer<UInt8>) throws(DocumentFault) {
    _ = Self.library
    let options =
      XML_PARSE_NONET.rawValue | XML_PARSE_NOERROR.rawValue | XML_PARSE_NOWARNING.rawValue
      | XML_PARSE_NOCDATA.rawValue | XML_PARSE_IGNORE_ENC.rawValue | XML_PARSE_HUGE.rawValue
    let opened = bytes.withMemoryRebound(to: CChar.self) { bytes in
      xmlReaderForMemory(
        bytes.baseAddress, Int32(clamping: bytes.count), nil, "UTF-8", Int32(options))
    }
    guard let opened else { throw Self.unreadable }
    reader = opened
    errors = ErrorLog()
    bytesCount = bytes.count
    lastByte = bytes.last { !$0.isXMLSpace }
    xmlTextReaderSetStructuredErrorHandler(
      reader,
      { log, error in
        guard let log, let error else { return }
        Unmanaged<ErrorLog>.fromOpaque(log).takeUnretainedValue().record(error.pointee)
      }, Unmanaged.passUnretained(errors).toOpaque())
  }

  deinit {
    xmlFreeTextReader(reader)
  }

  /// Adds the next part of the text to the tree.
  /// - Returns: `false` at the end of a well-formed document.
  private mutating func readNext(into builder: inout DocumentBuilder) throws(DocumentFault) -> Bool
  {
    let result = xmlTextReaderRead(reader)
    if let error = errors.first { throw fault(of: error) }
    guard result != 0 else { return false }
    guard result == 1 else { throw Self.unreadable }
    switch xmlReaderTypes(UInt32(bitPattern: xmlTextReaderNodeType(reader))) {
    case XML_READER_TYPE_ELEMENT:
      try readElement(into: &builder)
    case XML_READER_TYPE_END_ELEMENT:
      builder.end()
    case XML_READER_TYPE_TEXT, XML_READER_TYPE_CDATA:
      builder.text(Self.text(xmlTextReaderConstValue(reader)))
    case XML_READER_TYPE_WHITESPACE, XML_READER_TYPE_SIGNIFICANT_WHITESPACE,
      XML_READER_TYPE_COMMENT:
      break
    case XML_READER_TYPE_PROCESSING_INSTRUCTION:
      let target = Self.text(xmlTextReaderConstName(reader))
      throw .externalReferenceRefused(what: "the processing instruction “\(target)”")
    case XML_READER_TYPE_ENTITY_REFERENCE:
      throw .entityRefused(name: Self.text(xmlTextReaderConstName(reader)))
    case XML_READER_TYPE_DOCUMENT_TYPE:
      throw .doctypeRefused(offset: 0)
    default:
      throw .malformed("XML", line: 1, column: 1, reason: "it has a node of an unexpected kind")
    }
    return true
  }

  private static let unreadable = DocumentFault.malformed(
    "XML", line: 1, column: 1, reason: "it cannot be read")

  /// Adds an element with its attributes.
  private mutating func readElement(into builder: inout DocumentBuilder) throws(DocumentFault) {
    guard let name = xmlTextReaderConstLocalName(reader) else { throw Self.unreadable }
    try checkNamespace(of: name)
    try builder.start(
      Self.name(name, in: &elementNames) { text throws(DocumentFault) in try builder.name(text) })
    let isEmpty = xmlTextReaderIsEmptyElement(reader) == 1
    while xmlTextReaderMoveToNextAttribute(reader) == 1 {
      guard let name = xmlTextReaderConstName(reader) else { throw Self.unreadable }
      try builder.attribute(
        Self.name(name, in: &attributeNames) { text throws(DocumentFault) in
          try builder.name("@" + text)
        }, Self.text(xmlTextReaderConstValue(reader)))
      if xmlTextReaderIsNamespaceDecl(reader) == 1 {
        namespaces.insert(Self.text(xmlTextReaderConstValue(reader)))
      }
    }
    guard elementNames.count + attributeNames.count + namespaces.count <= Self.namesMax else {
      throw .tooManyNames(limit: Self.namesMax)
    }
    if isEmpty { builder.end() }
  }

  private static func name(
    _ address: UnsafePointer<xmlChar>, in names: inout Names,
    make: (String) throws(DocumentFault) -> Document.Name
  ) throws(DocumentFault) -> Document.Name {
    if let known = names[address] { return known }
    let name = try make(String(cString: address))
    names[address] = name
    return name
  }

  private mutating func checkNamespace(
    of name: UnsafePointer<xmlChar>
  ) throws(DocumentFault) {
    guard let namespace = xmlTextReaderConstNamespaceUri(reader), namespace != lastNamespace else {
      return
    }
    guard !String(cString: namespace).hasSuffix("/XInclude") else {
      throw .externalReferenceRefused(what: "the inclusion element “\(String(cString: name))”")
    }
    lastNamespace = namespace
  }

  private static func text(_ pointer: UnsafePointer<xmlChar>?) -> String {
    pointer.map { String(cString: $0) } ?? ""
  }

  /// A document ends with `>`; one that does not was cut, wherever libxml2 noticed.
  private func fault(of error: ErrorLog.Entry) -> DocumentFault {
    if case .unknownEntity(let name) = error.kind { return .entityRefused(name: name) }
    let isCut = error.kind == .end || lastByte != UInt8(ascii: ">")
    return isCut && !error.isAfterRoot
      ? .truncated(bytes: bytesCount)
      : .malformed("XML", line: error.line, column: error.column, reason: error.reason)
  }

  /// libxml2 must be set up once, before threads use it; a static constant is set up once.
  static let library: Void = xmlInitParser()
}
