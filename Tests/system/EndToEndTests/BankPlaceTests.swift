import Foundation
import GatewayConformance
import GatewayKit
import NetworkLayout
import Testing

extension EndToEnd {
  /// A bank or a trading platform: a system without a chain that pays what it is ordered to.
  @Suite("A bank as a place")
  struct BankPlace {
    private static let batch = "110000:PC-1"

    @Test("An order that is sent twice reaches the bank once; an answer that comes twice pays once")
    func paidOnce() async throws {
      try await BureauWorld.with(participants: Self.participants()) { world in
        let office = Office(chain: world.folder.chain("province"))
        try await approveBatch(office)
        let order =
          "fund order \(Self.batch) --account 9900000000000009 --channel \(BureauWorld.channel) "
          + "--to cashier \(Office.treasurer)"
        try await office.done("\(order) --out @order")
        try await office.done(order, says: "was sent before")
        try await world.quiet(offered: 0)
        let file = try Files.read(office.file("order"))
        #expect(await world.bureau.taken().map(\.content?.bytes) == [file])

        let answer = try Files.read(Office.fixtures.appending(path: "money/answer.txt"))
        for number in 1...2 {
          let document = try await world.report(
            "payment.result", key: Self.batch, version: UInt64(number), id: "answer-\(number)",
            to: "bank", purpose: "回盘", content: answer)
          await world.bureau.offer([document])
          try await world.quiet(offered: number)
          try await office.done(
            "fund report \(Self.batch) --packet \(BureauWorld.channel):\(number)")
        }
        try await office.done("claim show 110000:YD-1", says: "paid, version")
        try await office.done(
          "statement check --bank bank --insurance 310 --period 202510 --records", says: "170.97")
      }
    }

    private func approveBatch(_ office: Office) async throws {
      let claim = "110000:YD-1"
      try await office.assessAllowance(claim, by: "bureau", fen: 17_097)
      try await office.namePayee(of: claim, "--name 周伟 --account 9900000000000201")
      try await office.review(claim: claim)
      try await office.done(
        "fund generate \(Self.batch) %money/payees.csv --bank bank --account 9900000000000009 "
          + "--date 20251010")
      try await office.approve(batch: Self.batch)
    }

    /// Beijing's, whose router is the gateway here.
    private static func participants() throws -> String {
      let manifest = try Data(contentsOf: Office.manifest("reimbursement"))
      let chains = (try JSONSerialization.jsonObject(with: manifest) as? [String: Any])?["chains"]
      let beijing = try #require((chains as? [[String: Any]])?.first?["participants"])
      return String(decoding: try JSONSerialization.data(withJSONObject: beijing), as: UTF8.self)
        .replacing(#""id":"router""#, with: #""id":"gateway""#)
    }
  }
}
