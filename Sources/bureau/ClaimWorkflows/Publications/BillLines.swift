internal import ChainWorkflows
internal import Documents
internal import LedgerClient
internal import RecordWorkflows

/// A line of a bill, as an invoice or a settlement's fee details have it.
struct BillLine: Sendable {
  let code: String
  let name: String
  /// In millionths, and negative for a return. The amount is in yuan.
  var quantity: Int128?
  var amount: Int128
  let price: Int128?

  private static let fen: Int128 = 10_000

  init(
    code: String, name: String, quantity: DecimalNumber?, price: DecimalNumber?,
    amount: DecimalNumber
  ) {
    (self.code, self.name, self.amount) = (code, name, amount.millionths)
    // Some hospitals write a return's sign on the price, or only on the amount.
    let units =
      quantity.map { abs($0.millionths) }
      ?? price.flatMap { $0 == .zero ? nil : abs(amount.millionths * 1_000_000 / $0.millionths) }
    self.quantity = units.map { amount < .zero ? -$0 : $0 }
    self.price =
      price.map { abs($0.millionths) }
      ?? units.flatMap { $0 == 0 ? nil : abs(amount.millionths) * 1_000_000 / $0 }
  }

  /// The lines as a catalogue divides them: netted, and rounded so that they make a total.
  static func charges(of lines: [BillLine], making totalFen: Int64, in invoice: String) throws
    -> [HospitalCharge]
  {
    let net = try netted(lines, in: invoice)
    var fens = net.map { Int64(clamping: $0.amount / fen) }
    let order = net.indices.sorted { (net[$1].amount % fen, $0) < (net[$0].amount % fen, $1) }
    var odd = totalFen - fens.sum
    // Items that were rounded by themselves can leave more than a fen for each line, or less.
    for (done, place) in (odd < 0 ? order.reversed() : order).enumerated() {
      let rest = Int64(order.count - done)
      let part = max(-fens[place], (odd + odd.signum() * (rest - 1)) / rest)
      fens[place] += part
      odd -= part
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
  private static func netted(_ lines: [BillLine], in invoice: String) throws -> [BillLine] {
    var (net, places) = ([BillLine](), [Key: Int]())
    for line in lines {
      let key = Key(code: line.code, price: line.price)
      if let place = places[key] {
        net[place].add(line.amount, line.quantity)
      } else {
        places[key] = net.count
        net.append(line)
      }
    }
    let ofCode = Dictionary(grouping: net.indices) { net[$0].code }
    for back in net.indices where net[back].amount < 0 {
      for place in ofCode[net[back].code] ?? [] where net[place].amount > 0 && net[back].amount < 0
      {
        let taken = min(net[place].amount, -net[back].amount)
        let units = net[back].quantity.map { $0 * taken / net[back].amount }.map(abs) ?? 0
        net[place].add(-taken, -units)
        net[back].add(taken, units)
      }
      guard net[back].amount == 0 else {
        throw LedgerClientFault(BenefitCause.openReturn, invoice, net[back].code)
      }
    }
    return net
  }

  private mutating func add(_ yuan: Int128, _ units: Int128?) {
    amount += yuan
    quantity = quantity.flatMap { own in units.map { own + $0 } }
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
