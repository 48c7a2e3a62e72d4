import Documents
import Foundation
import NetworkLayout
import Testing

extension EndToEnd {
  /// Settlements by the command line, beside the invoices that they belong to.
  @Suite("Settlements", .network(suite: "intl"))
  struct Settlements {
    private let network: TestNetwork
    private let files = Samples.invoices.deletingLastPathComponent().appending(path: "settlements")

    init() throws { network = try #require(TestNetwork.shared) }

    @Test("Forty settlements are recorded and compared with their invoices: one differs, by name")
    func imported() async throws {
      let imported = try await network.run(["settlement", "import", files.path, "--json"])
      #expect(imported.status == 0, "\(imported)")
      let outcome = try imported.json()
      #expect(outcome["recorded"].number == 40)
      let findings = outcome["findings"].all.compactMap(\.text)
      #expect(findings.count == 1 && findings[0].contains("统筹基金支付"), "\(findings)")
      let again = try await network.run(["settlement", "import", files.path])
      #expect(again.output.contains("0 recorded, 40 already on the ledger, 0 refused"), "\(again)")

      let invoice = try Samples.invoice("0011")
      let shown = try await network.run(
        ["invoice", "show", invoice.code, invoice.number, "--json"]
      ).json()
      #expect(shown["settlement"].text == "460000:4600202509065721519345")
      #expect(shown["remainingYuan"].text == "131.81")
      try await ended(invoice.code, invoice.number)
      try await reconciled()
    }

    @Test("The list, the answer and the voucher of a settlement are all taken")
    func messages() async throws {
      let paths = ["list", "reply", "voucher"].map {
        "\(files.path)/../files/settlement-\($0).json"
      }
      let known =
        "--care-place 970200 --enrolment-place 970200 --institution H97020100003 "
        + "--institution-name 虚构县人民医院"
      for path in paths {
        let imported = try await network.run(
          ["settlement", "import", path] + known.split(separator: " ").map(String.init))
        #expect(imported.status == 0, "\(imported)")
      }
    }

    /// A refunded settlement leaves its invoice good for nothing but its reversal.
    private func ended(_ code: String, _ number: String) async throws {
      let name = "460000:4600202509065721519345"
      let refunded = try await network.run(["settlement", "refund", name, "--reason", "退费"])
      #expect(refunded.status == 0, "\(refunded)")
      let again = try await network.run(["settlement", "refund", name])
      #expect(again.status == 0 && again.output.contains("already"), "\(again)")
      #expect(try await network.run(["settlement", "trail", name]).output.contains("退费"))
      let posted = try await network.run(
        ["invoice", "post", code, number, "--amount", "1", "--posting", "1", "--as", "insurance"])
      #expect(posted.status == 1 && posted.error.contains("settlement_ended"), "\(posted)")
      let trail = try await network.run(["settlement", "trail", name])
      #expect(trail.output.contains("refund"), "\(trail)")
    }

    /// What the hospital states of a day, with one settlement of another total.
    private func reconciled() async throws {
      let folder = network.folder.url
      let stated = folder.appending(path: "3201.json")
      let lines = folder.appending(path: "3202.txt")
      let day = ["--institution", "H46020000005"]
      try Data(
        """
        {"infno": "3201", "input": {"data": {"insutype": "310", "stmt_begndate": "2025-11-06", \
        "stmt_enddate": "2025-11-06", "medfee_sumamt": "800.50", "fund_pay_sumamt": "541.50", \
        "acct_pay": "20.00", "fixmedins_setl_cnt": 2}}}
        """.utf8
      ).write(to: stated)
      let agreed = try await network.run(["settlement", "reconcile", stated.path] + day)
      #expect(agreed.status == 0, "\(agreed)")
      try Data(
        """
        4600202511112222333344\t1\t2\t612.00\t428.40\t0.00\t0\tnull
        4600202511112222333345\t1\t2\t189.50\t113.10\t20.00\t0\tnull

        """.utf8
      ).write(to: lines)
      let differing = try await network.run(
        ["settlement", "reconcile", stated.path, lines.path] + day)
      #expect(differing.status == 1, "\(differing)")
      #expect(
        differing.output.contains("4600202511112222333345: 189.50 stated, 188.50 on the ledger"),
        "\(differing)")
      #expect(!differing.output.contains("4600202511112222333344"))
    }
  }
}
