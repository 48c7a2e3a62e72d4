internal import Buckets
internal import Foundation
internal import NetworkLayout
internal import Storage

/// A backup in a bucket: the files of a folder as objects under one prefix (K7).
struct BucketFiles: BackupFiles {
  private static let readBytes: UInt64 = 8 << 20

  private let bucket: Bucket
  private let folder: String
  private let lease: BucketLease

  init(_ folder: String, in bucket: Bucket) {
    self.bucket = bucket
    self.folder = folder
    lease = BucketLease(bucket, name: "\(folder).lease")
  }

  var location: String { bucket.location(of: folder) }

  /// Consoles show a folder by an object that has its name alone.
  func sizes() throws -> [String: UInt64] {
    try bucket.sizes(under: object("")).filter { !$0.key.isEmpty }
  }

  /// Some stores would create a misspelt bucket at the first write, so a listing comes first.
  func create() throws {
    if try sizes().isEmpty { try bucket.checkPaging(under: "\(folder).paging-") }
  }

  func exclusively<Value>(_ body: () throws -> Value) throws -> Value {
    try lease.take()
    defer { lease.release() }
    return try body()
  }

  func read(_ name: String) throws -> [UInt8] {
    guard let bytes = try bucket.get(object(name), most: 1 << 20) else { throw missing(name) }
    return bytes
  }

  func replace(_ name: String, with bytes: [UInt8]) throws {
    try lease.renew()
    try bucket.put(object(name), bytes)
    guard try bucket.get(object(name), most: bytes.count) == bytes else {
      throw StorageFault.notKept(at: location(of: name))
    }
  }

  func source(_ name: String) throws -> (Int) throws -> [UInt8] {
    guard let size = try patiently({ try bucket.sizes(under: object(name)) })[""] else {
      throw missing(name)
    }
    var unread: ArraySlice<UInt8> = []
    var fetched: UInt64 = 0
    return { count in
      while unread.count < count, fetched < size {
        let range = fetched..<min(size, fetched + Self.readBytes)
        let part = try patiently { try bucket.get(object(name), range) }
        unread = (Array(unread) + part)[...]
        fetched = range.upperBound
      }
      defer { unread = unread.dropFirst(count) }
      return Array(unread.prefix(count))
    }
  }

  func sink(_ name: String) -> FileSink {
    let upload = BucketUpload(of: object(name), to: bucket)
    return FileSink {
      try lease.renewIfDue()
      try upload.append($0)
    } finish: {
      try lease.renew()
      try upload.finish()
    }
  }

  func remove(_ name: String) throws { try bucket.delete(object(name)) }

  private func object(_ name: String) -> String { "\(folder)/\(name)" }

  private func missing(_ name: String) -> LayoutFault {
    .unreadable(path: location(of: name), reason: "the bucket has no such object")
  }

  /// A restore takes hours and cannot resume, so it outlasts a short outage.
  private func patiently<Value>(_ read: () throws -> Value) throws -> Value {
    for seconds: UInt32 in [1, 4, 15] {
      if let value = try? read() { return value }
      sleep(seconds)
    }
    return try read()
  }
}
