package import BuiltinContracts
internal import ChainWorkflows
internal import Cryptography
internal import LedgerClient
internal import LedgerModel
internal import LightVerifier
package import RecordWorkflows

// Every sum by region follows the enrolment: a claim's lines say how much of its money was spent on
// each region's insured (CL20).

/// Amounts by region code.
package struct RegionSums: Equatable, Sendable {
  private var fen: [String: Int64] = [:]

  package init(_ lines: [ClaimRegion] = []) {
    for line in lines { add(line.fen, to: line.code) }
  }

  private init(fen: [String: Int64]) { self.fen = fen }

  package mutating func add(_ amount: Int64, to code: String) { fen[code, default: 0] &+= amount }

  package mutating func add(_ settlement: KeptSettlement, _ fund: RecordFund) {
    add(settlement.fen(of: fund), to: settlement.state.facts.enrolmentPlace)
  }

  /// The sums with each other province as one line.
  package func seen(from province: String) -> RegionSums {
    RegionSums(fen.map { ClaimRegion($0.province == province ? $0 : $0.province, fen: $1) })
  }

  /// Divides an amount in these proportions.
  /// - Returns: `nil` if they make 0, and the amount does not.
  package func dividing(_ amount: Int64, period: UInt32 = 0) -> [ClaimRegion]? {
    let sorted = fen.filter { $1 != 0 }.sorted { $0.key < $1.key }
    let weights = sorted.map(\.value)
    let parts = amount == total && !sorted.isEmpty ? weights : amount.apportioned(by: weights)
    guard let parts else { return nil }
    return zip(sorted, parts).filter { $1 != 0 }.map {
      ClaimRegion($0.key, fen: $1, period: period)
    }
  }

  package var total: Int64 { fen.values.reduce(0, &+) }

  /// Whether no city and no other province has any money.
  package var isEmpty: Bool {
    Dictionary(fen.map { ($0.prefix(4), $1) }, uniquingKeysWith: &+).values.allSatisfy { $0 == 0 }
  }

  package func visitors(of province: String) -> RegionSums {
    RegionSums(fen: fen.filter { $0.key.province != province })
  }
}

extension ClaimRegion {
  package init(_ code: String, fen: Int64, period: UInt32 = 0) {
    self.init()
    self.code = code
    self.fen = fen
    self.period = period
  }
}

extension [ClaimRegion] {
  /// Too many counties become their cities, and then their provinces.
  package var bounded: [ClaimRegion] {
    [4, 2].reduce(self) { lines, digits in
      guard lines.count > ClaimContract.regionsMax else { return lines }
      let coarse = Dictionary(grouping: lines) { line in
        ClaimRegion(
          String((line.code.prefix(digits) + "0000").prefix(6)), fen: 0, period: line.period)
      }
      return coarse.map { ClaimRegion($0.code, fen: $1.map(\.fen).sum, period: $0.period) }
        .sorted { ($0.period, $0.code) < ($1.period, $1.code) }
    }
  }
}

extension ClaimCalculation {
  /// The grant by the enrolments on the days of care.
  func regions(making fen: Int64) -> [ClaimRegion] {
    guard fen != 0, let first = bills.first else { return [] }
    var sums = RegionSums()
    for bill in bills { sums.add(bill.granted.fen, to: bill.region) }
    return sums.dividing(fen) ?? [ClaimRegion(first.region, fen: fen)]
  }
}

extension ClaimState {
  /// The claim as an assessment leaves it.
  package func assessed(by call: ClaimAssess) -> ClaimState {
    var claim = self
    claim.facts.assessment = call.assessment
    claim.setOffs = call.setOffs
    return claim
  }
}

extension Session {
  /// The regions of a claim that has no calculation. A granted claim's are by today's ledger.
  /// - Returns: `nil` if the ledger does not tell yet, or the member may not read it.
  package func regions(of claim: ClaimState, named name: String) async throws -> [ClaimRegion]? {
    do {
      let lines =
        claim.facts.institution.isEmpty
        ? try await regions(ofPerson: claim, named: name)
        : try await ledger.regions(ofInstitution: claim, in: name.placeOfRecord)
      return lines?.bounded
    } catch let fault as LedgerClientFault where fault.isNotPermitted {
      return nil
    }
  }

  /// A correction is divided as the corrected claim was. Any other claim is divided by its
  /// invoices' amounts, among the enrolments of their days of issue.
  private func regions(ofPerson claim: ClaimState, named name: String) async throws
    -> [ClaimRegion]?
  {
    let facts = claim.facts
    let names = [name, facts.corrects].filter { !$0.isEmpty }
    let values = try await visible(names.map(Claims.asset)).values
    if let corrected = ClaimState(stored: values.first { $0.asset.key != name }?.value),
      let lines = RegionSums(corrected.regions).dividing(claim.grantedFen)
    {
      return lines
    }
    let standings = try await ledger.standings(of: values.first?.patientTags ?? []).standings
    guard standings.knowsEnrolment else { return nil }
    let invoices = try await ledger.read(
      InvoiceState.self, facts.invoices.map(Invoices.asset))
    let bills = invoices.map { ($1.facts.issueDate, $1.facts.amountFen) }
    var sums = RegionSums()
    for (day, fen) in bills.isEmpty ? [(facts.date, Int64(1))] : bills {
      let enrolment = standings.enrolment(in: facts.insurance, of: name.placeOfRecord, on: day)
      sums.add(fen, to: enrolment?.place ?? name.placeOfRecord)
    }
    return sums.dividing(claim.grantedFen)
  }
}
