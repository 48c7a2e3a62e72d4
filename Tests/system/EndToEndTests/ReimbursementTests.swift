import Foundation
import NetworkLayout
import Testing

extension EndToEnd {
  /// Non-local reimbursement (异地报销): `genesis/reimbursement.json`, as in
  /// Tests/system/Manual/walkthroughs/claim-by-hand.md.
  @Suite("Reimbursement")
  struct Reimbursement {
    private static let invoice = "46060125 3361672518"
    private static let settlement = "460000:4600202502543829035649"
    private static let toFinance = "--channel beijing-finance --to finance"
    private static let toInsurance = "--channel beijing-national --to insurance"

    @Test("A patient's money goes from application to bank answer, and each step is told back")
    func patient() async throws {
      try await TwoChains.with(starting: true, manifest: Office.manifest("reimbursement")) {
        let offices = ["beijing", "finance", "national"].map($0.folder.chain).map(Office.init)
        let (beijing, finance, national) = (offices[0], offices[1], offices[2])
        try await collect(beijing, finance, national)
        try await decide(beijing, finance, national)
        try await pay(beijing, finance, national)
      }
    }

    private func collect(_ beijing: Office, _ finance: Office, _ national: Office) async throws {
      try await national.done(
        "packet document reimbursement.apply YD-1 --file %money/application.json --as insurance "
          + Self.toInsurance)
      try await national.done("settlement import %settlements/0005-4600202502543829035649.json")
      try await finance.done("invoice import %invoices/0005-blue-46060125-3361672518.xml")
      try await finance.done(
        "invoice share \(Self.invoice) --as finance --channel beijing-finance --to insurance")
      try await beijing.publish(
        "110000:ML", sort: "catalogue", items: "%catalogue.json --class-b 10")
      try await beijing.publish("110000:DY", sort: "policy", items: "%money/policy.jsonl")
      try await beijing.enrol("460106201101199865", insurance: "310", place: "110100")
      try await beijing.until(
        "packet open beijing-national:1 --as insurance --out @application", says: "wrote")
      try await beijing.until(
        "settlement adopt \(Self.settlement) --person 460106201101199865", says: "adopted 460000")
      try await beijing.until("invoice attribute \(Self.invoice) --as insurance", says: "exit 0")
    }

    private func decide(_ beijing: Office, _ finance: Office, _ national: Office) async throws {
      for (command, status) in [
        ("import %money/claim.jsonl", "submitted"), ("accept 110000:YD-1", "accepted"),
        ("assess 110000:YD-1 --catalogue 110000:ML --policy 110000:DY/outpatient", "assessed"),
      ] {
        try await beijing.done("claim \(command) \(Office.handler)")
        try await national.until("claim show 110000:YD-1", says: "\(status), version")
      }
      try await beijing.namePayee(of: "110000:YD-1", "--name 周伟 --account 9900000000000201")
      try await beijing.done(beijing.seen("claim", "review", "110000:YD-1", by: "review-1"))
      try await national.until("claim show 110000:YD-1", says: "reviewed, version")
      let approve = try await beijing.seen("claim", "approve", "110000:YD-1", by: "review-2")
      try await beijing.refused(approve, says: "claim.not_posted")
      try await beijing.done("claim post 110000:YD-1 \(Self.toFinance)", says: "170.97")
      try await beijing.until(approve, says: "is approved")
      try await beijing.done("claim post 110000:YD-1 \(Self.toFinance)", says: "nothing is left")
      try await finance.done("invoice show \(Self.invoice)", says: "170.97")
      try await national.until("claim show 110000:YD-1", says: "approved, version")
    }

    /// The national chain stands in for a bank that gets its orders as packets.
    private func pay(_ beijing: Office, _ finance: Office, _ national: Office) async throws {
      try await beijing.done(
        "fund generate 110000:PC-1 %money/payees.csv --bank bank --account 9900000000000009 "
          + "--date 20251010")
      try await national.until("claim show 110000:YD-1", says: "paying, version")
      try await beijing.approve(batch: "110000:PC-1")
      let order =
        "fund order 110000:PC-1 --account 9900000000000009 \(Self.toInsurance) " + Office.treasurer
      let sent = try await beijing.done("\(order) --out @order")
      try await beijing.done(order, says: "was sent before")
      let packet = try #require(sent.firstMatch(of: /beijing-national:\d+/)).0
      try await national.until("packet open \(packet) --as insurance --out @order", says: "wrote")
      #expect(try Files.read(national.file("order")) == Files.read(beijing.file("order")))

      let answered = try await national.done(
        "packet document payment.result 110000:PC-1 --file %money/answer.txt --as insurance "
          + "--channel beijing-national --to bank")
      let result = try #require(answered.firstMatch(of: /beijing-national:\d+/)).0
      try await beijing.until("fund report 110000:PC-1 --packet \(result)", says: "is answered")
      try await national.until("claim show 110000:YD-1", says: "paid, version")

      let told = try await beijing.done("claim feedback 110000:YD-1 \(Self.toFinance)")
      let feedback = try #require(told.firstMatch(of: /beijing-finance:\d+/)).0
      try await finance.until("packet open \(feedback) --as finance --out @told", says: "wrote")
      let text = try String(contentsOf: finance.file("told"), encoding: .utf8)
      #expect(text.contains(#""amountFen":17097"#) && text.contains(#""status":"paid""#), "\(text)")
      try await beijing.done(
        "statement check --bank bank --insurance 310 --period 202510 --records", says: "170.97")
    }
  }
}
