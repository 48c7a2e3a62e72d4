import LedgerModel
import TestSupport
import Wire

@testable import BuiltinContracts

extension RefusalCase {
  /// Records with statuses, as settlements are.
  static let settlements: [RefusalCase] = [
    RefusalCase(
      "Only who speaks for its name records a settlement", .otherRegister, field: "draft.name",
      value: "460100:S1, of fund", by: "rival", when: { try $0.settle("1") }),
    RefusalCase(
      "A centre records nothing of other regions", .outsideRegion, field: "draft.name",
      value: "110100, centre has 460000", by: "centre",
      when: { try $0.settle("1") { $0.draft.name = "110100:S1" } }),
    RefusalCase(
      "A record's name begins with a place", Records.malformed, field: "draft.name", value: "S1",
      by: "centre", when: { try $0.settle("1") { $0.draft.name = "S1" } }),
    RefusalCase(
      "What was paid makes the total", SettlementContract.sharesDiffer, field: "facts.total_fen",
      value: "10001, the shares make 10000", by: "centre",
      when: { try $0.settle("1") { $0.facts.totalFen += 1 } }),
    RefusalCase(
      "The same settlement is recorded once", Records.duplicate, field: "draft.name",
      value: "460100:S1", by: "centre", given: { try $0.given("centre", $0.settle("1")) },
      when: { try $0.settle("1") }),
    RefusalCase(
      "Another settlement does not replace one", Records.conflict, field: "draft.name",
      value: "460100:S1", by: "centre", given: { try $0.given("centre", $0.settle("1")) },
      when: { try $0.settle("1") { $0.facts.enrolmentPlace = "460300" } }),
    RefusalCase(
      "A content that is named travels with the call", Records.content, field: "draft.contents",
      value: "2, 1 attached", by: "centre",
      when: { try $0.settle("1") { $0.draft.contents += $0.draft.contents } }),
    RefusalCase(
      "What ended does not end again", Records.wrongStatus, field: "status", value: "revoked",
      by: "centre",
      given: {
        try $0.given("centre", $0.settle("1"))
        try $0.given("centre", $0.step("settlement", "revoke", "460100:S1"))
      }, when: { $0.step("settlement", "refund", "460100:S1", version: 2) }),
    RefusalCase(
      "Nobody decides on what has changed since", Records.newerVersion, field: "version",
      value: "1, it is 2", by: "centre-2",
      given: {
        try $0.given("centre", $0.settle("1"))
        try $0.given("centre", $0.step("settlement", "confirm", "460100:S1"))
      }, when: { $0.step("settlement", "revoke", "460100:S1") }),
    RefusalCase(
      "A step repeated after a lost answer is done", Records.duplicate, field: "record",
      value: "460100:S1", by: "centre",
      given: {
        try $0.given("centre", $0.settle("1"))
        try $0.given("centre", $0.step("settlement", "revoke", "460100:S1"))
      }, when: { $0.step("settlement", "revoke", "460100:S1") }),
    RefusalCase(
      "Of two that do not name each other nobody makes a pair", SettlementContract.otherInvoice,
      field: "invoice", value: "46060226:2", by: "patient",
      given: {
        try $0.given("hospital", $0.settledBlue("2"))
        try $0.given("centre", $0.settle("1"))
      }, when: { $0.link("1", with: "2") }),
    RefusalCase(
      "A settlement has one invoice", SettlementContract.otherInvoice, field: "invoice",
      value: TestRules.version == 1 ? "46060226:1" : "46060226:2", by: "patient",
      given: {
        try $0.given("hospital", $0.settledBlue("1"))
        try $0.given("hospital", $0.settledBlue("2") { $0.settled.id = "S1" })
        try $0.given("centre", $0.settle("1"))
        try $0.given("patient", $0.link("1", with: "1"))
      }, when: { $0.link("1", with: "2") }),
    RefusalCase(
      "A settlement whose invoice others reimbursed does not end", SettlementContract.posted,
      field: "unit", value: "employer", by: "centre",
      given: {
        try $0.given("hospital", $0.settledBlue("1"))
        try $0.given("centre", $0.settle("1"))
        try $0.given("patient", $0.link("1", with: "1"))
        try $0.given("employer", $0.post("1", 100))
      }, when: { $0.step("settlement", "revoke", "460100:S1") }
    ).accepted(from: 3) { try $0.invoice("1").link.ended },
    RefusalCase(
      "An invoice whose settlement was revoked is not reimbursed",
      InvoiceContract.settlementEnded, field: "settlement", value: "460100:S1", by: "employer",
      given: {
        try $0.given("hospital", $0.settledBlue("1"))
        try $0.given("centre", $0.settle("1"))
        try $0.given("patient", $0.link("1", with: "1"))
        try $0.given("centre", $0.step("settlement", "revoke", "460100:S1"))
      }, when: { $0.post("1", 100) }),
  ]
}
