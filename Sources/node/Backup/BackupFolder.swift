internal import BackupStore
internal import Cryptography
public import Foundation
internal import LedgerModel
internal import NetworkLayout

/// A backup: the final blocks of one chain, in numbered files that never change.
///
///     backup.json  genesis.json  00000001.blocks  00000002.blocks  …
///
/// A file belongs to the backup once `backup.json` counts it. All calls block.
/// - Source: docs/spec/31-backups.md.
public struct BackupFolder: Sendable {
  /// What a backup holds: `backup.json`. Only a check proves it.
  public struct Index: Codable, Hashable, Sendable {
    var format = 1
    /// The chain's id, in hexadecimal digits.
    public let chain: String
    /// The public sealing key that opens the files, in hexadecimal digits.
    public let key: String
    /// The number of files with blocks.
    public var files = 0
    /// Their bytes.
    public var bytes: UInt64 = 0
    /// The height of the first block. If it is above 1, the state before it comes first.
    public var firstHeight: UInt64 = 1
    /// The height of the newest block; 0 while there is none.
    public var height: UInt64 = 0
    /// Its hash, in hexadecimal digits.
    public var block = ""
    /// Its time, in milliseconds since 1970.
    public var timeMs: UInt64 = 0
  }

  /// The folder.
  public let url: URL
  let files: any BackupFiles
  /// The folder's path or URL.
  var location: String { files.location }

  /// How many files a replay reads, whatever the index says; `nil` to follow the index.
  let firstFiles: Int?

  /// Names the folder, which need not exist.
  /// - Parameter firstFiles: Saves what is sound of a damaged backup: a replay reads so many files,
  ///   at least one, and no index.
  public init(_ path: String, firstFiles: Int? = nil) {
    url = URL(filePath: path, directoryHint: .isDirectory)
    files = DiskFiles(url: url)
    self.firstFiles = firstFiles
  }

  /// Names a folder in the bucket of a bucket file, or on this machine if there is no such file.
  public init(_ path: String, bucketFile: String?, firstFiles: Int? = nil) throws(BackupFault) {
    url = URL(filePath: path, directoryHint: .isDirectory)
    self.firstFiles = firstFiles
    files = try BackupFault.catching(in: url) { try backupFiles(at: path, bucketFile: bucketFile) }
  }

  static let indexName: String = "backup.json"
  static let genesisName: String = "genesis.json"

  static func name(ofFile number: Int) -> String {
    FrameFile.name(number: number, ending: "blocks")
  }

  func damage(in name: String, reason: String) -> BackupFault {
    .damaged(file: files.location(of: name), reason: reason)
  }

  /// Reads the index, and refuses a backup of another chain or key, or with a missing file.
  func index(of genesis: Genesis, key: PublicKey) throws -> Index {
    let bytes = try files.read(Self.indexName)
    guard let index = try? JSONDecoder().decode(Index.self, from: Data(bytes)), index.format == 1,
      index.files >= 0, try index.encoded() == bytes
    else {
      throw damage(in: Self.indexName, reason: "it is not written as this program writes it")
    }
    guard index.chain == genesis.chainID.hex else {
      throw BackupFault.refused(
        reason: "\(location) is a backup of chain \(index.chain), not of \(genesis.chainID.hex)")
    }
    guard index.key == key.encoded.hex else {
      throw BackupFault.refused(
        reason: "\(location) is encrypted for another key: use the key file whose sealing key is "
          + "\(index.key)")
    }
    let sizes = try files.sizes()
    // A run that is killed leaves one file beyond the index, and never two.
    guard sizes[Self.name(ofFile: min(index.files, .max - 2) + 2)] == nil else {
      throw damage(in: Self.indexName, reason: "it is older than the other files")
    }
    var found: UInt64 = 0
    for name in (0..<index.files).lazy.map({ Self.name(ofFile: $0 + 1) }) {
      guard let size = sizes[name] else { throw damage(in: name, reason: "the file is missing") }
      found += size
    }
    guard found == index.bytes else {
      throw BackupFault.damaged(
        file: location, reason: "its files have \(found) bytes, and \(index.bytes) were written")
    }
    return index
  }
}

extension BackupFolder.Index {
  init(of genesis: Genesis, key: PublicKey) {
    self.init(chain: genesis.chainID.hex, key: key.encoded.hex)
  }

  func encoded() throws -> [UInt8] {
    let encoder = JSONEncoder()
    encoder.outputFormatting = [.prettyPrinted, .sortedKeys]
    return [UInt8](try encoder.encode(self)) + [0x0a]
  }

  /// Counts a file that ends with this block.
  mutating func add(fileOf byteCount: UInt64, upTo header: BlockHeader) {
    files += 1
    bytes += byteCount
    (height, block, timeMs) = (header.height, header.hash.hex, header.timeMs)
  }
}

extension FrameFile {
  fileprivate init(blocks number: Int, of genesis: Genesis) {
    self.init(number: number, ending: "blocks", chain: genesis.chainID)
  }
}

extension FrameWriter {
  init(_ files: any BackupFiles, number: Int, of genesis: Genesis, to key: PublicKey) throws {
    try self.init(files, FrameFile(blocks: number, of: genesis), to: key)
  }
}

extension FrameReader {
  init(_ files: any BackupFiles, number: Int, of genesis: Genesis, with key: PrivateKey) throws {
    try self.init(files, FrameFile(blocks: number, of: genesis), with: key)
  }
}
