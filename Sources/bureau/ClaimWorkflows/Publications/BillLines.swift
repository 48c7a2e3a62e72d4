internal import ChainWorkflows
internal import Documents
internal import LedgerClient
internal import RecordWorkflows

/// A line of a bill, as an invoice or a settlement's fee details have it.
struct BillLine: Sendable {
  let code: String
  let name: String
  /// The number of units, in millionths; negative for a return.
  var quantity: Int128?
  /// The line's cost, in millionths of a yuan; negative for a return.
  var amount: Int128
  /// The price of one unit, in millionths of a yuan; never negative.
  let price: Int128?

  private static let million: Int128 = 1_000_000
  private static let millionthsPerFen: Int128 = 10_000

  init(
    code: String, name: String, quantity: DecimalNumber?, price: DecimalNumber?,
    amount: DecimalNumber
  ) {
    self.code = code
    self.name = name
    self.amount = amount.millionths
    // Some hospitals write a return's sign on the price, or only on the amount.
    let units =
      quantity.map { abs($0.millionths) }
      ?? price.flatMap { $0 == .zero ? nil : abs(amount.millionths * Self.million / $0.millionths) }
    self.quantity = units.map { amount < .zero ? -$0 : $0 }
    self.price =
      price.map { abs($0.millionths) }
      ?? units.flatMap { $0 == 0 ? nil : abs(amount.millionths) * Self.million / $0 }
  }

  /// Turns lines into the charges that a catalogue divides: netted, and in whole fen.
  ///
  /// Each line is rounded down first. The difference to `totalFen` is then spread evenly, so that
  /// the charges add up to the bill. The lines with the largest fractions gain a fen first, those
  /// with the smallest lose one first, and no line falls below 0.
  static func charges(of lines: [BillLine], making totalFen: Int64, in invoice: String) throws
    -> [HospitalCharge]
  {
    let net = try netted(lines, in: invoice)
    var fens = net.map { Int64(clamping: $0.amount / millionthsPerFen) }
    let fractions = net.map { $0.amount % millionthsPerFen }
    let largestFirst = net.indices.sorted { (fractions[$1], $0) < (fractions[$0], $1) }
    var missingFen = totalFen - fens.sum
    let order = missingFen < 0 ? largestFirst.reversed() : largestFirst
    // Items that were rounded by themselves can leave more than a fen for each line, or less.
    for (done, index) in order.enumerated() {
      let linesLeft = Int64(order.count - done)
      // The division rounds away from 0.
      let evenShareFen = (missingFen + missingFen.signum() * (linesLeft - 1)) / linesLeft
      let shareFen = max(-fens[index], evenShareFen)
      fens[index] += shareFen
      missingFen -= shareFen
    }
    // The last lines may have had less than their shares to lose.
    for index in order where missingFen < 0 {
      let shareFen = max(-fens[index], missingFen)
      fens[index] += shareFen
      missingFen -= shareFen
    }
    return zip(net, fens).map { line, fen in
      var charge = HospitalCharge(
        code: line.code, amount: Fen(rawValue: fen),
        quantity: line.quantity.map { DecimalNumber(millionths: max(0, $0)) })
      charge.name = line.name
      return charge
    }
  }

  private struct Key: Hashable {
    let code: String
    let price: Int128?
  }

  /// One line for each code and unit price, none of them negative.
  ///
  /// A return at another price is set off against the other lines of its code, in their order.
  private static func netted(_ lines: [BillLine], in invoice: String) throws -> [BillLine] {
    var net: [BillLine] = []
    var indexOfKey: [Key: Int] = [:]
    for line in lines {
      let key = Key(code: line.code, price: line.price)
      if let index = indexOfKey[key] {
        net[index].add(line.amount, line.quantity)
      } else {
        indexOfKey[key] = net.count
        net.append(line)
      }
    }
    let indicesOfCode = Dictionary(grouping: net.indices) { net[$0].code }
    for refund in net.indices where net[refund].amount < 0 {
      for index in indicesOfCode[net[refund].code] ?? []
      where net[index].amount > 0 && net[refund].amount < 0 {
        let taken = min(net[index].amount, -net[refund].amount)
        let units = net[refund].quantity.map { $0 * taken / net[refund].amount }.map(abs) ?? 0
        net[index].add(-taken, -units)
        net[refund].add(taken, units)
      }
      guard net[refund].amount == 0 else {
        throw LedgerClientFault(BenefitCause.openReturn, invoice, net[refund].code)
      }
    }
    return net
  }

  private mutating func add(_ yuan: Int128, _ units: Int128?) {
    amount += yuan
    quantity = quantity.flatMap { before in units.map { before + $0 } }
  }
}

extension Invoice {
  var billLines: [BillLine] {
    auxiliaryItems.map {
      BillLine(
        code: $0.code ?? $0.name, name: $0.name, quantity: $0.quantity, price: $0.price,
        amount: $0.amount)
    }
  }

  /// The items that cost something, and have no line. Items of one code share their lines.
  var itemsWithoutLines: [Item] {
    let listed = Set(auxiliaryItems.map { items[$0.item].code ?? items[$0.item].name })
    return items.filter { $0.amount != .zero && !listed.contains($0.code ?? $0.name) }
  }
}

extension Settlement {
  var billLines: [BillLine] {
    feeLines.map { line in
      BillLine(
        code: line.code ?? line.listCode ?? line.ownCode ?? line.name ?? "", name: line.name ?? "",
        quantity: line.quantity, price: line.price, amount: DecimalNumber(line.amount ?? .zero))
    }
  }
}
