internal import Foundation
package import Storage

// Stores page a listing by a token (version 2 of ListObjects) or by a marker (version 1).

extension Bucket {
  /// A page has 1,000 objects.
  private static let pagesMax: Int = 1_000

  package func sizes(under prefix: String) throws(StorageFault) -> [String: UInt64] {
    try sizes(asking: ["prefix": prefix])
  }

  /// Lists two small objects in pages of one, so that a store which cannot page is refused at once
  /// and not at its thousandth object.
  /// - Parameter prefix: Nothing else has a name that begins so.
  package func checkPaging(under prefix: String) throws(StorageFault) {
    let names = ["1", "2"]
    defer { for name in names { try? delete(prefix + name) } }
    for name in names { try put(prefix + name, [0]) }
    let found = try sizes(asking: ["prefix": prefix, "max-keys": "1"])
    guard names.allSatisfy({ found[$0] != nil }) else { throw cannotPage(prefix) }
  }

  private func sizes(asking query: [String: String]) throws(StorageFault) -> [String: UInt64] {
    let prefix = query["prefix"] ?? ""
    func ask(_ more: [String: String]) throws(StorageFault) -> BucketAnswer {
      try send(request("GET", "", query: query.merging(more) { $1 }))
    }
    var answer = try ask(["list-type": "2"])
    // Most stores of version 1 ignore the parameter, and some refuse it.
    if [400, 501].contains(answer.status) { answer = try ask([:]) }
    var (sizes, asked) = ([String: UInt64](), Set<[String: String]>())
    for _ in 0..<Self.pagesMax {
      let page = try answer.expect(200).xml
      let entries = page.all("Contents")
      for entry in entries {
        guard let name = entry["Key"], name.hasPrefix(prefix),
          let size = entry["Size"].flatMap({ UInt64($0) }), size < 1 << 43
        else { throw answer.unusable }
        sizes[String(name.dropFirst(prefix.count))] = size
      }
      guard let isCut = page["IsTruncated"].flatMap({ Bool($0) }) else { throw answer.unusable }
      guard isCut else { return sizes }
      let next =
        page.text("NextContinuationToken").map { ["list-type": "2", "continuation-token": $0] }
        ?? (page.text("NextMarker") ?? entries.last?.text("Key")).map { ["marker": $0] }
      guard let next, asked.insert(next).inserted else { throw cannotPage(prefix) }
      answer = try ask(next)
    }
    throw .cannotOpen(path: location(of: prefix), reason: "it has more than a million objects")
  }

  private func cannotPage(_ prefix: String) -> StorageFault {
    .cannotOpen(
      path: location(of: prefix),
      reason: "the store does not give the next page of a listing: tell its administrator, or use "
        + "another store")
  }
}

extension BucketAnswer.Element {
  /// An inner element's text without its escapes; `nil` if it is empty.
  fileprivate func text(_ name: String) -> String? {
    let escapes = [("lt", "<"), ("gt", ">"), ("quot", "\""), ("apos", "'"), ("amp", "&")]
    guard let text = self[name], !text.isEmpty else { return nil }
    return escapes.reduce(text) { $0.replacing("&\($1.0);", with: $1.1) }
  }
}
