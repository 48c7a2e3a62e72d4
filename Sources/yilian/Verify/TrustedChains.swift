internal import Audit
internal import Cryptography
internal import Foundation
internal import LedgerClient
internal import LedgerModel
internal import LightVerifier
internal import NetworkLayout
internal import Wire
internal import Wording
internal import Workflows

/// The chains whose genesis files the user gave. Each proof is checked with that of its own chain.
struct TrustedChains {
  private let paths: [String]
  private let chains: [(genesis: Genesis, verifier: LightVerifier)]

  private static func document(at path: String) throws -> [UInt8] {
    do {
      return try Files.read(URL(filePath: path), atMost: Limits.genesisBytes)
    } catch .tooLarge(_, let bytes, let limit) {
      throw ModelFault.wire(.tooLarge(message: "Genesis", bytes: bytes, limit: limit))
    }
  }

  init(paths: [String], areLegacy: Bool) throws {
    self.paths = paths
    chains = try paths.map { path in
      let genesis = try Genesis(document: Self.document(at: path), admitsLegacy: true)
      let verifier = areLegacy ? LightVerifier(legacy: genesis) : LightVerifier(genesis: genesis)
      guard let verifier else {
        throw Failure.usage("\(path) is of a later release: leave out --legacy")
      }
      return (genesis, verifier)
    }
  }

  /// Whether a file is one of the genesis files, or a copy of one.
  func has(document: [UInt8]) -> Bool {
    chains.contains { $0.genesis.document == document }
  }

  /// Checks a proof of any kind.
  func view(of file: ProofFile) async throws -> any ProofView {
    switch file.content {
    case .bundle(let bundle):
      let proven = try verify(bundle)
      return view(of: proven.bundle, on: proven.genesis, in: file)
    case .packet(let proof):
      let trace = try await PacketTrace(
        proof, named: file.name,
        source: withOwnChain { try KeptFacts(proof.source, genesis: $0.genesis, by: $0.verifier) },
        destination: withOwnChain {
          try KeptFacts(proof.destination, genesis: $0.genesis, by: $0.verifier)
        })
      try trace.checkSoundness()
      return trace
    case .evidence:
      guard
        let proof = try withOwnChain({ try ForeignProof(saved: file.bytes, genesis: $0.genesis) })
      else { throw Failure.refused("NOT PROVEN: the proof in \(file.name) is malformed") }
      return ForeignView(proof)
    case .audit:
      return try withOwnChain { chain in
        try AuditView(reading: Files.pieces(of: file.bytes), genesis: chain.genesis, listing: .max)
      }
    }
  }

  func view(of bundle: VerifiedBundle, on genesis: Genesis, in file: ProofFile) -> BundleView {
    let names = Dictionary(chains.map { ($0.genesis.chainID.bytes, $0.genesis.name) }) { $1 }
    return BundleView(bundle, of: genesis, isCertificate: file.kind == .certificate, among: names)
  }

  func verify(_ bundle: WireProofBundle) throws -> (bundle: VerifiedBundle, genesis: Genesis) {
    let proven = try withOwnChain { genesis, verifier -> (VerifiedBundle, Genesis) in
      do {
        return (try verifier.verify(bundle), genesis)
      } catch _ where (try? LightVerifier(legacy: genesis)?.verify(bundle)) != nil {
        throw Failure.refused(
          "NOT PROVEN: it does not show the absence in today's format. Give --legacy only if the "
            + "chain's administrators say that it runs release 0.2.0")
      }
    }
    try proven.0.checkAbsences()
    return proven
  }

  /// Tries a check with each chain, until one does not find the proof to be of another chain.
  private func withOwnChain<Value>(
    _ check: ((genesis: Genesis, verifier: LightVerifier)) throws -> Value
  ) throws -> Value {
    var id = ""
    for chain in chains {
      do {
        return try check(chain)
      } catch ProofFault.otherChain(_, let found), AuditFault.notProven(.otherChain(_, let found)),
        LedgerClientFault.notProven(.otherChain(_, let found))
      {
        id = found
      } catch let failure as Failure {
        throw failure
      } catch LedgerClientFault.notProven(let fault) {
        throw Failure.refused("NOT PROVEN: \(fault)")
      } catch {
        throw Failure.refused("NOT PROVEN: \(Failure(error).reason)")
      }
    }
    guard !chains.contains(where: { $0.genesis.predecessor?.chainID.hex == id }) else {
      throw Failure.refused(
        "NOT PROVEN: it is of this chain's predecessor: give genesis-\(id.prefix(8)).json")
    }
    guard let path = paths.first, paths.count == 1 else {
      throw Failure.refused("NOT PROVEN: it is of chain \(id): give that chain's genesis file too")
    }
    throw Failure.refused(
      "NOT PROVEN: it is of chain \(id), and \(path) of another: to check it, give that "
        + "chain's genesis file")
  }
}
