internal import BuiltinContracts
internal import ChainWorkflows
internal import ClaimWorkflows
internal import Cryptography
package import Documents
internal import Foundation
internal import LedgerClient
internal import LedgerModel
internal import LightVerifier
internal import RecordWorkflows
internal import Wording

/// The sealed part of a LIST statement: the persons who are over their line, with their names.
struct AidList: Codable, Sendable {
  struct Row: Codable, Equatable, Sendable {
    /// Stands for the account, whose tag is not for the recipient.
    let key: String
    var name: String?
    /// The identity number.
    var person: String?
    let number: String
    let place: String
    let identity: String
    let ownFen: Int64
    let lineFen: Int64

    fileprivate init(_ person: AidCheck.Person, in statement: String) {
      key = Self.key(of: person.account, in: statement)
      number = person.number
      place = person.place
      identity = person.identity
      ownFen = person.ownFen
      lineFen = person.lineFen ?? 0
    }

    fileprivate static func key(of account: String, in statement: String) -> String {
      String(Digest(ofLines: [statement, account]).hex.prefix(16))
    }

    fileprivate var figures: Row {
      var row = self
      row.name = nil
      row.person = nil
      return row
    }
  }

  fileprivate static let readings: Set<String> = ["use", "addReader", "removeReader"]

  let thresholds: String
  let measure: AidCheck.Measure
  let rows: [Row]

  var lines: [StatementLine] { [StatementLine("over", fen: 0, count: UInt64(rows.count))] }

  var outline: Outline {
    let persons = rows.map { row in
      let fields: [(key: String, label: String, text: String?)] = [
        ("name", "姓名", row.name), ("person", "证件号码", row.person), ("place", "区划代码", row.place),
        ("number", "救助编号", row.number), ("identity", "救助身份", row.identity),
        ("own", "个人自付", "\(Fen(rawValue: row.ownFen))"),
        ("line", "预警线", "\(Fen(rawValue: row.lineFen))"),
        ("over", "超出金额", "\(Fen(rawValue: row.ownFen &- row.lineFen))"),
      ]
      return Outline(
        fields.compactMap { key, label, text in
          guard let text, !text.isEmpty else { return nil }
          return Outline.Entry(key: key, label: label, value: .text(text))
        })
    }
    return Outline([Outline.Entry(key: "persons", label: "预警名单", value: .list(persons))])
  }
}

extension AidList {
  /// `nil` for any other content of a statement.
  init?(content: [UInt8]) {
    guard let derivation = try? JSONDecoder().decode(Derivation<Self>.self, from: Data(content))
    else { return nil }
    self = derivation.inputs
  }
}

extension AidCheck {
  /// Takes the next step with a LIST statement that seals the persons over their line. A handler
  /// issues it, a reviewer releases it, and the handler then lets its recipient read it. Repeating
  /// a step changes nothing while the list is the same.
  package func issue(_ name: String, to recipient: String, due: CalendarDate, by person: String?)
    async throws -> Report
  {
    guard persons.isEmpty else {
      throw Objection.usage("a list has everybody who is over the line: name no persons")
    }
    let upTo = try await LedgerCut(nowOn: session.ledger)
    let all = try await everybody()
    let over = all.filter { $0.isInScope && $0.person.verdict == .over }
      .sorted { ($1.person.overFen, $0.person.account) < ($0.person.overFen, $1.person.account) }
    let known = try await session.ledger.record(Statements.asset(name)).record as? StatementState
    if let known {
      let stated = try await session.open(
        derived: known.isDerived ? [(name, known)] : [], by: person
      ).first?.inputs(AidList.self)
      let isSame = stated?.rows.map(\.figures) == over.map { AidList.Row($0.person, in: name) }
      // Visits go on while a list waits for its release.
      let isUnderWay =
        try await !session.isReadByRecipient(known) && stated?.thresholds == thresholds
      guard known.facts.recipient == recipient, known.status != .withdrawn, isSame || isUnderWay
      else { throw Objection("\(name) is another statement: give this list a new name") }
      if !isSame { session.notify("note: \(name) has the figures of \(known.facts.date)") }
    } else {
      let list = AidList(
        thresholds: thresholds, measure: measure, rows: try await rows(over, in: name, by: person))
      var facts = StatementFacts()
      facts.sort = .list
      facts.recipient = recipient
      facts.insurance = "all"
      facts.period = LedgerMonth(day).number
      facts.dueMs = due.endMs
      facts.lines = list.lines
      let derivation = Derivation(kind: .aidList, upTo: upTo, inputs: list)
      try await session.submit(session.issue(name, facts, from: derivation, by: person ?? ""))
    }
    var report = report(of: all)
    report.list = try await session.advance(list: name, by: person)
    return report
  }

  /// Takes the names from the accounts, and else from the papers of a visit.
  private func rows(_ over: [Compared], in name: String, by person: String?) async throws
    -> [AidList.Row]
  {
    var rows = over.map { AidList.Row($0.person, in: name) }
    let indexes = try await session.ledger.blindIndexes(for: session.identity)
    for records in [over.map { Accounts.asset($0.person.account) }, over.map(\.paper)] {
      let wanted = zip(records, rows.indices).compactMap { record, row in
        rows[row].name != nil && rows[row].person != nil
          ? nil : record.map { (record: $0, row: row) }
      }
      let rowOfRecord = Dictionary(wanted.map { ($0.record, $0.row) }) { first, _ in first }
      let readable = try await session.ledger.allValues(of: wanted.map(\.record)).compactMap(\.self)
        .filter {
          Records.head(of: $0.value)?.contents(readableBy: session.identity.member).isEmpty == false
        }
      for assets in readable.map(\.asset).chunks(of: AuthorisationContract.Limit.records) {
        let use = try await session.open(assets, for: "account aid \(name)", by: person)
        try await session.contents(of: assets, under: use) { asset, file in
          guard let row = rowOfRecord[asset] else { return }
          let holder = await onThread { Self.person(in: file, of: asset) }
          rows[row].name = rows[row].name ?? holder.name
          if let number = holder.number, over[row].isOf(number, indexes) {
            rows[row].person = number
          }
        }
      }
    }
    let unnamed = rows.count { $0.name == nil && $0.person == nil }
    if unnamed > 0 {
      session.notify(
        "warning: \(unnamed) persons have no name in the list: \(session.identity.member) can open "
          + "neither their accounts nor their papers")
    }
    return rows
  }

  private static func person(in file: [UInt8], of asset: AssetID) -> (
    name: String?, number: String?
  ) {
    guard asset.namespace != Accounts.name else {
      let profile = AccountProfile(files: [file])
      return (profile?.name, profile?.person)
    }
    let content = (try? FileReader().read(ByteSource(file)))?.content
    return (content?.personName, content?.personNumber)
  }
}

extension AidCheck.Compared {
  fileprivate func isOf(_ number: String, _ indexes: [BlindIndex]) -> Bool {
    indexes.contains { tags.contains($0.person(number)) }
  }
}

extension FileContent {
  fileprivate var personNumber: String? {
    switch self {
    case .invoice(let invoice): invoice.payer.identifier
    case .settlement(let settlement): settlement.person.documentNumber
    case .settlementList(let list): list.settlement.person.documentNumber
    case .voucher(let voucher): voucher.settlement.person.documentNumber
    default: nil
    }
  }
}

extension Session {
  /// A person's year cannot be read as it was, so a row may differ if the person changed later.
  func recalculate(aidList statement: DerivedStatement) async throws -> Recalculated {
    let list = try statement.inputs(AidList.self)
    let facts = statement.facts
    guard facts.sort == .list, let issued = CalendarDate(number: facts.date) else {
      return .differs("it is no LIST" as Words)
    }
    var check = try AidCheck(
      year: Int(facts.periodMonth.year), thresholds: list.thresholds, on: issued, in: self)
    check.measure = list.measure
    var stated = Dictionary(list.rows.map { ($0.key, $0) }) { first, _ in first }
    let indexes = try await ledger.blindIndexes(for: identity)
    var wrong = list.rows.count - stated.count
    var differing: [AidCheck.Compared] = []
    for compared in try await check.everybody() {
      let calculated = AidList.Row(compared.person, in: statement.name)
      let row = stated.removeValue(forKey: calculated.key)
      if let number = row?.person, !compared.isOf(number, indexes) { wrong += 1 }
      let isOver = compared.isInScope && compared.person.verdict == .over
      if row?.figures != (isOver ? calculated : nil) { differing.append(compared) }
    }
    let changed = try await each(of: differing) { [check] session, compared in
      for asset in check.lists(of: compared.tags) + [Accounts.asset(compared.person.account)] {
        // Issuing the list opens the accounts, and an opening changes no figure.
        let later = try await statement.upTo.laterEvents(of: asset, on: session.ledger)
        if later.contains(where: { !AidList.readings.contains($0.operation) }) { return true }
      }
      return false
    }.count(where: \.self)
    wrong += stated.count + differing.count - changed
    guard wrong == 0 else { return .differs("\(wrong) persons are wrong or missing" as Words) }
    if changed > 0 { notify("note: \(changed) persons have changed since, and are not compared") }
    return .lines(list.lines)
  }
}
