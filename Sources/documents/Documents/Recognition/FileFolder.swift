/// What lies beside a file that is read, in its folder or ZIP archive: packages and catalogues of
/// archives describe it.
public struct FileFolder {
  /// A file's digest in hexadecimal by an algorithm such as `SHA256`; `nil` if that is not known.
  public typealias Digest =
    @Sendable (_ algorithm: String, ByteSource) throws(DocumentFault) -> String?

  private let list: () -> [String]
  private let open: (String) throws(DocumentFault) -> ByteSource?
  let digest: Digest

  /// - Parameters:
  ///   - paths: All files in the folder and below, named from there.
  ///   - open: The bytes of one of them; `nil` if there is no such file.
  public init(
    paths: @escaping () -> [String],
    open: @escaping (_ path: String) throws(DocumentFault) -> ByteSource?, digest: @escaping Digest
  ) {
    (list, self.open, self.digest) = (paths, open, digest)
  }

  var paths: [String] { list() }

  /// The bytes of a file; `nil` if there is none at the path.
  func read(_ path: String) throws(DocumentFault) -> [UInt8]? {
    try open(DocumentPath(path).text)?.document()
  }

  /// A file of any size; `nil` if there is none at the path.
  func file(_ path: String) throws(DocumentFault) -> CaseFile? {
    guard let source = try open(DocumentPath(path).text) else { return nil }
    var size = 0
    try source.forEachPiece { size += $0.count }
    return CaseFile(name: path, size: size, source: source, digest: digest)
  }
}

extension ByteSource {
  /// All bytes, of a file that is read at once.
  func bytes(most limit: Int) throws(DocumentFault) -> [UInt8] {
    let next = try start()
    var bytes: [UInt8] = []
    while true {
      let piece = try next()
      if piece.isEmpty { return bytes }
      bytes += piece
      guard bytes.count <= limit else { throw .tooLarge(bytes: bytes.count, limit: limit) }
    }
  }
}
