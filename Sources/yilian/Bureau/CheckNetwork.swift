internal import ArgumentParser
internal import Flows
internal import Foundation
internal import LedgerClient
internal import LedgerModel
internal import NetworkLayout
internal import Wording
internal import Workflows

struct CheckNetwork: AsyncParsableCommand {
  static let configuration: CommandConfiguration = CommandConfiguration(
    commandName: "check",
    abstract: "Checks each condition of a bureau's work on this machine, and names its remedy.",
    discussion: "It sends a notice over each channel. The exit code is 1 if a condition is unmet.")

  @OptionGroup var folder: FolderOption
  @Flag(help: .json) var json: Bool = false

  private struct Row: Encodable {
    var met: Bool
    var condition: String
  }

  func run() async throws {
    var rows: [Row] = []
    do {
      let chains = ChainsFolder(folder.dir)
      let folders =
        chains.isPresent
        ? try chains.readManifest().chains.map { ("\($0.name): ", chains.chain($0.name)) }
        : [("", NetworkFolder(folder.dir))]
      for (prefix, own) in folders {
        for condition in try await Readiness(own).check() {
          rows.append(Row(met: condition.isMet, condition: "\(prefix)\(condition.words)"))
          guard !json else { continue }
          let line: Words = "\(prefix)\(condition.words)"
          Terminal.print(condition.isMet ? "ok     \(line)" : "UNMET  \(line)")
        }
      }
      if json { try Terminal.json(rows) }
    } catch {
      throw Failure(error)
    }
    let unmet = rows.count { !$0.met }
    guard unmet == 0 else {
      throw Failure.refused("\(unmet) of \(rows.count) conditions are unmet")
    }
    if !json { Terminal.print("all \(rows.count) conditions are met") }
  }
}
