internal import Cryptography
public import LedgerModel
internal import SwiftProtobuf
internal import Wire

/// One kind of record, declared once: where its records are, what lists say of them, who may ask,
/// and the methods that all kinds have.
struct RecordKind<State: Recorded>: Sendable {
  /// What its registers and grounds call it.
  let name: String
  /// Whether everybody may ask for its records, which then have no sealed contents.
  var isPublic = false
  var naming = RecordNaming<State>.number
  /// Roles whose members may ask for any record of it. Under the safeguard `listing` they are told
  /// unasked only of those that they have acted on.
  var askers: [String] = []
  /// Further kinds of registers whose holders may ask for the records that they speak for.
  var registers: [String] = []
  /// By whose year and day lists have the record, as yyyymmdd.
  let date: @Sendable (State) -> UInt32
  /// Whether lists count a record.
  let isInForce: @Sendable (State) -> Bool
  /// What lists add up of those that they count.
  let sums: [RecordSum<State.Facts>]
  /// Further sums, which follow from the particulars. A record that gives none adds nothing.
  var furtherSums: (fields: [String], fen: @Sendable (RecordClosed) -> [Int64]) = ([], { _ in [] })
  /// Whether persons and units have lists of them.
  var isListed = true
  /// Lists beside those of persons and units.
  var parties: [PartyList<State>] = []
  /// What was decided on whom a record concerns, so that this is corrected no longer.
  var fixesSubjects: @Sendable (State) -> (field: String, value: String)? = { _ in nil }
  /// The refusal of a person's second step.
  var sameStaff = Records.sameStaff

  /// Of its records.
  var namespace: String { isPublic ? "public.\(name)" : name }

  func asset(_ record: String) -> AssetID { AssetID(namespace: namespace, key: record) }

  /// J6. The lists that have a record: of the persons and units concerned, and of its parties.
  /// Whom `check` refuses has none, as this is asked before anybody has checked the call.
  func lists(of subjects: RecordSubjects, _ record: State) -> [AssetID] {
    guard isListed, subjects.isBounded else { return [] }
    let date = date(record)
    // Another chain changes no sums of this chain's institutions.
    var lists = record.head.hasOrigin ? [] : parties.compactMap { $0.asset(of: record, kind: name) }
    for subject in subjects.subjects {
      let list = Records.list(of: name, tag: subject.tag.octets, year: date / 10_000)
      // One person may be two parts of a record.
      if !lists.contains(list) { lists.append(list) }
    }
    return lists
  }

  /// The same for a record that is about to be made.
  func lists(of subjects: RecordSubjects, _ facts: State.Facts) -> [AssetID] {
    lists(of: subjects, newRecord(facts))
  }

  /// The lists that a record has now, for methods that change its sums.
  func lists(of state: AssetValue?) -> [AssetID] {
    guard let record = record(in: state), let closed = RecordClosed(stored: state?.closed) else {
      return []
    }
    return lists(of: closed.named, record)
  }

  /// What a record adds to the sums of its lists; `nil` if it is not in force here.
  func amounts(_ record: State, _ closed: RecordClosed = RecordClosed()) -> [Int64]? {
    isInForce(record) ? amounts(record.facts, closed) : nil
  }

  func amounts(_ facts: State.Facts, _ closed: RecordClosed) -> [Int64] {
    sums.map { $0.fen(facts) } + furtherSums.fen(closed)
  }

  /// The names of all sums of a list.
  var sumFields: [String] { sums.map(\.field) + furtherSums.fields }

  func newRecord(_ facts: State.Facts) -> State {
    var record = State()
    record.facts = facts
    return record
  }

  func record(in state: AssetValue?) -> State? {
    state.flatMap { try? State(strict: $0.value, limit: Limits.valueBytes) }
  }

  /// Whether the same lists have both, as far as these follow from the records.
  fileprivate func areListedAlike(_ left: State, _ right: State) -> Bool {
    date(left) == date(right)
      && parties.allSatisfy { $0.asset(of: left, kind: name) == $0.asset(of: right, kind: name) }
  }

  /// What nodes know of its records and lists.
  var assets: [AssetKind] {
    guard !isPublic else { return [.open(namespace, value: State.self)] }
    let records = [
      AssetKind.restricted(
        name, value: State.self, permits: { question in permits(question) },
        contents: { value, member in
          guard let head = Records.head(of: value) else { return nil }
          let contents = head.contents(readableBy: member)
          return contents.isEmpty
            ? nil : contents.compactMap { Digest($0.content.attachment.octets) }
        },
        date: { value in
          (try? State(strict: value, limit: Limits.valueBytes)).map(date)
        })
    ]
    guard isListed else { return records }
    return records + [
      .restricted(
        Records.lists(of: name), value: RecordTotals.self, sums: sumFields,
        permits: { $0.asker.isKeeper })
    ]
      + parties.map { list in
        .restricted(
          "\(name).\(list.name)", value: RecordTotals.self, sums: sumFields,
          permits: { question in
            let (asker, key) = (question.asker, question.asset.key)
            let party = key.prefix { $0 != ":" }
            return asker.isKeeper
              || question.standing.speaks(asker.organisation, for: String(party))
              || list.isOfRecord && holds(key.dropFirst(party.count + 1), question)
          })
      }
  }

  /// A record is shown to whom it names, to who speaks for its name, to keepers and to `askers`.
  private func permits(_ question: AssetKind.Question) -> Bool {
    let asker = question.asker
    if asker.isKeeper { return true }
    if askers.contains(where: asker.roles.contains),
      !question.needsRightToList || hasActed(question)
    {
      return true
    }
    if case .number = naming, holds(question.asset.key[...], question) { return true }
    guard let value = question.value, let head = Records.head(of: value) else { return false }
    if head.owner == asker.id || !head.contents(readableBy: asker.id).isEmpty { return true }
    if head.hasOrigin,
      (try? State(strict: value, limit: Limits.valueBytes) as? any Deposited)?
        .isShown(to: asker) == true
    {
      return true
    }
    guard !parties.isEmpty, let record = try? State(strict: value, limit: Limits.valueBytes) else {
      return false
    }
    return parties.compactMap { $0.key(record)?.party }.contains {
      question.standing.speaks(asker.organisation, for: $0)
    }
  }

  /// Whether the asker's organisation, or one that it speaks for, has opened or used the record.
  private func hasActed(_ question: AssetKind.Question) -> Bool {
    guard let value = question.value,
      let record = try? State(strict: value, limit: Limits.valueBytes)
    else { return false }
    let actors = record.head.openings.map(\.organisation) + ((record as? any ActedOn)?.actors ?? [])
    return actors.contains {
      question.standing.registers.speaks(question.asker.organisation, for: $0)
    }
  }

  /// Whether the asker's organisation speaks for a name by one of the kind's registers.
  private func holds(_ record: Substring, _ question: AssetKind.Question) -> Bool {
    ([name] + registers).contains {
      question.standing.registers.speaks(question.asker.organisation, for: String(record), of: $0)
    }
  }
}

/// A record that organisations act on without being named in its facts.
protocol ActedOn {
  /// The organisations of this chain that did so.
  var actors: [String] { get }
}

/// How records of a kind are named, and who gives the names.
enum RecordNaming<State>: Sendable {
  /// `PLACE:NUMBER`, by who speaks for the name.
  case number
  /// The tag of a person or unit in hexadecimal, by who speaks for a place.
  case tag(place: @Sendable (State) -> String)
}

/// An amount that lists add up.
struct RecordSum<Facts>: Sendable {
  /// The name of the fact in JSON, such as `totalFen`.
  let field: String
  let fen: @Sendable (Facts) -> Int64

  init(_ field: String, _ fen: @escaping @Sendable (Facts) -> Int64) {
    (self.field, self.fen) = (field, fen)
  }
}

/// Lists of the records that name the same organisation or institution. Who speaks for this party
/// may ask for the lists and for their records.
struct PartyList<State>: Sendable {
  /// What the lists are called after, such as `institution`.
  let name: String
  /// Whether the rest of a key is a record's name, whose register's holder may ask as well.
  var isOfRecord = false
  /// The party, and what else the records of one list share; `nil` for a record that is in none.
  let key: @Sendable (State) -> (party: String, rest: String)?

  fileprivate func asset(of record: State, kind: String) -> AssetID? {
    key(record).map { AssetID(namespace: "\(kind).\(name)", key: "\($0.party):\($0.rest)") }
  }
}

extension Registers {
  /// Whether an organisation speaks for a name on this chain.
  fileprivate func speaks(_ organisation: String, for name: String, of kind: String) -> Bool {
    guard let register = register(kind, for: name), register.chain.isEmpty else { return false }
    return speaks(organisation, for: register.organisation)
  }
}

extension Standing {
  /// The kind of registers that say who speaks for an institution, by its code.
  static let institution = "institution"
  /// The kind of registers that say which agency pays an institution, by its code.
  static let agency = "agency"

  /// Whether an organisation speaks for another one, or for the institution of a code. No range of
  /// codes includes an organisation.
  func speaks(_ organisation: String, for party: String) -> Bool {
    roster.contains(party)
      ? registers.speaks(organisation, for: party)
      : registers.speaks(organisation, for: party, of: Self.institution)
  }
}

extension Records {
  /// The list of the records of a kind that concern a person or unit, from one year.
  public static func list(of kind: String, tag: [UInt8], year: UInt32) -> AssetID {
    AssetID(namespace: lists(of: kind), key: "\(tag.hex):\(year)")
  }

  static func lists(of kind: String) -> String { "\(kind).person" }

  /// The head of a record of any kind; `nil` if the value is none.
  public static func head(of value: [UInt8]) -> RecordHead? {
    (try? RecordCommon(serializedBytes: value))?.head
  }
}

// Reading and writing records: the only ways in which contracts touch them.
extension CallScope {
  /// The record of this name, which must be there.
  func record<State: Recorded>(
    _ name: String, of kind: RecordKind<State>
  ) throws(Refusal) -> (AssetID, State) {
    let asset = kind.asset(name)
    guard let record = value(of: asset, as: State.self), record.status != .annulled else {
      throw Refusal(Records.notFound, field: kind.name, value: name)
    }
    return (asset, record)
  }

  /// Whom the record concerns.
  func subjects(of record: AssetID) -> RecordSubjects {
    closedPart(of: record).named
  }

  /// Gives a record its new value, and its lists the new sums.
  /// - Parameters:
  ///   - subjects: Whom it concerns, if that is said now; its lists then have an event.
  ///   - particulars: The record's new ones.
  mutating func write<State: Recorded>(
    _ record: State, of kind: RecordKind<State>, at asset: AssetID, _ operation: String,
    details: some WireMessage, subjects: RecordSubjects? = nil, particulars: [UInt8]? = nil
  ) throws(Refusal) {
    try write(record, of: kind, at: asset, operation, details.encoded, subjects, particulars)
  }

  private mutating func write<State: Recorded>(
    _ record: State, of kind: RecordKind<State>, at asset: AssetID, _ operation: String,
    _ details: [UInt8], _ subjects: RecordSubjects?, _ particulars: [UInt8]?
  ) throws(Refusal) {
    let before = value(of: asset, as: State.self)
    let (old, new) = (before.flatMap { kind.amounts($0) }, kind.amounts(record))
    // Most changes concern no list.
    let isListedAlike = before.map { kind.areListedAlike($0, record) } ?? true
    guard subjects != nil || particulars != nil || old != new || !isListedAlike else {
      return try append(to: asset, operation, bytes: record.encoded, closed: nil, details: details)
    }
    let known = closedPart(of: asset)
    let kept = record.isAnnulled ? [] : known.particulars.octets
    let closed = RecordClosed(subjects ?? known.named, particulars: particulars ?? kept)
    try append(
      to: asset, operation, bytes: record.encoded, closed: closed.encoded, details: details)
    try relist(asset, of: kind, operation, from: (before, known), to: (record, closed))
  }

  /// J6. Moves a record from the lists that it was in to those that it is in now.
  mutating func relist<State: Recorded>(
    _ asset: AssetID, of kind: RecordKind<State>, _ operation: String,
    from before: (record: State?, closed: RecordClosed),
    to after: (record: State, closed: RecordClosed)
  ) throws(Refusal) {
    let old = before.record.flatMap { kind.amounts($0, before.closed) }
    let new = kind.amounts(after.record, after.closed)
    let listed = before.record.flatMap { $0.isAnnulled ? nil : $0 }
    let left = listed.map { kind.lists(of: before.closed.named, $0) } ?? []
    let joined = kind.lists(of: after.closed.named, after.record)
    for list in joined {
      try change(list, operation, asset, from: left.contains(list) ? old : nil, to: new)
    }
    for list in left where !joined.contains(list) {
      try change(list, operation, asset, from: old, to: nil)
    }
  }

  /// J6. Takes out of a list's sums what a record gave before, and adds what it gives now.
  mutating func change(
    _ list: AssetID, _ operation: String, _ record: AssetID, from old: [Int64]?, to new: [Int64]?
  ) throws(Refusal) {
    var totals = value(of: list, as: RecordTotals.self) ?? RecordTotals()
    // A rehearsal may see the list a block later than the record.
    if old != nil { totals.records -= min(1, totals.records) }
    if new != nil { totals.records += 1 }
    let count = max(old?.count ?? 0, new?.count ?? 0)
    totals.fen += Array(repeating: 0, count: max(0, count - totals.fen.count))
    for index in 0..<count {
      try totals.fen[index].add((new ?? [])[sum: index] - (old ?? [])[sum: index], of: list)
    }
    try append(to: list, operation, value: totals, details: RecordListed(record.key))
  }
}

extension [Int64] {
  /// One of a list's sums. Those that are missing at the end are 0.
  package subscript(sum index: Int) -> Int64 { indices.contains(index) ? self[index] : 0 }
}

extension RecordListed {
  /// Details that name the record by which an event came about.
  init(_ record: String) {
    self.init()
    self.record = record
  }
}

/// A record whose copies a gateway must look up for its work.
protocol Deposited {
  func isShown(to gateway: Member) -> Bool
}
