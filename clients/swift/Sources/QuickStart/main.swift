// Records an invoice at a node, with the member's own key, and proves it.

import BuiltinContracts
import Cryptography
import Documents
import Foundation
import LedgerClient
import LedgerModel
import LightVerifier
import Wire

func bytes(ofArgument index: Int) throws -> [UInt8] {
  [UInt8](try Data(contentsOf: URL(filePath: CommandLine.arguments[index])))
}

func record(at node: NodeConnection) async throws {
  let identity = try Identity(
    keyFile: String(decoding: bytes(ofArgument: 3), as: UTF8.self),
    passphrase: SecretBytes(copying: Array(bytes(ofArgument: 4).prefix { $0 != 0x0a })))
  // Nodes show invoices only to members, so each question is signed.
  let asker = Asker(
    nowMs: { UInt64(Date.now.timeIntervalSince1970 * 1_000) }, identity: { identity })
  let genesis = try Genesis(document: bytes(ofArgument: 2))
  let ledger = RemoteLedger(connection: node, genesis: genesis).asked(by: asker)

  let file = try bytes(ofArgument: 5)
  let invoice = try InvoiceParser().parse(file)
  let put = try await ledger.prepare(
    invoice, file: file, owner: ledger.member(identity.member),
    index: ledger.blindIndex(for: identity), by: identity)
  let receipts = try await ledger.submit([put.call], attachments: put.attachments, by: identity)
  if case .refused(let refusal) = receipts[0].outcome { print("refused:", refusal.code) }

  let (state, answer) = try await ledger.invoice(code: invoice.code, number: invoice.number)
  try Data(answer.bundle.encoded).write(to: URL(filePath: "proof.bundle"))
  if let facts = state?.facts { print("proven \(facts.code):\(facts.number) \(facts.amountFen)") }
}

guard CommandLine.arguments.count == 6 else {
  print("usage: QuickStart NODE-URL GENESIS KEY-FILE PASSPHRASE-FILE INVOICE")
  exit(2)
}
do {
  let node = try NodeConnection(url: CommandLine.arguments[1])
  let outcome = await Task { try await record(at: node) }.result
  await node.close()
  try outcome.get()
} catch {
  print(error)
  exit(1)
}
