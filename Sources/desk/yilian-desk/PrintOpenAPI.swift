internal import ArgumentParser
internal import Desk

struct PrintOpenAPI: ParsableCommand {
  static let configuration: CommandConfiguration = CommandConfiguration(
    commandName: "openapi", abstract: "Prints the OpenAPI document of the desk's routes.")

  func run() { print(String(decoding: Desk.openAPI, as: UTF8.self)) }
}
