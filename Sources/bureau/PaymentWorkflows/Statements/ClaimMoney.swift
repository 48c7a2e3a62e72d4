internal import BuiltinContracts
internal import ChainWorkflows
internal import ClaimWorkflows
internal import LedgerClient
internal import LedgerModel
internal import LightVerifier
internal import RecordWorkflows
internal import Wire
internal import Wording

/// A claim's money by the region of the insured, and by item of the budget.
struct ClaimMoney: Sendable {
  /// The money of one budget item for the insured of one region code.
  struct Part: Sendable {
    let code: String
    let item: String
    let fund: RecordFund
    var fen: Int64
  }

  /// The province of the claim's name. Money for other provinces is only advanced.
  let province: String
  let agency: String
  /// The claim's line in a report, such as `expenditure.month`.
  var line: String
  var parts: [Part]

  func isAdvanced(_ part: Part) -> Bool { part.code.province != province }

  /// The region whose statements have a part: its city, or a county that belongs to none (such as
  /// 469001). The province has the rest.
  func region(of part: Part) -> String {
    guard !isAdvanced(part) else { return province }
    return part.code.dropFirst(2).hasPrefix("90") ? part.code : part.code.prefix(4) + "00"
  }

  /// All codes that `region(of:)` can give in a province.
  static func regions(in province: String) -> [String] {
    let pairs = (0..<100).map { ($0 < 10 ? "0" : "") + "\($0)" }
    return pairs.map { "\(province.prefix(2))\($0)00" }
      + pairs.dropFirst().map { "\(province.prefix(2))90\($0)" }
  }
}

extension RecordFund {
  /// Whether the insurance's own fund pays it. Employers and the budget pay the others.
  var isOfInsurance: Bool { [.pooled, .serious, .account].contains(self) }
}

extension ClaimFacts.Business {
  var expenditure: String { "expenditure.\(self)" }
}

extension Session {
  /// Divides a granted claim by budget item, and each item in proportion to the claim's regions.
  /// The first item gets what the others leave of each region, so the parts add up to the grant.
  func money(of claim: ClaimState, _ value: ProvenValue) async throws -> ClaimMoney {
    let name = value.asset.key
    let facts = claim.facts
    let statedRegions =
      claim.regions.isEmpty ? try await regions(of: claim, named: name) ?? [] : claim.regions
    let grantByRegion =
      RegionSums(statedRegions).dividing(claim.grantedFen)
      ?? [ClaimRegion(name.placeOfRecord, fen: claim.grantedFen)]
    var items = claim.items
    if facts.institution.isEmpty, items.funds == nil, !value.calculation.granted.isPooled {
      // An earlier release booked all funds on one item.
      let funds = value.calculation.granted.making(claim.grantedFen)
      items = funds.items(of: facts.business, covering: funds)
    }
    var undivided = RegionSums(grantByRegion)
    var parts: [ClaimMoney.Part] = []
    for (index, item) in items.enumerated().reversed() {
      let itemFund = ClaimAmounts.funds.first { facts.institution.isEmpty && "\($0)" == item.item }
      // The first item takes the odd fen of each region.
      let shares =
        index == 0
        ? undivided.dividing(undivided.total) ?? []
        : RegionSums(grantByRegion).dividing(item.fen)
          ?? [ClaimRegion(statedRegions.first?.code ?? name.placeOfRecord, fen: item.fen)]
      for share in shares {
        undivided.add(0 &- share.fen, to: share.code)
        parts.append(
          ClaimMoney.Part(
            code: share.code, item: item.item, fund: itemFund ?? facts.fund, fen: share.fen))
      }
    }
    return ClaimMoney(
      province: name.placeOfRecord.province, agency: facts.agency,
      line: facts.business.expenditure, parts: parts)
  }

  /// Divides a payment by its claims. Their parts make its amount.
  /// - Parameter added: The payment's first event. A claim that has left the payment counts as it
  ///   was then.
  func money(of payment: FundPaymentState, named name: String, added: AssetEvent? = nil)
    async throws -> [ClaimMoney]
  {
    var all: [ClaimMoney] = []
    for case let value? in try await ledger.allValues(of: payment.facts.claims.map(Claims.asset)) {
      var claim = try ClaimState(strict: value.value, limit: Limits.valueBytes)
      if let added, !claim.isGranted || claim.payment != name,
        let event = try await ledger.events(of: value.asset, since: 0).last(where: {
          $0.operation == "assess" && ($0.height, $0.timeMs) <= (added.height, added.timeMs)
        })
      {
        let call = try ClaimAssess(strict: event.details, limit: Limits.argumentBytes)
        claim = claim.assessed(by: call)
        claim.regions = call.regions
      }
      all.append(try await money(of: claim, value))
    }
    guard all.flatMap(\.parts).map(\.fen).sum == payment.facts.amountFen else {
      throw Objection(
        "\(Payments.asset(name)) does not have the amount of its claims: run 'statement check "
          + "--records' for its bank")
    }
    return all
  }
}
