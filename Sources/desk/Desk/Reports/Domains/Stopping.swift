internal import BuiltinContracts
internal import Cryptography
internal import HTTPServer
internal import LedgerClient
internal import LedgerModel
internal import Logging
internal import NetworkLayout
internal import Workflows

// Refusals that stop a double claim (重复报销).
extension Desk {
  private static let exceeds: String = "invoice.exceeds_remaining"
  private static let inClaim: String = "claim.in_claim"
  private static let doubleClaims: Set<String> = ["invoice.posted_in_full", exceeds, inClaim]

  /// Counts a refusal in reports if it stopped a double claim, once for each invoice and unit.
  /// Other errors are ignored, and it never fails.
  /// - Parameters:
  ///   - invoice: `CODE:NUMBER`.
  ///   - fen: The amount that was asked for. No more counts than the invoice was ever worth.
  func noteStopped(_ error: any Error, invoice: String, fen: Int64, by call: Call) async {
    guard let code = Problem(error)?.code, Self.doubleClaims.contains(code),
      let asset = AssetID(named: "\(InvoiceContract.name)/\(invoice)")
    else { return }
    let stops = stoppedClaims
    do {
      let unit = try await ledger.member(identity.member).organisation
      let mark = ledger.suite.hash(Array("\(invoice) \(unit)".utf8).span).hex
      guard try await !blocking(on: .home, { try stops.has(mark) }) else { return }
      var values = TalliedValues()
      try await read([asset], into: &values)
      guard let state = values.invoices[invoice] else { return }
      // Too much for an invoice that nobody has posted is a slip.
      guard code != Self.exceeds || max(state.postedFen, state.use.postedFen) > 0 else { return }
      let (now, own) = (nowMs(), state.facts.amountFen - state.fundFen)
      let stop = StoppedClaims.Stop(
        invoice: invoice, unit: unit, timeMs: Int64(clamping: now),
        fen: max(0, min(fen, own > 0 ? own : state.facts.amountFen)), code: code,
        groups: values.groups(of: state) + [call.user.person])
      try await blocking(on: .home) {
        try stops.add(stop, in: Measure.day(atMs: now) / 100, mark: mark)
      }
    } catch {
      logger.warning("a stopped double claim was not kept", metadata: ["reason": "\(error)"])
    }
  }

  /// The same for any step that was refused.
  func noteStopped(_ error: any Error, step: Step, of kind: Kind, by call: Call) async {
    if step.posts(kind), case .integer(let fen) = call.fields["amountFen"] {
      return await noteStopped(error, invoice: call.key, fen: fen, by: call)
    }
    guard kind.name == ClaimContract.name, let problem = Problem(error),
      Self.doubleClaims.contains(problem.code),
      let claim = try? await ledger.record(kind.asset(call.key)).record as? ClaimState
    else { return }
    // The refusal names the invoice, or a settlement that belongs to one.
    let invoices = claim.facts.invoices
    guard let invoice = invoices.first(where: problem.field.hasSuffix) ?? invoices.first else {
      return
    }
    await noteStopped(error, invoice: invoice, fen: claim.grantedFen, by: call)
  }
}

extension Step {
  /// Whether it posts an amount on an invoice.
  func posts(_ kind: Kind) -> Bool { kind.name == InvoiceContract.name && method.name == "post" }
}
