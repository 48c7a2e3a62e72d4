internal import ArgumentParser
internal import Clocks
internal import Foundation
internal import NetworkLayout
internal import Wording
internal import Workflows

struct RetryRouter: AsyncParsableCommand {
  static let configuration: CommandConfiguration = CommandConfiguration(
    commandName: "retry",
    abstract: "Has a running router try again the records and calls that it has set aside.")

  @OptionGroup var routers: RouterOptions

  func run() async throws {
    do {
      var wasTaken = false
      for home in try routers.homes() {
        let configuration = try RouterConfiguration(home: home)
        guard configuration.gateways?.contains(where: { $0.foreign != nil }) == true else {
          continue
        }
        try await ask(configuration, in: home)
        wasTaken = true
      }
      guard wasTaken else { throw Failure.usage("no router there joins a foreign chain") }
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
