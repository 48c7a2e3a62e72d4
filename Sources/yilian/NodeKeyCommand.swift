internal import ArgumentParser
internal import Backup
internal import Cryptography
internal import Foundation
internal import LedgerModel
internal import NetworkLayout
internal import Wording

extension NodeCommand {
  /// The new key lies beside the old one; writing `node.json`, in one step, is what changes it.
  struct Key: AsyncParsableCommand {
    static let configuration = CommandConfiguration(
      commandName: "key",
      abstract: "Gives a stopped node another key; the old one stays in its home.",
      discussion: """
        First make the key with 'yilian key create', and have it registered: 'yilian governance \
        propose ID --replace-validator-key NAME KEY'. When that decision is in force ('yilian \
        governance nodes'), stop the node, give it the key and start it; the others continue \
        meanwhile.
        """)

    @Option(help: "The node's home: the folder with its node.json.")
    var home: String

    @Option(help: "The new key file, as 'yilian key create' made it.")
    var key: String

    @Option(help: "File that holds the key file's passphrase.")
    var passphraseFile: String

    @Flag(help: "The key is new and has never voted, so the node may vote with it at once.")
    var neverVoted = false

    func run() async throws {
      do {
        let folder = URL(filePath: home, directoryHint: .isDirectory)
        var configuration = try NodeConfiguration(home: folder)
        try NodeHome.checkFormat(of: URL(filePath: configuration.data, relativeTo: folder))
        let genesis = URL(filePath: configuration.genesis, relativeTo: folder)
        let keyFile = try Files.read(URL(filePath: key))
        let passphrase = try Files.read(URL(filePath: passphraseFile))
        let keys = try NodeCommand.open(
          keyFile, named: key, passphrase, named: passphraseFile,
          for: try Genesis(document: try Files.read(genesis)))
        if let pid = HomeProcess(home: folder).any {
          throw Failure.refused(
            "\(configuration.name) is running (process \(pid)): stop it first, with 'kill \(pid)'")
        }
        let oldFile = URL(filePath: configuration.key, relativeTo: folder)
        // Named after the key, so that no other key's file is in the way.
        let name = "node-\(keys.identity.signing.encoded.prefix(16).hex)"
        configuration.key = "\(name).key"
        configuration.passphrase = "\(name).passphrase"
        // By its key, not its name: with a copy, --never-voted would let the key vote twice.
        let present = try? KeyFile.readPublic(at: oldFile.path)
        let newFile = folder.appending(path: configuration.key)
        // A copy may replace a damaged file of the same key, which has voted.
        let isRepair = newFile.standardized.path == oldFile.standardized.path
        guard present?.signing.encoded != keys.identity.signing.encoded, !(isRepair && neverVoted)
        else {
          throw Failure.refused("\(configuration.name) already has this key, in \(oldFile.path)")
        }
        try Files.write(keyFile, to: newFile, isSecret: true)
        try Files.write(
          passphrase, to: folder.appending(path: configuration.passphrase), isSecret: true)
        try configuration.write(home: folder)
        if neverVoted { try NeverVoted(home: folder).write() }
        // Under its usual name it would be taken for the node's key, and split or copied.
        let former = oldFile.appendingPathExtension("former")
        let isMoved =
          !isRepair && (try? FileManager.default.moveItem(at: oldFile, to: former)) != nil
        Terminal.print(
          "\(configuration.name) has the key \(keys.identity.signing.encoded.hex); the old one is "
            + "now \((isMoved ? former : oldFile).path)")
        Terminal.print("start it with: \(StartHint.command(home: home))")
      } catch {
        throw Failure(error)
      }
    }
  }
}
