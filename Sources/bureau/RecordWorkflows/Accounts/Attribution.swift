package import BuiltinContracts
package import ChainWorkflows
internal import Clocks
internal import Cryptography
package import Documents
package import LedgerClient
package import LedgerModel
package import LightVerifier
internal import Wire
package import Wording

/// Links records to their persons (归户), and opens the accounts that are missing.
///
/// It keeps no state: a record that has its person is done, whoever linked it.
/// - Source: docs/spec/25-records.md, rule J5.
package struct Attribution: Sendable {
  /// Why a record waits for a person.
  package enum Obstacle: Error, Sendable {
    case noNumber, otherName, unnamedAccount, unconfirmed, otherInvoice, blueUnlinked
    case failed(String)
  }

  /// A record that waits for a person.
  package struct WaitingRecord: Sendable {
    package let record: AssetID
    /// The digest of the content that was read: another one may name the person.
    package let content: [UInt8]
    package let obstacle: Obstacle
  }

  /// A record with the details that were read from its main file.
  private struct OpenedFile: Sendable {
    let value: ProvenValue
    /// `nil` for the invoice of a unit.
    var clues: PersonClues?
    var invoice: Invoice?
    var file: [UInt8] = []

    var unlinked: UnlinkedRecord? {
      guard let person = clues?.number,
        let state = BuiltinContracts.record(value.value, in: value.asset.namespace)
      else { return nil }
      return UnlinkedRecord(value.asset.key, state, of: person, file: file)
    }
  }

  /// The kinds of records whose files name a person.
  package static let kinds: Set<String> = [InvoiceContract.name, Settlements.name, Archives.name]
  /// Records that are linked under one signature.
  private static let roundCount: Int = 256

  private let session: Session
  private let parser: InvoiceParser
  private let reason: AuthorisationReason

  package init(_ session: Session, parser: InvoiceParser, because reason: AuthorisationReason) {
    self.session = session
    self.parser = parser
    self.reason = reason
  }

  /// The digest of a record's main content, if it has no person and the member can open it.
  package func unlinkedContent(of value: ProvenValue) -> [UInt8]? {
    guard value.subjects?.subjects.isEmpty ?? true,
      let record = BuiltinContracts.record(value.value, in: value.asset.namespace),
      !record.isAnnulled
    else { return nil }
    return record.head.contents(readableBy: session.identity.member).first?.content.attachment
      .octets
  }

  /// Links each record that has no person yet.
  /// - Returns: The number of records that it linked, and the records that still wait.
  package func link(_ records: [ProvenValue]) async throws -> (count: Int, left: [WaitingRecord]) {
    let unlinked = records.filter { unlinkedContent(of: $0) != nil }
    guard !unlinked.isEmpty else { return (0, []) }
    // The index keys are read each time: one may have been replaced, or taken from this member.
    let indexes = try await session.ledger.blindIndexes(for: session.identity)
    var left: [WaitingRecord] = []
    for round in unlinked.chunks(of: Self.roundCount) {
      let obstacles = try await link(round, indexes)
      left += round.compactMap { value in
        obstacles[value.asset].map {
          WaitingRecord(
            record: value.asset, content: unlinkedContent(of: value) ?? [], obstacle: $0)
        }
      }
    }
    return (unlinked.count - left.count, left)
  }

  private func link(_ records: [ProvenValue], _ indexes: [BlindIndex]) async throws
    -> [AssetID: Obstacle]
  {
    var obstacles: [AssetID: Obstacle] = [:]
    let read = try await read(records.map(\.asset), noting: &obstacles)
    var matches = try await session.persons(
      of: read.compactMap(\.clues), indexes, because: reason)[...]
    var linked: [AssetID: RecordSubjects] = [:]
    var calls: [(record: AssetID, call: PreparedCall)] = []
    let chosenIndexes = try await session.ledger.chooseIndexes(
      for: read.map(\.unlinked), among: indexes)
    for (record, chosenIndex) in zip(read, chosenIndexes) {
      let asset = record.value.asset
      let match = record.clues == nil ? nil : matches.popFirst()
      var subjects = record.invoice.flatMap { indexes.first?.subjects(of: $0) } ?? RecordSubjects()
      var method = "attribute"
      switch (match, record.invoice?.related) {
      case (.byNumber(let tag), _):
        let chosenTag = record.clues?.number.flatMap { chosenIndex?.person($0) }
        subjects.subjects = RecordSubjects(chosenTag ?? tag).subjects
      case (.byInsuredCode(let tag), _): subjects.subjects = RecordSubjects(tag).subjects
      case (nil, _) where record.invoice?.payer.identifier != nil: break
      case (_, let blue?):
        subjects.subjects = try await payer(of: blue, among: linked)
        if subjects.subjects.isEmpty { obstacles[asset] = .blueUnlinked }
      case (.byPhone(let tag), nil):
        subjects.subjects = RecordSubjects(tag).subjects
        method = InvoiceMethods.matchPayer.name
        let canMatch = try await session.ledger.standing().settings.rulesVersion > 1
        if !canMatch { obstacles[asset] = .noNumber }
      case (.none(let obstacle)?, nil): obstacles[asset] = obstacle
      case (nil, nil): obstacles[asset] = .noNumber
      }
      guard obstacles[asset] == nil else { continue }
      if method == "attribute" { linked[asset] = subjects } else { obstacles[asset] = .unconfirmed }
      calls.append((asset, session.prepare(method, asset, subjects)))
    }
    let accounts = try await session.accountOpenings(for: read.compactMap(\.clues), indexes)
    // An account that is refused keeps no record from its person.
    for (call, refused) in zip(calls, try await session.refusals(of: calls.map(\.call) + accounts))
    {
      guard let refused else { continue }
      guard Keeper.isOfRecord(refused.code) else { throw LedgerClientFault(refused) }
      obstacles[call.record] = .failed("\(LedgerClientFault(refused))")
    }
    // A copy's enrolment is only another chain's statement, so it gives no account a code.
    let recordedHere = read.filter { Records.head(of: $0.value.value)?.hasOrigin == false }
    _ = try await session.tagEnrolled(recordedHere.compactMap(\.clues), indexes)
    return obstacles
  }

  /// The payer of a blue invoice, who is also that of a red invoice without an identity number.
  private func payer(of blue: InvoiceReference, among linked: [AssetID: RecordSubjects])
    async throws -> [RecordSubject]
  {
    let asset = InvoiceContract.asset(code: blue.code, number: blue.number)
    if let subjects = linked[asset] { return subjects.subjects }
    return try await session.ledger.value(of: asset).fact?.subjects?.subjects ?? []
  }

  private func read(_ records: [AssetID], noting obstacles: inout [AssetID: Obstacle])
    async throws -> [OpenedFile]
  {
    var read: [OpenedFile] = []
    var unread = records[...]
    let opening: Keeper.Opening = { (records) async throws(LedgerClientFault) in
      try await session.ledger.open(records, because: reason, by: session.identity)
    }
    try await session.ledger.mainFiles(
      of: records, by: session.identity, nowMs: session.clock.nowMs, opening: opening
    ) { files in
      let results = await onThread { files.map { file in Result { try self.read(file.get()) } } }
      for (asset, result) in zip(unread, results) {
        switch result {
        case .success(let record): read.append(record)
        case .failure(let error): obstacles[asset] = error as? Obstacle ?? .failed("\(error)")
        }
      }
      unread = unread.dropFirst(files.count)
    }
    return read
  }

  private func read(_ file: MainFile) throws -> OpenedFile {
    let value = file.value
    let record = BuiltinContracts.record(value.value, in: value.asset.namespace)
    if let state = record as? InvoiceState {
      let invoice = try InvoiceFiles(file).invoice(readBy: parser)
      guard session.ledger.facts(of: invoice).isSameInvoice(as: state.facts) else {
        throw Obstacle.otherInvoice
      }
      return OpenedFile(
        value: value, clues: PersonClues(invoice), invoice: invoice, file: file.original)
    }
    // The files of a copy that nobody has adopted are in one parcel.
    let schema = record?.head.contents.first?.schema ?? 0
    let main = PlainContent(schema: schema, file.original).parts.first?.bytes ?? []
    if let settlement = record as? SettlementState {
      return OpenedFile(value: value, clues: try PersonClues(settlement: main, settlement.facts))
    }
    let region = String(value.asset.key.prefix(6))
    return OpenedFile(value: value, clues: PersonClues(archive: main, region: region))
  }
}

extension Attribution.Obstacle {
  /// The cause, and the next step for a record of this kind.
  package func words(for kind: String) -> Words {
    let byHand: Words = "use 'yilian \(kind) attribute --person'"
    return switch self {
    case .noNumber: "the file has no identity number: \(byHand)"
    case .otherName:
      "its phone number or insured person's code leads to an account of another name: \(byHand)"
    case .unnamedAccount:
      """
      its phone number or insured person's code leads to an account whose name this member cannot \
      read: add it with 'yilian account name', or \(byHand)
      """
    case .unconfirmed:
      "its payer is matched by phone or code: another member runs 'yilian invoice confirm-payer'"
    case .otherInvoice: "the file is of another invoice: use 'yilian invoice refuse'"
    case .blueUnlinked: "the file has no identity number: link its blue invoice first"
    case .failed(let reason): Words(finished: reason)
    }
  }
}

extension Session {
  /// A call of `attribute`, or of a method with the same arguments.
  package func prepare(_ method: String, _ record: AssetID, _ subjects: RecordSubjects)
    -> PreparedCall
  {
    var call = RecordAttribute()
    call.record = record.key
    call.subjects = subjects
    return ledger.prepare(record.namespace, method, call)
  }

  /// Seals the member's copies of other chains' records under this chain's keys (records.J16).
  /// - Returns: The fault of each copy that could not be adopted.
  package func adopt(_ records: [ProvenValue], because reason: AuthorisationReason) async throws
    -> [(record: AssetID, fault: LedgerClientFault)]
  {
    let arrived = records.compactMap { value in
      Records.head(of: value.value).map { (asset: value.asset, head: $0) }
    }.filter { $0.head.packet != nil && $0.head.owner == identity.member }
    var faults: [(record: AssetID, fault: LedgerClientFault)] = []
    // Each copy may have 2 MiB, and a node takes 16 MiB under one signature.
    let bytesMax = 8 << 20
    for records in arrived.chunks(of: AuthorisationContract.Limit.records) {
      let use = try await ledger.open(records.map(\.asset), because: reason, by: identity)
      var pending = records[...]
      while !pending.isEmpty {
        var calls: [(record: AssetID, call: PreparedCall)] = []
        var bytes = 0
        let (ledger, fetchedCount) = try await ledger.fetching(
          pending.map(\.asset), under: use, by: identity, timeMs: clock.nowMs())
        let unfetchedCount = pending.count - fetchedCount
        while bytes < bytesMax, pending.count > unfetchedCount,
          let (asset, head) = pending.popFirst()
        {
          do throws(LedgerClientFault) {
            let call = try await ledger.prepareAdoption(
              of: asset, head, under: use, by: identity, timeMs: clock.nowMs())
            calls.append((asset, call))
            bytes += call.attachments.reduce(0) { $0 + $1.count }
          } catch {
            guard error.isOfOneRecord else { throw error }
            faults.append((asset, error))
          }
        }
        for case (let call, let refused?) in zip(calls, try await refusals(of: calls.map(\.call))) {
          guard Keeper.isOfRecord(refused.code) else { throw LedgerClientFault(refused) }
          faults.append((call.record, LedgerClientFault(refused)))
        }
      }
    }
    return faults
  }
}
