public import BuiltinContracts
public import Cryptography
public import Documents
internal import LedgerModel
internal import Wire

extension BlindIndex {
  /// Whom an invoice concerns: its payer, and what is printed on it.
  public func subjects(of invoice: Invoice) -> RecordSubjects {
    var payer = RecordSubject()
    payer.part = invoice.payer.type == .unit ? .unit : .person
    payer.tag = self.payer(of: invoice).bytes.data
    var subjects = RecordSubjects()
    subjects.subjects = [payer]
    subjects.elements =
      elements(
        code: invoice.code, number: invoice.number, checkCode: invoice.checkCode,
        date: invoice.issueDate.number, amountFen: invoice.totalAmount.rawValue
      ).bytes.data
    return subjects
  }

  /// The tag of an invoice's payer. One without a number is known by this invoice only, since
  /// others may have the same name; a red invoice and its blue one then have the same payer.
  public func payer(of invoice: Invoice) -> Digest {
    if let identifier = invoice.payer.identifier {
      return payer(invoice.payer.type, identifier: identifier)
    }
    let blue = invoice.related ?? invoice.reference
    return tag(.blindPerson, [3] + Array("\(blue.code):\(blue.number)".utf8))
  }

  /// The tag of a person or unit: HMAC(key, domain ‖ type ‖ identifier).
  /// - Parameter identifier: In any spelling: a person has one tag, whoever typed the number.
  public func payer(_ type: Invoice.PayerType, identifier: String) -> Digest {
    switch type {
    case .person: person(identifier)
    case .unit: unit(identifier)
    }
  }

  /// The tag of the five elements (五要素): HMAC(key, domain ‖ each element ‖ 0).
  /// - Parameter date: yyyymmdd.
  public func elements(
    code: String, number: String, checkCode: String, date: UInt32, amountFen: Int64
  ) -> Digest {
    tag(.blindElements, Array("\(code)\0\(number)\0\(checkCode)\0\(date)\0\(amountFen)\0".utf8))
  }
}
