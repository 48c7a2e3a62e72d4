internal import ArgumentParser
internal import Cryptography
internal import LedgerClient
internal import LedgerModel
internal import Wire
internal import Wording
internal import Workflows

/// Shows which validators are proven to have lied.
struct ShowEvidence: LedgerCommand {
  static let configuration = CommandConfiguration(
    commandName: "evidence",
    abstract: "Shows the validators that signed contradictory votes, proven.")

  @OptionGroup var connection: ConnectionOptions

  @Flag(help: .json) var json = false

  struct View: Encodable {
    struct SignedVote: Encodable {
      var statement: String
      var parentView: UInt64?
      var block: String?
      var signature: String
    }

    struct Lie: Encodable {
      var validator: String
      var key: String
      var epoch: UInt64
      var view: UInt64
      var votes: [SignedVote]
      var reporter: String
      var height: UInt64
      var time: String
      var transaction: String
    }

    var lies: [Lie]
    var proven: ProvenState
  }

  func run(on ledger: RemoteLedger) async throws {
    let (lies, answer) = try await ledger.evidence()
    let view = View(lies: try lies.map(View.Lie.init), proven: ProvenState(answer.header))
    if json { try Terminal.json(view) } else { show(view) }
  }

  private func show(_ view: View) {
    if view.lies.isEmpty {
      Terminal.print("no validator is proven to have equivocated")
    } else {
      var rows: [[Words]] = [["VALIDATOR", "EPOCH", "VIEW", "SIGNED", "REPORTED", "BY"]]
      for lie in view.lies {
        rows.append([
          "\(lie.validator)", "\(lie.epoch)", "\(lie.view)",
          "\(lie.votes.map(\.text).joined(separator: ", "))", "\(lie.time)", "\(lie.reporter)",
        ])
      }
      Terminal.print(table: rows)
    }
    Terminal.print("proven", "complete in the \(view.proven.words)")
  }
}

extension ShowEvidence.View.Lie {
  init(_ proof: WireEquivocation, _ event: AssetEvent) throws(ModelFault) {
    let votes = [try Vote(proof.first, field: "first"), try Vote(proof.second, field: "second")]
    validator = proof.validator
    key = proof.signingKey.octets.hex
    epoch = proof.first.epoch
    view = proof.first.view
    self.votes = votes.map(ShowEvidence.View.SignedVote.init)
    reporter = event.actor
    height = event.height
    time = isoTime(event.timeMs)
    transaction = event.transactionID.hex
  }
}

extension ShowEvidence.View.SignedVote {
  init(_ vote: Vote) {
    statement = "\(vote.subject.kind)"
    parentView = vote.subject.parentView
    block = vote.subject.block?.hex
    signature = vote.signature.bytes.hex
  }

  var text: String { block.map { "\(statement) \($0.prefix(16))" } ?? statement }
}
