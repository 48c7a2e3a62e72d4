internal import BuiltinContracts
internal import LedgerModel
internal import SwiftProtobuf
internal import Wire

/// The registers that follow from who recorded which invoices on a chain that had none (SC7).
///
/// A range never leaves its chain again, so a doubtful one is left to the governors.
struct LegacyRanges {
  /// An organisation of this chain, or another chain.
  struct Recorder: Hashable {
    var organisation: String = ""
    var chain: [UInt8] = []
  }

  /// By invoice code.
  var recorders: [String: Set<Recorder>] = [:]
  /// The codes of which another chain has accepted an invoice.
  var sharedCodes: Set<String> = []
  /// The organisations with a member that may record invoices.
  var issuers: Set<String> = []

  /// - Parameter isLinked: Whether the chain trusts another, which may record the same codes.
  /// - Returns: With the codes that get no register.
  func registers(isLinked: Bool) -> (registers: [WireRegister], open: [String]) {
    let all = Set(recorders.values.joined()).union(issuers.map { Recorder(organisation: $0) })
    if !isLinked, all.count == 1, let only = all.first { return ([register("", only)], []) }
    var (registers, open): ([WireRegister], [String]) = ([], [])
    for (code, recorders) in recorders.sorted(by: { $0.key < $1.key }) {
      // Half of the room stays for decisions.
      if recorders.count == 1, let only = recorders.first, registers.count < Registers.countMax / 2,
        !isLinked || !only.chain.isEmpty || sharedCodes.contains(code)
      {
        registers.append(register("\(code):", only))
      } else {
        open.append(code)
      }
    }
    return (registers, open)
  }

  private func register(_ prefix: String, _ recorder: Recorder) -> WireRegister {
    WireRegister.with {
      ($0.kind, $0.prefix) = (InvoiceContract.name, prefix)
      ($0.organisation, $0.chain) = (recorder.organisation, recorder.chain.data)
    }
  }
}
