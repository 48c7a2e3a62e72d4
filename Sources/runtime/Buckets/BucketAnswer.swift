internal import Foundation
internal import Storage

/// An object store's answer to one request.
struct BucketAnswer {
  /// The content of an XML element. S3's inner elements have neither attributes nor prefixes, so
  /// a node needs no XML library for them.
  struct Element {
    let content: String

    func all(_ name: String) -> [Element] {
      content.components(separatedBy: "<\(name)>").dropFirst().compactMap { rest in
        rest.range(of: "</\(name)>").map { Element(content: String(rest[..<$0.lowerBound])) }
      }
    }

    subscript(name: String) -> String? { all(name).first?.content }
  }

  private static let noBucket: String = "NoSuchBucket"
  private static let wrongClock: String = "RequestTimeTooSkewed"

  let location: String
  let status: UInt
  /// The header `ETag`.
  let tag: String?
  let body: [UInt8]

  var xml: Element { Element(content: String(decoding: body, as: UTF8.self)) }

  /// The store's name for an error, fit for a log.
  var code: String {
    String((xml["Code"] ?? "").prefix(64).filter { $0.isASCII && ($0.isLetter || $0.isNumber) })
  }

  var unusable: StorageFault {
    .cannotOpen(path: location, reason: "the answer is not that of an S3 store: check url")
  }

  var refusal: StorageFault {
    let said = code.isEmpty ? "\(status)" : "\(status) \(code)"
    return .cannotOpen(
      path: location, reason: "the object store answered \(said): \(wordsForOperators)")
  }

  @discardableResult
  func expect(_ statuses: UInt...) throws(StorageFault) -> BucketAnswer {
    guard statuses.contains(status) else { throw refusal }
    return self
  }

  private var wordsForOperators: String {
    switch (status, code) {
    case (_, Self.noBucket): "create the bucket, or correct url"
    case (_, Self.wrongClock): "set the clock of this machine"
    case (401, _), (403, _): "check accessKey, secretKey and region, and the rights of that key"
    case (300...405, _): "check url and region in the bucket file"
    default: "try again later, and tell the store's administrator"
    }
  }
}
