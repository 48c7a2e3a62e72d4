internal import BuiltinContracts
package import Documents
internal import Foundation

/// The details by which a record's file names its person.
package struct PersonClues: Sendable {
  /// The number of an identity card or of another document.
  package var number: String?
  var insuredCode: String?
  var phone: String?
  var name: String?
  /// The region code and the kind of insurance of a new account.
  var region: String
  var insurance: String = ""
  /// The kind of identity document in words, if an archive states it.
  var document: String?
  /// The insured person's code that an enrolment archive gives the person with this number.
  var enrolledCode: String?

  /// Whether the number can be that of an identity card, of either generation.
  package var hasCardNumber: Bool {
    // A regular expression would be compiled anew for each file.
    guard let bytes = number?.utf8, bytes.count == 15 || bytes.count == 18 else { return false }
    let hasLetter = bytes.count == 18 && "Xx".utf8.contains { $0 == bytes.last }
    let digits = UInt8(ascii: "0")...UInt8(ascii: "9")
    return bytes.dropLast(hasLetter ? 1 : 0).allSatisfy { digits.contains($0) }
  }

  /// The name, unless it is masked or has lost a character: such a name agrees with none.
  var wholeName: String? {
    name.flatMap {
      $0.contains(where: \.isLetter) && !$0.contains(where: "*＊?？".contains) ? $0 : nil
    }
  }
}

extension PersonClues {
  /// `nil` for the invoice of a unit. A payer's code (交款人代码) may be an insured person's code.
  package init?(_ invoice: Invoice) {
    guard invoice.payer.type == .person else { return nil }
    self.init(
      number: invoice.payer.identifier?.ifIdentifying, phone: invoice.phone,
      name: invoice.payer.name,
      region: invoice.supervisorAreaCode)
    if !hasCardNumber { insuredCode = number }
  }

  init(_ person: InsuredPerson, _ facts: SettlementFacts) {
    self.init(
      number: person.documentNumber?.ifIdentifying, name: person.name, region: facts.enrolmentPlace,
      insurance: facts.insurance)
    if number == nil { insuredCode = person.number ?? person.insuranceNumber }
  }

  /// - Throws: Why the file is of no known form.
  init(settlement file: [UInt8], _ facts: SettlementFacts) throws(DocumentFault) {
    switch try FileReader().read(ByteSource(file)).content {
    case .settlement(let settlement): self.init(settlement.person, facts)
    case .settlementList(let list): self.init(list.settlement.person, facts)
    case .voucher(let voucher): self.init(voucher.settlement.person, facts)
    default: self.init(region: facts.enrolmentPlace)
    }
  }

  /// The person of an archive's structured data.
  init(archive file: [UInt8], region: String) {
    let form = ArchiveForm(recorded: file)
    let person = form?.person
    self.init(
      number: person?.number?.ifIdentifying, name: person?.name, region: region,
      insurance: person?.insuranceCode ?? "", document: person?.documentName)
    if number == nil { insuredCode = person?.insuredCode }
    if form?.category == .insured { enrolledCode = person?.insuredCode?.ifIdentifying }
  }
}
