import BuiltinContracts
import Documents
import Foundation
import LedgerClient
import LedgerModel
import NetworkLayout
import SwiftProtobuf
import Testing
import Wire
import Workflows

extension EndToEnd {
  /// Claims, batches and banks of one province: `genesis/fund.json`.
  @Suite("Money")
  struct Money {
    private static let names = "进账单号,受理单号,收款人,收款账号,金额,原进账单号"
    private static let bank = "--bank bank --account 9900000000000000"
    private static let order = "--account 9900000000000000 --out @order \(Office.treasurer)"

    private func with(_ body: (Office, TestNetwork) async throws -> Void) async throws {
      let participants = try String(contentsOf: Office.manifest("fund"), encoding: .utf8)
      try await TestNetwork.with(participants: participants) { network in
        _ = try await network.start()
        try await body(Office(chain: network.folder), network)
      }
    }

    @Test("Forty allowances are each paid once, whatever tables and bank files say")
    func batch() async throws {
      try await with { office, _ in
        try await allowances(office)
        try await generate(office)
        try await order(office)
        try await answer(office)
        try await replace(office)
      }
    }

    /// Claim n is of person n, who gets 100 + n yuan into account n.
    private func row(_ n: Int) -> String { "P\(n),C\(n),示例人䶮,\(account(n)),\(100 + n).00," }
    private func account(_ n: Int) -> String { "99000000000001\(10 + n)" }

    private func allowances(_ office: Office) async throws {
      try office.write(
        "claims.jsonl",
        (1...41).map { n in
          """
          {"name": "460000:C\(n)", "person": "X\(n)", "payee": "Y\(n)", "facts": {"business": \
          "ALLOWANCE", "agency": "insurance-bureau", "insurance": "\(n == 41 ? 390 : 310)", \
          "date": 20251009, "askedFen": \(100 + n)00, "basis": "filing/460000:F\(n)"}}
          """
        })
      try office.write("claims", (1...41).map { "460000:C\($0)" })
      try await office.done("claim import @claims.jsonl \(Office.handler)", says: "41 recorded")
      for step in ["accept", "assess"] {
        try await office.done("claim each \(step) @claims \(Office.handler)", says: "41 done")
      }
      // A table enters the payees, and the second member types each of them.
      let reviewer = Office.staff("review-1")
      try office.write("table", [Self.names] + (1...41).map(row))
      try await office.done("claim payees @table --place 460000 \(Office.handler)")
      for n in 1...41 {
        try await office.done(
          "claim payee 460000:C\(n) --name 示例人䶮 --account \(account(n)) \(reviewer)")
      }
      let all = "@claims --total 4961"
      try await office.done("claim confirm-basis --file \(all) \(reviewer)")
      for _ in 1...2 {
        try await office.done("claim each review \(all) \(reviewer)", says: "41 done")
      }
      try await office.refused("claim each approve \(all) \(reviewer)", says: "same_member")
      try await office.done("claim each approve \(all) \(Office.staff("review-2"))")
      try await office.done(
        "claim list --agency insurance-bureau --insurance 310 --from 20251009",
        says: "40 in force", "granted 4820.00")
    }

    private func generate(_ office: Office) async throws {
      let rows = (1...40).map(row)
      for (bad, code) in [
        (row(41), "fund.other_insurance"),
        ("P41,C40,示例人䶮,\(account(40)),0.01,", "fund.other_amount"),
      ] {
        try office.write("table", [Self.names] + rows.dropLast() + [bad])
        try await office.refused("fund generate 460000:B0 @table \(Self.bank)", says: code)
      }
      // A returned batch frees the claims of all its portions.
      try office.write("table", [Self.names] + rows.map { "R\($0)" })
      try await office.done("fund generate 460000:B0 @table \(Self.bank)")
      try office.write("table", [Self.names] + rows)
      let generate = "fund generate 460000:B1 @table \(Self.bank) --date 20251010"
      try await office.refused(generate, says: "fund.not_approved")
      try await office.done(
        "fund return 460000:B0 \(Office.staff("review-1"))", says: "40 for 4820.00")
      try await office.done("fund budget 460000:2025-310-allowance --total 5000")
      for _ in 1...2 { try await office.done(generate, says: "waiting   40 for 4820.00") }
    }

    private func order(_ office: Office) async throws {
      try await office.refused("fund order 460000:B1 \(Self.order)", says: "record.wrong_status")
      try await office.approve(batch: "460000:B1")
      try await office.done("account open --place 460000 --person Y1")
      try await office.done(
        "account set suspension S1 --place 460000 --from 20250101 --person Y1 \(Office.handler)")
      try await office.refused(
        "fund order 460000:B1 \(Self.order)", says: "fund.payee_suspended", "of 460000:P1 are")
      #expect(!FileManager.default.fileExists(atPath: office.file("order").path))
      try await office.done("fund stop 460000:B1 P1")
      try await office.done("fund order 460000:B1 \(Self.order) --format icbc", says: "is ordered")
      let file = try FileReader().read(ByteSource(Files.read(office.file("order"))))
      guard case .payments(let order) = file.content else { throw NotReady() }
      #expect(order.payments.map(\.account) == (2...40).map(account))
    }

    /// 工商银行's answer: 7 is paid, 6 failed, 9 pending. Payment n is line n - 1.
    private func result(_ lines: [(payment: Int, result: Int)]) -> String {
      let lines = lines.map { n, result in
        """
        <rd><iSeqno>\(n - 1)</iSeqno><RecAccNo>\(account(n))</RecAccNo><CurrType>001</CurrType>\
        <PayAmt>\(100 + n)00</PayAmt><Result>\(result)</Result>\
        <instrRetMsg>\(result == 6 ? "账户已销户" : "")</instrRetMsg></rd>
        """
      }
      return "<CMS><eb><pub><fSeqno>B1</fSeqno></pub><out>\(lines.joined())</out></eb></CMS>"
    }

    private func answer(_ office: Office) async throws {
      let report = "fund report 460000:B1 @answer"
      let first = result([(2, 6), (3, 9), (4, 9)] + (4...40).map { ($0, 7) })
      // Each fault is in the last line, or in the head.
      for (find, replace, code) in [
        (">B1<", ">B0<", "payment.other_batch"), (">14000<", ">140<", "payment.other_amount"),
        (account(40), account(41), "payment.other_account"),
        ("<out>", "<out><TotalAmt>1</TotalAmt>", "amounts_differ"),
      ] {
        try office.write("answer", [first.replacing(find, with: replace)])
        try await office.refused(report, says: code)
      }
      try await office.done("fund order 460000:B1 \(Self.order)", says: "waiting   39")

      try office.write("answer", [first])
      try await office.done(report, says: "460000:P2 failed", "账户已销户", "waiting   1 for 103.00")
      try await office.refused("fund order 460000:B1 \(Self.order)", says: "answered")
      try office.write("answer", [result([(3, 7), (5, 6)])])
      try await office.refused(report, says: "fund.contradicts", "460000:P5")
      try await office.done("payment show 460000:P3 --as bank", says: "waiting")
      try await office.done("fund correct 460000:B1 --payment P5 --result bounced")
      try await office.done(report, says: "is answered")
      try office.write("answer", [first])
      try await office.done(report, says: "paid      37 for 4512.00", "bounced   1 for 105.00")

      let reconcile =
        "fund reconcile 460000:B1 \(Office.staff("treasurer-2")) --unpaid-count 2 --unpaid 207"
      try await office.refused("\(reconcile) --paid-count 37 --paid 4513", says: "sums_differ")
      try await office.done("\(reconcile) --paid-count 37 --paid 4512")
    }

    private func replace(_ office: Office) async throws {
      let generate = "fund generate 460000:B2 @table \(Self.bank) --date 20251011"
      try office.write("table", [Self.names, "N3,C3,示例人䶮,\(account(3)),103,"])
      try await office.refused(generate, says: "fund.not_approved")
      try await office.namePayee(of: "460000:C2", "--name 甲 --account \(account(52)) --replace")
      try office.write("table", ["\(Self.names),开户行,开户地", "N2,C2,甲,\(account(52)),102,P2,招商银行,海口"])
      try await office.done(generate)
      try await office.approve(batch: "460000:B2")
      let profile = """
        {"format": "cmb", "BUSCOD": "N03020", "BUSMOD": "00001", "TRSTYP": "BYTF", "BBKNBR": "75"}
        """
      try office.write("cmb.json", [profile])
      try await office.done("fund order 460000:B2 \(Self.order) --format cmb --profile @cmb.json")
      try office.write("answer", ["B2|20251011|1|102.00", "000001|\(account(52))|甲|102.00|0000|"])
      try await office.done("fund report 460000:B2 @answer", says: "is answered")
      try await office.done("claim show 460000:C2", says: "paid", "460000:N2")
      try await office.done("payment list --batch 460000:B1", says: "37 in force")
      try await office.done(
        "fund list --bank bank --insurance 310 --from 20251010 --until 20251031", says: "2 in force")
      try await office.done("budget show 460000:2025-310-allowance", says: "4614.00")

      let lines = [("total", 40, 4821), ("paid", 39, 4719), ("failed", 1, 102)]
      try await issue("F", "PAYMENT_FORM", to: "finance-bureau", in: 202_510, lines, office)
      let check = "statement check --bank bank --insurance 310 --period 202510 --records"
      try await office.done(check, says: "4614.00 yuan paid and 0.00 reserved")
      try await office.refused("\(check) --form 460000:F", says: "statement/460000:F: 'bounced'")
    }

    private func issue(
      _ number: String, _ sort: String, to recipient: String, in period: Int,
      _ lines: [(item: String, count: Int, yuan: Int)], _ office: Office
    ) async throws {
      let lines = lines.map { #"{"item": "\#($0)", "count": \#($1), "fen": \#($2 * 100)}"# }
      try office.write(
        "statement.jsonl",
        [
          """
          {"name": "460000:\(number)", "facts": {"sort": "\(sort)", "recipient": "\(recipient)", \
          "date": 20251101, "period": \(period), "insurance": "310", \
          "dueMs": \(UInt64(Date().timeIntervalSince1970 * 1_000) + 7 * 86_400_000), "lines": [\(lines.joined(separator: ", "))]}}
          """
        ])
      try await office.done("statement import @statement.jsonl")
    }

    @Test("A month's sums agree from invoices to budget, and what changes afterwards is named")
    func month() async throws {
      try await with { office, network in
        let invoices = [
          "0000-blue-46060225-9581498847", "0003-blue-46060125-0719279514",
          "0031-blue-46060225-6600143314", "0035-blue-46060225-3858252384",
        ].map { "%invoices/\($0).xml" }
        try await office.done("invoice import \(invoices.joined(separator: " "))")
        try await office.done("settlement import %settlements")
        let month = "--institution H46010000077 --insurance 310 --period 202509"
        let check = "statement check \(month)"
        try await office.done(check, says: "727.09 yuan are not claimed yet")
        try await office.done("claim month 460000:M \(month)", says: "727.09")
        for step in ["accept", "assess"] {
          try await office.done("claim \(step) 460000:M \(Office.handler)")
        }
        try await office.namePayee(of: "460000:M", "--name 医院 --account \(account(1))")
        try await office.review(claim: "460000:M")
        try await issue(
          "L", "LEDGER", to: "H46010000077", in: 202_509, [("totalFen", 2, 1263)], office)
        try office.write("table", [Self.names, "P,M,医院,\(account(1)),727.09,"])
        try await office.done("fund generate 460000:B @table \(Self.bank) --date 20251010")
        try await office.approve(batch: "460000:B")
        try await office.done("\(check) --records", says: "agree     statement", "727.09 reserved")
        try await tampered(network)

        try await office.done("settlement revoke 460000:4600202536256055518109")
        try await office.refused(
          check, says: "claim/460000:M", "settlement/460000:4600202536256055518109: it is revoked",
          "statement/460000:L")
        try await office.done("claim month 460000:M2 \(month)", says: "-199.57")
        try await office.refused(
          "statement check --institution H46020000005 --insurance 390 --period 202509 --records",
          says: "invoice/46060125:0719279514: 'pooled' is 121.34")
        try await post(office)
        try await handOver(office)
      }
    }

    /// The contracts let no sum go wrong, so the check reads books in which one value is changed.
    private func tampered(_ network: TestNetwork) async throws {
      let ledger = RemoteLedger(connection: network.connection, genesis: network.genesis)
      let changes: [(Tampered, named: String)] = [
        (
          Tampered(ledger, "settlement") { (s: inout SettlementState) in s.facts.cashFen += 1 },
          "settlement.institution/"
        ),
        (
          Tampered(ledger, "claim") { (c: inout ClaimState) in c.facts.askedFen += 1 },
          "claim.year/"
        ),
        (Tampered(ledger, "claim") { (c: inout ClaimState) in c.status = .paid }, "claim/460000:M"),
        (
          Tampered(ledger, "payment") { (p: inout FundPaymentState) in p.facts.amountFen += 1 },
          "payment/460000:P"
        ),
        (
          Tampered(ledger, "fund") { (b: inout FundState) in b.waiting.count += 1 }, "fund/460000:B"
        ),
        (
          Tampered(ledger, "budget") { (b: inout FundBudgetState) in b.paidFen += 1 },
          "budget/460000:2025-310-month"
        ),
      ]
      let first = try #require(CalendarDate(number: 20_250_901))
      for (books, record) in changes {
        var check = MoneyCheck(books, insurance: "310", month: first, readsRecords: true)
        try await check.check(institution: "H46010000077", today: first)
        #expect(check.differences.first?.record.hasPrefix(record) == true, "\(check.findings)")
      }
    }

    /// Two invoices of 948.60 yuan; the fund paid 569.16 of the first.
    private func post(_ office: Office) async throws {
      let (first, second, person) = ("9581498847", "9581498848", "460108195508254840")
      let file = Samples.invoices.appending(path: "0000-blue-46060225-\(first).xml")
      try office.write(
        "second.xml", [String(contentsOf: file, encoding: .utf8).replacing(first, with: second)])
      try await office.done("invoice import @second.xml")
      try office.write(
        "claims.jsonl",
        [("S", person), ("T", "X1")].map { name, person in
          """
          {"name": "460000:\(name)", "person": "\(person)", "facts": {"business": "SCATTERED", \
          "agency": "insurance-bureau", "insurance": "390", "date": 20251009, "totalFen": 189720, \
          "invoices": ["46060225:\(first)", "46060225:\(second)"], \
          "settlements": ["460000:4600202595814988470001"]}}
          """
        })
      try office.write("claims", ["460000:S", "460000:T"])
      for insured in [person, "X1"] {
        try await office.enrol(insured, insurance: "390", place: "460100")
      }
      try await office.done("claim import @claims.jsonl \(Office.handler)")
      try await office.done("claim each accept @claims \(Office.handler)")
      for name in ["S", "T"] {
        let assess = "claim assess 460000:\(name) --uncovered 97.20 --granted 700 \(Office.handler)"
        try await office.refused(assess, says: "claim.like_invoice")
        try await office.done("\(assess) --distinct 两次就诊")
      }
      try await office.refused(
        "claim each review @claims --total 1400 \(Office.staff("review-1"))",
        says: "1 done", "460000:T is left: claim.other_person")
      // Had its postings stayed, too little would be left for the right person.
      try await office.refused(office.seen("claim", "approve", "460000:T", by: "review-2"))
      try await office.refused(
        office.seen("claim", "approve", "460000:S", by: "review-3"), says: "claim.not_posted")
      let approve = try await office.seen("claim", "approve", "460000:S", by: "review-2")
      for _ in 1...2 { try await office.done(approve) }
      try await office.done("invoice show 46060225 \(second)", says: "500.00")
    }

    private func handOver(_ office: Office) async throws {
      try office.write(
        "archive.jsonl",
        [
          """
          {"name": "460000:A", "facts": {"date": 20250301, "institution": "局"}, "files": ["table"]}
          """
        ])
      try await office.done("archive import @archive.jsonl")
      try await issue(
        "H", "HAND_OVER", to: "finance-bureau", in: 202_510, [("A", 1, 0)], office)
      try await office.done("archive check 460000:A")
      let transfer = "archive transfer 460000:A --to finance --statement 460000:H"
      try await office.refused(transfer, says: "archive.not_accepted")
      try await office.done(
        "statement list --recipient finance-bureau --from 20251101", says: "460000:H")
      try await office.done(office.seen("statement", "confirm", "460000:H", by: "finance"))
      try await office.done(transfer)
      try await office.done("archive show 460000:A --as finance --files @got")
    }
  }
}

/// A ledger's books, with every value of one namespace changed.
private struct Tampered: Books {
  private let ledger: RemoteLedger
  private let namespace: String
  private let change: @Sendable ([UInt8]) throws -> [UInt8]

  init<State: Recorded>(
    _ ledger: RemoteLedger, _ namespace: String, _ change: @escaping @Sendable (inout State) -> Void
  ) {
    (self.ledger, self.namespace) = (ledger, namespace)
    self.change = { bytes in
      var state = try State(strict: bytes, limit: Limits.valueBytes)
      change(&state)
      return state.encoded
    }
  }

  func bytes(of assets: [AssetID]) async throws -> [[UInt8]?] {
    try await zip(assets, ledger.bytes(of: assets)).map { asset, bytes in
      try asset.namespace == namespace ? bytes.map(change) : bytes
    }
  }

  func events(of asset: AssetID, since height: UInt64) async throws -> [AssetEvent] {
    try await ledger.events(of: asset, since: height)
  }
}
