internal import BuiltinContracts
internal import Documents
internal import LedgerClient
internal import LedgerModel

/// Finds the one catalogue and the one policy that apply to invoices. It never picks among several.
struct PublicationChoice {
  private let ledger: RemoteLedger
  private let invoices: [Invoice]
  private let firstDay: CalendarDate
  /// The publications in force of the regions that contain the region of insurance.
  private let inForce: [(name: String, facts: PublicationFacts)]

  init(among assets: [AssetID], for region: String, _ invoices: [Invoice], on ledger: RemoteLedger)
    async throws
  {
    guard let day = invoices.map(\.issueDate).min() else {
      throw LedgerClientFault(ApplicationCause.malformed, "invoices", "0")
    }
    self.ledger = ledger
    self.invoices = invoices
    firstDay = day
    let own = assets.filter { asset in
      (try? Region(code: String(asset.key.prefix(6)), field: "region"))?.contains(region) ?? false
    }.sorted { $0.key < $1.key }
    let states = try await ledger.messages(PublicationState.self, of: own)
    inForce = zip(own, states).compactMap { asset, state in
      state.flatMap { $0.status == .inForce ? (asset.key, $0.facts) : nil }
    }
  }

  /// The catalogue that lists a code of the invoices on their days.
  func catalogue() async throws -> String {
    var found: [String] = []
    var isWhole = true
    for (name, facts) in inForce where facts.sort == .catalogue {
      let covered = invoices.filter { facts.holds(on: $0.issueDate) }
      guard try await lists(name, aCodeOf: covered) else { continue }
      found.append(name)
      isWhole = covered.count == invoices.count
    }
    let name = try only(found, else: ApplicationCause.noCatalogue, "catalogue", "\(firstDay)")
    guard isWhole else { throw LedgerClientFault(ApplicationCause.noCatalogue, "catalogue", name) }
    return name
  }

  /// The benefit whose code is the kind of insurance, on the first invoice's day: NAME/CODE.
  func policy(for insurance: String) async throws -> String {
    var found: [String] = []
    for (name, facts) in inForce where facts.sort == .policy && facts.holds(on: firstDay) {
      let term = try await ledger.terms(of: [insurance], in: name, on: firstDay).terms.first ?? nil
      if case .benefit = term?.what { found.append("\(name)/\(insurance)") }
    }
    return try only(found, else: ApplicationCause.noPolicy, "policy", "\(insurance), \(firstDay)")
  }

  private func lists(_ catalogue: String, aCodeOf invoices: [Invoice]) async throws -> Bool {
    for invoice in invoices {
      let codes = invoice.auxiliaryItems.map { $0.code ?? $0.name }
      for term in try await ledger.terms(of: codes, in: catalogue, on: invoice.issueDate).terms {
        if case .charge = term?.what { return true }
      }
    }
    return false
  }

  private func only(_ names: [String], else none: Refusal.Code, _ field: String, _ sought: String)
    throws -> String
  {
    guard let name = names.first else { throw LedgerClientFault(none, field, sought) }
    guard names.count == 1 else {
      throw LedgerClientFault(
        ApplicationCause.ambiguous, field, names.prefix(8).joined(separator: ", "))
    }
    return name
  }
}

extension PublicationFacts {
  fileprivate func holds(on day: CalendarDate) -> Bool {
    fromDate <= day.number && (untilDate == 0 || day.number <= untilDate)
  }
}
