internal import BuiltinContracts
internal import Cryptography
internal import LedgerModel
internal import LightVerifier
internal import Wire
internal import Wording
internal import Workflows

/// The facts that a bundle proves, alone or inside a certificate.
struct BundleView: ProofView {
  /// Records that a summary names.
  private static let summarisedMax: Int = 3

  let proven: Bool = true
  let chain: String
  let chainName: String
  let epoch: UInt64
  let headerHeight: UInt64
  let state: ProvenState
  let money: [MoneySummary]
  let facts: [Words]
  var trails: [TrailView]
  let alerts: [Words]?
  let notices: [Words]?
  var comparison: OriginalComparison.Result? {
    didSet { comparisonAgrees = comparison?.agrees }
  }
  private(set) var comparisonAgrees: Bool?
  let summary: Words

  var warnings: [Words] {
    (alerts ?? [])
      + money.flatMap { money in money.cautions.map { "\(money.record.quoted): \($0)" } }
  }

  /// - Parameter others: The names of the chains whose genesis files were given, by their ids.
  init(
    _ verified: VerifiedBundle, of genesis: Genesis, isCertificate: Bool,
    among others: [[UInt8]: String]
  ) {
    let header = verified.header
    chain = genesis.chainID.hex
    chainName = genesis.name
    epoch = header.epoch
    headerHeight = header.height
    state = ProvenState(header)
    facts = verified.facts.map(Self.sentence)
    trails = verified.facts.compactMap { fact in
      guard case .trail(let trail) = fact else { return nil }
      return TrailView(trail, header: header, isLegacy: verified.isLegacy)
    }
    // The values of a legacy chain have another schema.
    let values = verified.isLegacy ? [] : verified.values.map(\.value)
    let names = Dictionary(genesis.organisations.map { ($0.id, $0.name) }) { first, _ in first }
    money = values.compactMap {
      MoneySummary($0, atMs: header.timeMs, organisations: names, time: isoTime)
    }
    let pages: [Words] = isCertificate ? ["the certificate's printed pages are not checked"] : []
    let news = verified.news
    alerts = news.alerts.isEmpty ? nil : news.alerts
    let copied = Set(values.compactMap(Self.origin))
    let origins = copied.sorted { $0.hex < $1.hex }.compactMap { id -> Words? in
      guard let name = others[id] else { return nil }
      return "chain \(id.prefix(4).hex) is \(name.quoted)"
    }
    let notes = news.notices + Self.copies(among: values, without: money) + origins + pages
    notices = notes.isEmpty ? nil : notes
    let asOf: Words = "as of \(state.time) on \(genesis.name.quoted)"
    summary = Self.joined(Self.gists(of: verified, money) + origins + [asOf] + pages, by: "; ")
  }

  func show() {
    for alert in alerts ?? [] { Terminal.print("WARNING", alert) }
    comparison?.show()
    for notice in notices ?? [] { Terminal.print("note", notice) }
    for money in money {
      Terminal.print("\(money.record.quoted) as of \(state.time), in yuan")
      Terminal.print(table: money.figures.map { ["  \($0.label)", "\($0.yuan)"] })
      for line in money.lines { Terminal.print("  \(line)") }
    }
    for trail in trails { trail.show() }
    for fact in facts { Terminal.print("PROVEN", fact) }
    Terminal.print("header", "height \(headerHeight) of epoch \(epoch), \(state.time)")
    Terminal.print("chain", "\(chainName), \(chain)")
  }

  /// The first facts, each record with its money and its origin.
  private static func gists(of verified: VerifiedBundle, _ money: [MoneySummary]) -> [Words] {
    var gists = verified.facts.prefix(summarisedMax).map { fact -> Words in
      guard let value = fact.provenValue, !verified.isLegacy else { return sentence(fact) }
      let figures = money.first { $0.record == "\(value.asset)" }?.figures ?? []
      var parts: [Words] = ["\(name(value.asset))"] + figures.map { "\($0.label) \($0.yuan) yuan" }
      if let chain = origin(of: value)?.prefix(4).hex {
        parts.append("a copy from chain \(chain), where it may have changed since")
      }
      return joined(parts, by: ", ")
    }
    let further = verified.facts.count - gists.count
    let more: Words = "\(further) further facts"
    if further > 0 { gists.append(more) }
    return gists
  }

  /// Says which records are copies. The lines about a record's money say that already.
  private static func copies(among values: [ProvenValue], without money: [MoneySummary]) -> [Words]
  {
    let said = Set(money.map(\.record))
    return values.filter { !said.contains("\($0.asset)") }.compactMap { value -> Words? in
      let record = BuiltinContracts.record(value.value, in: value.asset.namespace)
      return record?.originWords.map { "\(name(value.asset)): \($0)" }
    }
  }

  /// The chain of a copy's original.
  private static func origin(of value: ProvenValue) -> [UInt8]? {
    let head = BuiltinContracts.record(value.value, in: value.asset.namespace)?.head
    return head?.hasOrigin == true ? head?.origin.chain.octets : nil
  }

  private static func joined(_ parts: [Words], by separator: String) -> Words {
    parts.dropFirst().reduce(parts.first ?? "") { "\($0)\(separator)\($1)" }
  }

  /// Names are quoted: absence can be proven of any, also of one that reads like another proof.
  private static func sentence(_ fact: ProvenFact) -> Words {
    switch fact {
    case .value(let value):
      "\(name(value.asset)) has the value given, after \(value.leaf.sequence + 1) events"
    case .absence(let asset): "\(name(asset)) does not exist"
    case .trail(let trail):
      trail.isComplete
        ? "\(name(trail.current.asset)): all \(trail.events.count) events of its history"
        : "\(name(trail.current.asset)): the newest \(trail.events.count) events of its history"
    case .event(let event, let position):
      "event \(event.operation.quoted) of \(name(event.asset)) at \(position)"
    case .receipt(let receipt, let position):
      "receipt of call \(receipt.callIndex) of \(receipt.transactionID) at \(position)"
    case .consistency(let older): "nothing was rewritten since height \(older.height)"
    }
  }

  private static func name(_ asset: AssetID) -> String { "\(asset)".quoted }
}
