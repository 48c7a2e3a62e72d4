internal import ArgumentParser
internal import LedgerModel
internal import LightVerifier
internal import Wire
internal import Wording
internal import Workflows

/// Checks proofs offline: with nothing but the genesis documents.
struct VerifyCommand: AsyncParsableCommand {
  static let configuration = CommandConfiguration(
    commandName: "verify",
    abstract: "Checks proof files offline; exit code 0 only if everything in them is proven.",
    discussion: """
      It takes a record's proof, a certificate (PDF), a packet's proof, a foreign chain's evidence \
      and an audit export. One file is shown in full; of several, each gets a line. Bad news about \
      a proven record, such as a failed check, stands first. With --compare, the exit code is 0 \
      only if each file is an original of one version, and a folder lacks none.
      """)

  @Argument(help: "The proofs: files, folders or ZIP archives.")
  var files: [String]

  @Option(help: """
    A chain's genesis.json, which names its first validators. Repeat it for each chain that the \
    proofs are of.
    """)
  var genesis: [String]

  @Option(help: "The record that you asked for, with its number as people write it.")
  var record: String?

  @Option(help: "Compare this file or folder with each version of the record.")
  var compare: String?

  @Option(help: "The file of 'archive show --digests'. A certificate with originals has its own.")
  var digests: String?

  @Flag(help: """
    The chain runs release 0.2.0. Give it to check a proof that a record does not exist there.
    """)
  var legacy = false

  @Flag(help: .events) var events = false

  @Flag(help: .json) var json = false

  func run() async throws {
    do {
      let chains = try TrustedChains(paths: genesis, areLegacy: legacy)
      guard let path = files.first, files.count == 1, !ProofFolder.holdsFiles(path) else {
        try refuseOptionsOfOneRecord()
        var list = VerdictList(chains: chains, isJSON: json)
        return try await list.check(files)
      }
      let file = try ProofFile(name: path, ProofFile.bytes(at: path))
      guard case .bundle(let bundle) = file.content else {
        try refuseOptionsOfOneRecord()
        return try await show(chains.view(of: file))
      }
      try check(bundle, in: file, by: chains)
    } catch {
      throw Failure(error)
    }
  }

  private func refuseOptionsOfOneRecord() throws {
    guard record != nil || compare != nil || digests != nil else { return }
    throw Failure.usage(
      "--record, --compare and --digests are for one record: name only its proof or certificate")
  }

  private func check(_ bundle: WireProofBundle, in file: ProofFile, by chains: TrustedChains) throws
  {
    let proven = try chains.verify(bundle)
    let verified = proven.bundle
    if let record { try verified.check(isOf: record) }
    var view = chains.view(of: verified, on: proven.genesis, in: file)
    view.comparison = try compare.map {
      try verified.compare($0, by: file.digests(orAt: digests), suite: proven.genesis.suite)
    }
    if events { view.trails = view.trails.map(\.withoutHistory) }
    try show(view)
    if let compare, view.comparison?.agrees != true {
      throw Failure.refused(
        "the proof holds, but does not show that \(compare) is the recorded one")
    }
  }

  private func show(_ view: some ProofView) throws {
    if json { try Terminal.json(view) } else { view.show() }
  }
}
