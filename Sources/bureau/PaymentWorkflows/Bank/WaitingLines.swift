internal import Documents
internal import Wording

/// The lines of a bank's answer that wait for one reason.
package struct WaitingLines: Encodable, Equatable, Sendable {
  package let reason: String
  /// Whether their status is a failure, so that the bank's member may call the reason final.
  package let mayBeFinal: Bool
  package let count: Int
  package let amountFen: Int64

  /// Groups pending lines, those that may be called final first.
  static func all(_ lines: [BankOrder.Answer], of order: BankOrder) -> [WaitingLines] {
    [true, false].flatMap { mayBeFinal -> [WaitingLines] in
      let matching = lines.filter { ($0.unknownReason != nil) == mayBeFinal }
      let groups = Dictionary(grouping: matching) { $0.unknownReason ?? $0.reason ?? $0.code ?? "" }
      return groups.sorted { $0.key < $1.key }.map { reason, lines in
        WaitingLines(
          reason: reason, mayBeFinal: mayBeFinal, count: lines.count,
          amountFen: lines.reduce(0) { $0 + order.payees[$1.index].amount.rawValue })
      }
    }
  }

  var note: Words {
    let yuan = Fen(rawValue: amountFen)
    guard mayBeFinal else {
      return "lines with “\(reason)”: \(count), of \(yuan) yuan, are undecided"
    }
    return
      "lines with “\(reason)”: \(count), of \(yuan) yuan, state a failure for an unknown reason. "
      + "If the bank will never pay them, repeat this with --final and that reason"
  }
}
