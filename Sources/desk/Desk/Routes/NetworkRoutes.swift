internal import BuiltinContracts
internal import Cryptography
internal import HTTPServer
internal import LedgerClient
internal import LedgerModel
internal import LightVerifier
internal import NetworkLayout
internal import Wire
internal import Wording
internal import Workflows

// The whole network for its operator. No answer costs more on a longer chain.
extension Desk {
  static let networkRoutes: [Route] = [channelsRoute, blocksRoute, membersRoute]

  static let originSchema: JSON = .shape(["chain": .string, "name": .string, "ageMs": .whole])

  private static let newestMax: Int = 20

  private static let channelsRoute: Route = Route(
    method: "GET", path: "/v1/channels", name: "channels",
    summary: "The chain's channels, with the states and ages that its routers report. Not proven.",
    answer: .shape([
      "chain": .string, "isRead": .boolean,
      "routers": .array(
        .shape([
          "url": .string, "name": .string, "isDown": .boolean, "heardAgoMs": .whole,
          "trouble": .string,
        ])),
      "channels": .array(
        .shape([
          "id": .string, "end": .choice(["chain", "foreignChain", "system"]), "chain": .string,
          "name": .string, "sent": .whole, "unsettled": .whole, "received": .whole,
          "remoteRouters": .array(.string), "state": .choice(ChannelState.allCases.map(\.rawValue)),
          "trouble": .string, "detail": .string, "routers": .array(.string),
          "linkedRouters": .whole, "heardAgoMs": .whole, "newsAgeMs": .whole,
          "behind": .array(originSchema),
        ])),
    ])
  ) { desk, call in
    let facts = await desk.channels.facts(in: desk.followersSession)
    let map = NetworkMap(facts ?? [], desk.routers.known)
    let seesDetails = try call.unit() == nil && call.user.has([["clerk", "keeper", "manager"]])
    return try WebResponse(
      JSON(encoding: seesDetails ? map : map.withoutDetails)
        + ["chain": .text(desk.ledger.genesis.name), "isRead": .flag(facts != nil)])
  }.ofBureau

  private static let blocksRoute: Route = Route(
    method: "GET", path: "/v1/blocks", name: "blocks",
    summary: "The newest blocks, and the newest transactions that changed records. Not proven.",
    answer: .shape([
      "blocks": .array(.shape(["height": .whole, "timeMs": .whole, "digest": .string])),
      "transactions": .array(
        .shape([
          "transaction": .string, "height": .whole, "timeMs": .whole, "actor": .string,
          "kind": .string, "operation": .string, "events": .whole,
        ])),
    ])
  ) { desk, call in try await desk.readers.use(by: call.user) { try await desk.newest(call) } }

  private static let membersRoute: Route = Route(
    method: "GET", path: "/v1/members", name: "members",
    summary: "The chain's organisations, members, settings and safeguards.",
    answer: .shape([
      "organisations": .array(.shape(["id": .string, "isSuspended": .boolean])),
      "members": .array(
        .shape([
          "id": .string, "organisation": .string, "roles": .array(.string), "region": .string,
          "isSuspended": .boolean, "validUntilMs": .whole, "hasIndexKey": .boolean,
        ])), "settings": .shape([:]), "safeguards": .shape([:]),
    ])
  ) { desk, _ in try await desk.registry() }

  private func newest(_ call: Call) async throws -> WebResponse {
    let headers = try await ledger.newestHeaders(Self.newestMax)
    let blocks = headers.reversed().map { header -> JSON in
      [
        "height": .number(header.height), "timeMs": .number(header.timeMs),
        "digest": .text(header.hash.hex),
      ]
    }
    let transactions = try await newestTransactions(
      before: headers.last?.executed.logSize ?? 0, for: call.user)
    return WebResponse(["blocks": .list(blocks), "transactions": .list(transactions)])
  }

  /// The transactions on the log's last page, each with its first event that the operator sees.
  private func newestTransactions(before end: UInt64, for user: DeskOperator) async throws -> [JSON]
  {
    let namespaces = Set(Kind.all.filter { user.has($0.roles) }.map(\.assets.namespace))
    guard end > 0, !namespaces.isEmpty else { return [] }
    let start = end - min(end, UInt64(EventPage.eventsMax))
    let page = try await ledger.events(
      in: start..<end, matching: namespaces, most: EventPage.eventsMax)
    let showsAccesses = try await showsPurposes(to: user)
    let events = page.events.map(\.event).filter {
      namespaces.contains($0.asset.namespace) && (showsAccesses || !$0.isAccess)
    }
    let counts = Dictionary(events.map { ($0.transactionID, 1) }, uniquingKeysWith: +)
    var known: Set<Digest> = []
    return events.filter { known.insert($0.transactionID).inserted }.suffix(Self.newestMax)
      .reversed().map { event in
        [
          "transaction": .text(event.transactionID.hex), "height": .number(event.height),
          "timeMs": .number(event.timeMs), "actor": .text(event.actor),
          "kind": .text(Kind.of(event.asset)?.name ?? ""), "operation": .text(event.operation),
          "events": .number(counts[event.transactionID] ?? 0),
        ]
      }
  }

  private func registry() async throws -> WebResponse {
    let standing = try await ledger.standing()
    let settings = standing.settings
    let roster = standing.roster
    let organisations = (roster.active + roster.suspended).map { id -> JSON in
      ["id": .text(id), "isSuspended": .flag(roster.suspended.contains(id))]
    }
    let members = try await ledger.members().map { member -> JSON in
      [
        "id": .text(member.id), "organisation": .text(member.organisation),
        "roles": .texts(member.roles), "region": .text(member.region.code),
        "isSuspended": .flag(member.isSuspended), "validUntilMs": .number(member.validUntilMs),
        "hasIndexKey": .flag(!member.wrappedIndexKey.isEmpty),
      ]
    }
    let safeguards = Safeguard.all(in: max(2, settings.rulesVersion)).map {
      ($0.rawValue, JSON.flag(settings.safeguards.contains($0)))
    }
    return WebResponse([
      "organisations": .list(organisations), "members": .list(members),
      "settings": JSON(settings.wire.numbers.map { ($0, .number($1)) }),
      "safeguards": JSON(safeguards),
    ])
  }

  /// The fields that say how old the news from a copy's origin may be; none for an own record.
  func news(of value: ProvenValue?, _ kind: Kind) async throws -> JSON {
    guard let head = value.flatMap(kind.head), head.hasOrigin else { return [:] }
    let chain = head.origin.chain.octets
    let hub = head.origin.through.octets
    let news = routers.known
    var origin = news.origin(chain, through: hub)
    let names = try await followersSession.ledger.names(
      ofChains: hub.isEmpty ? [chain] : [chain, hub], Registers())
    origin.name = names[chain] ?? origin.name
    var json = try JSON(encoding: origin)
    json["hub"] = names[hub].map(JSON.text)
    return ["news": json]
  }
}
