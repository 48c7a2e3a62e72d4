import LedgerModel
import Wire

@testable import BuiltinContracts

extension RefusalCase {
  /// Opening what is sealed in records.
  static let uses: [RefusalCase] = [
    RefusalCase(
      "Who may not read an invoice does not open it", AuthorisationContract.cannotOpen,
      field: "records[0]", value: "invoice/46060226:1", by: "fund",
      given: { try $0.given("hospital", $0.blue("1")) },
      when: { $0.use(["1"]) }),
    RefusalCase(
      "Of many records the one is named that cannot be opened", AuthorisationContract.cannotOpen,
      field: "records[1]", value: "invoice/46060226:2", by: "patient",
      given: {
        try $0.given("hospital", $0.blue("1"))
        try $0.given("hospital", $0.blue("2", owner: "relative"))
      },
      when: { $0.use(["1", "2"]) }),
    RefusalCase(
      "Strangers do not learn which invoices there are", AuthorisationContract.cannotOpen,
      field: "records[0]", value: "invoice/46060226:1", by: "fund",
      when: { $0.use(["1"]) }),
    RefusalCase(
      "A reader that was removed opens nothing more", AuthorisationContract.cannotOpen,
      field: "records[0]", value: "invoice/46060226:1", by: "relative",
      given: {
        try $0.given("hospital", $0.blue("1"))
        try $0.given("patient", $0.authorise("1", "relative"))
        try $0.given("patient", $0.revoke("1", "relative"))
      },
      when: { $0.use(["1"]) }),
    RefusalCase(
      "Only records have sealed content", AuthorisationContract.cannotOpen,
      field: "records[0]", value: "registry.member/patient", by: "patient",
      when: { $0.use([]) { $0.records = ["registry.member/patient"] } }),
    RefusalCase(
      "A long name of a kind stops nobody", AuthorisationContract.cannotOpen,
      field: "records[0]", value: String(repeating: "public.", count: 20) + "/1", by: "patient",
      when: { $0.use([]) { $0.records = [String(repeating: "public.", count: 20) + "/1"] } }),
    RefusalCase(
      "A record is opened once by a use", Records.malformed,
      field: "records[1]", value: "invoice/46060226:1 twice", by: "patient",
      given: { try $0.given("hospital", $0.blue("1")) },
      when: { $0.use(["1", "1"]) }),
    RefusalCase(
      "A use opens something", Records.malformed, field: "records", value: "0", by: "patient",
      when: { $0.use([]) }),
    RefusalCase(
      "A use opens at most 64 records", Records.malformed, field: "records", value: "65",
      by: "patient",
      when: { $0.use((1...65).map(String.init)) }),
    RefusalCase(
      "Nobody takes a name that others want", Records.malformed, field: "name", value: "claim-1",
      by: "patient",
      given: { try $0.given("hospital", $0.blue("1")) },
      when: { $0.use(["1"]) { $0.name = "claim-1" } }),
    RefusalCase(
      "A purpose does not write on the terminals of who reads it", Records.malformed,
      field: "reason.purpose", value: "5 bytes", by: "patient",
      given: { try $0.given("hospital", $0.blue("1")) },
      when: { $0.use(["1"]) { $0.reason.purpose = "\u{1B}[2Jx" } }),
    RefusalCase(
      "A use says who opens", Records.malformed, field: "reason.operator", value: "0 bytes",
      by: "patient",
      given: { try $0.given("hospital", $0.blue("1")) },
      when: { $0.use(["1"]) { $0.reason.operator = "" } }),
    RefusalCase(
      "A use that is repeated is done", Records.duplicate, field: "name",
      value: TestChain.useName, by: "patient",
      given: {
        try $0.given("hospital", $0.blue("1"))
        try $0.given("patient", $0.use(["1"]))
      },
      when: { $0.use(["1"]) }),
    RefusalCase(
      "A name is one use's", Records.conflict, field: "name", value: TestChain.useName,
      by: "relative",
      given: {
        try $0.given("hospital", $0.blue("1"))
        try $0.given("patient", $0.use(["1"]))
        try $0.given("patient", $0.authorise("1", "relative"))
      },
      when: { $0.use(["1"]) }),
    RefusalCase(
      "Nobody makes a record's history long by opening it", .tooLarge, field: "openings",
      value: "10000 of people", by: "relative",
      given: { chain in
        try chain.given("hospital", chain.blue("1"))
        try chain.given("patient", chain.authorise("1", "relative"))
        var invoice = try chain.invoice("1")
        var openings = RecordOpenings()
        openings.organisation = "people"
        openings.count = Records.Limit.openings
        invoice.head.openings = [openings]
        chain.state.forge(TestChain.asset("1").indexKey(chain.suite), value: invoice.encoded)
      },
      when: { $0.use(["1"]) }),
  ]
}
