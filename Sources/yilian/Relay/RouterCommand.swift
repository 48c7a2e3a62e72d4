internal import ArgumentParser
internal import Foundation
internal import NetworkLayout
internal import Wording
internal import Workflows

struct RouterCommand: ParsableCommand {
  static let configuration = CommandConfiguration(
    commandName: "router",
    abstract: "Runs a router between chains, and shows the status of routers.",
    subcommands: [Run.self, Status.self, ListWaiting.self, RetryRouter.self])
}

extension RouterCommand {
  struct Run: ParsableCommand {
    static let configuration = CommandConfiguration(
      commandName: "run",
      abstract:
        "Runs the router of a home folder in the foreground, like the program yilian-router.")

    @Option(help: "The router's home: the folder with its router.json.")
    var home: String

    func run() throws { try HomeProgram.router.become(["run", "--home", home]) }
  }

  struct Status: AsyncParsableCommand {
    static let configuration = CommandConfiguration(
      commandName: "status",
      abstract: "Shows the channels of each router, and what they wait for.")

    @OptionGroup var named: RouterOptions

    @Flag(help: "Show in one line per channel what it waits for.")
    var why = false

    @Flag(help: .json) var json = false

    func run() async throws {
      do {
        var routers: [RouterStatus] = []
        for home in try named.homes() {
          routers.append(try await RouterStatus(of: RouterConfiguration(home: home)))
        }
        if json { try Terminal.json(routers) } else { RouterStatus.show(routers, why: why) }
        guard routers.contains(where: \.up) else {
          throw Failure.unreachable("no router is up")
        }
      } catch {
        throw Failure(error)
      }
    }
  }
}

/// One router, or all of a network.
struct RouterOptions: ParsableArguments {
  @Option(help: "The folder of several chains, as 'yilian network create --manifest' created it.")
  var dir: String?

  @Option(help: "The home of one router: the folder with its router.json.")
  var home: String?

  mutating func validate() throws {
    if home == nil { dir = dir ?? FolderOption.usual }
    guard (dir == nil) != (home == nil) else {
      throw ValidationError("Name the routers: either --dir DIR or --home HOME.")
    }
  }

  func homes() throws -> [URL] {
    if let home { return [URL(filePath: home, directoryHint: .isDirectory)] }
    let folder = ChainsFolder(dir ?? "")
    return try folder.readManifest().routers.map { folder.home(ofRouter: $0.name) }
  }
}
