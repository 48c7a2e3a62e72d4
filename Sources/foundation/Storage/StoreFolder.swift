/// Files beside a store, for data that can be derived from its tables.
///
/// Calls block, and are safe from several threads.
public protocol StoreFolder: Sendable {
  /// The file of this name; `nil` if there is none.
  func open(_ name: String) throws(StorageFault) -> (any RandomAccessFile)?
  /// A new, empty file. A caller that has an earlier file of this name open can still read that.
  func create(_ name: String) throws(StorageFault) -> any RandomAccessFile
  /// Puts a file in the place of another. All names then survive a power loss.
  func rename(_ name: String, to other: String) throws(StorageFault)
}

/// An open file. A power loss may take any sector that was written after the last `sync`.
public protocol RandomAccessFile: Sendable {
  /// Fills `buffer` from `offset` on, and shortens it where the file ends.
  func read(into buffer: inout [UInt8], at offset: Int) throws(StorageFault)
  func write(_ bytes: [UInt8], at offset: Int) throws(StorageFault)
  /// Lets the device start to read bytes that will be needed soon.
  func announce(_ range: Range<Int>)
  func sync() throws(StorageFault)
}
