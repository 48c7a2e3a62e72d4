internal import ArgumentParser
internal import Cryptography
internal import Foundation
internal import NetworkLayout
internal import Wording
internal import Workflows

extension KeyCommand {
  struct Export: ParsableCommand {
    static let configuration: CommandConfiguration = CommandConfiguration(
      commandName: "export",
      abstract: "Writes the public keys of a key file as PEM; asks for no passphrase.")

    @Argument(help: "The key file.")
    var file: String

    @Option(help: "The file to write. (default: the terminal)")
    var out: String?

    func run() throws {
      try KeyCommand.write(PublicIdentity(file: URL(filePath: file)), to: out)
    }
  }

  struct Import: ParsableCommand {
    static let configuration: CommandConfiguration = CommandConfiguration(
      commandName: "import",
      abstract: "Joins two public keys in PEM, such as those of a device, under their owner's name."
    )

    @Argument(help: "The name of the system or member.")
    var name: String

    @Option(help: "The public key that checks its signatures.")
    var signing: String

    @Option(help: "The public key that contents are encrypted to.")
    var sealing: String

    @Option(help: "The file to write. (default: the terminal)")
    var out: String?

    func run() throws {
      let texts = try [signing, sealing].map {
        String(decoding: try Files.read(URL(filePath: $0)), as: UTF8.self)
      }
      let keys: PublicIdentity
      do {
        keys = try PublicIdentity(name: name, signingPEM: texts[0], sealingPEM: texts[1])
      } catch {
        throw Failure.refused("\(signing), \(sealing): \(error)")
      }
      try KeyCommand.write(keys, to: out)
    }
  }

  private static func write(_ keys: PublicIdentity, to path: String?) throws {
    guard let path else { return Terminal.printLines(of: String(keys.pem.dropLast())) }
    // It may be a key file, whose secrets exist nowhere else.
    guard !FileManager.default.fileExists(atPath: path) else {
      throw LayoutFault.exists(path: path)
    }
    try Files.write(Array(keys.pem.utf8), to: URL(filePath: path))
    Terminal.print("wrote the public keys of \(keys.name) to \(path)")
  }
}
