internal import ArgumentParser
internal import BuiltinContracts
internal import Foundation
internal import LedgerClient
internal import LedgerModel
internal import NetworkLayout
internal import SwiftProtobuf
internal import Wire
internal import Wording
internal import Workflows

/// Takes one step with many claims, such as the allowances of a month.
struct StepClaims: AsyncParsableCommand {
  static let configuration = CommandConfiguration(
    commandName: "each", abstract: "Takes one step with each claim that a file names.",
    discussion: """
      'assess' grants what a claim without invoices asks, and 'approve' posts nothing. Refused \
      claims are listed with the reason. Repeating is safe.
      """)

  /// Calls under one signature.
  private static let callsAtOnce = 1_024

  @Argument(help: "The step.")
  var step: String
  @Argument(help: "A file with one PLACE:NUMBER in each line.")
  var file: String
  @OptionGroup var connection: ConnectionOptions
  @OptionGroup var why: ReasonOptions

  func run() async throws {
    _ = try choice(step, "STEP", of: Claims.steps.map(\.name) + ["assess"])
    let names = String(decoding: try Files.read(URL(filePath: file)), as: UTF8.self)
      .split(whereSeparator: \.isWhitespace).map(String.init)
    var refusals = 0
    try await withLedger(connection) { ledger in
      let identity = try connection.identity(default: Claims.recorder)
      for start in stride(from: 0, to: names.count, by: Self.callsAtOnce) {
        let names = Array(names[start...].prefix(Self.callsAtOnce))
        let claims = try await ledger.messages(ClaimState.self, of: names.map(Claims.asset))
        let calls = zip(names, claims).map { name, claim in
          ledger.prepare(Claims.name, step, arguments(name, claim ?? ClaimState())).call
        }
        for (name, receipt) in zip(names, try await ledger.submit(calls, by: identity)) {
          let outcome = ReceiptOutcome(receipt)
          guard !outcome.done else { continue }
          refusals += 1
          Terminal.print("refused", "\(name): \(outcome.sentence)")
        }
      }
    }
    Terminal.print("\(names.count - refusals) done, \(refusals) refused")
    guard refusals == 0 else { throw Failure.refused("\(refusals) were refused: see the reasons") }
  }

  private func arguments(_ name: String, _ claim: ClaimState) -> any Message {
    // With the version before, the contract recognises a step that is repeated.
    let isTaken = claim.statusName == Claims.contract.method(step)?.transition?.to
    let version = claim.head.version - (isTaken ? min(1, claim.head.version) : 0)
    let (reason, person) = (why.reason ?? "", why.person ?? "")
    guard step == "assess" else {
      return RecordStep.with {
        ($0.record, $0.version, $0.reason, $0.operator) = (name, version, reason, person)
      }
    }
    return ClaimAssess.with {
      ($0.record, $0.version, $0.reason, $0.operator) = (name, version, reason, person)
      $0.assessment.grantedFen = claim.facts.askedFen
    }
  }
}
