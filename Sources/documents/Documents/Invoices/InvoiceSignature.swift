internal import FoundationEssentials

/// A signature of the issuer or the supervisor in an e-invoice file.
///
/// The standard's text, which says what exactly is signed, is not public. What is offered for a
/// check is the element `EInvoiceData` with its bytes as they stand in the file; who checks them
/// must ask `InvoiceParser.reads(_:in:)` whether that is what was read.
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
}

extension InvoiceParser {
  /// Whether an element of an invoice's file says by itself all that was read. Another one of that
  /// name, as in a comment, may be signed well and say something else.
  public func reads(_ invoice: Invoice, in element: [UInt8]) -> Bool {
    let head = "<?xml version=\"1.0\" encoding=\"\(invoice.writing.encodingName)\"?>"
    return (try? parse(Array(head.utf8) + element))?.isSame(as: invoice) ?? false
  }
}

extension [UInt8] {
  /// Most bytes of a name's prefix with its colon.
  private static let prefixMax = 64

  /// The bytes of the first tag of a name, with or without prefix and in any case. In UTF-8 and
  /// GB18030, `<` is never a part of another character.
  fileprivate func tag(_ name: String, isEnd: Bool) -> Range<Int>? {
    let name = Array(name.lowercased().utf8)
    var place = startIndex
    while let start = self[place...].firstIndex(of: UInt8(ascii: "<")) {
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
