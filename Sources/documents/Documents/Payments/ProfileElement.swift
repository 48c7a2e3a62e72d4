/// An element that a `BankProfile` may have.
struct ProfileElement: Sendable {
  private enum Form: Sendable {
    case oneOf([String])
    /// Exactly so many digits or capitals.
    case code(Int)
    /// At most so many bytes of GB18030.
    case text(Int)
    /// 招商银行's kinds of payment begin with B; with A they collect money.
    case kind
    case time
  }

  let name: String
  private let form: Form

  private init(name: String, _ form: Form) {
    self.name = name
    self.form = form
  }

  static func all(of format: BankOrder.Format) -> [ProfileElement] {
    switch format {
    case .icbc:
      [
        Self(name: "CIS", .text(60)), Self(name: "ID", .text(40)), Self(name: "OnlBatF", .code(1)),
        Self(name: "SettleMode", .oneOf(["0", "2"])), Self(name: "PayAccNameCN", .text(100)),
        Self(name: "PayType", .oneOf(["1", "2"])), Self(name: "SignTime", .time),
      ]
    case .cmb:
      [
        // N03030 would take the money from the payees' accounts.
        Self(name: "BUSCOD", .oneOf(["N03010", "N03020"])), Self(name: "BUSMOD", .code(5)),
        Self(name: "MODALS", .text(62)), Self(name: "TRSTYP", .kind),
        Self(name: "C_TRSTYP", .text(62)),
        Self(name: "BBKNBR", .code(2)), Self(name: "BANKAREA", .text(62)),
        Self(name: "LGNNAM", .text(30)),
        Self(name: "GRTFLG", .oneOf(["Y", "N"])),
      ]
    case .text: []
    }
  }

  /// A profile has one element of each of these lists.
  static func needed(by format: BankOrder.Format) -> [[String]] {
    switch format {
    case .icbc: [["CIS"], ["ID"], ["OnlBatF"], ["SettleMode"], ["PayAccNameCN"]]
    case .cmb:
      [["BUSCOD"], ["BUSMOD", "MODALS"], ["TRSTYP", "C_TRSTYP"], ["BBKNBR", "BANKAREA"]]
    case .text: []
    }
  }

  /// Empty if its value is typed.
  var choices: [String] { if case .oneOf(let values) = form { values } else { [] } }

  func check(_ value: String) throws(DocumentFault) {
    let isCode = value.utf8.allSatisfy { $0.isDigit || 0x41...0x5A ~= $0 }
    let allowed: String?
    switch form {
    case .oneOf(let values):
      allowed = values.contains(value) ? nil : values.joined(separator: " | ")
    case .code(let count):
      allowed = isCode && value.count == count ? nil : "[0-9A-Z]{\(count)}"
    case .kind:
      allowed = isCode && value.count == 4 && value.first == "B" ? nil : "B[0-9A-Z]{3}"
    case .time:
      let day = UInt32(value.prefix(8)).flatMap(CalendarDate.init(number:))
      let isTime = value.count == 17 && value.utf8.allSatisfy(\.isDigit) && day != nil
      allowed = isTime ? nil : "yyyyMMddHHmmssSSS"
    case .text(let bytesMax):
      return try BankCells().check(value, fits: bytesMax, place: name)
    }
    if let allowed { throw .profileValue(name, value, allowed: allowed) }
  }
}

extension BankCells {
  /// Banks cut a value that is too long, and then it names somebody else.
  func check(_ text: String, fits bytesMax: Int, place: String) throws(DocumentFault) {
    if let scalar = text.unicodeScalars.first(where: \.breaksFiles) {
      throw .unwritable(scalar, in: text, place: place)
    }
    guard try written(text, place: place).count > bytesMax else { return }
    throw DocumentFault(
      code: "payment.too_long", place: place, value: text,
      description: "“\(DocumentFault.clipped(text))” of \(place) is longer than the \(bytesMax) "
        + "bytes that the bank takes.",
      remedy: "Use the short form that the bank knows; a Chinese character has two bytes.")
  }
}
