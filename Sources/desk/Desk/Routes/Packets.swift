internal import BuiltinContracts
internal import Cryptography
internal import HTTPServer
internal import LedgerClient
internal import LedgerModel
internal import LightVerifier
internal import Projection
internal import SwiftProtobuf
internal import Wire
internal import Workflows

/// The packets of one direction that the member may ask for.
struct Packets: Sendable {
  static let sent = Packets(name: "sent", message: RelaySentPacket.protoMessageName)
  static let received = Packets(name: "received", message: RelayReceivedPacket.protoMessageName)
  static let both = [sent, received]
  /// Of each direction, and as many again that are under way.
  private static let shown = 100

  static let route = Route(
    method: "GET", path: "/v1/packets", name: "packets",
    summary: "The newest packets to and from other chains, and those under way. Each is proven.",
    roles: [["clerk", "keeper"]],
    answer: .shape(
      JSON(
        both.map { ($0.name, .array(.shape(["key": .string, "value": .schema(of: $0.message)]))) })
        + ["proofs": .array(.file), "chains": .shape([:])])
  ) { try await answer($0, $1) }

  static let wayRoute = Route(
    method: "GET", path: "/v1/packets/{key}/trail", name: "packetTrail",
    summary:
      "Packet CHANNEL:SEQUENCE of one direction, with all that this chain did to it, proven.",
    roles: [["clerk", "keeper"]], parameters: ["direction": .choice(both.map(\.name))],
    answer: .shape([
      "value": .shape([:]), "events": .array(AssetEvent.schema), "proof": .file,
      "chains": .shape([:]),
    ])
  ) { try await way($0, $1) }

  let name: String
  let message: String

  var namespace: String { "relay.\(name)" }

  var table: Projection.Table {
    .init(name: name, columns: [.init(name: "state", isInteger: false)])
  }

  static func row(_ value: ProvenValue) -> Projection.Row? {
    both.first { $0.namespace == value.asset.namespace }.map { packets in
      let state = JSON(value.value[...], as: packets.message)["state"]?.text ?? ""
      return .init(
        table: packets.name, key: value.asset.key, position: value.leaf.position,
        values: ["state": .text(state)])
    }
  }

  private static func answer(_ desk: Desk, _ call: Call) async throws -> WebResponse {
    var (answer, proofs, others): (JSON, [JSON], Set<String>) = ([:], [], [])
    let progress = try await desk.projectionProgress()
    for packets in both {
      let (values, bundles) = try await desk.session.visible(
        desk.projection.reading { try packets.newest(in: $0) })
      let described = values.map { value -> JSON in
        let json = JSON(value.value[...], as: packets.message)
        others.formUnion(
          ["sourceChain", "destinationChain"].compactMap { json["packet"]?[$0]?.text })
        return ["key": .text(value.asset.key), "value": json]
      }
      answer[packets.name] = .list(described)
      proofs += bundles.map { desk.proof($0, for: call) }
    }
    let chains = try await names(ofChains: others, desk)
    return WebResponse(answer + ["proofs": .list(proofs), "chains": chains]).stating(progress)
  }

  private static func way(_ desk: Desk, _ call: Call) async throws -> WebResponse {
    let direction = call.query["direction"] ?? "sent"
    guard let packets = both.first(where: { $0.name == direction.text }) else {
      throw Problem.invalid("direction", direction, oneOf: both.map(\.name))
    }
    let key = try name(in: call).description
    let answer = try await desk.ledger.trail(of: AssetID(namespace: packets.namespace, key: key))
    let proven: JSON = ["proof": desk.proof(answer.bundle, for: call)]
    guard let trail = answer.fact else { return WebResponse(problem: .absent(key), proven) }
    let value = JSON(trail.current.value[...], as: packets.message)
    let others = ["sourceChain", "destinationChain"].compactMap { value["packet"]?[$0]?.text }
    let chains = try await names(ofChains: Set(others), desk)
    return WebResponse(
      proven + ["value": value, "events": .list(trail.events.map(\.json)), "chains": chains])
  }

  static func name(in call: Call) throws(Problem) -> PacketName {
    guard let name = PacketName(call.key) else {
      throw .invalid(
        "key", .text(call.key), remedy: "write it as CHANNEL:SEQUENCE, as GET /v1/packets does")
    }
    return name
  }

  /// By their ids, with that of this chain.
  private static func names(ofChains others: Set<String>, _ desk: Desk) async throws -> JSON {
    let ids = others.compactMap { Digest(hex: $0) }
    let records = try await desk.ledger.messages(
      WireChainRecord.self, of: ids.map { TrustedChain.asset($0.bytes) })
    var chains = JSON(
      zip(ids, records).compactMap { id, record in record.map { (id.hex, .text($0.name)) } })
    chains[desk.ledger.genesis.lineageID.hex] = .text(desk.ledger.genesis.name)
    return chains
  }

  private func newest(in projection: Projection) throws -> [AssetID] {
    let underWay = Projection.Filter(column: "state", comparison: .equal, value: .text("SENT"))
    let hits = try [[], [underWay]].flatMap {
      try projection.search(name, filters: $0, text: nil, before: nil, limit: Self.shown)
    }
    var known: Set<String> = []
    return hits.filter { known.insert($0.key).inserted }.map {
      AssetID(namespace: namespace, key: $0.key)
    }
  }
}
