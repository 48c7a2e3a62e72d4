internal import BuiltinContracts
internal import ChainWorkflows
internal import LedgerClient
internal import LedgerModel
internal import RecordWorkflows
internal import Wire

/// The publications in force that may apply to the insured of a province. Each visit then takes
/// those of its day of care and its patient's region.
struct PublicationChoice: Sendable {
  /// The region of insurance, for a patient whose enrolment names none.
  let region: String
  /// The catalogues that wait for their first approval.
  let waitingCatalogues: [String]
  /// Whether publications may be missing, because no node has the beginning of the log.
  private(set) var isPartial: Bool = false
  private let inForce: [(name: String, sort: PublicationFacts.Sort)]

  init(among assets: [AssetID], in region: String, on ledger: RemoteLedger) async throws {
    self.region = region
    let ofProvince = assets.filter { $0.key.regionDepth == 0 || $0.key.province == region.province }
    let all = try await ledger.read(PublicationState.self, ofProvince.sorted { $0.key < $1.key })
    inForce = all.filter { $0.value.status == .inForce }.map { ($0.name, $0.value.facts.sort) }
    waitingCatalogues = all.filter {
      $0.value.status == .proposed && $0.value.facts.sort == .catalogue
    }
    .map(\.name)
  }

  /// Finds the publications in the log, for a caller without a search database. No list on the
  /// ledger names them all.
  init(in region: String, on ledger: RemoteLedger) async throws {
    let log = try await 0..<ledger.status().logSize
    if let assets = try await unlessLost({ try await ledger.publications(in: log) }) {
      try await self.init(among: assets, in: region, on: ledger)
      return
    }
    let held = try await ledger.firstHeldPosition(in: log)..<log.upperBound
    try await self.init(among: ledger.publications(in: held), in: region, on: ledger)
    isPartial = true
  }

  var catalogues: [String] { inForce.filter { $0.sort == .catalogue }.map(\.name) }

  /// An institution's own codes are in the publication whose number is its code.
  func codes(of institutions: [String]) -> [String] {
    inForce.filter { $0.sort == .codes && institutions.contains($0.name.settlementNumber) }
      .map(\.name)
  }

  /// The policies, each as NAME/CODE, with the kind of insurance as its code.
  func policies(for insurance: String) -> [String] {
    inForce.filter { $0.sort == .policy }.map { "\($0.name)/\(insurance)" }
  }
}

extension RemoteLedger {
  /// The publications that a stretch of the log mentions.
  fileprivate func publications(in positions: Range<UInt64>) async throws -> [AssetID] {
    var assets: Set<AssetID> = []
    var position = positions.lowerBound
    while position < positions.upperBound {
      let page = try await events(
        in: position..<positions.upperBound, matching: [Publications.asset("").namespace],
        most: .max)
      assets.formUnion(page.events.map(\.event.asset))
      position = page.next
    }
    return Array(assets)
  }
}
