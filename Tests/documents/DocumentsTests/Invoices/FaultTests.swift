import Documents
import Testing

@Suite("Faults")
struct FaultTests {
  @Test("An edit of a good invoice is refused by its place and value", arguments: BadInput.all)
  func badInput(_ input: BadInput) throws {
    let text = try Fixtures.text(Fixtures.settled)
    #expect(text.contains(input.find))
    let fault = try #require(
      InvoiceParser().fault(
        of: text.replacing(input.find, with: input.replace, maxReplacements: 1)))
    #expect(fault.code == input.code)
    #expect(fault.place == input.place)
    #expect(fault.value == input.value)
    expectSpecific(fault)
  }

  @Test(
    "A text that is no clear amount is refused with the text",
    arguments: [
      "NaN", "inf", "1.234", "--1", "-", "1.2.3", "0x10", "1 0", "1234567890123456", "1,23",
      "99999999999999.999", "1.234,50",
    ])
  func malformedAmount(_ value: String) throws {
    let text = try Fixtures.text(Fixtures.settled).replacing(">153.60<", with: ">\(value)<")
    let fault = try #require(InvoiceParser().fault(of: text))
    #expect(
      fault == .malformedAmount(place: "EInvoice/EInvoiceData/Main/TotalAmount", value: value))
    expectSpecific(fault)
  }

  @Test("Amounts of any size are summed without a trap")
  func largeSums() throws {
    let item =
      "<Item><ItemCode>1</ItemCode><ItemName>n</ItemName>"
      + "<ItemAmount>999999999999999</ItemAmount></Item>"
    let text = try Fixtures.text(Fixtures.settled)
      .replacing("<Details>", with: "<Details>" + String(repeating: item, count: 10_000))
      .replacing(">17.14<", with: ">999999999999999<")
    let fault = try #require(InvoiceParser().fault(of: text))
    #expect(fault.code == "invoice.sum_differs")
    #expect(fault.description.contains("9999999999999990153.60"))
  }

  @Test("A file of one byte more than the limit is refused")
  func tooLarge() throws {
    let limit = InvoiceParser.limits.bytes
    let fault = try #require(InvoiceParser().fault(of: [UInt8](repeating: 0x20, count: limit + 1)))
    #expect(fault == .tooLarge(bytes: limit + 1, limit: limit))
    expectSpecific(fault)
  }

  @Test("A billion laughs is refused before anything expands")
  func billionLaughs() throws {
    var bomb = "<?xml version=\"1.0\"?><!-- x --><!DOCTYPE l [<!ENTITY l0 \"lol\">"
    for level in 1...9 {
      let inside = String(repeating: "&l\(level - 1);", count: 10)
      bomb += "<!ENTITY l\(level) \"\(inside)\">"
    }
    bomb += "]><EInvoice>&l9;</EInvoice>"
    let fault = try #require(InvoiceParser().fault(of: bomb))
    #expect(fault == .doctypeRefused(offset: 31))
    expectSpecific(fault)
  }

  @Test("The five entities and character references of XML are text")
  func plainEntities() throws {
    let text = try Fixtures.text(Fixtures.settled)
      .replacing(">王刚<", with: "> &amp;&lt;&gt;&quot;&apos;&#x738B;<!-- x --><![CDATA[<刚>]]> <")
    #expect(try InvoiceParser().parse(text).payer.name == "&<>\"'王<刚>")
  }

  @Test("What is not XML is malformed, with the place")
  func notXML() throws {
    let parser = InvoiceParser()
    #expect(
      parser.fault(of: "票据")
        == .malformed("XML", line: 1, column: 1, reason: "it does not begin with <"))
    #expect(parser.fault(of: "") == .truncated(bytes: 0))
    let sample = try Fixtures.text(Fixtures.settled)
    for text in [
      sample.replacing("</Main>", with: "</main>"), sample + "<More/>", sample + "garbage",
      sample.replacing("<Remark>", with: "<Remark a=1>"),
      sample.replacing("<Remark>", with: "<Remark>\u{1}"),
    ] {
      let fault = try #require(parser.fault(of: text))
      #expect(fault.code == "document.malformed")
      #expect(fault.value.hasPrefix("line "))
      expectSpecific(fault)
    }
  }

  @Test("Other invoices are named as what they are, with their values")
  func otherKinds() throws {
    let tax = """
      <EInvoice><Header><EIid>99992000000000000007</EIid></Header>
      <EInvoiceData><SellerInformation><SellerName>某大药房</SellerName></SellerInformation>
      <BuyerInformation><BuyerName>某人</BuyerName></BuyerInformation><BasicInformation>
      <TotalTax-includedAmount>31.50</TotalTax-includedAmount></BasicInformation></EInvoiceData>
      <TaxSupervisionInfo><IssueTime>2025-03-01</IssueTime></TaxSupervisionInfo></EInvoice>
      """
    let fault = try #require(InvoiceParser().fault(of: tax))
    #expect(fault.isOtherKind)
    #expect(
      fault.value == "a tax invoice (数电票) 99992000000000000007, 31.50 yuan, 2025-03-01, "
        + "sold by 某大药房, to 某人")
    let donation = try Fixtures.text(Fixtures.settled)
      .replacing("46060125", with: "46050125")
      .replacing("医疗住院收费票据(电子)", with: "公益事业捐赠统一票据(电子)")
    let other = try #require(InvoiceParser().fault(of: donation))
    #expect(other.isOtherKind && other.value.contains("公益事业捐赠票据"))
    for fault in [fault, other] { expectSpecific(fault) }
  }

  @Test("An invoice without items is refused, and one without a breakdown is taken")
  func lists() throws {
    let text = try Fixtures.text(Fixtures.settled)
    let bare = text.replacing(/<Details>.*<\/Details>/, with: "<Details/>")
    #expect(InvoiceParser().fault(of: bare) == .missing("收费项目", sought: ["ItemName"]))
    let short = text.replacing(/<AuxDetails>.*<\/AuxDetails>/, with: "")
    #expect(try InvoiceParser().parse(short).auxiliaryItems.isEmpty)
  }

  private func expectSpecific(_ fault: DocumentFault) {
    #expect(!fault.place.isEmpty)
    #expect(!fault.value.isEmpty)
    #expect(fault.remedy.count > 10 && fault.remedy.hasSuffix("."))
    #expect(fault.description.count > 10 && fault.description.hasSuffix("."))
    #expect(fault.remedy != fault.description)
  }
}
