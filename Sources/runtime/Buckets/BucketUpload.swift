package import Storage

/// Writes an object of any size with bounded memory. It appears at `finish`, or never.
package final class BucketUpload {
  /// S3 takes 10,000 parts of at least 5 MiB. They grow, so that an object may have 400 GiB.
  private var partBytes: Int { (8 << 20) * (1 + tags.count / 1_000) }

  private let bucket: Bucket
  private let name: String
  private var unsent: [UInt8] = []
  private var byteCount: Int = 0
  /// The store's id of the upload, while it holds parts.
  private var id: String?
  private var tags: [String] = []

  package init(of name: String, to bucket: Bucket) {
    self.bucket = bucket
    self.name = name
  }

  /// A store keeps the parts of an unfinished upload until it is told to drop them.
  deinit {
    if let id { _ = try? bucket.send(bucket.request("DELETE", name, query: ["uploadId": id])) }
  }

  package func append(_ bytes: [UInt8]) throws(StorageFault) {
    var rest = bytes[...]
    while !rest.isEmpty {
      if unsent.count == partBytes { try sendPart() }
      let taken = rest.prefix(partBytes - unsent.count)
      unsent += taken
      rest = rest.dropFirst(taken.count)
    }
    byteCount += bytes.count
  }

  /// Returns once the store lists the object with its size.
  package func finish() throws(StorageFault) {
    if let id { try complete(id) } else { try bucket.put(name, unsent) }
    guard try bucket.sizes(under: name)[""] == UInt64(byteCount) else {
      throw .notKept(at: bucket.location(of: name))
    }
  }

  private func begin() throws(StorageFault) -> String {
    if let id { return id }
    let answer = try bucket.send(bucket.request("POST", name, query: ["uploads": ""])).expect(200)
    guard let given = answer.xml["UploadId"] else { throw answer.unusable }
    id = given
    return given
  }

  private func sendPart() throws(StorageFault) {
    let query = ["partNumber": "\(tags.count + 1)", "uploadId": try begin()]
    let answer = try bucket.send(bucket.request("PUT", name, query: query, body: unsent))
    guard let tag = try answer.expect(200).tag else { throw answer.unusable }
    tags.append(tag)
    unsent.removeAll(keepingCapacity: true)
  }

  private func complete(_ id: String) throws(StorageFault) {
    try sendPart()
    let parts = zip(1..., tags).map {
      "<Part><PartNumber>\($0)</PartNumber><ETag>\($1)</ETag></Part>"
    }
    let list = "<CompleteMultipartUpload>\(parts.joined())</CompleteMultipartUpload>"
    let request = bucket.request("POST", name, query: ["uploadId": id], body: Array(list.utf8))
    // Joining the parts takes time, so a store answers 200 first, and may then send an error.
    let answer = try bucket.send(request, most: partBytes).expect(200)
    guard answer.code.isEmpty else { throw answer.refusal }
    self.id = nil
  }
}

extension StorageFault {
  package static func notKept(at location: String) -> StorageFault {
    .cannotOpen(
      path: location,
      reason: "the object store did not keep what was written: tell its administrator")
  }
}
