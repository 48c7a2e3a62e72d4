package import Cryptography
internal import LedgerModel

/// One piece of a backup's file, encrypted by itself (K2).
package struct Frame {
  package enum Kind: UInt8 {
    /// A `CatchUpResponse` with one block.
    case block = 1
    /// A `SnapshotHead`.
    case state
    /// A `SnapshotPart`.
    case statePart
    /// Nothing follows in this file.
    case end
    /// An entry of a successor's first state.
    case firstState
    /// A file of a desk's home.
    case deskFile
    /// Rows of a desk's state.
    case deskRows
  }

  /// The largest block, with its kind and the cipher's tag.
  static let sealedBytesMax = Limits.transactionBytes + 1_024 * 1_024 + 17

  package let kind: Kind
  package let payload: [UInt8]
}

/// One numbered file of a chain's backup.
package struct FrameFile {
  package let name: String
  let chain: Digest
  let number: Int

  /// - Parameter ending: Of its name, which says what the backup is of.
  package init(number: Int, ending: String, chain: Digest) {
    name = Self.name(number: number, ending: ending)
    (self.chain, self.number) = (chain, number)
  }

  package static func name(number: Int, ending: String) -> String {
    let digits = "\(number)"
    return String(repeating: "0", count: max(0, 8 - digits.count)) + digits + ".\(ending)"
  }

  /// The head without the wrapped key.
  fileprivate var title: [UInt8] {
    Array("YLBACKUP".utf8) + chain.bytes + UInt64(number).bigEndianBytes
  }
}

/// Encrypts the frames of one file. A frame opens only at its place, in its file, for its chain.
private struct FrameCipher {
  let suite: any CryptoSuite
  let key: SecretBytes
  /// The file's bytes before its first frame.
  let head: [UInt8]
  var count: UInt64 = 0

  mutating func nextNonce() -> [UInt8] {
    defer { count += 1 }
    return [UInt8](repeating: 0, count: suite.nonceByteCount - 8) + count.bigEndianBytes
  }
}

/// Writes one file of a backup, under a key of its own.
package struct FrameWriter {
  /// Bytes of the file so far.
  package private(set) var byteCount: UInt64
  private let sink: FileSink
  private var cipher: FrameCipher

  /// Replaces what an interrupted run left under this number.
  package init(_ files: any BackupFiles, _ file: FrameFile, to recipient: PublicKey) throws {
    let suite = recipient.suite.suite
    let key = SecretBytes(randomByteCount: suite.symmetricKeyByteCount)
    let head = file.title + (try suite.wrap(key, to: recipient))
    sink = try files.sink(file.name)
    try sink.append(head)
    byteCount = UInt64(head.count)
    cipher = FrameCipher(suite: suite, key: key, head: head)
  }

  package mutating func write(_ kind: Frame.Kind, _ payload: [UInt8]) throws {
    let (plain, nonce, head) = ([kind.rawValue] + payload, cipher.nextNonce(), cipher.head)
    let sealed = try cipher.suite.seal(
      plain.span, key: cipher.key, nonce: nonce, authenticating: head.span)
    try sink.append(UInt32(sealed.count).bigEndianBytes + sealed)
    byteCount += 4 + UInt64(sealed.count)
  }

  /// Ends the file, and returns once it survives a power loss.
  package mutating func finish() throws {
    try write(.end, [])
    try sink.finish()
  }
}

/// Reads one file of a backup, and accepts no byte that was not written.
package struct FrameReader {
  package let file: String
  private let source: (Int) throws -> [UInt8]
  private var cipher: FrameCipher

  /// Bytes that were read so far.
  package private(set) var byteCount: UInt64

  package init(_ files: any BackupFiles, _ named: FrameFile, with key: PrivateKey) throws {
    let (name, number) = (named.name, named.number)
    file = files.location(of: name)
    source = try files.source(name)
    let (suite, title) = (key.publicKey.suite.suite, named.title)
    let wrappedCount = suite.symmetricKeyByteCount + suite.wrapOverheadByteCount
    let head = try Self.read(title.count + wrappedCount, from: source, file)
    byteCount = UInt64(head.count)
    guard head.starts(with: title) else {
      throw BackupStoreFault.damaged(
        file: file, reason: "it is not file \(number) of a backup of this chain")
    }
    do throws(CryptographyFault) {
      let secret = try suite.unwrap(Array(head.suffix(wrappedCount)), with: key)
      cipher = FrameCipher(suite: suite, key: secret, head: head)
    } catch {
      if error.isOfDevice { throw error }
      throw BackupStoreFault.damaged(file: file, reason: "\(error)")
    }
  }

  /// The next frame; `nil` at the end of the file.
  package mutating func next() throws -> Frame? {
    let (start, nonce, head) = (byteCount, cipher.nextNonce(), cipher.head)
    let count = Int(UInt32(bigEndian: try Self.read(4, from: source, file)) ?? 0)
    let sealed = count <= Frame.sealedBytesMax ? try Self.read(count, from: source, file) : []
    byteCount += 4 + UInt64(sealed.count)
    let plain = try? cipher.suite.open(
      sealed.span, key: cipher.key, nonce: nonce, authenticating: head.span
    ).copyBytes()
    guard let plain, let kind = plain.first.flatMap(Frame.Kind.init(rawValue:)) else {
      throw BackupStoreFault.damaged(file: file, reason: "the frame at byte \(start) was altered")
    }
    guard kind == .end else { return Frame(kind: kind, payload: Array(plain.dropFirst())) }
    guard plain.count == 1, try source(1).isEmpty else {
      throw BackupStoreFault.damaged(file: file, reason: "it has bytes after its end")
    }
    return nil
  }

  private static func read(
    _ count: Int, from source: (Int) throws -> [UInt8], _ file: String
  ) throws -> [UInt8] {
    let bytes = try source(count)
    guard bytes.count == count else {
      throw BackupStoreFault.damaged(file: file, reason: "it ends too early")
    }
    return bytes
  }
}
