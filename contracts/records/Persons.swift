internal import LedgerModel
internal import SwiftProtobuf
package import Wire

// J19. Four eyes are two persons, and not only two keys. A person is a staff number of an
// organisation, as the member states it.

/// Arguments that have an operator only from version 3 of the rules on.
package protocol LateOperator: WireMessage, Sendable {
  var `operator`: String { get set }
}

extension RecordAttribute: LateOperator {}

extension RecordPerson {
  /// The matter of the steps that a record's `hands` count.
  static let steps: String = ""

  /// The staff number that an operator is, in lower case and without blanks; `nil` for a login.
  package static func staff(_ name: String) -> String? {
    let prefix = "staff:".utf8
    let bytes = name.utf8.filter { $0 != 0x20 }
    guard bytes.count > prefix.count, name.utf8.starts(with: prefix) else { return nil }
    return String(decoding: bytes.map { 0x41...0x5a ~= $0 ? $0 | 0x20 : $0 }, as: UTF8.self)
  }
}

extension [RecordPerson] {
  func of(_ matter: String) -> [RecordPerson] {
    filter { $0.matter.utf8.elementsEqual(matter.utf8) }
  }

  mutating func forget(_ matter: String) {
    removeAll { $0.matter.utf8.elementsEqual(matter.utf8) }
  }
}

extension CallScope {
  /// Persons of one matter. The oldest makes room, so that nobody blocks a record by filling it.
  private static let personsMax: Int = 32

  /// An operator of the caller's organisation as a person; `nil` if it is no staff number.
  func person(_ name: String) -> RecordPerson? {
    guard has(.persons), RecordPerson.staff(name) != nil else { return nil }
    var person = RecordPerson()
    person.staff = name
    person.organisation = caller.organisation
    return person
  }

  /// Adds the operator to the persons who worked on a matter.
  func add(_ name: String, to persons: inout [RecordPerson], for matter: String) {
    guard var person = person(name) else { return }
    person.matter = matter
    let others = persons.of(matter)
    guard !others.contains(where: { $0.encoded == person.encoded }) else { return }
    persons.forget(matter)
    persons += others.suffix(Self.personsMax - 1) + [person]
  }

  /// Under the safeguard `staff`, refuses an operator that is no staff number.
  func checkNumbered(_ name: String) throws(Refusal) {
    guard has(.persons), has(.staff), RecordPerson.staff(name) == nil else { return }
    throw Refusal(Records.noStaff, field: "operator", value: name.isEmpty ? "none" : name)
  }

  /// Refuses an operator who is one of these persons.
  func check(
    _ name: String, isNoneOf persons: [RecordPerson], _ code: Refusal.Code = Records.sameStaff
  ) throws(Refusal) {
    guard let own = person(name), let number = RecordPerson.staff(name) else { return }
    for other in persons
    where RecordPerson.staff(other.staff)?.utf8.elementsEqual(number.utf8) == true
      && standing.registers.speaks(own.organisation, for: other.organisation)
    {
      throw Refusal(code, field: "operator", value: name)
    }
  }

  /// The checks of a second pair of eyes: the operator is numbered, and none of the first persons.
  func checkSecond(
    _ name: String, after persons: [RecordPerson], _ code: Refusal.Code = Records.sameStaff
  ) throws(Refusal) {
    try checkNumbered(name)
    try check(name, isNoneOf: persons, code)
  }

  /// Changes the persons of a record that this call has written.
  mutating func revisePersons<State: Recorded>(
    of name: String, _ kind: RecordKind<State>,
    _ change: (inout [RecordPerson], CallScope) throws(Refusal) -> Void
  ) throws(Refusal) {
    let (asset, record) = try record(name, of: kind)
    var persons = record.head.persons
    try change(&persons, self)
    guard persons.map(\.encoded) != record.head.persons.map(\.encoded) else { return }
    try revise(asset) { (record: inout State) in record.head.persons = persons }
  }
}

extension Method {
  /// The method whose arguments name their operator from version 3 on.
  /// - Parameter then: Compares and keeps the person, once the call has done the rest.
  func withOperator<Call: LateOperator>(
    _ type: Call.Type,
    then: @escaping @Sendable (Call, inout CallScope) throws(Refusal) -> Void = { _, _ in }
  ) -> Method {
    let version = RuleChange.persons.since
    return widened(in: version) { (call: Call) in !call.operator.isEmpty }
      .amended(in: version, type) { (call, scope, former) throws(Refusal) in
        if !call.operator.isEmpty { try call.operator.checkText("operator") }
        try former(&scope)
        if scope.has(.persons) { try then(call, &scope) }
      }
  }
}
