internal import ArgumentParser
internal import Foundation
internal import LedgerClient
internal import NetworkLayout
internal import Wording
internal import Workflows

/// For commands that open what may have come from a foreign chain.
struct EvidenceOptions: ParsableArguments {
  @Option(help: "Write the Fabric or FISCO BCOS chain's evidence here, for 'yilian packet verify'.")
  var evidence: String?

  @Flag(help: "With --evidence, for the owner: include the other records of its transaction.")
  var withOtherRecords: Bool = false

  func save(_ proof: ForeignProof?, on ledger: RemoteLedger, by identity: Identity) async throws {
    guard let evidence else { return }
    guard let proof else {
      throw Failure.usage("--evidence is for what came from a foreign chain, and this did not")
    }
    let bytes = try await ledger.saved(proof, withOtherRecords: withOtherRecords, by: identity)
    try Files.write(bytes, to: URL(filePath: evidence), isSecret: true)
  }
}
