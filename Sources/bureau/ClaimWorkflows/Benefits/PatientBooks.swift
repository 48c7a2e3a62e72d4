package import BuiltinContracts
package import ChainWorkflows
internal import Clocks
package import Cryptography
package import Documents
internal import LedgerClient
internal import LedgerModel
internal import LightVerifier
internal import RecordWorkflows
internal import Wire

/// All that the ledger proves of one patient from a year on: standings, settlements and claims.
package struct PatientBooks: Sendable {
  /// Years that are read at most.
  private static let yearsMax: UInt32 = 30

  private(set) var standings: Standings = Standings()
  package private(set) var year: PersonYear = PersonYear()
  /// The lists as they were read, for the transaction of an approval.
  private(set) var lists: [ClaimCheckYear.List] = []
  private(set) var proofs: [WireProofBundle] = []
  private(set) var header: BlockHeader?
  /// The place of a visit that the year does not have.
  private(set) var newPlace: PersonYear.Place = .last
  /// Whether `leaveOut` has taken a granted claim out of the year.
  var leavesOutGrantedClaim: Bool { newPlace != .last }
  private var tags: [Digest] = []
  private var settlements: [(settlement: KeptSettlement, place: PersonYear.Place)] = []
  private var invoices: [String: InvoiceState] = [:]

  /// Whether the member could tell who the patient is.
  var isKnown: Bool { !tags.isEmpty }

  /// Reads the patient's standings only. `readYears` adds the settlements and claims.
  init(of tags: [Digest], on ledger: RemoteLedger) async throws {
    (standings, self.tags) = try await ledger.standings(of: tags)
  }

  /// Books without the standings.
  package init(tags: [Digest]) { self.tags = tags }

  /// A patient's lists from a year on, without their totals.
  package static func lists(of tags: [Digest], from first: UInt32, to today: CalendarDate)
    -> [ClaimCheckYear.List]
  {
    let last = LedgerDay(today).year
    return [Settlements.name, Claims.name].flatMap { kind in
      (min(last, max(first, last - yearsMax))...last).flatMap { year in
        tags.map { tag in
          var list = ClaimCheckYear.List()
          list.kind = kind
          list.tag = tag.bytes.data
          list.year = year
          return list
        }
      }
    }
  }

  /// Reads the lists from a year to today's.
  package mutating func readYears(from first: UInt32, in session: Session) async throws {
    lists = Self.lists(of: tags, from: first, to: session.today)
    let events = try await readLists(in: session)
    let records = try await session.visible(events.keys.sorted { $0.key < $1.key })
    proofs += records.bundles
    var claims: [PersonYear.Claim] = []
    settlements = []
    // A list also has the records of a child whose payee the person is, and those of corrections.
    for value in records.values where tags.contains(where: { $0 == value.patient }) {
      guard let event = events[value.asset] else { continue }
      func place(on day: UInt32) -> PersonYear.Place {
        PersonYear.Place(day: day, height: event.height, sequence: event.sequence)
      }
      if let settlement = KeptSettlement(value) {
        settlements.append((settlement, place(on: settlement.state.facts.date)))
      } else if let state = ClaimState(own: value.value) {
        claims.append(
          PersonYear.Claim(
            name: value.asset.key, state: state, calculation: value.calculation,
            place: place(on: CalendarDate(atMs: event.timeMs).number)))
      }
    }
    let named = claims.filter(\.state.isGranted).flatMap {
      $0.state.facts.invoices + $0.calculation.bills.map(\.invoice)
    }
    invoices = Dictionary(
      uniqueKeysWithValues: try await session.ledger.read(
        InvoiceState.self, named.map(Invoices.asset)))
    take(try await session.ledger.applyingMeanings(to: settlements.map(\.settlement)), claims)
  }

  private mutating func take(_ changed: [KeptSettlement], _ claims: [PersonYear.Claim]) {
    settlements = zip(changed, settlements).map { ($0, $1.place) }
    year = PersonYear(settlements: settlements, claims: claims, invoices: invoices)
  }

  /// Leaves out a granted claim and its later corrections, so that it is calculated at its place.
  mutating func leaveOut(_ name: String) {
    guard let own = year.claims.first(where: { $0.name == name && $0.state.isGranted }) else {
      return
    }
    let later = Set(
      year.family(of: year.root(of: name)).filter { $0.place >= own.place }.map(\.name))
    newPlace = own.place
    year = PersonYear(
      settlements: settlements, claims: year.claims.filter { !later.contains($0.name) },
      invoices: invoices)
  }

  /// Has the ledger keep the facts that its settlements lack.
  /// - Parameters:
  ///   - isDetailed: Also supplies their kinds of care and funds.
  ///   - bills: The claim's own bills, which have their days.
  /// - Returns: Whether a settlement has changed.
  func supply(
    isDetailed: Bool, besides bills: [ClaimBill], for purpose: String, in session: Session
  ) async throws -> Bool {
    let all = settlements.map(\.settlement)
    let changed = try await isDetailed ? session.supply(all) : []
    let kept =
      try await all.filter { !changed.contains($0.name) }
      + session.ledger.settlements(named: changed.sorted())
    let dated = Set(
      (bills + year.visits.flatMap(\.lines).map(\.bill))
        .filter { ![.issue, .settlement].contains($0.source) }.map(\.settlement))
    let undated = kept.filter { !dated.contains($0.name) }
    return try await !session.supplyDays(of: undated, for: purpose).union(changed).isEmpty
  }

  /// Fills in the details that the settlements lack.
  /// - Parameter withNewest: Also opens the newest, which says whether the patient is retired.
  mutating func inspect(withNewest: Bool, for purpose: String, in session: Session) async throws {
    let all = settlements.map(\.settlement)
    guard !all.allSatisfy(\.hasDetails) else { return }
    let candidates = withNewest ? all.filter(\.state.isInForce) : []
    let newest = candidates.reversed().max { $0.careDate < $1.careDate }.map { [$0.name] }
    take(try await session.inspect(all, named: newest ?? [], for: purpose), year.claims)
  }

  /// Takes the particulars that the ledger lacks from the messages that the member can open.
  mutating func openSettlements(for purpose: String, in session: Session) async throws {
    let bare = settlements.map(\.settlement).filter { $0.state.isInForce && $0.particulars == nil }
    let opened = try await session.particulars(of: bare, for: purpose)
    guard !opened.isEmpty else { return }
    for index in settlements.indices {
      guard let particulars = opened[settlements[index].settlement.name] else { continue }
      settlements[index].settlement.particulars = particulars
    }
    take(try await session.ledger.applyingMeanings(to: settlements.map(\.settlement)), year.claims)
  }

  /// - Returns: For each settlement its first event, and for each claim that of its approval.
  private mutating func readLists(in session: Session) async throws -> [AssetID: AssetEvent] {
    let present = try await session.visible(lists.map(\.asset))
    proofs = present.bundles
    let existing = Set(present.values.map(\.asset))
    var events: [AssetID: AssetEvent] = [:]
    let indices = lists.indices.filter { existing.contains(lists[$0].asset) }
    let answers = try await session.each(of: indices.map { lists[$0].asset }) {
      try await $0.ledger.trail(of: $1)
    }
    for (index, answer) in zip(indices, answers) {
      header = answer.header
      proofs.append(answer.bundle)
      guard let trail = answer.fact else { continue }
      lists[index].totals = try RecordTotals(strict: trail.current.value, limit: Limits.valueBytes)
      for event in trail.events {
        let name = try RecordListed(strict: event.details, limit: Limits.valueBytes).record
        let asset = AssetID(namespace: lists[index].kind, key: name)
        if events[asset] == nil || ClaimStep.approvals.contains(event.operation) {
          events[asset] = event
        }
      }
    }
    return events
  }
}

extension [ClaimCheckYear.List] {
  /// The settlements' sums and the claims' grants together. It only shows whether they changed.
  var fen: Int64 {
    flatMap { $0.kind == Claims.name ? $0.totals.fen.suffix(1) : $0.totals.fen[...] }.reduce(0, &+)
  }
}

extension ProvenValue {
  /// A claim's particulars; empty if it has none, or the member may not see them.
  package var calculation: ClaimCalculation {
    closedPart?.particulars(as: ClaimCalculation.self) ?? ClaimCalculation()
  }

  /// The patient's tags under all index keys that the claim knows.
  package var patientTags: [Digest] {
    patient.map { [$0] + calculation.tags.compactMap { Digest($0.octets) } } ?? []
  }
}
