import Cryptography
import Execution
import Foundation
import LedgerModel
import LedgerStore
import NetworkLayout
import Storage
import TestLedger
import Testing

@testable import Backup
@testable import BackupStore

/// A chain of four validators, a backup key and a folder that goes with the test.
final class Rig {
  var chain: TestLedger
  let key: PrivateKey
  let root = FileManager.default.temporaryDirectory.appending(path: "yilian-test-\(UUID())")
  var backup: BackupFolder { folder("backup") }

  init(_ suite: SuiteID = .intl, name: String = "test-chain") throws {
    chain = try TestLedger(TestWorld(suite, validators: 4, name: name))
    key = try suite.suite.generateSealingKey()
    try FileManager.default.createDirectory(at: root, withIntermediateDirectories: true)
    try backup.create(for: chain.world.genesis, key: key.publicKey)
  }

  deinit { try? FileManager.default.removeItem(at: root) }

  func folder(_ name: String) -> BackupFolder { BackupFolder(root.appending(path: name).path) }

  /// Adds blocks with a note and an attachment each, as a node stores them.
  func grow(_ count: Int = 1, text: String = "a patient", isCertified: Bool = true) throws {
    for _ in 0..<count {
      let (world, height) = (chain.world, chain.height + 1)
      let content = Array("\(text) at \(height)".utf8)
      let put = Notes.put("note-\(height)", text)
      let call = Transaction.Call(
        contract: put.contract, method: put.method, arguments: put.arguments,
        attachments: [world.suite.hash(.attachment, content)])
      let transactions = [
        try world.transaction([call], key: height.bigEndianBytes, attachments: [content])
      ]
      try chain.ledger.prepare(
        nil, batches: [Batch(transactions, suite: world.suite)], journal: [], sync: false)
      try chain.run(transactions, isCertified: isCertified)
    }
  }

  @discardableResult
  func backUp(
    _ ledger: Ledger? = nil, fileBytes: UInt64 = BackupFolder.fileBytes
  ) throws -> BackupFolder.Index {
    try backup.add(from: ledger ?? chain.ledger, to: key.publicKey, fileBytes: fileBytes).after
  }

  /// The ledger that the backup gives.
  @discardableResult
  func restored(firstFiles: Int? = nil) throws -> Ledger {
    let store = MemoryStore()
    try BackupFolder(backup.url.path, firstFiles: firstFiles).replay(
      into: store, genesis: chain.world.genesis,
      executor: BlockExecutor(suite: chain.world.suite, contracts: [Notes.contract]), key: key)
    return try TestLedger(chain.world, store: store).ledger
  }

  /// Expects that a step fails, and says these words.
  func expectFault(
    _ words: String, sourceLocation: SourceLocation = #_sourceLocation, _ step: () throws -> Any
  ) {
    let fault = #expect(throws: BackupFault.self, sourceLocation: sourceLocation) { try step() }
    let said = fault?.description ?? ""
    #expect(said.contains(words), sourceLocation: sourceLocation)
  }

  /// The frames of the first file.
  func frames() throws -> [Frame] {
    var reader = try FrameReader(backup.files, number: 1, of: chain.world.genesis, with: key)
    var frames: [Frame] = []
    while let frame = try reader.next() { frames.append(frame) }
    return frames
  }

  /// Replaces a backup of one file, as anybody can who knows the public backup key.
  func forge(_ frames: [Frame]) throws {
    var index = try JSONDecoder().decode(
      BackupFolder.Index.self, from: Data(contentsOf: backup.indexFile))
    var writer = try FrameWriter(
      backup.files, number: 1, of: chain.world.genesis, to: key.publicKey)
    for frame in frames { try writer.write(frame.kind, frame.payload) }
    try writer.finish()
    index.bytes = writer.byteCount
    try Files.write(try index.encoded(), to: backup.indexFile)
  }
}

extension BackupFolder {
  var indexFile: URL { url.appending(path: "backup.json") }
  var genesisFile: URL { url.appending(path: "genesis.json") }

  func file(_ number: Int) -> URL { url.appending(path: Self.name(ofFile: number)) }
}
