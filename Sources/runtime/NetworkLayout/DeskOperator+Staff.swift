internal import Cryptography
public import Foundation

// The people of a bureau: several members' posts stand behind one login page.
extension DeskOperator {
  /// A person without roles or password. The login's name is the staff number.
  public init(staff: String) {
    self.init(name: staff, roles: [], isProgram: false, digest: "", staff: staff)
  }

  /// The operator with a staff number, which is the login's name if none is assigned.
  public var numbered: DeskOperator {
    var user = self
    user.staff = staff ?? name
    return user
  }

  /// The numbers under which the login acts or has acted, in lower case.
  package var allNumbers: Set<String> { Set((numbers ?? []) + [(staff ?? name).lowercased()]) }

  /// The operator with another staff number, who is still known by the earlier ones.
  /// - Parameter number: Empty for none.
  package func renumbered(_ number: String) -> DeskOperator {
    var user = self
    user.staff = number.isEmpty ? nil : number
    user.numbers = allNumbers.union(user.allNumbers).sorted()
    return user
  }

  /// The file of a person who has left stays, because trails have only the staff number.
  public var hasLeft: Bool { roles.isEmpty }

  /// The operator with other roles. Without any, the secret ends too.
  public func with(roles: [String]) -> DeskOperator {
    var user = self
    user.roles = roles
    if roles.isEmpty { _ = user.drawSecret() }
    return user
  }

  /// The operator with a secret that was drawn before.
  public func with(digest: String) -> DeskOperator {
    var user = self
    user.digest = digest
    return user
  }

  /// Replaces the secret.
  /// - Returns: The new one, which is kept nowhere.
  public mutating func drawSecret() -> String {
    let secret =
      isProgram
      ? randomBytes(32).hex : (0..<6).map { _ in randomBytes(2).hex }.joined(separator: "-")
    digest = Self.digest(of: secret)
    return secret
  }

  /// Stores the operator as it is.
  public func write(home: URL) throws(LayoutFault) {
    try Files.encode(self, to: Self.file(of: name, home: home))
  }
}
