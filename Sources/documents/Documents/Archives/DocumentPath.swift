internal import Foundation

/// The path of a document as catalogues write it: with either slash, and in any case.
package struct DocumentPath: Hashable, Sendable {
  /// Files that a file manager or an office program leaves behind.
  private static let litter: Set<String> = ["thumbs.db", "ehthumbs.db", "desktop.ini"]

  /// The folders, and then the file's own name.
  package let parts: [String]

  package init(_ text: String) {
    parts = text.utf8.split { $0 == UInt8(ascii: "/") || $0 == UInt8(ascii: "\\") }
      .map { String(decoding: $0, as: UTF8.self) }.filter { $0 != "." }
  }

  package init(parts: some Sequence<String>) { self.parts = Array(parts) }

  package var text: String { parts.joined(separator: "/") }

  package var name: String { parts.last ?? "" }

  /// In lower case; empty if the name has none.
  package var ending: String { dot.map { name[$0...].dropFirst().lowercased() } ?? "" }

  /// The file's name without its ending.
  var stem: String { dot.map { String(name[..<$0]) } ?? name }

  /// Equal for paths that people take for the same.
  package var key: String { Self.folded(text) }

  package var isLitter: Bool { Self.litter.contains(name.lowercased()) || name.hasPrefix("~$") }

  /// The keys of the names that can stand for this file: its path with and without the ending, and
  /// each of its folders.
  var keys: [String] {
    let bare = DocumentPath(parts: parts.dropLast() + [stem])
    let folders = parts.indices.dropFirst().map { DocumentPath(parts: parts[..<$0]) }
    return ([self] + (bare == self ? [] : [bare]) + folders).map(\.key)
  }

  /// Sorts as people count, so page 2 comes before page 10.
  package var order: String {
    let digitsMax = 20
    var order: [UInt8] = []
    var digits: [UInt8] = []
    for byte in key.utf8 + [0] {
      if byte.isDigit {
        digits.append(byte)
        continue
      }
      let zeros = digits.isEmpty ? 0 : max(0, digitsMax - digits.count)
      order += repeatElement(UInt8(ascii: "0"), count: zeros) + digits + [byte]
      digits = []
    }
    return String(decoding: order, as: UTF8.self)
  }

  /// Folders often have a point where a 档号 has its middle dot.
  static func folded(_ text: String) -> String {
    guard text.utf8.contains(where: { $0 >= 0x80 }) else { return text.lowercased() }
    return String(text.lowercased().map { "·•・".contains($0) ? "." : $0 })
  }

  private var dot: String.Index? {
    name.utf8.lastIndex(of: UInt8(ascii: ".")).flatMap { $0 == name.startIndex ? nil : $0 }
  }
}
