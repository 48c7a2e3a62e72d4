internal import Cryptography
public import Foundation

/// An employee or a program of a member that may use its desk. A desk moves each
/// `operators/NAME.json` of its home into its state when it starts, unless it knows the name.
public struct DeskOperator: Codable, Hashable, Sendable {
  /// Roles that the chain does not know.
  public enum Role: String, CaseIterable, Sendable {
    /// Reads facts and trails, as every other role does too.
    case reader
    /// Takes steps that need no role on the chain.
    case clerk
    /// Opens sealed contents.
    case opener
    /// Looks persons up, and says who may read.
    case keeper
    /// Changes the rules by which the desk acts.
    case manager
  }

  /// A staff number or a post: trails keep it for ever.
  public let name: String
  /// Those above, and those of the chain.
  public internal(set) var roles: [String]
  /// A program sends its secret with each request; a person logs in with it.
  public let isProgram: Bool
  /// Of the secret.
  public internal(set) var digest: String
  /// The number that a manager assigned to the person behind this login, who may have several.
  public internal(set) var staff: String?
  /// Every number that this login has had, in lower case.
  var numbers: [String]?
  /// The person's name, which only the desk knows.
  public var fullName: String?
  /// The members as which the operator acts at a desk with posts; without them the desk's own.
  public var posts: [String]?
  /// The code of the station whose rights narrow the operator's roles.
  public internal(set) var unit: String?

  /// The name under which the ledger has the operator's steps. Contracts compare staff numbers,
  /// and no login name can look like one.
  public var person: String { staff.map { "staff:\($0)" } ?? name }

  /// Secrets are drawn, not chosen, so that no slow hash must stand against guessing.
  public static func digest(of secret: String) -> String {
    SuiteID.sm.suite.hash(Array(secret.utf8).span).hex
  }

  /// Adds an operator, or gives one new roles and a new secret.
  /// - Returns: The secret, which is kept nowhere.
  public static func add(
    _ name: String, roles: [String], isProgram: Bool, home: URL
  ) throws(LayoutFault) -> String {
    try add(name, roles: roles, isProgram: isProgram, staff: nil, home: home)
  }

  /// The same with a staff number and posts. An empty number removes it, and `nil` keeps either.
  public static func add(
    _ name: String, roles: [String], isProgram: Bool, staff: String?, posts: [String]? = nil,
    home: URL
  ) throws(LayoutFault) -> String {
    let file = try file(of: name, home: home)
    let (user, secret) = try made(
      name, roles: roles, isProgram: isProgram, staff: staff, posts: posts,
      replacing: try? Files.decode(Self.self, from: file))
    try user.write(home: home)
    return secret
  }

  /// An operator with a new secret, who keeps what is not given.
  package static func made(
    _ name: String, roles: [String], isProgram: Bool, staff: String?, posts: [String]?,
    replacing former: DeskOperator?
  ) throws(LayoutFault) -> (user: DeskOperator, secret: String) {
    try check(name: name)
    var user = DeskOperator(name: name, roles: roles, isProgram: isProgram, digest: "")
    user.fullName = former?.fullName
    user.posts = posts ?? former?.posts
    user.unit = former?.unit
    // Another number must not make a manager the second manager of their own change.
    user.numbers = former?.allNumbers.sorted()
    let secret = user.drawSecret()
    return (try user.with(staff: staff ?? former?.staff ?? ""), secret)
  }

  /// The operator with a staff number; an empty one is none. The secret stays.
  package func with(staff: String) throws(LayoutFault) -> DeskOperator {
    guard staff.isEmpty || Self.isStaffNumber(staff) else {
      throw .malformed(
        path: staff, reason: "a staff number has 1 to 32 letters, digits, dashes or underscores")
    }
    var changed = self
    changed.staff = staff.isEmpty ? nil : staff
    return changed
  }

  /// The operator at a unit. An empty code is none, and `nil` keeps the present one.
  package func bound(to unit: String?) throws(LayoutFault) -> DeskOperator {
    guard let unit else { return self }
    guard unit.wholeMatch(of: #/[!-~]{0,64}/#) != nil else {
      throw .malformed(
        path: unit, reason: "a unit's code has up to 64 characters of ASCII, and no blanks")
    }
    var changed = self
    changed.unit = unit.isEmpty ? nil : unit
    return changed
  }

  /// Whether a text has the form of a staff number.
  public static func isStaffNumber(_ text: String) -> Bool {
    text.wholeMatch(of: #/[A-Za-z0-9_-]{1,32}/#) != nil
  }

  /// The operators that wait in a home, by name. An unreadable or copied file lets nobody in.
  public static func all(home: URL) -> [DeskOperator] {
    let folder = home.appending(path: "operators")
    let names = (try? FileManager.default.contentsOfDirectory(atPath: folder.path)) ?? []
    return names.sorted().compactMap { name in
      let found = try? Files.decode(Self.self, from: folder.appending(path: name))
      return found.flatMap { name == "\($0.name).json" ? $0 : nil }
    }
  }

  static func file(of name: String, home: URL) throws(LayoutFault) -> URL {
    try check(name: name)
    return home.appending(path: "operators/\(name).json")
  }

  private static func check(name: String) throws(LayoutFault) {
    guard name.wholeMatch(of: #/[A-Za-z0-9_-]{1,32}/#) != nil else {
      throw .malformed(
        path: name, reason: "a name has 1 to 32 letters, digits, dashes or underscores")
    }
  }
}

extension DeskOperator {
  /// Whether a position with these roles of the chain comes with the role `keeper`. The second
  /// handler needs it to confirm the entries in a person's account.
  package static func findsPersons(as roles: [String]) -> Bool { roles.contains("handler") }
}
