internal import ArgumentParser
internal import ForeignChains
internal import Foundation
internal import NetworkLayout
internal import Wording
internal import Workflows

struct InspectChain: ParsableCommand {
  static let configuration: CommandConfiguration = CommandConfiguration(
    commandName: "inspect",
    abstract: "Checks blocks of Fabric or FISCO BCOS offline; exit code 0 only if all is right.",
    discussion: """
      It recomputes every hash and signature, and says who signed. Only with --trust-root does it \
      say that these signers are the trusted ones. On FISCO BCOS it leaves the signatures of \
      transactions' senders to the sealers.
      """)

  @Argument(help: "A Fabric block or a peer's block file, or a FISCO BCOS block in JSON.")
  var file: String

  @Option(help: "A FISCO BCOS receipt in JSON, to prove against the block.")
  var receipt: String?

  @Option(
    help: """
      A JSON file with that chain's trusted signers and a mapping of its fields. Checks the \
      signers, and shows the mapped records.
      """)
  var trustRoot: String?

  @Flag(help: .json) var json: Bool = false

  private struct View: Encodable {
    let blocks: ForeignBlocks
    let isMapped: Bool

    func encode(to encoder: any Encoder) throws {
      try blocks.inspection.encode(to: encoder)
      if isMapped { try ["documents": blocks.mapped].encode(to: encoder) }
    }
  }

  private struct Unreadable: Encodable {
    let valid: Bool = false
    let faults: [String]
  }

  func run() throws {
    let root = try trustRoot.map { try TrustRoot(file: URL(filePath: $0)) }
    let bytes = try Files.read(URL(filePath: file), atMost: Files.dataBytesMax)
    let receiptBytes = try receipt.map {
      try Files.read(URL(filePath: $0), atMost: Files.dataBytesMax)
    }
    let blocks: ForeignBlocks
    do {
      blocks = try ForeignBlocks(bytes, receipt: receiptBytes, root: root)
    } catch {
      if json { try Terminal.json(Unreadable(faults: [error.description])) }
      throw Failure.refused("NOT PROVEN: \(file): \(error.description)")
    }
    if json { try Terminal.json(View(blocks: blocks, isMapped: root != nil)) } else { show(blocks) }
    if let fault = blocks.inspection.faults.first {
      throw Failure.refused("NOT PROVEN: \(file): \(fault)")
    }
  }

  private func show(_ blocks: ForeignBlocks) {
    let found = blocks.inspection
    var rows: [[Words]] = [["chain", "\(found.chain), \(found.cryptography)"]]
    for block in found.blocks {
      rows.append(["block", "\(block.number), \(block.hash)"])
      rows += block.signers.map { ["  signed by", Self.words($0)] }
      for transaction in block.transactions {
        let call = [transaction.chaincode, transaction.function].compactMap(\.self)
        rows.append(["  transaction", "\(([transaction.id] + call).joined(separator: " "))"])
        rows += (transaction.endorsers ?? []).map { ["    endorsed by", Self.words($0)] }
        if transaction.markedValid == false { rows.append(["", "its peer marked it as invalid"]) }
      }
    }
    if let receipt = found.receipt {
      rows.append(["receipt", receipt.proven ? "\(receipt.hash), in this block" : "NOT PROVEN"])
    }
    for document in blocks.mapped {
      rows.append(["collects", "\(document.type), block \(document.block)"])
      if let query = document.query { rows.append(["  query", "\(query.joined(separator: " "))"]) }
      guard let body = document.body else { continue }
      rows.append(["  body", "\(String(decoding: body.json, as: UTF8.self))"])
    }
    rows += found.unchecked.map { ["NOT CHECKED", "the content of transaction \($0)"] }
    Terminal.print(table: rows + found.faults.map { ["WRONG", "\($0)"] })
    guard found.valid else { return }
    Terminal.print(
      found.unchecked.isEmpty
        ? "every hash and signature is right" : "nothing is wrong in the parts that were checked")
  }

  private static func words(_ signer: Inspection.Signer) -> Words {
    let name = signer.name + (signer.organisation.map { " (\($0))" } ?? "")
    return signer.valid ? "\(name)" : "\(name): NOT VALID"
  }
}
