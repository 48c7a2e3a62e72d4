internal import BuiltinContracts
internal import LedgerModel

/// The calls of a block, decoded a portion at a time.
///
/// A call's arguments are a dozen objects. Those of a portion are still in the processor's cache
/// when they run, and the next portion gets their memory.
struct DecodedCalls {
  typealias Plain = Result<DecodedCall, Refusal>

  enum Call {
    case plain(Plain)
    /// Not decoded: its bulk form has named these assets.
    case bulk(BulkForm, Range<Int>)
  }

  /// Enough to fill the lanes of hashes, and to look many assets up at once.
  static let portionCount = 128

  private let transactions: [Transaction]
  private let contracts: [String: Contract]
  private let inBulk: Bool
  private var portion: [Call] = []
  /// The place in the block of the portion's first call.
  private var start = 0
  /// The place of each transaction's first call.
  private var starts: [Int] = []

  init(of transactions: [Transaction], _ contracts: [String: Contract], inBulk: Bool) {
    (self.transactions, self.contracts, self.inBulk) = (transactions, contracts, inBulk)
    var count = 0
    for transaction in transactions {
      starts.append(count)
      count += transaction.callCount
    }
  }

  /// A call of the transaction at this place in the block. Calls are asked for in their order.
  /// Loads every asset that a new portion may touch, as far as arguments tell.
  mutating func call(
    _ index: Int, of transaction: Int, _ assets: inout WorkingAssets, _ state: some StateView
  ) throws(StateFault) -> Call {
    let place = starts[transaction] + index
    if place >= start + portion.count {
      start = place
      decode(from: index, of: transaction, &assets)
      try assets.load([], from: state)
    }
    return portion[place - start]
  }

  /// The same call decoded and with its assets loaded, also if its bulk form has given up.
  func plain(
    _ call: Call, _ index: Int, of transaction: Int, _ assets: inout WorkingAssets,
    _ state: some StateView
  ) throws(StateFault) -> Plain {
    if case .plain(let plain) = call { return plain }
    let plain = decoded(transactions[transaction].call(index))
    try assets.load((try? plain.get())?.touches ?? [], from: state)
    return plain
  }

  private mutating func decode(from start: Int, of first: Int, _ assets: inout WorkingAssets) {
    portion.removeAll(keepingCapacity: true)
    // Most calls are of the same method as the one before.
    var last: (contract: String, method: String, form: BulkForm?) = ("", "", nil)
    for place in first..<transactions.count {
      let (body, calls) = (transactions[place].body, transactions[place].callList.entries)
      for index in (place == first ? start : 0)..<calls.count {
        guard portion.count < Self.portionCount else { return }
        let call = calls[index]
        if inBulk, call.contract != last.contract || call.method != last.method {
          last = (call.contract, call.method, contracts[call.contract]?.method(call.method)?.bulk)
        }
        if let form = last.form,
          let named = form.nameAssets(of: body.span.extracting(call.arguments), in: &assets.table)
        {
          portion.append(.bulk(form, named))
          continue
        }
        let plain = decoded(transactions[place].call(index))
        assets.name((try? plain.get())?.touches ?? [])
        portion.append(.plain(plain))
      }
    }
  }

  private func decoded(_ call: Transaction.Call) -> Plain {
    guard let contract = contracts[call.contract] else {
      return .failure(Refusal(.unknownContract, field: "contract", value: call.contract))
    }
    guard let method = contract.method(call.method) else {
      return .failure(
        Refusal(.unknownMethod, field: "method", value: "\(call.contract).\(call.method)"))
    }
    return Result { () throws(Refusal) in try method.prepare(call.arguments) }
  }
}
