import BuiltinContracts
import Cryptography
import Documents
import Foundation
import LedgerClient
import LedgerModel
import Testing
import Wire

extension EndToEnd {
  /// Whoever opens a patient's file leaves that in the file's history.
  @Suite("Openings", .network(suite: "intl"))
  struct Openings {
    let network: TestNetwork

    init() throws { network = try #require(TestNetwork.shared) }

    private func nowMs() -> UInt64 { UInt64(Date().timeIntervalSince1970 * 1_000) }

    /// The node's answer to a member who asks for an invoice's content under a use.
    private func answer(
      _ invoice: Invoice, by member: String, under use: AssetID
    ) async throws -> String {
      let identity = try network.identity(member)
      do throws(LedgerClientFault) {
        let file = try await network.ledger.read(
          code: invoice.code, number: invoice.number, under: use, by: identity, timeMs: nowMs()
        ).file
        return file.isEmpty ? "nothing" : "opened"
      } catch {
        guard case .node(.refused(let report)) = error else { throw error }
        return report.code
      }
    }

    private func open(_ invoices: [Invoice], by member: String) async throws -> AssetID {
      try await network.ledger.open(
        invoices.map { InvoiceContract.asset(code: $0.code, number: $0.number) },
        because: AuthorisationReason("test", by: "1"), by: network.identity(member))
    }

    @Test("The owner sees in an invoice's trail who opened it, when and why")
    func trail() async throws {
      let invoice = try Samples.invoice("0003")
      let name = [invoice.code, invoice.number]
      let granted = try await network.run(
        ["invoice", "authorise"] + name + ["--grantee", "insurer", "--as", "finance"])
      #expect(granted.status == 0, "\(granted)")

      let shown = try await network.run(
        ["invoice", "show"] + name
          + ["--as", "insurer", "--purpose", "理赔 4711", "--operator", "desk 3"])
      #expect(shown.status == 0 && shown.output.contains(invoice.payer.name), "\(shown)")
      let facts = try await network.run(
        ["invoice", "show"] + name + ["--as", "insurer", "--facts"])
      #expect(facts.status == 0, "\(facts)")

      let trail = try await network.run(
        ["invoice", "trail"] + name + ["--as", "finance", "--events"])
      #expect(trail.output.contains("理赔 4711 (desk 3)"), "\(trail)")
      let events = try await network.run(["invoice", "trail"] + name + ["--json"]).json()["events"]
      #expect(events.all.map { $0["operation"].text } == ["putBlue", "addReader", "use"])
      #expect(events[2]["actor"].text == "insurer")
      #expect(events[2]["purpose"].text == "理赔 4711")
      #expect(events[2]["operator"].text == "desk 3")
      #expect(events[2]["time"].text?.isEmpty == false)
    }

    @Test("Without a use of its own, of this record, a member gets nothing, whatever it may read")
    func withoutUse() async throws {
      let (one, other) = (try Samples.invoice("0005"), try Samples.invoice("0006"))
      for member in ["insurer", "auditor"] {
        let granted = try await network.run([
          "invoice", "authorise", one.code, one.number, "--grantee", member, "--as", "finance",
        ])
        #expect(granted.status == 0, "\(granted)")
      }
      let none = AuthorisationContract.asset(ofUse: String(repeating: "0", count: 32))
      #expect(try await answer(one, by: "finance", under: none) == "query.unknown_use")
      for namespace in ["", "registry.member", String(repeating: "public.", count: 30)] {
        let wrong = AssetID(namespace: namespace, key: "finance")
        #expect(try await answer(one, by: "finance", under: wrong) == "query.unknown_use")
      }
      // A record is no use.
      let record = InvoiceContract.asset(code: one.code, number: one.number)
      #expect(try await answer(one, by: "finance", under: record) == "query.other_use")

      let use = try await open([one], by: "insurer")
      #expect(try await answer(one, by: "insurer", under: use) == "opened")
      // Asking again, as after a crash, needs no second use.
      #expect(try await answer(one, by: "insurer", under: use) == "opened")
      #expect(try await answer(one, by: "auditor", under: use) == "query.other_use")
      #expect(try await answer(one, by: "finance", under: use) == "query.other_use")
      #expect(try await answer(other, by: "finance", under: use) == "query.other_use")

      let revoked = try await network.run([
        "invoice", "revoke", one.code, one.number, "--grantee", "insurer", "--as", "finance",
      ])
      #expect(revoked.status == 0, "\(revoked)")
      #expect(try await answer(one, by: "insurer", under: use) == "record.not_reader")
    }

    @Test("Many records are opened by one use, and those left out that the member may not read")
    func many() async throws {
      let invoices = try ["0007", "0008", "0009"].map { try Samples.invoice($0) }
      let granted = try await network.run([
        "invoice", "authorise", invoices[0].code, invoices[0].number, "--grantee", "auditor",
        "--as", "finance",
      ])
      #expect(granted.status == 0, "\(granted)")

      let own = try await open(invoices + invoices, by: "finance")
      for invoice in invoices {
        #expect(try await answer(invoice, by: "finance", under: own) == "opened")
      }
      let other = try await open(invoices, by: "auditor")
      #expect(try await answer(invoices[0], by: "auditor", under: other) == "opened")
      #expect(try await answer(invoices[1], by: "auditor", under: other) == "record.not_reader")
      await #expect(throws: LedgerClientFault.self) {
        try await open([invoices[1]], by: "auditor")
      }
    }
  }
}
