package import BuiltinContracts
internal import ChainWorkflows
internal import ClaimWorkflows
internal import Cryptography
internal import Documents
internal import Foundation
internal import LedgerClient
internal import LedgerModel
internal import RecordWorkflows
internal import Wire
internal import Wording

/// The point of the ledger up to which events count.
struct LedgerCut: Codable, Sendable {
  let chain: String
  let height: UInt64
  /// A successor chain has all events of this one at height 0, and tells them apart by their time.
  let timeMs: UInt64

  init(nowOn ledger: RemoteLedger) async throws {
    chain = ledger.genesis.chainID.hex
    height = try await ledger.registers().answer.header.executed.height
    timeMs = height == 0 ? ledger.genesis.timeMs : try await ledger.provenHeader(at: height).timeMs
  }

  func has(_ event: AssetEvent, on ledger: RemoteLedger) -> Bool {
    chain == ledger.genesis.chainID.hex
      ? event.height <= height : event.height == 0 && event.timeMs <= timeMs
  }

  func laterEvents(of asset: AssetID, on ledger: RemoteLedger) async throws -> [AssetEvent] {
    try await ledger.events(of: asset, since: chain == ledger.genesis.chainID.hex ? height : 0)
      .filter { !has($0, on: ledger) }
  }
}

/// The calculations that make statements. `Session.recalculate` has a case for each.
enum DerivationKind: String, Codable, Sendable {
  case fundMonth, aidList
}

/// The sealed content of a derived statement (ST6): all that is needed to calculate it again.
struct Derivation<Inputs: Codable & Sendable>: Codable, Sendable {
  let kind: DerivationKind
  let upTo: LedgerCut
  let inputs: Inputs
}

/// A derived statement with its content opened.
struct DerivedStatement: Sendable {
  private struct AnyInputs: Codable {}

  let name: String
  let facts: StatementFacts
  let kind: DerivationKind
  let upTo: LedgerCut
  private let content: Data

  init(_ name: String, _ facts: StatementFacts, content: [UInt8]) throws {
    self.name = name
    self.facts = facts
    self.content = Data(content)
    let head: Derivation<AnyInputs> = try Self.decode(self.content, of: name)
    kind = head.kind
    upTo = head.upTo
  }

  func inputs<Inputs: Codable & Sendable>(_ type: Inputs.Type) throws -> Inputs {
    (try Self.decode(content, of: name) as Derivation<Inputs>).inputs
  }

  private static func decode<Value: Decodable>(_ content: Data, of name: String) throws -> Value {
    guard let value = try? JSONDecoder().decode(Value.self, from: content) else {
      throw Objection(
        "\(name) names a calculation that this program does not know: use the issuer's release")
    }
    return value
  }
}

extension StatementState {
  /// Schema 41: a `Derivation` in JSON.
  static let derivationSchema: UInt32 = 41

  /// Whether the statement's figures were calculated from the ledger, and not typed.
  package var isDerived: Bool { head.contents.first?.schema == Self.derivationSchema }
}

extension Session {
  /// The call that issues a derived statement. `share(statements:with:)` then lets others check it.
  func issue(
    _ name: String, _ facts: StatementFacts, from derivation: Derivation<some Codable & Sendable>,
    by person: String
  ) async throws -> Plan {
    try check(due: facts)
    var call = StatementIssue()
    call.draft.name = name
    call.draft.operator = person
    call.facts = facts
    call.facts.date = today.number
    let content = PlainContent(schema: StatementState.derivationSchema, try derivation.sortedJSON())
    guard content.bytes.count <= SealedContent.bytesMax else {
      throw Objection("the sealed content of \(name) exceeds 2 MiB: state less in one statement")
    }
    return try await Plan(
      ledger.prepare(
        "issue", of: Statements.name, call, sealing: [content], owner: member(), by: identity))
  }

  /// Lets the members of a recipient, and colleagues with some roles, read the member's statements.
  /// - Parameter recipient: `nil` while only colleagues may read them.
  func share(statements names: [String], with recipient: String?, and roles: [String]) async throws
  {
    let standing = try await ledger.standing()
    let organisation = try await member().organisation
    let registers = standing.registers
    let addressed = recipient.map(standing.organisation(addressedAs:))
    let members = try await ledger.members().filter { member in
      let isActive = !member.isSuspended && !standing.roster.isSuspended(member.organisation)
      let isRecipient = addressed.map { registers.speaks(member.organisation, for: $0) } ?? false
      let isColleague =
        member.organisation == organisation && member.roles.contains(where: roles.contains)
      return isActive && (isRecipient || isColleague)
    }
    let statements = try await ledger.read(StatementState.self, names.map(Statements.asset))
    try await ledger.addReaders(to: statements, by: identity) { _ in members }
  }

  /// Opens derived statements. Each opening is an event in their trails.
  func open(derived statements: Named<StatementState>, by person: String?) async throws
    -> [DerivedStatement]
  {
    if let (name, closed) = statements.first(where: {
      $1.head.contents(readableBy: identity.member).isEmpty
    }) {
      throw Objection(
        "record.not_reader: \(identity.member) cannot open \(name) to calculate with it: "
          + "\(closed.head.owner) must run 'statement add-reader'")
    }
    let facts = Dictionary(statements.map { ($0, $1.facts) }) { first, _ in first }
    var opened: [DerivedStatement] = []
    for part in statements.chunks(of: AuthorisationContract.Limit.records) {
      let assets = part.map { Statements.asset($0.name) }
      let use = try await open(assets, for: "statement check", by: person)
      try await contents(of: assets, under: use) { asset, content in
        opened.append(
          try DerivedStatement(asset.key, facts[asset.key] ?? StatementFacts(), content: content))
      }
    }
    return opened
  }
}

extension Standing {
  /// The organisation that a statement's recipient names, also by an institution's code.
  func organisation(addressedAs recipient: String) -> String {
    roster.contains(recipient)
      ? recipient : registers.register("institution", for: recipient)?.organisation ?? recipient
  }
}

extension RemoteLedger {
  /// Adds members to the readers of those statements that the identity owns, while there is room.
  func addReaders(
    to statements: Named<StatementState>, by identity: Identity,
    _ members: (StatementState) -> [Member]
  ) async throws {
    var calls: [Transaction.Call] = []
    for (name, statement) in statements where statement.head.owner == identity.member {
      var seen: Set<String> = []
      let head = statement.head
      let missing = members(statement).filter {
        seen.insert($0.id).inserted && head.contents(readableBy: $0.id).isEmpty
      }.prefix(max(0, Records.Limit.readers - head.readers.count))
      calls += try readers(Array(missing), of: Statements.asset(name), head, by: identity)
        .map { prepare(Statements.name, "addReader", $0).call }
    }
    try await add(readers: calls, by: identity)
  }
}
