internal import Cryptography
internal import Foundation
internal import NetworkLayout
internal import Projection
internal import Workflows

// A post uses its desk's database. Homes of releases repeat the desk's connection string in each
// post, or give a post a database of its own, so the stored data decides.
// Source: docs/spec/32-projections.md, rule PR14.
extension DeskConfiguration {
  /// Reads a home's settings. A `postgresql` that means the bureau's is replaced by it. Blocks.
  /// - Parameter bureau: The connection string of the desk in which the home is a post.
  init(home: URL, inheriting bureau: String?) throws {
    try self.init(home: home)
    guard let bureau, let own = postgresql else { return }
    if ConnectionString(own)?.target == ConnectionString(bureau)?.target {
      postgresql = bureau
      return
    }
    try checkDatabase(home: home)
    let member = try PublicIdentity(file: home.resolving(key)).name
    if try Self.means(bureau, own, of: member) { postgresql = bureau }
  }

  /// Refuses a `postgresql` that asks for less than a verified certificate on another machine.
  func checkDatabase(home: URL) throws(LayoutFault) {
    let protected = ProtectedHosts(protectedHosts)
    let unverified = postgresql.flatMap(ConnectionString.init)?.unverifiedHosts ?? []
    guard !unverified.allSatisfy(protected.allowPlainText) else { return }
    // No host is quoted: a password with a stray character is read as one.
    throw .malformed(
      path: home.appending(path: Self.fileName).path,
      reason: "postgresql names another machine, and its sslmode is not verify-full: write "
        + "sslmode=verify-full sslrootcert=FILE, or list the host in protectedHosts if a proxy or "
        + "a private line protects it")
  }

  /// The database and the schema of the member's projection. Blocks.
  func projection(of member: String, home: URL, inheriting bureau: String?) throws
    -> (database: Projection.Database, schema: String?)
  {
    if let postgresql {
      let schema = postgresql == bureau ? Self.schema(of: member) : nil
      return (.postgreSQL(connection: postgresql), schema)
    }
    let file = home.resolving("projection.sqlite").path
    // A file that is in use stays: it has notes, and texts that took an opening to make.
    guard let bureau,
      try !FileManager.default.fileExists(atPath: file) || Self.has(member, at: bureau)
    else { return (.sqlite(path: file), nil) }
    return (.postgreSQL(connection: bureau), Self.schema(of: member))
  }

  private static func means(_ bureau: String, _ own: String, of member: String) throws -> Bool {
    do {
      if let source = try Projection.source(at: own) { return !source.hasSuffix(":\(member)") }
      return false
    } catch {
      // The post's string may be an outdated copy, with a former server or user.
      guard try has(member, at: bureau) else { throw error }
      return true
    }
  }

  private static func has(_ member: String, at bureau: String) throws -> Bool {
    try Projection.source(at: bureau, inSchema: schema(of: member)) != nil
  }

  private static func schema(of member: String) -> String { "post_\(member)" }
}
