package import Buckets
package import LedgerModel
internal import LedgerStore
package import RocksStorage
package import Storage

/// The folder of a node's archive, opened with its bucket if it has one.
package struct ArchiveFolder: Sendable {
  package let folder: RocksStore
  package let inBucket: BucketArchive?

  package var store: any KeyValueStore { inBucket ?? folder }

  /// - Throws: `cannotOpen` if contents lie in a bucket and none is given: all would seem lost.
  package init(
    path: String, bucket: Bucket?, genesis: Genesis, isReadOnly: Bool = false
  ) throws(StorageFault) {
    let hasTable =
      bucket != nil && !isReadOnly
      || RocksStore.tableNames(at: path).contains(BucketArchive.packed.name)
    let tables = hasTable ? BucketArchive.tables : Tables.archived
    if isReadOnly {
      folder = try RocksStore(reading: path, tables: tables)
    } else {
      folder = try RocksStore(path: path, tables: tables, options: .archive)
    }
    if hasTable, let bucket {
      inBucket = BucketArchive(folder: folder, objects: bucket, genesis: genesis)
      return
    }
    inBucket = nil
    guard hasTable else { return }
    var isEmpty = true
    try folder.scan(BucketArchive.packed, in: KeyRange(), reversed: false) { _, _ in
      isEmpty = false
      return false
    }
    guard !isEmpty else { return }
    throw .cannotOpen(
      path: path,
      reason: "its contents are in a bucket: name the bucket file as archive.bucket in node.json")
  }
}
