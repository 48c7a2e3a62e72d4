import Testing

@testable import Wording

@Suite("A refusal's amounts") struct RefusedAmountsTests {
  private func read(_ text: String, in language: Language = .english) -> String {
    RefusedAmounts.$areInYuan.withValue(true) {
      Language.$current.withValue(language) { "\(Words(finished: text))" }
    }
  }

  @Test(
    "People read them in yuan, and programs in fen",
    arguments: [
      (
        "invoice.exceeds_remaining: amount_fen is '24580, 13972 remain of 24580': post less",
        "invoice.exceeds_remaining: amount is '245.80 yuan, 139.72 yuan remain of 245.80 yuan': "
          + "post less"
      ),
      ("no effect: a.b: grantedFen is '-5'", "no effect: a.b: granted is '-0.05 yuan'"),
      ("claim.other_debt: claim/46:7 is '100'", "claim.other_debt: claim/46:7 is '1.00 yuan'"),
      (
        "fund.sums_differ: paid is '3 for 100, the payments are 4 for 250'",
        "fund.sums_differ: paid is '3 for 1.00 yuan, the payments are 4 for 2.50 yuan'"
      ),
      ("a.b: granted_fen is '0 for 2 invoices'", "a.b: granted is '0.00 yuan for 2 invoices'"),
      (
        "claim.over_recovered: facts.basis is '900 of 460000:12'",
        "claim.over_recovered: facts.basis is '9.00 yuan of 460000:12'"
      ),
      (
        "statement.sums_differ: facts.lines is '310 100, not 200'",
        "statement.sums_differ: facts.lines is '310 1.00 yuan, not 2.00 yuan'"
      ),
      (
        "message.no_decision: packet.body is '77 for 100, 46:1 has 200'",
        "message.no_decision: packet.body is '77 for 1.00 yuan, 46:1 has 2.00 yuan'"
      ),
      (
        "invoice.posted_in_full: postings is 'the pooled fund 16109, 460100 13181'",
        "invoice.posted_in_full: postings is 'the pooled fund 161.09 yuan, 460100 131.81 yuan'"
      ),
      ("record.malformed: assessment is '-1'", "record.malformed: assessment is '-0.01 yuan'"),
      ("a.b: grantedFen is '1.00 → 2.00'", "a.b: granted is '1.00 → 2.00'"),
    ])
  func converted(stated: String, shown: String) {
    #expect(read(stated) == shown)
    #expect("\(Words(finished: stated))" == stated)
  }

  @Test(
    "Counts, names and days stay as they are",
    arguments: [
      "record.malformed: shares_fen is '3'", "record.malformed: facts.quarter_fen is '5'",
      "statement.sums_differ: facts.lines is 'share count 9000, not 10000'",
      "statement.sums_differ: facts.lines is 'total count 5, not 4'",
      "fund.sums_differ: payments is '3 of 2'", "record.malformed: sharesFen is '3'",
      "message.no_decision: packet.body is '20250101'", "record.stale: version is '12'",
      "the file is '100': choose another", " is '1'",
    ])
  func kept(stated: String) {
    #expect(read(stated) == stated)
  }

  @Test("The unit is said in the reader's language")
  func chinese() {
    let shown = RefusedAmounts.$areInYuan.withValue(true) {
      Language.$current.withValue(.chinese) {
        let stated = "24580, 13972 remain of 24580"
        let (_, value) = RefusedAmounts.shown(code: "a.b", field: "amount_fen", value: stated)
        return "\(Words(finished: value))"
      }
    }
    #expect(shown == "245.80 元，而总额 245.80 元 中仅剩 139.72 元")
  }
}
