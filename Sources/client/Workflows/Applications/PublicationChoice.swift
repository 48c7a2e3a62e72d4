internal import BuiltinContracts
internal import LedgerClient
internal import LedgerModel

/// The publications in force that may apply to the insured of a province. Each visit then takes
/// those of its day of care and its patient's region.
struct PublicationChoice: Sendable {
  /// The region of insurance, for a patient whose enrolment names none.
  let region: String
  private let inForce: [(name: String, sort: PublicationFacts.Sort)]

  init(among assets: [AssetID], in region: String, on ledger: RemoteLedger) async throws {
    self.region = region
    let own = assets.filter { $0.key.regionDepth == 0 || $0.key.province == region.province }
    inForce = try await ledger.read(PublicationState.self, own.sorted { $0.key < $1.key })
      .filter { $1.status == .inForce }.map { ($0, $1.facts.sort) }
  }

  /// For a caller without a search database. No list names all publications, so the log does.
  init(in region: String, on ledger: RemoteLedger) async throws {
    var assets: Set<AssetID> = []
    try await ledger.scan(
      [Publications.asset("").namespace], sinceMs: 0, progress: { _, _ in },
      each: { assets.insert($0.asset) })
    try await self.init(among: Array(assets), in: region, on: ledger)
  }

  var catalogues: [String] { inForce.filter { $0.sort == .catalogue }.map(\.name) }

  /// An institution's own codes are in the publication whose number is its code.
  func codes(of institutions: [String]) -> [String] {
    inForce.filter { $0.sort == .codes && institutions.contains($0.name.settlementNumber) }
      .map(\.name)
  }

  /// Each as NAME/CODE, with the kind of insurance as its code.
  func policies(for insurance: String) -> [String] {
    inForce.filter { $0.sort == .policy }.map { "\($0.name)/\(insurance)" }
  }
}
