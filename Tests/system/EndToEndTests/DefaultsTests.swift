import Foundation
import LedgerModel
import NetworkLayout
import Testing

extension EndToEnd {
  /// Chains that are made without any option about safety.
  @Suite("Defaults")
  struct Defaults {
    private static let patient = "460107202101105065"

    private func with(
      participants name: String? = nil, _ body: (Office) async throws -> Void
    ) async throws {
      let participants = try name.map {
        try String(contentsOf: Office.manifest($0), encoding: .utf8)
      }
      try await TestNetwork.with(participants: participants) { network in
        try await network.start()
        try await body(Office(chain: network.folder))
      }
    }

    /// The registrar types that the patient was checked.
    private func typedConsent(for grantee: String, in office: Office) async throws -> String {
      try await office.done("invoice import %invoices")
      try await office.done("account open --person \(Self.patient) --place 460100")
      return "authorisation grant --person \(Self.patient) --grantee \(grantee) --kinds invoice "
        + "--from 20250101 --purpose 理赔 --means face --provider 公安 --as insurance"
    }

    @Test("A registrar cannot type a consent for its own organisation")
    func ownConsent() async throws {
      try await with { office in
        let grant = try await typedConsent(for: "insurance-bureau", in: office)
        try await office.refused(grant, says: "authorisation.own_organisation")
      }
    }

    @Test("An insurer gets no consent in which the patient took no part")
    func consentWithoutPatient() async throws {
      try await with(participants: "province") { office in
        let grant = try await typedConsent(for: "commercial-insurer", in: office)
        try await office.refused(grant, says: "authorisation.not_patients_act")
      }
    }

    @Test("The treasurer's table cannot choose the account of a claim")
    func treasurersAccount() async throws {
      try await with(participants: "fund") { office in
        try await office.assessAllowance("460000:C1", by: "insurance-bureau", fen: 10_000)
        try await office.review(claim: "460000:C1")
        try office.write("table", ["进账单号,受理单号,收款人,收款账号,金额", "P1,C1,甲,9900000000000666,100"])
        try await office.refused(
          "fund generate 460000:B @table --bank bank --account 9900000000000009",
          says: "fund.unconfirmed", "'payee'")
      }
    }

    @Test("No command proposes turning a safeguard off")
    func turningOff() async throws {
      try await with { office in
        try office.write("off.json", [#"{"changes": [{"setSettings": {"lifted": ["staff"]}}]}"#])
        for change in ["--set payees=off", "--changes @off.json"] {
          try await office.refused(
            "governance propose off \(change) --as finance-governor", says: "turns a safeguard off")
        }
        try await office.refused("governance show off")
      }
    }

    @Test("A trial with an older protocol version is refused before anything is created")
    func olderTrial() async throws {
      let folder = FileManager.default.temporaryDirectory.appending(path: "yilian-test-\(UUID())")
      let manifest = Office.fixtures.appending(path: "../../network/nation.json")
      let outcome = try await Programs.yilian(
        "network", "trial", "--dir", folder.path, "--manifest", manifest.path, "--rules-version",
        "3")
      #expect(outcome.status == 2 && outcome.error.contains("a trial pays claims"), "\(outcome)")
      #expect(!FileManager.default.fileExists(atPath: folder.path))
    }

    @Test("The check of a network names a trial", arguments: [true, false])
    func trialIsNamed(isTrial: Bool) async throws {
      let participants = isTrial ? try StandInProvider.participants() : nil
      try await TestNetwork.with(participants: participants) { network in
        try await network.start()
        let checked = try await network.yilian("network", "check")
        #expect(checked.output.contains("node node-0"), "\(checked)")
        #expect(checked.output.contains("the chain is a trial") == isTrial, "\(checked)")
      }
    }

    @Test("An installed bureau assesses a claim only once the person is enrolled")
    func uninsured() async throws {
      try await withInstalledBureau { office in
        let genesis = try Genesis(document: Files.read(office.chain.genesis))
        #expect(genesis.settings.safeguards.enabled == Safeguard.allCases)
        try await office.publish("460000:DY", sort: "policy", items: "%money/policy.csv")
        for clerk in ["insurance", "review-1"] {
          try await office.done("invoice paper %money/paper.csv \(Office.staff(clerk))")
        }
        try await office.done("claim import %money/paper-claim.csv \(Office.handler)")
        try await office.done("claim accept 460000:LX-1 \(Office.handler)")
        let assess =
          "claim assess 460000:LX-1 --policy 460000:DY/310 --uncovered 0 \(Office.handler)"
        try await office.refused(assess, says: "claim.no_enrolment")
        try await office.enrol("460106201101199865", insurance: "310", place: "460100")
        try await office.done(assess, says: "granted 43697.50")
      }
    }

    /// A bureau and its bank that found their chain from a `bureau.json` each.
    private func withInstalledBureau(_ body: (Office) async throws -> Void) async throws {
      let root = FileManager.default.temporaryDirectory.appending(path: "yilian-test-\(UUID())")
      defer { try? FileManager.default.removeItem(at: root) }
      let founders = ["bureau", "bank"].map { root.appending(path: $0).path }
      let profiles = [
        #""profile": "province", "organisation": "bureau", "bank": "fund-bank""#,
        #""profile": "bank", "organisation": "fund-bank""#,
      ]
      for (folder, profile) in zip(founders, profiles) {
        let port = try freePort(
          offsets: [0, 100, 500, 800, 1_000, 1_100].flatMap { [$0, $0 + 1] })
        let file = """
          {\(profile), "region": "460000", "hosts": [{"address": "127.0.0.1"}], "basePort": \(port)}
          """
        try Files.write(Array(file.utf8), to: URL(filePath: "\(folder).json"))
        try await Programs.succeed(
          "found", "part", "--from", "\(folder).json", "--dir", folder, "--out", "\(folder).part")
      }
      for folder in founders {
        try await Programs.succeed(
          "found", "merge", "\(founders[0]).part", "\(founders[1]).part", "--name", "hainan",
          "--dir", folder)
      }
      var failure: (any Error)?
      do {
        for folder in founders { try await Programs.succeed("network", "start", "--dir", folder) }
        try await body(Office(chain: NetworkFolder(founders[0])))
      } catch {
        failure = error
      }
      for folder in founders { _ = try await Programs.yilian("network", "stop", "--dir", folder) }
      if let failure { throw failure }
    }
  }
}
