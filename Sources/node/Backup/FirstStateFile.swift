package import Foundation
package import LedgerModel
package import LedgerStore
internal import NetworkLayout
package import Storage

/// The file with a successor's first state: each entry behind its length in four bytes.
package struct FirstStateFile: Sendable {
  private static let bufferBytes: Int = 1 << 20

  package let url: URL

  package init(besideGenesis genesis: URL) {
    url = genesis.deletingLastPathComponent().appending(path: FirstState.fileName)
  }

  /// Writes the entries that `make` gives to its argument. Only the file's owner can read them.
  package func write<Value>(_ make: (([UInt8]) throws -> Void) throws -> Value) throws -> Value {
    try Files.create(key: [], at: url)
    let handle = try FileHandle(forWritingTo: url)
    defer { try? handle.close() }
    var buffer: [UInt8] = []
    let value = try make { entry in
      buffer += UInt32(entry.count).bigEndianBytes + entry
      guard buffer.count >= Self.bufferBytes else { return }
      try handle.write(contentsOf: buffer)
      buffer.removeAll(keepingCapacity: true)
    }
    try handle.write(contentsOf: buffer)
    try handle.synchronize()
    return value
  }

  /// Gives a successor's empty store its first state, and does nothing for any other store.
  /// - Parameter progress: Gets the percentage of the file that is read, in steps of ten.
  package func load(
    into store: any KeyValueStore, genesis: Genesis, options: IndexOptions, progress: (Int) -> Void
  ) throws {
    guard var loader = try FirstStateLoader(into: store, genesis: genesis) else { return }
    guard let handle = try? FileHandle(forReadingFrom: url) else {
      throw LayoutFault.unreadable(
        path: url.path,
        reason: "a successor chain begins with this file: copy it from another administrator, and "
          + "let the node's user read it")
    }
    defer { try? handle.close() }
    let size = try handle.seekToEnd()
    try handle.seek(toOffset: 0)
    var (done, reported): (UInt64, Int) = (0, -1)
    while let length = UInt32(bigEndian: Array(try handle.read(upToCount: 4) ?? Data())),
      1...FirstState.entryBytesMax ~= Int(length), done < size
    {
      let percent = 10 * Int(10 * done / size)
      if percent > reported { progress(percent) }
      try loader.take(Array(try handle.read(upToCount: Int(length)) ?? Data()))
      (done, reported) = (done + 4 + UInt64(length), percent)
    }
    guard loader.isComplete else {
      throw LayoutFault.malformed(
        path: url.path,
        reason: "it is not the first state that the genesis document names: copy it again from "
          + "another administrator")
    }
    try loader.finish(options: options)
  }
}
