import Documents
import TestSupport

/// The facts of an invoice that no file has yet. Amounts count ten-thousandths of a yuan.
struct MadeUpInvoice {
  struct Line {
    var code: String
    var name: String
    var quantity: Int
    var price: Int
    var amount: Int { quantity * price }
  }

  struct Item {
    var code: String
    var name: String
    var lines: [Line]

    /// The issuer rounds the sum to whole fen, a half away from zero.
    var amount: Int {
      let sum = lines.reduce(0) { $0 + $1.amount }
      return (abs(sum) + 50) / 100 * 100 * sum.signum()
    }
  }

  var code = "99060125"
  var number: String
  var checkCode: String
  var (year, month, day) = (2025, 1, 1)
  var payer: String
  var payerIdentifier: String?
  var isUnit: Bool
  var items: [Item]
  /// Parts of the total, in this order: pooled fund, account, cash, others, 大病保险, 公务员补助.
  var paid: [Int]
  var settlement: String?
  var related: String?

  var total: Int { items.reduce(0) { $0 + $1.amount } }

  init(using generator: inout SeededGenerator) {
    func digits(_ count: Int) -> String {
      String((0..<count).map { _ in "0123456789".randomElement(using: &generator) ?? "0" })
    }
    number = "0" + digits(9)
    checkCode = digits(3) + "aB" + digits(1)
    year = Int.random(in: 2019...2030, using: &generator)
    month = Int.random(in: 1...12, using: &generator)
    day = Int.random(in: 1...28, using: &generator)
    payer = Self.payers.randomElement(using: &generator) ?? ""
    isUnit = Int.random(in: 0..<8, using: &generator) == 0
    payerIdentifier = Self.identifiers.randomElement(using: &generator).flatMap { $0 }
    let isRed = Int.random(in: 0..<4, using: &generator) == 0
    related = isRed ? digits(10) : nil
    settlement = Bool.random(using: &generator) ? "9901" + digits(20) : nil
    items = Self.names.shuffled(using: &generator)
      .prefix(Int.random(in: 1...5, using: &generator)).map { code, name in
        let lines = (0..<Int.random(in: 1...4, using: &generator)).map { _ in
          Line(
            code: "XZ" + digits(8) + "a", name: name + "明细" + digits(2),
            quantity: Int.random(in: 1...40, using: &generator) * (isRed ? -1 : 1),
            price: Int.random(in: 0...2_000_000, using: &generator))
        }
        return Item(code: code, name: name, lines: lines)
      }
    paid = []
    var rest = total / 100
    for _ in 0..<5 {
      let part =
        Bool.random(using: &generator) ? 0 : rest / Int.random(in: 2...5, using: &generator)
      paid.append(part * 100)
      rest -= part
    }
    // Cash pays what is left.
    paid.insert(rest * 100, at: 2)
  }

  private static let payers = ["示例人甲", "示例人䶮堃", "SAMPLE·JOHN O'DOE", "欧阳 <乙> & “丙”"]
  private static let identifiers: [String?] = [
    "990101198001010110", "99010119550615022X", "990101550615002", "EX 1234567", "军字第1234567号", nil,
  ]
  private static let names = [
    ("01", "西药费"), ("04", "化验费"), ("06", "手术费"), ("10", "中药饮片费"), ("11", "床位费"), ("14", "其他费"),
  ]
}
