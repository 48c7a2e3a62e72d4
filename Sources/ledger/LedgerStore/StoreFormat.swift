public import Storage

/// The format of a ledger's tables. A store of another format would look damaged, so it is refused.
public enum StoreFormat {
  static let current: [UInt8] = [2]
  /// The format of release 0.2.0, which a ledger migrates when it is opened for writing.
  static let former: [UInt8] = [1]

  /// Refuses a store of another format before it is opened for writing, which would change it.
  ///
  /// A store that cannot be read passes: it may be damaged, or its node may be replacing a file.
  /// `Ledger` reports the damage, and checks the format again.
  /// - Parameters:
  ///   - tables: The names of the tables that the store has; none if there is no store.
  ///   - openReadOnly: Opens the given tables without writing anything.
  /// - Returns: Whether the store will be migrated.
  @discardableResult
  public static func check(
    tables: [String], openReadOnly: ([Table]) throws -> any KeyValueStore
  ) throws(LedgerFault) -> Bool {
    if tables.contains(Tables.meta.name) {
      let format: [UInt8]?
      let chain: [UInt8]?
      do {
        let store = try openReadOnly([Tables.meta])
        format = try store.get(Tables.meta, Meta.format)
        chain = try store.get(Tables.meta, Meta.chain)
      } catch {
        return false
      }
      if format != nil || chain != nil { return try check(stored: format) }
    }
    // A first start that was interrupted leaves no ledger, and only tables of these formats.
    let known = (Tables.all + Tables.retired).map(\.name)
    guard Set(tables).isSubset(of: known) else { throw .otherFormat }
    return false
  }

  /// - Parameter stored: What a store with a ledger says its format is.
  /// - Returns: Whether it is the former one.
  static func check(stored: [UInt8]?) throws(LedgerFault) -> Bool {
    guard let stored else { throw .otherFormat }
    guard stored == current || stored == former else { throw .unknownFormat(found: text(stored)) }
    return stored == former
  }

  static func text(_ format: [UInt8]) -> String {
    format.map { "\($0)" }.joined(separator: ".")
  }
}
