internal import ArgumentParser
internal import Cryptography
internal import Foundation
internal import LedgerClient
internal import LedgerModel
internal import NetworkLayout
internal import Wording

extension KeyCommand {
  struct Archive: AsyncParsableCommand {
    static let configuration = CommandConfiguration(
      commandName: "archive",
      abstract: "Destroys the signing key of a former key file, and keeps its sealing key.",
      discussion: "The file still opens content sealed to it: name it with --former-key.")

    @OptionGroup var former: FormerKey

    func run() async throws {
      let keys = try former.open()
      try await former.requireFormer(keys.identity, destroying: [keys.identity.signing])
      let text = try keys.archived(passphrase: SecretBytes(passphraseFile: former.passphraseFile))
      try former.overwrite { try KeyFile.replace($0.path, by: Array(text.utf8)) }
      try keys.signing.device?.destroy(keys.identity.signing)
      Terminal.print("destroyed the signing key \(keys.identity.signing.encoded.hex)")
      Terminal.print("\(former.file) still opens content sealed to it")
    }
  }

  struct Destroy: AsyncParsableCommand {
    static let configuration = CommandConfiguration(
      commandName: "destroy",
      abstract: "Destroys both keys of a former key file, and removes the file.",
      discussion: "Content sealed only to this key can never be opened again.")

    @OptionGroup var former: FormerKey

    @Option(help: "The name in the key file, to confirm that it is the right one.")
    var confirm: String

    func run() async throws {
      let keys = try former.open()
      let (signing, sealing) = (keys.identity.signing, keys.identity.sealing)
      guard confirm == keys.identity.name else {
        throw Failure.refused(
          "\(former.file) has the keys of \(keys.identity.name), not of \(confirm)")
      }
      try await former.requireFormer(keys.identity, destroying: [signing, sealing])
      // The sealing key goes last: until then the file opens, and the command can be repeated.
      for key in [signing, sealing] { try keys.signing.device?.destroy(key) }
      try former.overwrite { try FileManager.default.removeItem(at: $0) }
      Terminal.print("destroyed the signing key \(signing.encoded.hex)")
      Terminal.print("destroyed the sealing key \(sealing.encoded.hex)")
    }
  }
}

/// A key file that is no longer needed, and the chain that can confirm it.
struct FormerKey: ParsableArguments {
  @Argument(help: "The key file.")
  var file: String

  @Option(help: "File that holds the key file's passphrase.")
  var passphraseFile: String

  @Option(help: "The network's folder, as 'yilian network create' created it.")
  var dir: String?

  @Option(help: "Address of a node, e.g. http://127.0.0.1:7100 (with --genesis).")
  var node: String?

  @Option(help: "The chain's genesis.json, which names its first validators (with --node).")
  var genesis: String?

  @Option(help: "A channel whose routers of the other chain count too. Repeat it for others.")
  var channel: [String] = []

  @Flag(help: "No chain has registered this key, so none is asked.")
  var unregistered = false

  func validate() throws {
    guard [dir != nil, node != nil, unregistered].count(where: \.self) == 1,
      (node == nil) == (genesis == nil)
    else {
      throw ValidationError(
        "Name the chain with --dir DIR or --node URL --genesis FILE, or pass --unregistered.")
    }
  }

  func open() throws -> KeyFile { try KeyFile.open(file, passphraseFile: passphraseFile) }

  /// Refuses keys with which a node, member or router acts now. It also refuses a file that the
  /// chain has never known: that may be another chain's, or wait for a decision.
  func requireFormer(_ identity: PublicIdentity, destroying keys: [PublicKey]) async throws {
    guard !unregistered else { return }
    let chain = [("--dir", dir), ("--node", node), ("--genesis", genesis)]
      .compactMap { option, value in value.map { "\(option)=\($0)" } }
    try await withLedger(try ConnectionOptions.parse(chain)) { ledger in
      let holders = try await ledger.keyHolders(channels: channel)
      for holder in holders
      where !holder.isSuspended && keys.contains(where: { holder.keys.contains($0.encoded) }) {
        throw Failure.refused(
          "the chain has this key for \(holder.name): rotate or suspend it first")
      }
      // A file is usually named after its holder, which spares reading every member's trail.
      let likely = holders.filter { $0.role != .member || $0.name == identity.name }
      for candidates in [likely, holders] {
        let registered = try await ledger.keys(everRegisteredFor: candidates)
        if [identity.signing, identity.sealing].contains(where: { registered[$0.encoded] != nil }) {
          return
        }
      }
      throw Failure.refused(
        "this chain has never registered the keys in \(file): name their chain, or pass "
          + "--unregistered if no chain has them and no open decision names them")
    }
  }

  /// Lets `step` replace or remove the file, and then overwrites the bytes that it had.
  func overwrite(after step: (URL) throws -> Void) throws {
    let url = URL(filePath: file).resolvingSymlinksInPath()
    let old = try FileHandle(forWritingTo: url)
    try step(url)
    try old.write(contentsOf: Data(count: KeyFile.byteCountMax))
    try old.synchronize()
  }
}
