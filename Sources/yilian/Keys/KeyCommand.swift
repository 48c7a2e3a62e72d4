internal import ArgumentParser
internal import Cryptography
internal import Foundation
internal import NetworkLayout
internal import Wording
internal import Workflows

struct KeyCommand: ParsableCommand {
  static let configuration = CommandConfiguration(
    commandName: "key", abstract: "Manages keys, from their creation to their destruction.",
    subcommands: [
      Create.self, Show.self, Check.self, ChangePassphrase.self, Split.self, Join.self, List.self,
      RotateKey.self, Archive.self, Destroy.self, Export.self, Import.self,
    ])
}

extension KeyCommand {
  struct Create: ParsableCommand {
    static let configuration = CommandConfiguration(
      commandName: "create",
      abstract: "Creates a signing key and a sealing key in a file that a passphrase encrypts.")

    @Argument(help: "The node's or member's name.")
    var name: String

    @Option(help: "Cryptography: sm (SM2, SM3, SM4), intl (Ed25519) or nist (P-256, AES).")
    var suite = "sm"

    @Option(help: "The key file to create; it must not exist.")
    var out: String

    @Option(help: "File with the passphrase; created with a random one if it does not exist.")
    var passphraseFile: String

    @Option(
      help: """
        A cryptographic device that generates and keeps the keys, as pkcs11:token=LABEL or \
        sdf:module=NAME;index=NUMBER. The passphrase is its PIN.
        """)
    var device: String?

    func run() throws {
      guard let suiteID = SuiteID(name: suite) else {
        throw Failure.usage("--suite is '\(suite)': use sm, intl or nist")
      }
      guard !FileManager.default.fileExists(atPath: out) else {
        throw LayoutFault.exists(path: out)
      }
      if let device {
        let pin = try SecretBytes(passphraseFile: passphraseFile)
        let opened: any KeyDevice
        do throws(CryptographyFault) { opened = try KeyDevices.open(device, pin: pin) } catch {
          guard error == .wrongPassphrase else { throw error }
          throw Failure.refused(
            "the device refuses the PIN in \(passphraseFile): it may lock after a few more tries")
        }
        let text = try KeyFile.generate(name: name, suite: suiteID, in: opened)
        try Files.create(key: Array(text.utf8), at: URL(filePath: out))
      } else {
        let passphrase = try SecretBytes(newPassphraseFile: passphraseFile)
        _ = try KeyMaker(suiteID: suiteID, passphrase: passphrase)
          .pair(name, to: URL(filePath: out))
      }
      let signing = try KeyFile.readPublic(at: out).signing
      Terminal.print("created \(out), signing key \(signing.encoded.hex)")
    }
  }

  struct Show: ParsableCommand {
    static let configuration = CommandConfiguration(
      commandName: "show",
      abstract: "Shows the public part of a key file; asks for no passphrase.")

    @Argument(help: "The key file.")
    var file: String

    @Flag(help: .json) var json = false

    struct View: Encodable {
      var name: String
      var suite: String
      var signingKey: String
      var sealingKey: String
    }

    func run() throws {
      let keys = try KeyFile.readPublic(at: file)
      let view = View(
        name: keys.name, suite: keys.suite.name, signingKey: keys.signing.encoded.hex,
        sealingKey: keys.sealing.encoded.hex)
      if json { return try Terminal.json(view) }
      Terminal.print(table: [
        ["name", "\(view.name)"], ["suite", "\(view.suite)"],
        ["signing key", "\(view.signingKey)"], ["sealing key", "\(view.sealingKey)"],
      ])
    }
  }

  struct Check: ParsableCommand {
    static let configuration = CommandConfiguration(
      commandName: "check",
      abstract: "Checks that a passphrase opens key files, and that their keys work.")

    @Argument(help: "The key files.")
    var files: [String]

    @Option(help: "File with the passphrase that opens them.")
    var passphraseFile: String

    func run() throws {
      for file in files {
        let keys = try KeyFile.open(file, passphraseFile: passphraseFile)
        try keys.check()
        Terminal.print("\(file) opens, and the keys of \(keys.identity.name) work")
        if let device = keys.signing.device {
          Terminal.print("they are in the device \(device.address)")
        }
      }
    }
  }

  struct ChangePassphrase: ParsableCommand {
    static let configuration = CommandConfiguration(
      commandName: "change-passphrase",
      abstract: "Encrypts key files with another passphrase.",
      discussion: """
        All files are opened before the first is replaced. The keys stay the same: nodes keep \
        running, and need the new passphrase when they start again.
        """)

    @Argument(help: "The key files.")
    var files: [String]

    @Option(help: "File with the passphrase that opens them.")
    var passphraseFile: String

    @Option(
      help: "File with the new passphrase; created with a random one if it does not exist.")
    var newPassphraseFile: String

    func run() throws {
      let keys = try files.map { try KeyFile.open($0, passphraseFile: passphraseFile) }
      let new = try SecretBytes(newPassphraseFile: newPassphraseFile)
      for (file, bytes) in zip(files, try keys.map { try $0.encoded(passphrase: new) }) {
        try KeyFile.replace(file, by: bytes)
        Terminal.print("\(file) opens with the new passphrase")
      }
    }
  }
}
