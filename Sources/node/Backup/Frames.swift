internal import Cryptography
internal import LedgerModel
internal import NodeCore

/// One piece of a backup's file, encrypted by itself (K2).
struct Frame {
  enum Kind: UInt8 {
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
  }

  /// The largest block, with its kind and the cipher's tag.
  static let sealedBytesMax = CatchUpCheck.responseBytesMax + 17

  let kind: Kind
  let payload: [UInt8]
}

/// Encrypts the frames of one file. A frame opens only at its place, in its file, for its chain.
private struct FrameCipher {
  let suite: any CryptoSuite
  let key: SecretBytes
  /// The file's bytes before its first frame.
  let head: [UInt8]
  var count: UInt64 = 0

  /// The head without the wrapped key.
  static func title(_ genesis: Genesis, number: Int) -> [UInt8] {
    Array("YLBACKUP".utf8) + genesis.chainID.bytes + UInt64(number).bigEndianBytes
  }

  mutating func nextNonce() -> [UInt8] {
    defer { count += 1 }
    return [UInt8](repeating: 0, count: suite.nonceByteCount - 8) + count.bigEndianBytes
  }
}

/// Writes one file of a backup, under a key of its own.
struct FrameWriter {
  /// Bytes of the file so far.
  private(set) var byteCount: UInt64
  private let sink: FileSink
  private var cipher: FrameCipher

  /// Replaces what an interrupted run left under this number.
  init(_ files: any BackupFiles, number: Int, of genesis: Genesis, to recipient: PublicKey) throws {
    let suite = genesis.suite
    let key = SecretBytes(randomByteCount: suite.symmetricKeyByteCount)
    let head = FrameCipher.title(genesis, number: number) + (try suite.wrap(key, to: recipient))
    sink = try files.sink(BackupFolder.name(ofFile: number))
    try sink.append(head)
    byteCount = UInt64(head.count)
    cipher = FrameCipher(suite: suite, key: key, head: head)
  }

  mutating func write(_ kind: Frame.Kind, _ payload: [UInt8]) throws {
    let (plain, nonce, head) = ([kind.rawValue] + payload, cipher.nextNonce(), cipher.head)
    let sealed = try cipher.suite.seal(
      plain.span, key: cipher.key, nonce: nonce, authenticating: head.span)
    try sink.append(UInt32(sealed.count).bigEndianBytes + sealed)
    byteCount += 4 + UInt64(sealed.count)
  }

  /// Ends the file, and returns once it survives a power loss.
  mutating func finish() throws {
    try write(.end, [])
    try sink.finish()
  }
}

/// Reads one file of a backup, and accepts no byte that was not written.
struct FrameReader {
  let file: String
  private let source: (Int) throws -> [UInt8]
  private var cipher: FrameCipher

  /// Bytes that were read so far.
  private(set) var byteCount: UInt64

  init(_ files: any BackupFiles, number: Int, of genesis: Genesis, with key: PrivateKey) throws {
    let name = BackupFolder.name(ofFile: number)
    file = files.location(of: name)
    source = try files.source(name)
    let suite = genesis.suite
    let title = FrameCipher.title(genesis, number: number)
    let wrappedCount = suite.symmetricKeyByteCount + suite.wrapOverheadByteCount
    let head = try Self.read(title.count + wrappedCount, from: source, file)
    byteCount = UInt64(head.count)
    guard head.starts(with: title) else {
      throw BackupFault.damaged(
        file: file, reason: "it is not file \(number) of a backup of this chain")
    }
    do throws(CryptographyFault) {
      let secret = try suite.unwrap(Array(head.suffix(wrappedCount)), with: key)
      cipher = FrameCipher(suite: suite, key: secret, head: head)
    } catch {
      throw BackupFault.damaged(file: file, reason: "\(error)")
    }
  }

  /// The next frame; `nil` at the end of the file.
  mutating func next() throws -> Frame? {
    let (start, nonce, head) = (byteCount, cipher.nextNonce(), cipher.head)
    let count = Int(UInt32(bigEndian: try Self.read(4, from: source, file)) ?? 0)
    let sealed = count <= Frame.sealedBytesMax ? try Self.read(count, from: source, file) : []
    byteCount += 4 + UInt64(sealed.count)
    let plain = try? cipher.suite.open(
      sealed.span, key: cipher.key, nonce: nonce, authenticating: head.span
    ).copyBytes()
    guard let plain, let kind = plain.first.flatMap(Frame.Kind.init(rawValue:)) else {
      throw BackupFault.damaged(file: file, reason: "the frame at byte \(start) was altered")
    }
    guard kind == .end else { return Frame(kind: kind, payload: Array(plain.dropFirst())) }
    guard plain.count == 1, try source(1).isEmpty else {
      throw BackupFault.damaged(file: file, reason: "it has bytes after its end")
    }
    return nil
  }

  private static func read(
    _ count: Int, from source: (Int) throws -> [UInt8], _ file: String
  ) throws -> [UInt8] {
    let bytes = try source(count)
    guard bytes.count == count else {
      throw BackupFault.damaged(file: file, reason: "it ends too early")
    }
    return bytes
  }
}
