internal import ArgumentParser
internal import Cryptography
internal import Foundation
internal import NetworkLayout
internal import Wording

extension KeyCommand {
  struct Split: ParsableCommand {
    static let configuration = CommandConfiguration(
      commandName: "split",
      abstract: "Splits the keys of a file into shares for custodians.",
      discussion: """
        Enough shares give the keys back without the file and its passphrase. Fewer reveal nothing \
        about them.
        """)

    @Argument(help: "The key file.")
    var file: String

    @Option(help: "File that holds the key file's passphrase.")
    var passphraseFile: String

    @Option(help: "Number of shares, at most 16.")
    var shares: Int

    @Option(help: "Number of shares that give the keys back, at least 2.")
    var threshold: Int

    @Option(help: "The folder for the shares; new or empty.")
    var out: String

    func run() throws {
      let existing = try? FileManager.default.contentsOfDirectory(atPath: out)
      guard existing?.isEmpty ?? true else { throw LayoutFault.exists(path: out) }
      let keys = try KeyFile.open(file, passphraseFile: passphraseFile)
      let name = keys.identity.name.replacing("/", with: "-")
      for share in try KeyShare.split(keys, count: shares, threshold: threshold) {
        let path = URL(filePath: out).appending(path: "\(name)-\(share.number).share")
        try Files.create(key: Array(share.text.utf8), at: path)
        Terminal.print("created \(path.relativePath)")
      }
      Terminal.print(
        "any \(threshold) of them give the keys: hand each to another person, and remove \(out)")
    }
  }

  struct Join: ParsableCommand {
    static let configuration = CommandConfiguration(
      commandName: "join",
      abstract: "Creates a key file from the shares of custodians.")

    @Argument(help: "The shares, as 'yilian key split' created them.")
    var files: [String]

    @Option(help: "The key file to create; it must not exist.")
    var out: String

    @Option(help: "File with the passphrase; created with a random one if it does not exist.")
    var passphraseFile: String

    func run() throws {
      let shares = try files.map { file in
        try KeyFile.read(file) { (text) throws(CryptographyFault) in
          // A share is typed from paper, with any editor's ends of lines.
          let lines = text.split(whereSeparator: \.isNewline)
          return try KeyShare(lines.map { $0.trimmingCharacters(in: .whitespaces) + "\n" }.joined())
        }
      }
      for (file, share) in zip(files, shares) where !share.belongs(with: shares[0]) {
        throw Failure.refused("\(files[0]) and \(file) are not of one split, or one is forged")
      }
      let keys = try KeyShare.join(shares)
      let passphrase = try SecretBytes(newPassphraseFile: passphraseFile)
      try Files.create(key: try keys.encoded(passphrase: passphrase), at: URL(filePath: out))
      Terminal.print("created \(out), signing key \(keys.identity.signing.encoded.hex)")
    }
  }
}
