internal import BuiltinContracts
internal import Cryptography
internal import Documents
internal import Flows
internal import LedgerClient
internal import LedgerModel
internal import LightVerifier
internal import Logging
internal import NetworkLayout
internal import Projection
internal import Wire
internal import Workflows

extension Desk {
  /// A record, and the version that its text should have; empty if the member cannot open it.
  fileprivate typealias WantedText = (kind: String, asset: AssetID, version: String)

  /// As many records as one use names.
  private static let openedAtOnce = 64

  /// The name of the one rule that the desk has beside those of `Flows`, and its role.
  static let indexer: (name: String, role: DeskOperator.Role) = ("index", .opener)

  /// Keeps the text of contents that the member may open by its own right. What a consent opens is
  /// never kept: the consent may be revoked.
  var indexRule: Rule {
    Rule(
      name: Self.indexer.name, role: Self.indexer.role, retries: false, isAutomatic: { _ in true },
      isDue: { [self] _, job in try await !outdatedTexts(among: job.assets).isEmpty },
      perform: { [self] _, job in try await index(outdatedTexts(among: job.assets)) })
  }

  /// Their positions are in the projection, so a rebuild brings the texts back too.
  func indexing(_ rules: Rules) -> [Follower] {
    Kind.all.filter { rules.index.contains($0.name) }.map { kind in
      let name = Self.projector(ofTexts: kind.name)
      return Follower(name: name, namespaces: [kind.assets.namespace]) { [self] in
        try await storedPlace(ofTexts: kind.name)
      } rewind: { [projection] _ in
        try await projection.writing { try $0.deleteTexts(kind.name) }
        return LogPlace()
      } handle: { [self] events, stride in
        var versions: [String: String] = [:]
        var rest = try await outdatedTexts(among: events.withoutOpenings.assets)[...]
        while !rest.isEmpty {
          let texts = Array(rest.prefix(Self.openedAtOnce))
          rest = rest.dropFirst(texts.count)
          do {
            try await index(texts)
            for text in texts { versions[text.asset.key] = text.version }
          } catch let fault as LedgerClientFault where fault.isOfOneJob {
            for text in texts { try await flows.follow(Job(indexRule, [text.asset])) }
          }
          followers.update(name) { $0.behindSince = nil }
        }
        let place = try await stride.place(knowing: events.isEmpty ? 0 : ledger.provenLogSize)
        try await projection.writing { [versions] in
          try $0.setTextPosition(
            kind.name, from: stride.start.position, to: stride.next, history: place.history,
            after: versions)
        }
        return place
      }
    }
  }

  /// Texts lie unsealed, so none stays that the rules no longer ask for.
  func deleteTexts(except kinds: [String]) async {
    repeat {
      do {
        return try await projection.writing {
          for kind in Rules.indexable where !kinds.contains(kind) { try $0.deleteTexts(kind) }
        }
      } catch {
        guard !Task.isCancelled else { return }
        logger.error("deleting texts failed", metadata: ["reason": "\(error)"])
      }
    } while (try? await Task.sleep(for: .seconds(30))) != nil
  }

  /// What the member can open of a record by its own right, the main content first.
  func readableContents(of value: ProvenValue) -> [ReadableContent] {
    Records.head(of: value.value)?.contents(readableBy: identity.member) ?? []
  }

  /// Each opening is an event in the record's trail, so only new contents are opened.
  fileprivate func outdatedTexts(among assets: [AssetID]) async throws -> [WantedText] {
    guard let kind = assets.first.flatMap(Kind.of)?.name, rules.current.index.contains(kind)
    else { return [] }
    var wanted: [AssetID: String] = [:]
    for value in try await session.visible(assets).values {
      wanted[value.asset] = readableContents(of: value).map(\.content.attachment.octets.hex)
        .joined()
    }
    let kept = try await projection.reading { try $0.textVersions(kind, keys: assets.map(\.key)) }
    return assets.map { (kind: kind, asset: $0, version: wanted[$0] ?? "") }
      .filter { $0.version != kept[$0.asset.key] ?? "" }
  }

  fileprivate func index(_ texts: [WantedText]) async throws {
    let use = try await ledger.openUnlessPublic(
      texts.filter { !$0.version.isEmpty }.map(\.asset), for: "index", at: "desk", by: identity)
    for text in texts where use == nil || text.version.isEmpty { try await index(text, in: []) }
    guard let use else { return }
    let opened = Dictionary(texts.map { ($0.asset, $0) }) { $1 }
    let assets = texts.filter { !$0.version.isEmpty }.map(\.asset)
    try await session.files(of: assets, under: use) { asset, files in
      if let text = opened[asset] { try await index(text, in: files) }
    }
  }

  private func index(_ wanted: WantedText, in files: [[UInt8]]) async throws {
    let text = try await parsing(files) { [self] in files.flatMap(words).joined(separator: "\n") }
    try await projection.writing {
      try $0.index(text: text, table: wanted.kind, key: wanted.asset.key, version: wanted.version)
    }
  }

  /// The values in a file of the field; all of any other text; nothing of a picture.
  private func words(in file: [UInt8]) -> [String] {
    (try? FileReader(invoices: invoices).read(ByteSource(file)))?.content.outline?.texts
      ?? [String(validating: file, as: UTF8.self) ?? ""]
  }
}

extension Outline {
  fileprivate var texts: [String] {
    entries.flatMap { entry in
      switch entry.value {
      case .group(let outline): outline.texts
      case .list(let outlines): outlines.flatMap(\.texts)
      default: [entry.value.words ?? ""]
      }
    }
  }
}
