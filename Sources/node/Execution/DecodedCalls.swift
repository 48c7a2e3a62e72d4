internal import BuiltinContracts
internal import LedgerModel

/// The calls of a block, decoded a portion at a time.
///
/// A call's arguments are a dozen objects. Those of a portion are still in the processor's cache
/// when they run, and the next portion gets their memory.
struct DecodedCalls {
  typealias Call = Result<DecodedCall, Refusal>

  /// Enough to fill the lanes of hashes, and to look many assets up at once.
  static let portionCount = 128

  private let transactions: [Transaction]
  private let contracts: [String: Contract]
  private var portion: [Call] = []
  /// The place in the block of the portion's first call.
  private var start = 0
  /// The place of each transaction's first call.
  private var starts: [Int] = []

  init(of transactions: [Transaction], _ contracts: [String: Contract]) {
    (self.transactions, self.contracts) = (transactions, contracts)
    var count = 0
    for transaction in transactions {
      starts.append(count)
      count += transaction.calls.count
    }
  }

  /// A call of the transaction at this place in the block. Calls are asked for in their order.
  /// - Parameter load: Gets every asset that a new portion may touch, as far as arguments tell.
  mutating func call(
    _ index: Int, of transaction: Int, load: ([AssetID]) throws(StateFault) -> Void
  ) throws(StateFault) -> Call {
    let place = starts[transaction] + index
    if place >= start + portion.count {
      start = place
      decode(from: index, of: transaction)
      try load(portion.flatMap { (try? $0.get())?.touches ?? [] })
    }
    return portion[place - start]
  }

  private mutating func decode(from index: Int, of first: Int) {
    portion.removeAll(keepingCapacity: true)
    for transaction in first..<transactions.count {
      for call in transactions[transaction].calls[(transaction == first ? index : 0)...] {
        guard portion.count < Self.portionCount else { return }
        portion.append(decoded(call))
      }
    }
  }

  private func decoded(_ call: Transaction.Call) -> Call {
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
