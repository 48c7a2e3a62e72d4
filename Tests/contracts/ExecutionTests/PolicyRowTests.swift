import LedgerModel
import SwiftProtobuf
import TestSupport
import Testing
import Wire

@testable import BuiltinContracts

/// The fields that version 4 adds to a policy's row and to a claim's bill, each written as JSON.
struct PolicyRowTests {
  private static let sixteen: String = "\((1...16).map(String.init))"

  @Test(
    "Version 3 refuses each new field of a row, and version 4 takes it",
    arguments: [3, 4] as [UInt64])
  func rowFields(rules: UInt64) throws {
    var chain = try published(rules: rules)
    #expect(try refusal(of: #""yearly": true"#, on: &chain) == nil)
    for fields in [
      #""fund": "AID", "further": true"#, #""laterDeductiblesFen": [0]"#,
      #""deductibleCapFen": 1"#, #""deductibleCare": ["INPATIENT"]"#, #""capCare": ["INPATIENT"]"#,
      #""yearlyBands": true"#, #""periodCapFen": 1"#, #""withClassB": true"#,
      #""period": "DAY", "periodCapFen": \#(rules == 3 ? 0 : 1)"#,
      #""fund": "AID", "withoutDeductible": true"#, #""firstSelfPaidBp": 10000"#,
      #""reach": "BEYOND""#, #""group": "a", "furtherGroups": ["b"]"#,
    ] {
      let code = try refusal(of: fields, on: &chain)?.code
      #expect(code == (rules == 3 ? Refusal.Code.malformedArguments.name : nil), "\(fields)")
    }
  }

  @Test("Version 4 refuses each unfit row by its field")
  func unfitRows() throws {
    var chain = try published(rules: 4)
    let cares = [#"["UNSTATED"]"#, "[99]", "\(RecordCare.allCases.map { _ in 1 })"]
    let unfit: KeyValuePairs<String, [String]> = [
      ".further": [#""further": true"#],
      ".later_deductibles_fen": [
        #""yearly": true, "laterDeductiblesFen": [1]"#, #""again": {}, "laterDeductiblesFen": [1]"#,
        #""laterDeductiblesFen": \#(Self.sixteen)"#,
      ],
      ".deductible_cap_fen": [#""yearly": true, "deductibleCapFen": 1"#],
      ".deductible_care": cares.map { #""deductibleCare": \#($0)"# },
      ".cap_care": cares.map { #""capCare": \#($0)"# },
      ".yearly_bands": [#""yearly": true, "yearlyBands": true"#],
      ".period": [#""period": "DAY""#, #""period": 99, "periodCapFen": 1"#],
      ".without_deductible": [#""withoutDeductible": true"#],
      ".reach": [#""place": "LOCAL", "reach": "PROVINCE""#, #""reach": 99"#],
      ".further_groups": [
        #""furtherGroups": ["b"]"#, #""group": "a", "furtherGroups": [""]"#,
        #""group": "a", "furtherGroups": \#(Self.sixteen)"#,
      ],
      ".first_self_paid_bp": [#""firstSelfPaidBp": 10001"#],
      "": [#""laterDeductiblesFen": [-1]"#, #""deductibleCapFen": -1"#, #""periodCapFen": -1"#],
    ]
    for (field, rows) in unfit {
      for fields in rows {
        let found = try refusal(of: fields, on: &chain)
        #expect(found?.code == "record.malformed", "\(fields)")
        #expect(found?.field == "items[0].term.scheme.rows[0]\(field)", "\(fields)")
      }
    }
  }

  @Test(
    "Version 3 refuses each new field of a bill, and version 4 takes it",
    arguments: [3, 4] as [UInt64])
  func billFields(rules: UInt64) throws {
    var accepted = try TestChain.money(rules: rules)
    try RefusalCase.accepted(&accepted)
    let claim = try accepted.claimed("1")
    for field in [
      "", #""classBFen": 1"#, #""otherFundsFen": 1"#, #""deductedFen": [0]"#, #""dueFen": [0]"#,
      #""admissionDate": 20260101"#,
    ] {
      var (chain, call, bill) = (accepted, ClaimAssess(), try ClaimBill(jsonString: "{\(field)}"))
      (call.record, call.version) = (TestChain.name("1"), claim.head.version)
      (call.assessment.grantedFen, call.assessment.eligibleFen) = (100, claim.facts.totalFen)
      (bill.careDate, bill.granted.pooledFen) = (claim.facts.date, 100)
      call.calculation.bills = [bill]
      let codes = try chain.submit("handler", chain.call("claim", "assess", call)).map(
        \.refused?.code)
      let isKnown = rules == 4 || field.isEmpty
      #expect(codes == [isKnown ? nil : Refusal.Code.malformedArguments.name], "\(field)")
    }
  }

  private func published(rules: UInt64) throws -> TestChain {
    var chain = try TestChain(rules: rules)
    try chain.given("press", chain.publish("1") { $0.facts.sort = .policy })
    return chain
  }

  private func refusal(of fields: String, on chain: inout TestChain) throws -> (
    code: String, field: String
  )? {
    let row = try PublicationRow(jsonString: #"{"benefit": {"tiers": [{}]}, \#(fields)}"#)
    let call = chain.price("310", 0) { $0.items[0].term.scheme.rows = [row] }
    return try chain.submit("press", call).first?.refused.map { ($0.code, $0.field) }
  }
}
