internal import CLibZip

/// Packs files in memory with libzip. No pointer outlives a call.
enum ZIPWriter {
  /// Noon of 1 January 2000 as ZIP writes it; a clock would change the bytes.
  private static let stamp: (time: UInt16, date: UInt16) = (12 << 11, 20 << 9 | 1 << 5 | 1)

  /// An archive with the files in their order.
  static func pack(_ files: [NamedFile]) throws(RenderingFault) -> [UInt8] {
    guard let target = zip_source_buffer_create(nil, 0, 0, nil) else { throw .packingFailed }
    defer { zip_source_free(target) }
    guard let archive = zip_open_from_source(target, ZIP_TRUNCATE, nil) else {
      throw .packingFailed
    }
    // The archive releases its source when it is closed.
    zip_source_keep(target)
    // The library reads contents only on closing, so all are lent for that long.
    let contents = files.reduce(into: [UInt8]()) { $0 += $1.bytes }
    let isClosed = contents.withUnsafeBytes { contents in
      var rest = contents[...]
      for file in files {
        let bytes = UnsafeRawBufferPointer(rebasing: rest.prefix(file.bytes.count))
        guard add(bytes, named: file.name, to: archive) else { return false }
        rest = rest.dropFirst(bytes.count)
      }
      return zip_close(archive) == 0
    }
    guard isClosed else {
      zip_discard(archive)
      throw .packingFailed
    }
    return try read(target)
  }

  private static func add(
    _ bytes: UnsafeRawBufferPointer, named name: String, to archive: OpaquePointer
  ) -> Bool {
    let source = zip_source_buffer(archive, bytes.baseAddress, UInt64(bytes.count), 0)
    guard let index = UInt64(exactly: zip_file_add(archive, name, source, 0)) else {
      zip_source_free(source)
      return false
    }
    return zip_file_set_dostime(archive, index, stamp.time, stamp.date, 0) == 0
  }

  private static func read(_ source: OpaquePointer) throws(RenderingFault) -> [UInt8] {
    var status = zip_stat_t()
    guard zip_source_stat(source, &status) == 0, zip_source_open(source) == 0 else {
      throw .packingFailed
    }
    defer { zip_source_close(source) }
    var bytes = [UInt8](repeating: 0, count: Int(status.size))
    guard zip_source_read(source, &bytes, status.size) == status.size else { throw .packingFailed }
    return bytes
  }
}
