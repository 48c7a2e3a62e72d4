internal import ArgumentParser
internal import Clocks
internal import Foundation
internal import NetworkLayout
internal import Wording
internal import Workflows

struct RetryRouter: AsyncParsableCommand {
  static let configuration: CommandConfiguration = CommandConfiguration(
    commandName: "retry",
    abstract: "Has a running router try again what has failed, or what it has set aside.")

  @OptionGroup var routers: RouterOptions

  func run() async throws {
    do {
      for home in try routers.homes() { try await ask(RouterConfiguration(home: home), in: home) }
    } catch {
      throw Failure(error)
    }
  }

  private func ask(_ configuration: RouterConfiguration, in home: URL) async throws {
    let status = try await RouterStatus(of: configuration)
    if let why = status.why { throw Failure.unreachable("\(Words(finished: why))") }
    let file = RouterConfiguration.retryRequest(in: home)
    try Files.write([], to: file)
    let isTaken = try await ProgramClock.system.poll(seconds: 10, every: .milliseconds(100)) {
      FileManager.default.fileExists(atPath: file.path) ? nil : true
    }
    guard isTaken != nil else {
      throw Failure.unreachable("router \(status.name) did not take \(file.path): see its log")
    }
    let count = status.gateways.flatMap(\.lanes).compactMap(\.setAside).reduce(0, +)
    Terminal.print(
      "\(status.name) tries again within a minute; documents set aside: \(count)")
  }
}
