package import BuiltinContracts
package import LedgerModel
internal import Wire

/// A person in a staff position who looks at records. The contracts decide what is done; this only
/// foresees it, so that no front end offers a step in vain or misses one that is due.
package struct Viewer: Sendable {
  let member: Member
  /// The person's own roles at the desk.
  let roles: [String]
  /// As steps record it, such as `staff:0417`.
  let person: String
  let standing: Standing
  let timeMs: UInt64
  /// Whether a flow posts decided claims.
  package var isPostingAutomatic: Bool = false

  package init(
    _ person: String, roles: [String], at member: Member, _ standing: Standing, timeMs: UInt64
  ) {
    self.person = person
    self.roles = roles
    self.member = member
    self.standing = standing
    self.timeMs = timeMs
  }

  /// Whether both the person and the position have a role.
  func works(as role: String) -> Bool { roles.contains(role) && member.roles.contains(role) }

  /// Whether the position or the person has worked on a record's present version.
  package func hasHandled(_ head: RecordHead) -> Bool {
    head.hands.contains(member.id)
      || head.persons.contains { other in
        other.matter.isEmpty && isPerson(other.staff)
          && standing.registers.speaks(member.organisation, for: other.organisation)
      }
  }

  func isAmong(_ workers: [ClaimWorker]) -> Bool {
    workers.contains { $0.member == member.id || isPerson($0.staff) }
  }

  /// Whether the position's organisation speaks for an organisation, or for an institution's code.
  func speaks(for party: String) -> Bool {
    let registers = standing.registers
    guard !standing.roster.contains(party) else {
      return registers.speaks(member.organisation, for: party)
    }
    return speaks(for: party, of: "institution")
  }

  func speaks(for name: String, of kind: String) -> Bool {
    guard let register = standing.registers.register(kind, for: name), register.chain.isEmpty else {
      return false
    }
    return standing.registers.speaks(member.organisation, for: register.organisation)
  }

  private func isPerson(_ staff: String) -> Bool {
    !staff.isEmpty && staff.lowercased() == person.lowercased()
  }
}
