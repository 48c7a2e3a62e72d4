internal import Clocks
internal import Flows
internal import Foundation
internal import LedgerClient
internal import LedgerModel
internal import NetworkLayout
internal import Wire
internal import Wording
internal import Workflows

/// The conditions under which one chain's programs on this machine do their work, and go on doing
/// it when one of them is lost.
struct Readiness {
  /// Three runs of the timer.
  private static let backupSeconds: UInt64 = 1_800

  private let folder: NetworkFolder
  private let homes: ChainHomes
  private let nodes: [LocalNode]

  init(_ folder: NetworkFolder) throws {
    self.folder = folder
    nodes = try NetworkNodes(folder).all
    homes = try ChainHomes(folder)
  }

  func check() async throws -> [Condition] {
    var all = try UnitAccess(folder, nodes, homes).conditions() + backups()
    all += try StrayHomes(folder: folder, posts: homes.desks.flatMap(\.posts)).conditions()
    all += try await programs()
    let ledger = try await folder.ledger()
    do {
      all.append(try await upgrade(on: ledger))
      all += try await trial(on: ledger)
      all.append(try await quorum(on: ledger))
      all += try await members(on: ledger)
      all += try await channels(on: ledger)
    } catch {
      all.append(Condition(false, "", else: "the chain cannot be asked: \(Failure(error).reason)"))
    }
    await ledger.connection.close()
    return all
  }

  private func upgrade(on ledger: RemoteLedger) async throws -> Condition {
    let refusal = try await ledger.standing().settings.upgradeRefusal
    return Condition(
      refusal == nil, "the chain has protocol version 4 or later, and all safeguards",
      else: refusal.map { Failure($0).reason } ?? "")
  }

  /// A trial works as its founders meant it to, so its row counts as met.
  private func trial(on ledger: RemoteLedger) async throws -> [Condition] {
    guard try await ledger.standing().settings.providers.isTrial else { return [] }
    let words: Words =
      "the chain is a trial, on which a mock's identity checks count: for real claims, found "
      + "another one without 'trial'"
    return [Condition(true, words, else: words)]
  }

  /// A chain may begin with one organisation's validators, so a warning counts as met too.
  private func quorum(on ledger: RemoteLedger) async throws -> Condition {
    let (record, _) = try await ledger.nodes()
    let roster = try await ledger.roster()
    var declared: [String: String] = [:]
    for desk in homes.desks {
      declared.merge(desk.configuration.validators ?? [:]) { first, _ in first }
    }
    let words: Words = QuorumHolder(
      validators: record.validators.validators.map(\.name),
      organisations: roster.active + roster.suspended, declared: declared, local: nodes.map(\.name)
    ).words
    return Condition(true, words, else: words)
  }

  private func backups() -> [Condition] {
    (nodes.map(\.home) + homes.desks.map(\.home)).map { home in
      let (name, now) = (home.lastPathComponent, nowMs() / 1_000)
      let age = BackupMark(home: home).seconds.map { now - min(now, $0) }
      return Condition(
        age ?? .max <= Self.backupSeconds, "\(name) has a backup of the last half hour",
        else: "\(name) has no backup of the last half hour: see docs/operating/backup.md, and the "
          + "journal of its backup's unit")
    }
  }

  /// The running programs' own reports.
  private func programs() async throws -> [Condition] {
    var all: [Condition] = []
    for node in try await NodeStatus.all(in: folder) {
      let hasWarning = ["clock", "certificate"].contains { node.why.contains($0) }
      all.append(
        Condition(
          node.ready && !hasWarning, "node \(node.name) is ready, with its clock and certificate",
          else: "node \(node.name): \(Words(finished: node.why))"))
      if let missing = node.missingHistory { all.append(Condition(false, "", else: missing)) }
    }
    for (home, router) in homes.routers {
      let status = try await RouterStatus(of: router)
      let alone = status.channels.filter { $0.linkedRouters ?? 0 == 0 }.map {
        "\($0.channel) has no link: check the firewall, and that the other chain has admitted it"
      }
      all += Self.lines([status.why].compactMap(\.self) + (status.unmet ?? []) + alone, of: home)
      all.append(await twoNodes(try router.nodeURLs(home: home), router.nodeCertificates, of: home))
    }
    for (home, desk, _) in homes.desks {
      all += Self.lines(await obstacles(of: desk, at: home), of: home)
      // A bank has one node, and its work can wait for it.
      guard try !folder.hasBureau || folder.bureau().profile != .bank else { continue }
      all.append(await twoNodes(desk.nodes, desk.nodeCertificates, of: home))
    }
    return all
  }

  private static func lines(_ obstacles: [String], of home: URL) -> [Condition] {
    let name = home.lastPathComponent
    guard !obstacles.isEmpty else { return [Condition(true, "\(name) is ready", else: "")] }
    return obstacles.map { Condition(false, "", else: "\(name): \(Words(finished: $0))") }
  }

  private func obstacles(of desk: DeskConfiguration, at home: URL) async -> [String] {
    let certificates = desk.tlsCertificate.map { [home.resolving($0).path] } ?? []
    let connection = try? NodeConnection(url: desk.url, ownCertificates: certificates)
    let lines = try? await connection?.readiness(within: .seconds(5)).text
    await connection?.close()
    return lines?.split(separator: "\n").filter { $0 != "ok" }.map(String.init)
      ?? ["it does not answer at \(desk.url): start it, and see its log"]
  }

  private func twoNodes(_ urls: [String], _ certificates: [String]?, of home: URL) async
    -> Condition
  {
    let files =
      (certificates ?? []).map { home.resolving($0).path } + nodes.compactMap(\.certificate)
    var ready = 0
    for url in Set(urls) {
      let node = try? NodeConnection(url: url, ownCertificates: files)
      if (try? await node?.obstacle(within: .seconds(3))) == "" { ready += 1 }
      await node?.close()
    }
    return Condition(
      ready >= 2, "\(home.lastPathComponent) has \(ready) ready nodes",
      else: "\(home.lastPathComponent) has \(ready) ready nodes, and needs two to outlast the loss "
        + "of one: start a second, name it in 'nodes', and open its port to this machine")
  }

  private func members(on ledger: RemoteLedger) async throws -> [Condition] {
    var rules: [String: Rules] = [:]
    for home in homes.desks.flatMap({ [$0.home] + $0.posts }) {
      let desk = try DeskConfiguration(home: home)
      rules[home.resolving(desk.key).standardizedFileURL.path] = desk.rules
    }
    var all: [Condition] = []
    for use in try homes.keyUses() {
      let session = try session(use.key, use.passphrase, on: ledger)
      let own =
        if let rules = rules[use.key.path] {
          try await session.conditions(of: rules)
        } else { [try await session.keyCondition().0] }
      let name = use.home.lastPathComponent
      all += own.map { Condition($0.isMet, "\(name): \($0.words)", else: "\(name): \($0.words)") }
    }
    guard folder.hasBureau else { return all }
    let hasBank = try await ledger.members().contains {
      $0.roles.contains("bank") && !$0.isSuspended
    }
    return all + [
      Condition(
        hasBank, "a bank answers orders",
        else: "no member has the role bank: admit the bank's part with 'governance propose --admit'"
      )
    ]
  }

  private func channels(on ledger: RemoteLedger) async throws -> [Condition] {
    var (all, seen): ([Condition], Set<String>) = ([], [])
    for (home, router) in homes.routers {
      for id in router.channels where seen.insert(id).inserted {
        let key = router.shares?.first { $0.channel == id }?.memberKey
        let session = try session(
          home.resolving(key ?? router.memberKey), home.resolving(router.passphrase), on: ledger)
        all += try await channel(id, in: session, maySend: key != nil)
      }
    }
    return all
  }

  private func channel(_ id: String, in session: Session, maySend: Bool) async throws -> [Condition]
  {
    guard let terms = try await session.ledger.terms(id).terms else {
      let remedy: Words = "each organisation's governor runs 'yilian network join' or 'admit'"
      return [Condition(false, "", else: "channel \(id) is not open: \(remedy)")]
    }
    guard !terms.closed else {
      return [Condition(true, "channel \(id) is closed by decision", else: "")]
    }
    let days = try await session.daysOfTrust(over: terms)
    var all = [
      Condition(
        terms.carriers.count >= 2, "channel \(id) has \(terms.carriers.count) routers",
        else: "channel \(id) has one router: add another, and 'yilian channel open --carriers'"),
      Condition(
        days >= 7, "the chain behind \(id) is trusted for \(days) more days",
        else: "the chain behind \(id) is trusted for \(days) more days: let the routers link, or "
          + "renew the trust with 'yilian chain link'"),
    ]
    let partners = homes.desks.flatMap { ($0.configuration.rules.partners ?? [:]).values }
    guard maySend, terms.messageTypes.contains("notice"),
      let recipient = partners.filter({ $0.channel == id }).map(\.member).min()
    else { return all }
    let fault = try await session.tryChannel(id, to: recipient, seconds: 30)
    all.append(
      Condition(
        fault == nil, "a notice went over \(id) and back: both chains' terms agree",
        else: "\(fault ?? ""): see 'yilian packet trace', and ask the other chain's governors "
          + "whether they have run 'yilian network admit'"))
    return all
  }

  private func session(_ key: URL, _ passphrase: URL, on ledger: RemoteLedger) throws -> Session {
    let identity = try Identity.open(key, passphrase: passphrase)
    return Session(ledger.asked(by: Asker(nowMs: nowMs) { identity }), as: identity, clock: .system)
  }
}
