import Documents
import Testing

private let data = "EInvoice/EInvoiceData"
private let main = "\(data)/Main"
private let ext = "\(main)/MainExt"

/// A sample, one edit, and what the fault must say.
struct BadInput: CustomTestStringConvertible, Sendable {
  let find: String
  let replace: String
  let code: String
  let place: String
  let value: String

  init(_ find: String, _ replace: String, _ code: String, _ place: String, _ value: String) {
    self.find = find
    self.replace = replace
    self.code = code
    self.place = place
    self.value = value
  }

  var testDescription: String { "\(code) by \(replace.prefix(60))" }

  static let all: [BadInput] = attacks + shapes + values + rules

  private static let attacks = [
    BadInput(
      "<EInvoice>", "<!DOCTYPE EInvoice [<!ENTITY a \"b\">]><EInvoice>",
      "document.doctype_refused", "doctype", "<!DOCTYPE at byte 39"),
    BadInput("<Remark>", "<Remark>&leak;", "document.entity_refused", "entity", "leak"),
    BadInput(
      "<EInvoice>", "<?xml-stylesheet href=\"file:///etc/passwd\"?><EInvoice>",
      "document.external_reference_refused", "external reference",
      "the processing instruction “xml-stylesheet”"),
    BadInput(
      "<Remark>",
      "<Remark><i:include xmlns:i=\"http://www.w3.org/2001/XInclude\" href=\"/etc/passwd\"/>",
      "document.external_reference_refused", "external reference",
      "the inclusion element “include”"),
    BadInput(
      "<Remark></Remark>",
      String(repeating: "<a>", count: 30) + String(repeating: "</a>", count: 30),
      "document.too_deep", "a", "deeper than 32 elements"),
    BadInput(
      "<Remark>",
      "<!-- ' \" --><Remark " + (0...64).map { "a\($0)='>'" }.joined(separator: " ") + ">",
      "document.too_many_attributes", "attributes", "more than 64"),
    BadInput(
      "<Remark></Remark>", String(repeating: "<a/>", count: 100_000),
      "document.too_many_elements", "elements", "more than 100000"),
    BadInput(
      "<PayerPartyName>", "<PayerPartyName>" + String(repeating: "长", count: 1_366),
      "document.value_too_long", "\(main)/PayerParty/PayerPartyName", "4104 bytes"),
    BadInput(
      "<Remark></Remark>", "<\(String(repeating: "n", count: 129))/>",
      "document.name_too_long", String(repeating: "n", count: 32) + "…", "129 bytes"),
  ]

  private static let shapes = [
    BadInput(
      "<EInvoiceNumber>0719279514</EInvoiceNumber>", "", "invoice.unknown_kind", "file",
      "EInvoice/Header/EInvoiceTag, EInvoice/Header/EInvoiceID, EInvoice/Header/Version, "
        + "\(main)/EInvoiceName, \(main)/EInvoiceCode, \(main)/RandomNumber, "
        + "\(main)/EInvoiceSpecimenCode, \(main)/SupervisorAreaCode"),
    BadInput(
      "<EInvoiceCode>46060125</EInvoiceCode>", "", "document.value_missing", "EInvoiceCode",
      "nothing"),
    BadInput(">82abaf<", "> \n\t <", "document.value_missing", "RandomNumber", "nothing"),
    BadInput(
      "<PayerPartyName>王刚</PayerPartyName>", "", "document.value_missing", "PayerPartyName",
      "nothing"),
    BadInput(
      "<MedicalType>", "<RelatedInvoiceCode>46060125</RelatedInvoiceCode><MedicalType>",
      "document.value_missing", "RelatedInvoiceNumber", "nothing"),
    BadInput(
      "<ItemAmount>18.60</ItemAmount>", "", "document.value_missing",
      "\(data)/Details/Item[1]/ItemAmount", "nothing"),
    BadInput(
      "<TotalAmount>", "<TotalAmount>1.00</TotalAmount><TotalAmount>", "document.contradictory",
      "\(main)/TotalAmount[2]", "153.60"),
    BadInput(
      "<PayMode>", "<PayerPartyCode>110101199001010000</PayerPartyCode><PayMode>",
      "document.contradictory", "\(main)/PayerPartyCode", "110101199001010000"),
    BadInput(
      "<TotalAmount>153", "<TotalAmount>1<b>5</b>3", "document.not_text", "\(main)/TotalAmount",
      "elements inside"),
    BadInput(
      "</EInvoice>",
      "<Next><EInvoiceNumber>1</EInvoiceNumber></Next></EInvoice>", "invoice.several",
      "EInvoice/Next/EInvoiceNumber",
      "\(main)/EInvoiceNumber, EInvoice/Next/EInvoiceNumber"),
  ]

  private static let values = [
    BadInput(
      "<IssueDate>20250906<", "<IssueDate>20250230<", "document.date_malformed",
      "\(main)/IssueDate", "20250230"),
    BadInput(
      "<IssueDate>20250906<", "<IssueDate>06/09/2025<", "document.date_malformed",
      "\(main)/IssueDate", "06/09/2025"),
    BadInput(
      ">0719279514<", ">0719 279514<", "document.code_malformed", "\(main)/EInvoiceNumber",
      "0719 279514"),
    BadInput(
      ">46060125<", ">\(String(repeating: "4", count: 33))<", "document.code_malformed",
      "\(main)/EInvoiceCode", String(repeating: "4", count: 33)),
    BadInput(
      ">460000<", ">海南<", "document.code_malformed", "\(main)/SupervisorAreaCode", "海南"),
    BadInput(
      "<PayerPartyType>1", "<PayerPartyType>3", "invoice.payer_type_unknown",
      "\(main)/PayerParty/PayerPartyType", "3"),
    BadInput(
      "46060125-0719279514</EInvoiceID>", "46060125-0719279515</EInvoiceID>",
      "document.contradictory", "EInvoiceID", "CZ-EI-46-46060125-0719279515"),
    BadInput(
      "<CurrencyType>CNY", "<CurrencyType>usd", "invoice.other_currency", "\(main)/CurrencyType",
      "USD"),
    BadInput(
      "<ItemAmount>18.60", "<ItemAmount>18.6.0", "document.number_malformed",
      "\(data)/Details/Item[1]/ItemAmount", "18.6.0"),
    BadInput(
      "<FundPayAmount>121.34", "<FundPayAmount>121.345", "document.amount_malformed",
      "\(ext)/FundPayAmount", "121.345"),
  ]

  private static let rules = [
    BadInput(
      "<ItemAmount>18.60", "<ItemAmount>18.61", "invoice.sum_differs", "\(main)/TotalAmount",
      "153.60"),
    BadInput(
      "<AuxItemAmount>135.00", "<AuxItemAmount>134.99", "invoice.sum_differs",
      "\(data)/Details/Item[2]", "135.00"),
    BadInput(
      "<AuxItemRelatedCode>0206</AuxItemRelatedCode><AuxItemRelatedName>床",
      "<AuxItemRelatedCode>0299</AuxItemRelatedCode><AuxItemRelatedName>病",
      "invoice.auxiliary_item_orphaned", "\(data)/AuxDetails/AuxItem[2]", "0299 病位费"),
    BadInput(
      "<OwnPayAmount>17.14", "<OwnPayAmount>17.13", "invoice.sum_differs", "\(main)/TotalAmount",
      "153.60"),
    BadInput(
      "<OtherPayAmount>0.00", "<OtherPayAmount>0.01", "invoice.sum_differs",
      "\(main)/TotalAmount", "153.60"),
    BadInput(
      ">153.60<", ">-153.60<", "invoice.red_without_blue", "\(main)/TotalAmount", "-153.60"),
    BadInput(
      "<MedicalType>",
      "<RelatedInvoiceCode>46060125</RelatedInvoiceCode>"
        + "<RelatedInvoiceNumber>0000000001</RelatedInvoiceNumber><MedicalType>",
      "invoice.red_not_negative", "\(main)/TotalAmount", "153.60"),
  ]
}
