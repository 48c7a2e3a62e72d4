/// One document of an archive as a file of any size. Each of its checksums is computed once.
package final class CaseFile {
  /// `nil` for a file of an archive that has no list of documents.
  package let name: String?
  package let size: Int
  package let source: ByteSource
  private let digest: FileFolder.Digest
  private var checksums: [String: String?] = [:]

  package init(name: String?, size: Int, source: ByteSource, digest: @escaping FileFolder.Digest) {
    self.name = name
    self.size = size
    self.source = source
    self.digest = digest
  }

  package convenience init(name: String?, _ bytes: [UInt8], digest: @escaping FileFolder.Digest) {
    self.init(name: name, size: bytes.count, source: ByteSource(bytes), digest: digest)
  }

  /// Hexadecimal digits; `nil` for an algorithm that is not known.
  package func checksum(_ algorithm: String) throws(DocumentFault) -> String? {
    if let known = checksums[algorithm] { return known }
    let digits = try digest(algorithm, source)
    checksums.updateValue(digits, forKey: algorithm)
    return digits
  }

  /// Whether the file has a digest; `nil` if its algorithm is not known.
  package func has(_ stated: FileDigest) throws(DocumentFault) -> Bool? {
    var verdict: Bool?
    for algorithm in stated.possibleAlgorithms {
      guard let digits = try checksum(algorithm) else { continue }
      if digits == stated.digits { return true }
      verdict = false
    }
    return verdict
  }

  /// Refuses a file that has another size or checksum than its entry states.
  /// - Returns: Whether a checksum was compared.
  @discardableResult
  package func check(against stated: ArchivedDocument) throws(DocumentFault) -> Bool {
    let place = name ?? stated.label
    if let statedSize = stated.size, statedSize != size {
      throw .contradictory("计算机文件大小", ("the entry", "\(statedSize)"), (place, "\(size)"))
    }
    guard let statedDigest = stated.digest, let isSame = try has(statedDigest) else { return false }
    guard isSame else {
      let own = try checksum(statedDigest.possibleAlgorithms[0]) ?? ""
      throw .contradictory("校验码", ("the entry", statedDigest.digits), (place, own))
    }
    return true
  }
}

extension FileDigest {
  private static let usualAlgorithms: [Int: [String]] = [
    32: ["MD5"], 40: ["SHA1"], 56: ["SHA224"], 64: ["SHA256", "SM3"], 96: ["SHA384"],
    128: ["SHA512"],
  ]

  /// The named one, or those whose digests have this length.
  package var possibleAlgorithms: [String] {
    algorithm.map { [$0] } ?? Self.usualAlgorithms[digits.utf8.count] ?? []
  }
}

extension ArchivedDocument {
  /// Its name in a message.
  package var label: String { name ?? title ?? "文档" }
}
