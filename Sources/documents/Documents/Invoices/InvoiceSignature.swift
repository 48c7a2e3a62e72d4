internal import FoundationEssentials

/// A signature of the issuer or the supervisor in an e-invoice file.
///
/// The elements that may be signed are offered with their bytes as they stand in the file; who
/// checks them must ask `InvoiceParser.reads(_:in:)` whether that is what was read.
public struct InvoiceSignature: Sendable, Hashable {
  /// The signature itself: a message of CMS (PKCS #7), or a bare one.
  public let bytes: [UInt8]
  /// Of the signer's certificate, as the file gives it.
  public let serialNumber: String?
  private let file: [UInt8]

  /// The signatures of a file; those without a value are none.
  static func find(in document: Document, of file: [UInt8]) -> [InvoiceSignature] {
    guard let key = document.key("SignatureValue") else { return [] }
    var signatures: [InvoiceSignature] = []
    for node in document.nodes(of: key) {
      let text = document.text(of: node)
      guard !text.isEmpty, signatures.count < most else { continue }
      let bytes = Data(base64Encoded: text, options: .ignoreUnknownCharacters).map { Array($0) }
      let inside = document.nodes[node].parent.map { $0..<document.end(of: $0) } ?? 0..<0
      let serial = document.key("SerialNumber").flatMap { serial in
        inside.first { document.nodes[$0].key == serial }
      }
      signatures.append(
        InvoiceSignature(
          bytes: bytes ?? [], serialNumber: serial.map(document.text), file: file))
    }
    return signatures
  }

  /// Most signatures that are looked at: issuer and supervisor have one each.
  private static let most = 4

  /// What may be signed: `EInvoiceData` with its tags, and without. Each call looks for it anew.
  public func contents() -> [[UInt8]] {
    guard let start = file.tag("EInvoiceData", isEnd: false),
      let end = file.tag("EInvoiceData", isEnd: true), start.upperBound <= end.lowerBound
    else { return [] }
    return [
      Array(file[start.lowerBound..<end.upperBound]),
      Array(file[start.upperBound..<end.lowerBound]),
    ]
  }

  /// The bytes that an issuer signs by the Ministry's rule: `Header` and `EInvoiceData` with their
  /// tags. They are given with the white space between them, and without.
  /// - Returns: None if the invoice has any other element than these and its signatures.
  package func prescribedContents() -> [[UInt8]] {
    guard let root = file.tag("EInvoice", isEnd: false),
      let header = file.element("Header", rightAfter: root.upperBound),
      let data = file.element("EInvoiceData", rightAfter: header.upperBound),
      let signatures = file.element("EInvoiceSignature", rightAfter: data.upperBound),
      let rootEnd = file.tag("EInvoice", isEnd: true, from: signatures.upperBound),
      file[signatures.upperBound..<rootEnd.lowerBound].allSatisfy(\.isXMLSpace)
    else { return [] }
    let whole = Array(file[header.lowerBound..<data.upperBound])
    let joined = Array(file[header] + file[data])
    return joined == whole ? [whole] : [whole, joined]
  }
}

extension InvoiceParser {
  /// Whether an element of an invoice's file says by itself all that was read. Another one of that
  /// name may be signed well and say something else.
  public func reads(_ invoice: Invoice, in element: [UInt8]) -> Bool {
    let head = "<?xml version=\"1.0\" encoding=\"\(invoice.writing.encodingName)\"?>"
    return (try? parse(Array(head.utf8) + element))?.isSame(as: invoice) ?? false
  }
}

extension [UInt8] {
  /// Most bytes of a name's prefix with its colon.
  private static let prefixMax = 64

  /// The parts of a document whose text is no markup, by their beginnings and ends.
  private static let verbatim: [(start: [UInt8], end: [UInt8])] = [
    ("<!--", "-->"), ("<![CDATA[", "]]>"), ("<?", "?>"),
  ].map { (Array($0.utf8), Array($1.utf8)) }

  /// The bytes of an element with its tags, if only white space stands before it.
  fileprivate func element(_ name: String, rightAfter place: Int) -> Range<Int>? {
    guard let start = tag(name, isEnd: false, from: place),
      self[place..<start.lowerBound].allSatisfy(\.isXMLSpace),
      let end = tag(name, isEnd: true, from: start.upperBound)
    else { return nil }
    return start.lowerBound..<end.upperBound
  }

  /// The bytes of the first tag of a name, with or without prefix and in any case. In UTF-8 and
  /// GB18030, `<` is never a part of another character.
  fileprivate func tag(_ name: String, isEnd: Bool, from first: Int = 0) -> Range<Int>? {
    let name = Array(name.lowercased().utf8)
    var place = first
    while let start = self[place...].firstIndex(of: UInt8(ascii: "<")) {
      if let part = Self.verbatim.first(where: { self[start...].starts(with: $0.start) }) {
        place = self[(start + part.start.count)...].firstRange(of: part.end)?.upperBound ?? count
        continue
      }
      place = start + 1
      let body = self[place...].dropFirst(
        isEnd && self[place...].first == UInt8(ascii: "/") ? 1 : 0)
      guard isEnd == (body.startIndex > place) else { continue }
      let written = body.prefix(name.count + Self.prefixMax).prefix {
        !$0.isXMLSpace && $0 != UInt8(ascii: ">") && $0 != UInt8(ascii: "/")
      }
      let local = written.split(separator: UInt8(ascii: ":")).last ?? []
      guard local.elementsEqual(name, by: { ($0 | 0x20) == $1 }),
        let close = self[body.startIndex...].firstIndex(of: UInt8(ascii: ">"))
      else { continue }
      return start..<(close + 1)
    }
    return nil
  }
}
