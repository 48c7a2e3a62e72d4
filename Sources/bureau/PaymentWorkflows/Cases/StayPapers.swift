internal import BuiltinContracts
internal import ChainWorkflows
internal import ClaimWorkflows
internal import Clocks
internal import Documents
internal import LedgerClient
internal import LedgerModel
internal import LightVerifier
internal import RecordWorkflows

/// The days that stays' settlements state, or else their invoices.
struct StayPapers: Sendable {
  private static let purpose: String = "床日核对"

  /// The records with such papers, which a reviewer needs for the same comparison.
  private(set) var records: [AssetID] = []
  /// The owners of the papers that the member cannot open, by settlement.
  private(set) var closed: [String: String] = [:]
  private var periods: [String: ClosedRange<UInt32>] = [:]
  private var counts: [String: Int] = [:]

  init(of settlements: [KeptSettlement], by person: String?, in session: Session) async throws {
    guard !settlements.isEmpty else { return }
    let visits = try await session.visits(of: settlements, for: Self.purpose, by: person)
    periods = visits.compactMapValues(\.days)
    counts = visits.compactMapValues(\.bedDays)
    records = settlements.map { Settlements.asset($0.name) }
    for settlement in settlements
    where visits[settlement.name] == nil && !settlement.state.head.contents.isEmpty {
      closed[settlement.name] = settlement.state.head.owner
    }
    let silent = settlements.filter {
      periods[$0.name] == nil && counts[$0.name] == nil && !$0.state.paidInvoice.isEmpty
    }
    try await readInvoices(of: silent, by: person, in: session)
  }

  private mutating func readInvoices(
    of settlements: [KeptSettlement], by person: String?, in session: Session
  ) async throws {
    let names = Dictionary(settlements.map { (Invoices.asset($0.state.paidInvoice), $0.name) }) {
      $1
    }
    var readable: [AssetID] = []
    for value in try await session.visible(names.keys.sorted { $0.key < $1.key }).values {
      guard let invoice = InvoiceState(stored: value.value), invoice.hasFile else { continue }
      records.append(value.asset)
      if invoice.head.contents(readableBy: session.identity.member).isEmpty {
        closed[names[value.asset] ?? ""] = invoice.head.owner
      } else {
        readable.append(value.asset)
      }
    }
    for part in readable.chunks(of: AuthorisationContract.Limit.records) {
      let use = try await session.open(part, for: Self.purpose, by: person)
      try await session.invoiceFiles(of: part, under: use) { invoice, files in
        let visit = await onThread { InvoiceVisit(of: files.original) }
        guard let first = visit.admitted, let last = visit.discharged, first <= last else {
          return
        }
        periods[names[invoice] ?? ""] = first...last
      }
    }
  }

  /// The most bed days of one stay; `nil` unless each of its settlements states days. Cities count
  /// a period with or without its last day, so both pass.
  func days(of settlements: [KeptSettlement]) -> Int? {
    var bounds: [Int] = []
    let stated = settlements.compactMap { counts[$0.name] }
    if stated.count == settlements.count { bounds.append(stated.reduce(0, +)) }
    let spans = settlements.compactMap { periods[$0.name] }
    if spans.count == settlements.count,
      let first = spans.map(\.lowerBound).min().flatMap(CalendarDate.init(number:)),
      let last = spans.map(\.upperBound).max().flatMap(CalendarDate.init(number:))
    {
      bounds.append(last.daysSince1970 - first.daysSince1970 + 1)
    }
    return bounds.min()
  }
}
