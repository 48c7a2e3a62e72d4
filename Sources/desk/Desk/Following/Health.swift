internal import HTTPServer
internal import LedgerClient
internal import NetworkLayout
internal import SwiftProtobuf
internal import Synchronization
internal import Wire
internal import Workflows

/// What the nodes say of themselves. The desk asks for all its operators together.
struct Health {
  /// One for each minute of a day.
  private static let samplesMax = 1_440

  /// Up to which position of the log the projection has come.
  var projected: UInt64 = 0
  var isProjectionStopped: Bool = false
  private var nodes: [JSON] = []
  private var history: [JSON] = []
  private var minute: UInt64 = 0
  /// By address. A node that has fallen silent no longer says its name.
  private var names: [String: String] = [:]
  /// By name: since when a node neither answers nor has a link to one that does, or `nil` while it
  /// is heard. `isExact` is false if it was silent when the desk first looked.
  private var silences: [String: (sinceMs: UInt64, isExact: Bool)?] = [:]
  /// Encoded once for all who ask: pages do so every few seconds.
  var response = WebResponse(problem: .busy)

  var json: JSON {
    [
      "nodes": .list(nodes), "history": .list(history),
      "projection": ["position": .number(projected), "stopped": .flag(isProjectionStopped)],
    ]
  }

  /// - Parameter answers: Without a status for a node that gave none.
  mutating func note(_ answers: [(url: String, status: WireStatusResponse?)], atMs now: UInt64) {
    var options = JSONEncodingOptions()
    options.preserveProtoFieldNames = true
    nodes = answers.map { url, status in
      let json = (try? status?.jsonUTF8Data(options: options)).flatMap(JSON.read)
      names[url] = status?.node ?? names[url]
      return [
        "url": .text(url), "name": names[url].map(JSON.text) ?? .null, "status": json ?? .null,
      ]
    }
    noteSilences(answers.compactMap(\.status), atMs: now)
    guard now / 60_000 != minute else { return }
    minute = now / 60_000
    let newest = answers.compactMap(\.status).max { $0.height < $1.height }
    let each = answers.map { url, status -> JSON in
      [
        "url": .text(url), "up": .flag(status != nil), "height": .number(status?.height ?? 0),
        "freeDiskBytes": .number(status?.diskFreeBytes ?? 0),
      ]
    }
    history = history.suffix(Self.samplesMax - 1)
    history.append([
      "timeMs": .number(now), "height": .number(newest?.height ?? 0),
      "logSize": .number(newest?.logSize ?? 0), "nodes": .list(each),
    ])
  }

  /// Each node that has a name, with who runs it and since when it is silent.
  func validators(_ configuration: DeskConfiguration) -> JSON {
    .list(
      silences.sorted { $0.key < $1.key }.map { name, silence in
        let organisation = configuration.validators?[name]
        var json: JSON = ["name": .text(name)]
        json["organisation"] = organisation.map(JSON.text)
        json["contact"] = organisation.flatMap { configuration.contacts?[$0] }.map(JSON.text)
        json["silentSinceMs"] = silence.map { .number($0.sinceMs) }
        json["silentLonger"] = silence.map { .flag(!$0.isExact) }
        return json
      })
  }

  private mutating func noteSilences(_ statuses: [WireStatusResponse], atMs now: UInt64) {
    let peers = statuses.flatMap(\.peers).filter { !$0.name.isEmpty }
    let heard = Set(statuses.map(\.node) + peers.filter(\.isLinked).map(\.name))
    let before = silences
    silences = [:]
    for name in Set(peers.map(\.name) + names.values) {
      let silence = (before[name] ?? nil) ?? (sinceMs: now, isExact: before[name] != nil)
      silences.updateValue(heard.contains(name) ? nil : silence, forKey: name)
    }
  }
}

extension Desk {
  /// Probes the nodes of all posts together, until the task is cancelled.
  func watchNodes() async {
    await NodeWatch(ledger, others: posts.map(\.ledger)).run { [self] statuses in
      for post in allPosts { await post.note(statuses) }
    }
  }

  private func note(_ statuses: [String: WireStatusResponse]) async {
    let now = nowMs()
    let projector = followers[Self.projector()]
    let isStopped =
      (projector.isConfirmed || projector.failures > 0)
      && !projector.follows(ledger.provenLogSize, at: .now)
    let json = health.withLock { health in
      health.projected = projector.position
      health.isProjectionStopped = isStopped
      health.note(configuration.nodes.map { ($0, statuses[$0]) }, atMs: now)
      return health.json + ["validators": health.validators(configuration)]
    }
    let response = await ThreadLane.home.run { WebResponse(json + ["nowMs": .number(now)]) }
    health.withLock { $0.response = response }
  }
}
