internal import BuiltinContracts
internal import ChainWorkflows
internal import Cryptography
package import Documents
internal import LedgerClient
internal import LedgerModel
internal import SwiftProtobuf
internal import Wire
package import Wording

// Moves between communities (社区间转移). A community is a unit that enrolments name as their
// institution. The sender proposes the new enrolment, and the receiver's `moveEnrolment` begins it.
extension EntryTables {
  private typealias Move = MoveTable.Move

  private static let notInUnit: Refusal.Code = Refusal.Code(
    "account.not_in_unit", "the person is not enrolled in the sending unit: check the row")
  private static let unknownUnit: Refusal.Code = Refusal.Code(
    "account.unknown_unit", "the receiving unit has no open account: check its code, or open one")
  private static let outsideEnrolment: Refusal.Code = Refusal.Code(
    "account.outside_enrolment", "the day of the move is outside the enrolment: give one within it")

  /// Proposes or completes the moves of a table.
  package func move(_ source: ByteSource) async throws -> Report {
    let table = try MoveTable(source, rowsMax: rowsMax)
    let rows = try await take(table.moves, at: \.move.place) { session, item in
      let name = try await session.account(of: .person(item.person))
      let moveSteps = try await steps(of: item.move, with: name, in: session)
      guard moveSteps.isEmpty else { return moveSteps }
      try permit?.need(false)
      throw FileFault(Self.notInUnit, "unit", item.move.sender)
    }
    return Report(rows: rows, notes: table.notes.map(Words.init(note:)))
  }

  /// Proposes or completes the moves of all persons of a unit. They are found in the node's log.
  /// - Parameter from: The first day at the receiver; by default that of the proposal.
  package func move(
    allOf sender: String, to receiver: String, from: CalendarDate?,
    progress: (Words) -> Void = { _ in }
  ) async throws -> Report {
    let move = Move(
      sender: BlindIndex.normalised(sender), receiver: BlindIndex.normalised(receiver),
      from: from.map { LedgerDay($0) })
    guard move.sender != move.receiver else {
      throw Objection.usage("\(receiver) is the sending unit too: name another")
    }
    try await session.requireKeeper()
    _ = try await region(ofUnit: move.receiver, in: session)
    var names: Set<String> = []
    try await session.ledger.scan(
      [Accounts.name], sinceMs: 0, progress: { progress("\($0) of \($1) entries of the log") },
      each: { event in
        guard event.operation == AccountMethods.setStanding.name,
          let entry = AccountSetStanding(stored: event.details)?.standing,
          entry.kind == .enrolment, entry.isOf(move.sender)
        else { return }
        names.insert(event.asset.key)
      })
    let rows = try await take(
      names.sorted(), at: { _ in "" }, steps: { try await steps(of: move, with: $1, in: $0) })
    return Report(rows: rows)
  }

  /// One step for each enrolment at the sender; none for a person whom the caller may not know.
  private func steps(of move: Move, with name: String, in session: Session) async throws -> [Step] {
    guard let account = try await session.accounts(named: [name]).first,
      account.facts.type != .unitCode
    else { return [] }
    let scope = try permit?.scope()
    let today = LedgerDay(session.today)
    func isInScope(_ entry: AccountStanding) -> Bool { scope?.covers(entry) ?? true }
    func step(_ outcome: Outcome, _ plan: Plan? = nil) -> Step {
      (Row(place: move.place, account: name, outcome: outcome), plan)
    }
    var steps: [Step] = []
    for old in account.standings where old.kind == .enrolment && old.isOf(move.sender) {
      let number = account.numberOfMove(from: old)
      let next = account.standings.first { entry in
        let beginsAsAsked = move.from == nil || move.from?.number == entry.fromDate
        return entry.kind == .enrolment && entry.number == number && entry.scope == old.scope
          && entry.isOf(move.receiver) && beginsAsAsked
      }
      if let next, next.status == .inForce, isInScope(old) || isInScope(next) {
        steps.append(step(.known))
      }
      guard old.holds(from: today) else { continue }
      // The receiver types no last day, so it completes only a move that keeps the old one.
      if let next, next.status == .proposed, next.continues(old) {
        if isInScope(next), next.by != session.identity.member {
          let plan = AccountMethods.moveEnrolment {
            $0.record = name
            $0.kind = .enrolment
            $0.number = number
          }
          steps.append(step(.moved, plan))
        } else if isInScope(old) || isInScope(next) {
          steps.append(step(.waiting))
        }
      } else if isInScope(old) {
        let entry = try await successor(of: old, by: move, as: number, in: session)
        let plan = AccountMethods.setStanding {
          $0.record = name
          $0.standing = entry
        }
        steps.append(step(.proposed, plan))
      }
    }
    return steps
  }

  /// The enrolment keeps its insurance and last day, and its region unless the receiver is outside.
  private func successor(
    of old: AccountStanding, by move: Move, as number: String, in session: Session
  ) async throws -> AccountStanding {
    let region = try await region(ofUnit: move.receiver, in: session)
    let from = move.from ?? max(LedgerDay(session.today), LedgerDay(old.fromDate))
    guard old.fromDate <= from.number, old.holds(from: from) else {
      throw FileFault(Self.outsideEnrolment, "date", "\(from.number)")
    }
    return AccountStanding.with {
      $0.kind = .enrolment
      $0.number = number
      $0.scope = old.scope
      $0.place = old.place.regionOverlaps(region) ? old.place : region
      $0.institution = move.receiver
      $0.fromDate = from.number
      $0.untilDate = old.untilDate
    }
  }

  private func region(ofUnit code: String, in session: Session) async throws -> String {
    guard let unit = try await session.accounts(of: .unit(code)).first, unit.status == .open else {
      throw FileFault(Self.unknownUnit, "unit", code)
    }
    return unit.facts.place
  }
}

extension Session {
  /// Whether an account has an enrolment of this number. A unit can be enrolled itself.
  package func has(enrolment number: String, _ owner: AccountOwner) async throws -> Bool {
    try await accounts(of: owner).flatMap(\.standings).contains {
      $0.kind == .enrolment && $0.number == number
    }
  }
}

extension AccountStanding {
  fileprivate static let movePrefix: String = "ZY-"

  var isOfMove: Bool { number.hasPrefix(Self.movePrefix) }

  /// Whether this enrolment begins no earlier than the old one, and has the same last day.
  fileprivate func continues(_ old: AccountStanding) -> Bool {
    old.fromDate <= fromDate && untilDate == old.untilDate
  }
}

extension AccountState {
  /// The number of the next enrolment follows from the old one. So a new proposal replaces the
  /// former one, and a proposal lapses when another unit has the person.
  fileprivate func numberOfMove(from old: AccountStanding) -> String {
    let digest = Digest(ofLines: [old.number, old.institution]).hex.prefix(16).uppercased()
    let stem = "\(AccountStanding.movePrefix)\(digest)-"
    let taken = standings.filter { $0.kind == .enrolment && $0.number.hasPrefix(stem) }
    if let open = taken.first(where: { $0.status != .ended }) { return open.number }
    // A withdrawn proposal keeps its number.
    let last = taken.compactMap { UInt16($0.number.dropFirst(stem.count)) }.max() ?? 0
    return "\(stem)\(Int(last) + 1)"
  }
}
