internal import Documents
internal import Workflows

// The files that the province's systems would write about the sample month.
extension SampleMonth {
  static var catalogue: String {
    let rows = charges.map { "\($0.code),\($0.name),\($0.isClassB ? "乙类" : "甲类"),2025-01-01\n" }
    return "医保目录编码,医保目录名称,收费项目等级,开始日期\n" + rows.joined()
  }

  /// The visits of the month meet only the rows for 门诊.
  static var policy: String {
    let rows = insurances.flatMap { insurance in
      [
        "统筹,\(insurance),门诊,,每次,\(Fen(rawValue: deductibleFen)),,20000,"
          + "\(ratioBp(of: insurance) / 100)%,,",
        "统筹,\(insurance),住院,本地,每次,800,400,260000,85%,30000,90%",
        "统筹,\(insurance),住院,异地备案,每次,800,400,260000,80%,,",
        "统筹,\(insurance),住院,异地未备案,每次,800,,260000,65%,,",
        "大病,\(insurance),住院,,年度,8000,,300000,60%,100000,75%",
      ]
    }
    return "基金,险种,医疗类别,就医地,累计方式,起付线,再次起付线,年度限额,支付比例,起点2,比例2\n"
      + rows.map { $0 + "\n" }.joined()
  }
}

extension SampleMonth.Visit {
  private var code: String { "460601\(date.year % 100)" }

  /// The invoice's name on the ledger.
  var key: String { "\(code):\(number)" }
  private var settlementID: String { "4600\(number)" }

  /// The e-invoice in the national form.
  var invoice: String {
    let settlement = """
      <SettlementID>\(settlementID)</SettlementID><SettlementDate>\(date.number)</SettlementDate>
      """
    let kind = patient.insurance == "310" ? "职工基本医疗保险" : "城乡居民基本医疗保险"
    return """
      <?xml version="1.0" encoding="UTF-8"?>
      <EInvoice><Header><EInvoiceTag>CZ-EI-46</EInvoiceTag><Version>1.0</Version></Header>
      <EInvoiceData><Main>
      <EInvoiceName>医疗门诊收费票据(电子)</EInvoiceName>
      <EInvoiceCode>\(code)</EInvoiceCode><EInvoiceNumber>\(number)</EInvoiceNumber>
      <RandomNumber>\(String(number.reversed().prefix(6)))</RandomNumber>
      <SupervisorAreaCode>460000</SupervisorAreaCode><TotalAmount>\(yuan(totalFen))</TotalAmount>
      <IssueDate>\(date.number)</IssueDate><IssueTime>10:30:00</IssueTime>
      <InvoicingParty><InvoicingPartyCode>\(hospital.code)</InvoicingPartyCode>
      <InvoicingPartyName>\(hospital.name)</InvoicingPartyName></InvoicingParty>
      <PayerParty><PayerPartyType>1</PayerPartyType>
      <PayerPartyCode>\(patient.identityNumber)</PayerPartyCode>
      <PayerPartyName>\(patient.name)</PayerPartyName></PayerParty>
      <BizCode>YW\(number)</BizCode>
      <MainExt><MedicalType>门诊</MedicalType><PhoneNumber>\(patient.phone)</PhoneNumber>
      <MedicalInsuranceType>\(kind)</MedicalInsuranceType>\(course == .claimed ? "" : settlement)
      <FundPayAmount>\(yuan(fundFen))</FundPayAmount><AccountPayAmount>0.00</AccountPayAmount>
      <OwnPayAmount>\(yuan(totalFen - fundFen))</OwnPayAmount>
      <SelfpaymentAmount>\(yuan(totalFen - fundFen))</SelfpaymentAmount></MainExt>
      </Main>
      <Details>\([true, false].map(item).joined())</Details>
      <AuxDetails>
      \(lines.map(detail).joined(separator: "\n"))
      </AuxDetails></EInvoiceData></EInvoice>

      """
  }

  /// The hospital's settlement list, as message 4101 of the national interface.
  var settlement: String? {
    guard course != .claimed else { return nil }
    let fund = course == .differing ? fundFen + 1_000 : fundFen
    return """
      {"infno": "4101", "mdtrtarea_admvs": "460000", "insuplc_admdvs": "\(patient.region)",
       "fixmedins_code": "\(hospital.code)", "fixmedins_name": "\(hospital.name)",
       "input": {
        "setlinfo": {
         "setl_id": "\(settlementID)", "mdtrt_id": "\(number)", "med_type": "11",
         "psn_name": "\(patient.name)", "patn_cert_type": "01",
         "certno": "\(patient.identityNumber)",
         "hi_type": "\(patient.insurance)", "insuplc": "\(patient.region)",
         "bill_code": "\(code)", "bill_no": "\(number)",
         "setl_begn_date": "\(date)", "setl_end_date": "\(date)",
         "psn_selfpay": "\(yuan(totalFen - fund))", "psn_ownpay": "0.00",
         "acct_pay": "0.00", "psn_cashpay": "\(yuan(totalFen - fund))"},
        "payinfo": [{"fund_pay_type": "\(patient.insurance)100", "fund_payamt": "\(yuan(fund))"}],
        "iteminfo": [{"med_chrgitm": "14", "amt": "\(yuan(totalFen))"}]}}

      """
  }

  /// The patient's application, with the code of the stand-in's SMS.
  var application: String? {
    guard course == .claimed else { return nil }
    let account = patient.account
    let challenge = StandInSMS.challenge(
      patient.identityNumber, patient.phone,
      showing: ShownPayee(name: patient.name, account: account))
    return """
      {"number": "YD-\(number)", "region": "\(patient.region)", "insurance": "\(patient.insurance)",
       "applicant": {"name": "\(patient.name)", "identityNumber": "\(patient.identityNumber)"},
       "invoices": ["\(key)"],
       "payee": {"name": "\(patient.name)", "account": "\(account)"},
       "verify": {"means": "sms", "phone": "\(patient.phone)", "code": "\(StandInSMS.code)",
        "challenge": "\(challenge)"}}

      """
  }

  private func item(ofDrugs: Bool) -> String {
    let own = lines.filter { $0.charge.isDrug == ofDrugs }
    guard !own.isEmpty else { return "" }
    let amount = own.reduce(0) { $0 + $1.charge.priceFen * $1.quantity }
    return """
      <Item><ItemName>\(Self.itemName(ofDrugs: ofDrugs))</ItemName>\
      <ItemAmount>\(yuan(amount))</ItemAmount></Item>
      """
  }

  private func detail(_ charge: SampleMonth.Charge, _ quantity: Int64) -> String {
    """
    <AuxItem><AuxItemRelatedName>\(Self.itemName(ofDrugs: charge.isDrug))</AuxItemRelatedName>\
    <AuxItemCode>\(charge.code)</AuxItemCode><AuxItemName>\(charge.name)</AuxItemName>\
    <AuxItemQuantity>\(quantity)</AuxItemQuantity><AuxItemStd>\(yuan(charge.priceFen))</AuxItemStd>\
    <AuxItemAmount>\(yuan(charge.priceFen * quantity))</AuxItemAmount></AuxItem>
    """
  }

  private static func itemName(ofDrugs: Bool) -> String { ofDrugs ? "药品费" : "诊疗费" }

  private func yuan(_ fen: Int64) -> Fen { Fen(rawValue: fen) }
}
