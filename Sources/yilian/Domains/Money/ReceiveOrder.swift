internal import ArgumentParser
internal import BuiltinContracts
internal import Console
internal import Foundation
internal import LedgerClient
internal import NetworkLayout
internal import Wording
internal import Workflows

struct ReceiveOrder: AsyncParsableCommand {
  static let configuration: CommandConfiguration = CommandConfiguration(
    commandName: "receive", abstract: "Checks an order file that came by hand, as the bank (签收).",
    discussion: """
      The file is made again from the reviewed table, and must have the same bytes. The ledger \
      takes each batch once, by hand or by packet. Pay the file only after exit code 0.
      """)

  @OptionGroup var name: RecordName<Funds>
  @Argument(help: "The order file.")
  var file: String
  @OptionGroup var connection: ConnectionOptions
  @OptionGroup var why: ReasonOptions
  @OptionGroup var options: CallOptions

  func run() async throws {
    let bytes = try Files.read(URL(filePath: file), atMost: Files.dataBytesMax)
    let done: Words = "received the reviewed order of \(name.record)"
    try await options.run(connection, as: FundContract.bank, done: done) {
      try await $0.receive(order: bytes, of: name.record, why.value)
    }
  }
}
