internal import BuiltinContracts
package import ChainWorkflows
internal import ClaimWorkflows
internal import Clocks
internal import Cryptography
package import LedgerClient
internal import LedgerModel
internal import LightVerifier
internal import Wire
package import Wording

/// The work that people must do for the safeguards that a chain is about to turn on.
package struct UpgradePreparations {
  /// Consents or applications that a sentence names.
  private static let namedMax: Int = 100

  private let ledger: RemoteLedger
  private let keeper: Session?
  private let standing: Standing
  private let members: [Member]

  /// - Parameter keeper: A member with the index key, who may look for consents and applications.
  package init(on ledger: RemoteLedger, keeper: Session?) async throws {
    self.ledger = ledger
    self.keeper = keeper
    standing = try await ledger.standing()
    members = try await ledger.members().filter { !$0.isSuspended }
  }

  /// One sentence for each task; none for a chain that has moved.
  package func lines() async throws -> [Words] {
    var lines: [Words] = []
    if standing.settings.rulesVersion < ChainSettings.safeRulesVersion {
      lines.append(
        "programs: upgrade every node, desk and router first. An older node stops when the new "
          + "protocol version applies, and that decision has no way back")
    }
    for safeguard in standing.settings.safeguardsOff { lines += try await tasks(for: safeguard) }
    return lines
  }

  private func tasks(for safeguard: Safeguard) async throws -> [Words] {
    switch safeguard {
    case .payees:
      [
        "payees: after the move, two members enter the payee of each unpaid claim with 'yilian "
          + "claim payee'"
      ]
    case .custodians:
      [
        "consents: an organisation's consent then needs its levels of approval and named records. "
          + "One that names no record stops counting"
      ]
    case .registrars: custodians
    case .grounds: try await sharingRules()
    case .listing:
      ["lists: a member who may only look up invoices by their numbers can then list none"]
    case .patients: try await provider + lapsing()
    case .staff:
      [
        "staff numbers: repeat each person's 'yilian-desk operator add' with --staff A7; scripts "
          + "name the number as --operator staff:A7"
      ]
    case .enrolments:
      [
        "enrolments: enter them with 'yilian account import' and 'account confirm', since a claim "
          + "stops without one"
      ]
    case .authors:
      [
        "policies: choose the second person who approves each change with 'yilian publication "
          + "approve'"
      ] + indexKeys
    }
  }

  private var indexKeys: [Words] {
    let lacking = members.filter { member in
      let checksMoney = [AccountContract.reviewer, FundContract.treasurer].contains {
        member.roles.contains($0)
      }
      return checksMoney && !member.isKeeper
    }
    guard !lacking.isEmpty else { return [] }
    return [
      "index keys: reviewers and treasurers need one, so give it to "
        + "\(lacking.map(\.id).joined(separator: ", ")) with 'yilian governance propose NAME "
        + "--give-index-key MEMBER'"
    ]
  }

  /// Without an entry, an organisation accepts only the consents of its own registrars.
  private var custodians: [Words] {
    let registrars = Set(
      members.filter { $0.roles.contains(AccountContract.registrar) }.map(\.organisation))
    let named = standing.settings.safeguards.custodians.map(\.organisation)
    let unnamed = standing.roster.active.filter {
      !named.contains($0) && !registrars.subtracting([$0]).isEmpty
    }
    guard !unnamed.isEmpty else { return [] }
    return [
      "custodians: \(unnamed.joined(separator: ", ")) will accept only the consents of their own "
        + "registrars. To accept others, use 'yilian governance propose NAME --set-custodian "
        + "ORGANISATION 1 REGISTRAR' after the move"
    ]
  }

  private var provider: [Words] {
    guard standing.settings.providers.records.isEmpty else { return [] }
    return [
      "provider: the chain has none, and persons' consents and applications need its SMS check. "
        + "Register one with 'yilian governance propose NAME --register-provider NAME KEY'"
    ]
  }

  private func sharingRules() async throws -> [Words] {
    guard let channels = try await unlessLost({ try await ledger.channelsToChains() }) else {
      return ["sharing rules: a record then leaves the chain only under one, or under a consent"]
    }
    let bare = channels.filter(\.grounds.isEmpty).map(\.id)
    guard !bare.isEmpty else { return [] }
    return [
      "sharing rules: \(bare.joined(separator: ", ")) have none, so records will leave over them "
        + "only under a consent. Add rules with 'yilian channel open'"
    ]
  }
}

// The consents and applications that rest on no act of the patient (U17).
extension UpgradePreparations {
  private struct Lapsing {
    /// The consents' numbers.
    let consents: [String]
    /// The times of the applications' checks.
    let applications: [String]
  }

  private func lapsing() async throws -> [Words] {
    let lapses = try await unlessRefused {
      guard let keeper else { return Lapsing?.none }
      return try await unlessLost { try await lapsing(seenBy: keeper) }
    }
    guard let lapses else {
      return [
        "consents and applications: those without the patient's SMS check stop counting. Listing "
          + "them needs a node with all history, and a folder with a key that holds the index key"
      ]
    }
    var lines: [Words] = []
    if !lapses.consents.isEmpty {
      lines.append(
        "consents: \(lapses.consents.count) stop counting, unless a unit gave them. Ask the "
          + "patients again: \(lapses.consents.prefix(Self.namedMax).joined(separator: " "))")
    }
    if !lapses.applications.isEmpty {
      lines.append(
        "applications: \(lapses.applications.count) stop counting, unless they have their claims. "
          + "Check the patients again by SMS. The checks were made at "
          + "\(lapses.applications.prefix(Self.namedMax).joined(separator: " "))")
    }
    return lines
  }

  private func lapsing(seenBy keeper: Session) async throws -> Lapsing {
    let namespaces = [AuthorisationContract.name, AccountContract.asset(ofCheck: "").namespace]
    var assets: [AssetID] = []
    try await keeper.ledger.scan(
      Set(namespaces), sinceMs: 0, progress: { _, _ in },
      each: { if $0.sequence == 0 { assets.append($0.asset) } })
    let values = try await keeper.visible(assets).values
    let providers = standing.settings.providers
    let now = keeper.clock.nowMs()
    var patientsActs: Set<String> = []
    var applications: [String] = []
    for value in values where value.asset.namespace != AuthorisationContract.name {
      guard let check = AccountRecordCheck(stored: value.value)?.check else { continue }
      let isRecent = now < check.timeMs + InvoiceRelease.checkLifeMs
      if check.isPatientsAct(among: providers) {
        patientsActs.insert(value.asset.key)
      } else if !check.application.isEmpty, check.outcome == .verified, isRecent {
        applications.append(isoTime(check.timeMs))
      }
    }
    let consents = values.filter { value in
      guard value.asset.namespace == AuthorisationContract.name,
        let consent = AuthorisationState(stored: value.value)
      else { return false }
      let isInForce = consent.status == .granted && now < consent.facts.expiresMs
      return isInForce && consent.facts.custodian.isEmpty && !patientsActs.contains(consent.check)
    }
    return Lapsing(consents: consents.map(\.asset.key), applications: applications)
  }
}
