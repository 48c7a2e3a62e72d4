internal import ArgumentParser
internal import Foundation
internal import LedgerClient
internal import NetworkLayout
internal import Wording
internal import Workflows

/// For commands that open what may have come from a foreign chain.
struct EvidenceOptions: ParsableArguments {
  @Option(help: "Write a foreign chain's evidence here, for 'yilian packet verify'.")
  var evidence: String?

  func save(_ proof: ForeignProof?) throws {
    guard let evidence else { return }
    guard let proof else {
      throw Failure.usage("--evidence is for what came from a foreign chain, and this did not")
    }
    try Files.write(proof.saved, to: URL(filePath: evidence), isSecret: true)
  }
}
