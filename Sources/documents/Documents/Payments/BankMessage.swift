/// A kind of message in which a bank lists payments. The same letter means other things in another.
///
/// - Source: docs/spec/24-other-files.md.
struct BankMessage: Sendable {
  private static let icbc: [String: Payment.Status] = [
    "0": .pending, "1": .pending, "2": .pending, "3": .pending, "4": .pending, "5": .pending,
    "6": .refused, "7": .paid, "8": .refused, "9": .pending, "10": .pending, "11": .refused,
    "20": .pending, "86": .pending, "95": .pending, "98": .pending,
  ]
  private static let cmbDetails: [String: Payment.Status] = [
    "S": .paid, "F": .refused, "C": .refused, "B": .returned, "I": .pending, "A": .pending,
  ]
  private static let cmbLargeDetails: [String: Payment.Status] =
    cmbDetails.merging(["E": .refused]) { first, _ in first }
  private static let cmbRequests: [String: Payment.Status] = [
    "S": .paid, "F": .refused, "R": .refused, "D": .refused, "C": .refused, "M": .refused,
    "V": .refused, "B": .returned, "T": .returned, "U": .pending,
  ]

  /// Replies first: they may quote their order.
  private static let all: [BankMessage] = [
    BankMessage(element: "NTAGCDTLY1", field: "STSCOD", codes: cmbLargeDetails),
    BankMessage(element: "NTQATDQYZ", field: "STSCOD", codes: cmbDetails),
    BankMessage(element: "NTQPAYQYZ", field: "RTNFLG", codes: cmbRequests),
    BankMessage(element: "NTQPAYRQZ", field: "RTNFLG", codes: cmbRequests),
    BankMessage(element: "SDKATDRQX", field: "STSCOD", codes: cmbDetails),
    BankMessage(element: "DCOPDPAYX", field: "RTNFLG", codes: cmbRequests),
    BankMessage(element: "rd", field: "Result", codes: icbc),
  ]

  /// The element of one payment.
  private let element: String
  /// The element of its status.
  private let field: String
  private let codes: [String: Payment.Status]

  /// `nil` for a document without payments.
  static func of(_ document: Document) -> BankMessage? {
    all.first { document.key($0.element) != nil }
  }

  /// - Parameter place: Of the payment in the file, from 1.
  /// - Returns: `nil` in an order.
  func status(of payment: Payment, place: Int) throws(DocumentFault) -> Payment.Status? {
    // The result of a request means nothing until the request is finished.
    if let stage = payment.stage, stage.uppercased() != "FIN" { return .pending }
    guard let code = payment.statusCode else { return payment.stage.map { _ in .pending } }
    guard let status = codes[code.uppercased()] else {
      throw Payment.Status.fault(place: "\(element)[\(place)]/\(field)", value: code)
    }
    return status
  }
}
