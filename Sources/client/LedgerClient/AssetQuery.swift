internal import LedgerModel
internal import LightVerifier
internal import Wire

/// A query for the values of some assets, or for their newest events too.
struct AssetQuery: Sendable {
  /// So many of the largest values fit any answer. A caller who names no more gets them all, and so
  /// cannot take one that was withheld for absent.
  static let valuesMin: Int = 16

  var assets: [AssetID]
  var withTrails: Bool = false
  /// A single trail is read on until it has so many events.
  var events: Int = 0
  /// A height that the answer's state must have reached.
  var height: UInt64 = 0

  func request(atLeast height: UInt64) -> WireAssetsRequest {
    var request = WireAssetsRequest()
    request.atLeast = height
    request.assets = assets.map { asset in
      var name = WireAssetName()
      (name.namespace, name.key) = (asset.namespace, asset.key)
      return name
    }
    return request
  }
}

/// Proven facts, each with its item in the bundle.
struct ProvenItems: Sendable {
  let facts: [ProvenFact]
  let header: BlockHeader
  let bundle: WireProofBundle

  var values: ProvenAnswers {
    ProvenAnswers(
      values: facts.map { if case .value(let value) = $0 { value } else { nil } }, header: header,
      bundle: bundle)
  }

  var trail: ProvenAnswer<ProvenTrail> {
    let fact: ProvenTrail? = if case .trail(let trail) = facts.first { trail } else { nil }
    return ProvenAnswer(fact: fact, header: header, bundle: bundle)
  }

  /// Some of the facts, with a proof that shows no others.
  func only(_ places: [Int]) -> ProvenItems {
    var own = bundle
    own.items = places.map { bundle.items[$0] }
    return ProvenItems(facts: places.map { facts[$0] }, header: header, bundle: own)
  }

  /// - Throws: Unless the facts are about the query's first assets, in their order.
  func check(against query: AssetQuery) throws(LedgerClientFault) {
    let count = bundle.items.count
    let least = query.withTrails ? 1 : min(query.assets.count, AssetQuery.valuesMin)
    guard count >= least, count <= query.assets.count, count == facts.count else {
      throw .notProven(.otherAnswer(expected: "\(query.assets.count) values", found: "\(count)"))
    }
    for (fact, asset) in zip(facts, query.assets) {
      switch fact {
      case .value(let value) where value.asset == asset && !query.withTrails: break
      case .trail(let trail) where trail.current.asset == asset && query.withTrails: break
      case .absence(asset): break
      default:
        let expected = query.withTrails ? "trail of \(asset)" : "\(asset)"
        throw .notProven(.otherAnswer(expected: expected, found: "something else"))
      }
    }
  }
}
