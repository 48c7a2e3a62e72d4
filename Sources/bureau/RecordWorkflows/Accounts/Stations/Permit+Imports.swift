internal import BuiltinContracts
internal import ChainWorkflows
internal import Cryptography
internal import LedgerClient
internal import LedgerModel
internal import LightVerifier
internal import Wire

// The records that a station imports.
extension Permit {
  /// - Returns: Each record as the station may submit it, or its refusal.
  func screen(_ records: [NewRecord]) async throws -> [Result<NewRecord, FileFault>] {
    try await session.each(of: records) { session, record in
      var permit = self
      permit.session = session
      do { return .success(try await permit.screen(record)) } catch let fault as FileFault {
        return .failure(fault)
      }
    }
  }

  private func screen(_ record: NewRecord) async throws -> NewRecord {
    var record = record
    switch record.call {
    case is AccountOpen: try await checkEntry(of: record)
    case let call as ClaimSubmit: try await check(call, of: record)
    case var call as ArchivePut:
      try await check(call, of: record)
      if call.facts.category == .matter {
        call.facts.matter.station = station.unit
        call.facts.matter.channel = station.channel
      }
      record.call = call
    default: try refuse(field: "kind")
    }
    return record
  }

  private func checkEntry(of record: NewRecord) async throws {
    guard let entry = record.entry?.value as? AccountStanding else {
      return try refuse(field: "body")
    }
    guard record.persons.allSatisfy({ $0.part == .person }) else {
      throw FileFault(Station.unitEntry, "unit")
    }
    let accounts = try await session.accounts(named: tags(in: record).flatMap(\.self))
    for account in accounts.isEmpty ? [AccountState()] : accounts {
      try check(.set(entry), in: account)
    }
  }

  private func check(_ call: ClaimSubmit, of record: NewRecord) async throws {
    let facts = call.facts
    let name = call.draft.name
    let scope = try scope(facts.business.rawValue)
    let persons = try await tags(in: record)
    try need(scope.isAll || record.persons.contains { $0.part == .person })
    // The claim would get the papers of an application from another chain, whoever sent it.
    try need(scope.isAll || facts.application.isEmpty)
    for tags in persons { try await check(accounts: tags, scope) }
    if try await visible(Claims.asset(name)) != nil { try await check(claim: name) }
    let named =
      facts.invoices.map(Invoices.asset) + facts.settlements.map(Settlements.asset)
      + [facts.corrects].filter { !$0.isEmpty }.map(Claims.asset)
    try await check(records: named, mayBeNew: true, scope)
  }

  /// A station also files the matter of an enrolment that waits for its confirmation.
  private func check(_ call: ArchivePut, of record: NewRecord) async throws {
    let scope = try scope()
    let asset = Archives.asset(call.draft.name)
    let persons = try await tags(in: record)
    try need(scope.isAll || !persons.isEmpty)
    // The import would give the account this code, which could be a stranger's.
    let code = record.contents.first?.parts.first.flatMap {
      PersonClues(archive: $0.bytes, region: "").enrolledCode
    }
    if let code,
      try await Set(session.tags(of: .person(code)).map(\.hex)).isDisjoint(with: persons.joined())
    {
      throw FileFault(Station.newCode, "人员编号")
    }
    for tags in persons {
      let isProposed = try await session.accounts(named: tags).flatMap(\.standings).contains {
        $0.kind == .enrolment && $0.status == .proposed && scope.covers($0)
      }
      if !isProposed { try await check(accounts: tags, scope) }
    }
    guard let known = try await visible(asset).flatMap({ ArchiveState(stored: $0.value) }) else {
      return
    }
    // A new version would make another station's matter its own.
    if known.facts.hasMatter { return try need(known.facts.matter.station == station.unit) }
    try await check(records: [asset], mayBeNew: false, scope)
  }

  /// For each person or unit of a record, the tags under which the import can name it.
  private func tags(in record: NewRecord) async throws -> [[String]] {
    let indexes = try await session.ledger.blindIndexes(for: session.identity)
    let tagsByKey = indexes.map { record.subjects($0).subjects.map(\.tag.octets.hex) }
    return record.persons.indices.map { position in tagsByKey.map { $0[position] } }
  }
}
