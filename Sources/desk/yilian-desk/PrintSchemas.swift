internal import ArgumentParser
internal import Desk

/// `scripts/generate-clients` reads this.
struct PrintSchemas: ParsableCommand {
  static let configuration: CommandConfiguration = CommandConfiguration(
    commandName: "schemas", abstract: "Prints the schemas of records and their events.",
    shouldDisplay: false)

  func run() { print(String(decoding: Desk.clientSchemas, as: UTF8.self)) }
}
