import BuiltinContracts
import Clocks
import Cryptography
import LedgerClient
import LedgerModel
import LedgerStore
import TestSupport

@testable import Workflows

// Each person acts on what the ledger shows, and so does again what a restore has lost.
extension Play {
  static let recoveredFen: Int64 = 1_000

  func people() -> [Worker] {
    let ofMatters = matters.flatMap { matter in
      let number = matter.visit.number
      return [
        person("hospital \(number)", on: "finance") { try await $0.issue(matter) },
        person("settler \(number)", on: "hainan") { try await $0.settle(matter) },
        person("insurer \(number)", on: "hainan") { try await $0.read(matter) },
      ]
        + bureaus.filter { matter.provinces.contains($0.chain.name) }.flatMap { bureau in
          let province = bureau.chain.name
          return [
            person("patient \(number)", on: "national") {
              try await $0.apply(matter, in: province)
            },
            person("staff \(number)", on: province) { try await $0.handle(matter, at: bureau) },
          ]
        }
    }
    return ofMatters
      + bureaus.map { bureau in
        person("payers", on: bureau.chain.name) { _ in try await bureau.carryOn() }
      }
  }

  /// The matter's claims as their provinces have them.
  func claims(of matter: Matter) throws -> [ClaimState] {
    try bureaus.compactMap { bureau in try matter.claims[bureau.chain.name].flatMap(bureau.claim) }
  }

  /// - Parameter act: Returns whether anything was due. After a refusal the person waits for news.
  private func person(
    _ name: String, on chain: String, _ act: @escaping (Play) async throws -> Bool
  )
    -> Worker
  {
    Worker("\(chain) \(name)", on: [nation[chain]]) { [unowned self] in
      do {
        return try await !nation[chain].isAway ? (act(self) ? .worked : .idle) : .idle
      } catch LedgerClientFault.refused(let code, _, _, _) {
        nation.history.append("\(chain) \(name) is refused: \(code)")
        return .idle
      }
    }
  }

  private func issue(_ matter: Matter) async throws -> Bool {
    let (visit, finance) = (matter.visit, nation["finance"].stored)
    guard try finance.asset(visit.invoice) != nil else {
      if !matter.lacksInvoice { try await nation.record(invoice: visit.invoiceFile()) }
      return !matter.lacksInvoice
    }
    let isDue =
      switch matter.reversal {
      case nil: false
      case .atOnce: true
      case .afterAssessment: try claims(of: matter).contains { $0.facts.hasAssessment }
      case .afterApproval: try claims(of: matter).contains(where: \.isGranted)
      }
    guard isDue, !matter.isRedRefused, paidLines(of: matter).isEmpty,
      try finance.asset(visit.redInvoice) == nil
    else { return false }
    do {
      try await nation.record(invoice: visit.redFile())
    } catch LedgerClientFault.refused("invoice.posted", _, _, _) {
      matter.isRedRefused = true
    }
    return true
  }

  private func settle(_ matter: Matter) async throws -> Bool {
    let visit = matter.visit
    guard visit.isSettled, try nation["hainan"].stored.asset(visit.settlement) == nil else {
      return false
    }
    try await nation.record(settlement: visit.settlementFile(insuredIn: matter.provinces[0]))
    return true
  }

  /// The patient applies, and again if the application was not delivered.
  private func apply(_ matter: Matter, in province: String) async throws -> Bool {
    let number = matter.visit.applicationNumber(in: province)
    let sent = try nation["national"].sentDocuments(Arrival.applicationType, key: number)
    guard sent.allSatisfy(\.released) else { return false }
    matter.claims[province] = try await nation.send(matter.visit.application(in: province))
    return true
  }

  private func handle(_ matter: Matter, at bureau: Bureau) async throws -> Bool {
    guard let name = matter.claims[bureau.chain.name], let claim = try bureau.claim(name) else {
      return false
    }
    let recovery = bureau.chain.recordName("R\(matter.visit.number)")
    switch claim.status {
    case .assessed where matter.isRefused:
      try await bureau.step("refuse", Claims.asset(name), as: "review-1")
    case .assessed: try await bureau.review(name)
    case .reviewed where !claim.isDecided:
      do {
        try await bureau.decide(name)
      } catch LedgerClientFault.refused("invoice.red_flushed", _, _, _) {
        try await bureau.step("refuse", Claims.asset(name), as: "review-2")
      }
    case .approved: try await bureau.pick([name])
    case .paid where try matter.isRecovered && bureau.claim(recovery) == nil:
      try await bureau.recover(Self.recoveredFen, of: name, from: matter.visit.person, as: recovery)
    default: return false
    }
    return true
  }

  /// The bank gets the patient's consent, asks for the invoice, and reads it once the owner's desk
  /// has released its key.
  private func read(_ matter: Matter) async throws -> Bool {
    let (chain, invoice) = (nation["hainan"], matter.visit.invoice)
    guard matter.hasConsent, !matter.wasRead,
      try chain.stored.asset(invoice)?.closed.isEmpty == false
    else { return false }
    func name(_ word: String) -> String {
      String(Digest(ofLines: [invoice.key, word]).hex.prefix(32))
    }
    let consent = name("consent")
    guard chain.names(in: AuthorisationContract.name).contains(consent) else {
      try await grant(consent, by: matter.visit.person)
      return true
    }
    // A use lasts only so long.
    let use = AuthorisationContract.asset(
      ofUse: name("\(nation.time.nowMs / AuthorisationContract.Limit.useMs)"))
    switch try chain.value(AuthorisationUseState.self, use)?.status {
    case nil:
      _ = try await chain["bank"].ask(
        for: ["\(invoice)"], under: consent, purpose: "理赔", by: nil, named: use.key, waitSeconds: 0)
    case .answered:
      let file = try await chain["bank"].content(of: invoice, under: use)
      matter.wasRead = try file == Array(matter.visit.invoiceFile().utf8)
    default: break
    }
    return false
  }

  private func grant(_ consent: String, by person: String) async throws {
    let registrar = nation["hainan"]["insurance"]
    var terms = registrar.newTerms()
    terms.account = try await registrar.account(of: .person(person))
    (terms.grantee, terms.purpose, terms.authorisation) = ("bank", "理赔", consent)
    let (outcome, request) = try Provider.verify(person, terms, atMs: nation.time.nowMs)
    let index = try await registrar.ledger.blindIndex(for: registrar.identity)
    try await registrar.submit(registrar.recording(outcome, of: request, sealedBy: index))
    try await registrar.submit(
      AuthorisationMethods.grant {
        ($0.name, $0.account) = (consent, terms.account)
        $0.facts = AuthorisationFacts(
          kinds: [InvoiceContract.name], records: [], from: 20_250_101, until: 0, purpose: "理赔",
          expiresMs: registrar.clock.timeMs(inSeconds: 30 * 86_400), uses: 0, outlet: .counter)
        $0.facts.grantee = "bank"
      })
  }
}

extension MemoryChain {
  /// The fate of each version of a document.
  fileprivate func sentDocuments(_ type: String, key: String) throws -> [RelayBusinessKeyUse] {
    let start = RelayContract.sentKey(type, "\(key):")
    return try names(in: start.namespace).filter { $0.hasPrefix(start.key) }.compactMap {
      try value(RelayBusinessKeyUse.self, AssetID(namespace: start.namespace, key: $0))
    }
  }
}
