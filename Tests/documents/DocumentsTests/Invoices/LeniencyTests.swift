import Documents
import Testing

/// A sample, one edit that leaves its meaning clear, and the note that tells of it.
struct UnusualInput: CustomTestStringConvertible, Sendable {
  let find: String
  let replace: String
  let place: String
  let meaning: String

  var testDescription: String { replace }
}

@Suite("What is unusual, but clear")
struct LeniencyTests {
  static let inputs = [
    UnusualInput(
      find: ">460000<", replace: ">46<", place: "Main/SupervisorAreaCode",
      meaning: "read as 460000"),
    UnusualInput(
      find: "<PayerPartyCode>460106196209198828", replace: "<PayerPartyCode>无",
      place: "PayerPartyCode", meaning: "read as nothing, since it is not a whole number"),
    UnusualInput(
      find: "<PayerPartyCode>460106196209198828", replace: "<PayerPartyCode>460106********8828",
      place: "PayerPartyCode", meaning: "read as nothing, since it is not a whole number"),
    UnusualInput(
      find: "<PayerPartyCode>460106196209198828", replace: "<PayerPartyCode>null",
      place: "PayerPartyCode", meaning: "read as nothing"),
    UnusualInput(
      find: "<EInvoiceNumber>0719279514", replace: "<EInvoiceNumber>719279514",
      place: "EInvoiceNumber", meaning: "read as 0719279514"),
    UnusualInput(
      find: "<EInvoiceCode>46060125", replace: "<EInvoiceCode>４６０６０１２５",
      place: "EInvoiceCode", meaning: "read as 46060125"),
    UnusualInput(
      find: "<MedicalType>",
      replace: "<RelatedInvoiceNumber>00000</RelatedInvoiceNumber><MedicalType>",
      place: "MainExt/RelatedInvoiceNumber", meaning: "read as nothing"),
    UnusualInput(
      find: "<MedicalType>", replace: "<RelatedInvoiceCode>无</RelatedInvoiceCode><MedicalType>",
      place: "MainExt/RelatedInvoiceCode", meaning: "read as nothing"),
    UnusualInput(
      find: "<AuxItemStd>45.00", replace: "<AuxItemStd>每日", place: "AuxItem[2]/AuxItemStd",
      meaning: "not read, since it is not a number"),
    UnusualInput(
      find: "<OwnPayAmount>17.14</OwnPayAmount>", replace: "", place: "TotalAmount",
      meaning: "the file names the payer of only 136.46 of it"),
    UnusualInput(
      find: ">153.60<", replace: ">１５３．６０元<", place: "TotalAmount", meaning: "read as 153.60"),
  ]

  @Test("It is read, and noted with its place", arguments: inputs)
  func noted(_ input: UnusualInput) throws {
    let text = try Fixtures.text(Fixtures.settled)
    #expect(text.contains(input.find))
    let plain = try InvoiceParser().parse(text)
    let invoice = try InvoiceParser().parse(text.replacing(input.find, with: input.replace))
    #expect(invoice.notes.count == 1)
    #expect(invoice.notes.first?.place.hasSuffix(input.place) == true, "\(invoice.notes)")
    #expect(invoice.notes.first?.meaning == input.meaning)
    #expect(invoice.reference == plain.reference)
    #expect(invoice.totalAmount == plain.totalAmount)
    #expect(invoice.supervisorAreaCode == plain.supervisorAreaCode)
    #expect(invoice.payer.name == plain.payer.name)
  }

  @Test("A line whose code is that of another item belongs to the one that its name says")
  func otherItemsCode() throws {
    // The codes of both lines are swapped, and each line's own code is that of the other item.
    let text = try Fixtures.text(Fixtures.settled)
      .replacing("<AuxItemRelatedCode>0207<", with: "<AuxItemRelatedCode>?<")
      .replacing("<AuxItemRelatedCode>0206<", with: "<AuxItemRelatedCode>0207<")
      .replacing("<AuxItemRelatedCode>?<", with: "<AuxItemRelatedCode>0206<")
      .replacing("<AuxItemCode>C02010300600001000010000001<", with: "<AuxItemCode>0207<")
      .replacing("<AuxItemCode>001109000010000-110900001c<", with: "<AuxItemCode>0206<")
    let invoice = try InvoiceParser().parse(text)
    #expect(invoice.auxiliaryItems.map(\.item) == [0, 1])
    #expect(invoice.auxiliaryItems.map(\.code) == ["0206", "0207"])
    #expect(
      invoice.notes.map(\.meaning) == [
        "belongs to 卫生材料费, as the codes are swapped", "belongs to 床位费, as the codes are swapped",
      ])
  }

  @Test("Items that share a code share the lines of their breakdown, and names tell them apart")
  func sharedCode() throws {
    let text = try Fixtures.text(Fixtures.settled)
      .replacing("<ItemCode>0206<", with: "<ItemCode>0207<")
      .replacing("<AuxItemRelatedCode>0206<", with: "<AuxItemRelatedCode>0207<")
    #expect(try InvoiceParser().parse(text).auxiliaryItems.map(\.item) == [0, 1])
    let fault = InvoiceParser().fault(
      of: text.replacing("<AuxItemAmount>135.00", with: "<AuxItemAmount>134.00"))
    #expect(fault?.code == "invoice.sum_differs")
  }

  @Test("A name that lost a character is noted, since its program wrote a question mark")
  func lostCharacter() throws {
    let text = try Fixtures.text(Fixtures.settled)
    for name in ["王?", "王\u{FFFD}"] {
      let invoice = try InvoiceParser().parse(text.replacing(">王刚<", with: ">\(name)<"))
      #expect(invoice.payer.name == name)
      #expect(invoice.notes.map(\.meaning) == ["a character was lost when the file was written"])
    }
  }

  @Test("A message may repeat an invoice's number and have another total beside it")
  func repeatedNumber() throws {
    let text = try Fixtures.text(Fixtures.settled)
    let body = text.drop { $0 != ">" }.dropFirst()
    let around = "<EInvoiceNumber>0719279514</EInvoiceNumber><TotalAmount>15360</TotalAmount>"
    for message in ["<Reply>\(around)\(body)</Reply>", "<Reply>\(body)\(around)</Reply>"] {
      #expect(try InvoiceParser().parse(message).isSame(as: InvoiceParser().parse(text)))
    }
  }

  @Test(
    "Further funds count where the standard's parts leave something, and only as far as they do")
  func furtherFunds() throws {
    let text = try Fixtures.text(Fixtures.settled)
    func payment(_ pooled: String, _ funds: String) throws -> Invoice.Payment? {
      try InvoiceParser().parse(
        text.replacing("<FundPayAmount>121.34", with: "\(funds)<FundPayAmount>\(pooled)")
      ).payment
    }
    let funds =
      "<IllnessInsure>20.00</IllnessInsure><CivilSubsidy>5.00</CivilSubsidy>"
      + "<IndividualAccountCurrPayment>15.12</IndividualAccountCurrPayment>"
    #expect(try payment("121.34", funds)?.furtherFunds.isEmpty == true)
    #expect(try payment("101.34", funds)?.furtherFunds.map(\.name) == ["大病保险"])
    #expect(try payment("96.34", funds)?.furtherFunds.map(\.name) == ["公务员补助", "大病保险"])
    #expect(throws: DocumentFault.self) { try payment("96.35", funds) }
  }

  @Test("A total of nothing is a free item")
  func freeItem() throws {
    let text = try Fixtures.text(Fixtures.settled)
      .replacing(/<AuxDetails>.*<\/AuxDetails>/, with: "")
      .replacing(/<MainExt>.*<\/MainExt>/, with: "")
      .replacing(/(<(?:Total|Item)Amount>)[^<]*/) { "\($0.output.1)0.00" }
    #expect(try InvoiceParser().parse(text).totalAmount == .zero)
  }

  @Test(
    "A line that the issuer rounded by itself sums with its price, and one that differs does not")
  func roundedLines() throws {
    let line = { (amount: String) in
      "<AuxItem><AuxItemRelatedCode>0206</AuxItemRelatedCode><AuxItemName>饮片</AuxItemName>"
        + "<AuxItemQuantity>5</AuxItemQuantity><AuxItemStd>0.4990</AuxItemStd>"
        + "<AuxItemAmount>\(amount)</AuxItemAmount></AuxItem>"
    }
    // Three times 2.495 is 7.485, three times 2.50 is 7.50.
    let text = try Fixtures.text(Fixtures.settled)
      .replacing(">135.00<", with: ">127.51<", maxReplacements: 1)
      .replacing(/<AuxItem><AuxItemRelatedCode>0206.*<\/AuxItem>/, with: "")
    func invoice(_ item: String, _ lines: [String]) throws -> String {
      text.replacing(">127.51<", with: ">\(item)<")
        .replacing("</AuxDetails>", with: lines.map(line).joined() + "</AuxDetails>")
        .replacing(">153.60<", with: ">\(Fen(yuan: item)?.adding(Fen(rawValue: 1860)) ?? .zero)<")
        .replacing(/<MainExt>.*<\/MainExt>/, with: "")
    }
    let parser = InvoiceParser()
    #expect(parser.fault(of: try invoice("7.50", ["2.50", "2.50", "2.50"])) == nil)
    #expect(parser.fault(of: try invoice("7.49", ["2.50", "2.50", "2.50"])) == nil)
    #expect(parser.fault(of: try invoice("7.49", ["2.4950", "2.4950", "2.4950"])) == nil)
    #expect(parser.fault(of: try invoice("7.50", ["2.4950", "2.4950", "2.4950"])) == nil)
    let fault = parser.fault(of: try invoice("7.52", ["2.4950", "2.4950", "2.4950"]))
    #expect(fault?.code == "invoice.sum_differs")
    #expect(parser.fault(of: try invoice("7.49", ["2.51", "2.50", "2.50"])) != nil)
  }
}
