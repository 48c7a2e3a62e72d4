internal import ArgumentParser
internal import BuiltinContracts
internal import Clocks
internal import Console
internal import Desk
internal import Foundation
internal import LedgerModel
internal import Logging
internal import NetworkLayout
internal import ServiceLifecycle
internal import UnixSignals
internal import Workflows

/// The desk program: runs one member's desk in the foreground, until SIGTERM or SIGINT.
@main
struct YilianDesk: AsyncParsableCommand {
  static let configuration = CommandConfiguration(
    commandName: "yilian-desk",
    abstract: "Gives a member's systems plain JSON, and its people a workbench in the browser.",
    version: ProgramVersion.text,
    subcommands: [
      Create.self, Run.self, Operator.self, BackUp.self, CheckBackup.self, RestoreBackup.self,
      StandIn.self, PrintOpenAPI.self, PrintSchemas.self,
    ])

  static func main() async { await runProgram() }
}

struct Home: ParsableArguments {
  @Option(help: "The folder of this API server (desk): the one with its desk.json.")
  var home: String

  var url: URL { URL(filePath: home, directoryHint: .isDirectory).absoluteURL }

  /// Opens the home's state as the user who owns it, so that the service can read all of it.
  func administration() throws -> DeskAdministration {
    try HomeOwner(ofForeign: url)?.become()
    return try DeskAdministration(home: url)
  }
}

struct Create: ParsableCommand {
  static let configuration = CommandConfiguration(
    abstract: "Creates the home of a desk for a member of a running chain.")

  @OptionGroup var home: Home
  @Option(help: "Address of a node. Repeat it for others.")
  var node: [String]
  @Option(help: "The chain's genesis document.")
  var genesis: String
  @Option(help: "The member's key file.")
  var key: String
  @Option(help: "File with the passphrase of the key files.")
  var passphraseFile: String
  @Option(help: "The port at which the desk listens.")
  var port: UInt16 = 7_600

  func run() throws {
    let file = home.url.appending(path: DeskConfiguration.fileName).path
    guard !FileManager.default.fileExists(atPath: file) else {
      throw LayoutFault.exists(path: file)
    }
    func path(_ name: String) throws -> String {
      let file = URL(filePath: name).absoluteURL
      _ = try Files.read(file)
      return file.path(fromHome: home.url)
    }
    try DeskConfiguration(
      genesis: path(genesis), key: path(key), passphrase: path(passphraseFile), nodes: node,
      port: Int(port)
    ).write(home: home.url)
    print(file.plain)
  }
}

struct Run: AsyncParsableCommand {
  static let configuration = CommandConfiguration(
    abstract: "Runs the desk of a home folder in the foreground.")

  @OptionGroup var home: Home
  @OptionGroup var log: LogOptions

  func run() async throws {
    let logger = log.start("yilian-desk", nowMs: ProgramClock.system.nowMs)
    var rotation = await LogRotation(logger)
    do {
      try HomeOwner(ofForeign: home.url)?.refuseRoot()
      // Two desks in one home would each take a step under the same idempotency key.
      let posts = try DeskConfiguration(home: home.url).posts ?? []
      for url in [home.url] + posts.map({ URL(filePath: $0, relativeTo: home.url).absoluteURL }) {
        _ = try DeskConfiguration(home: url)
        guard flock(open(url.path, O_RDONLY | O_CLOEXEC), LOCK_EX | LOCK_NB) == 0 else {
          throw LayoutFault.unwritable(path: url.path, reason: "another desk runs there")
        }
        try HomeName(home: url).claim()
      }
      let desk = try Desk(home: home.url, logger: logger, clock: .system)
      rotation.reload = { await desk.reload() }
      let pidFile = home.url.appending(path: "desk.pid")
      try Data("\(getpid())\n".utf8).write(to: pidFile)
      defer { try? FileManager.default.removeItem(at: pidFile) }
      try await ServiceGroup(
        services: [desk, rotation], gracefulShutdownSignals: [.sigterm, .sigint], logger: logger
      ).run()
    } catch {
      logger.critical("desk cannot run", metadata: ["reason": "\(error)"])
      throw error
    }
  }
}

struct Operator: ParsableCommand {
  static let configuration = CommandConfiguration(
    abstract: "Manages the people and programs that may use the desk, also while it runs.",
    subcommands: [Add.self, Remove.self, List.self, Confirm.self])

  struct Add: ParsableCommand {
    static let configuration = CommandConfiguration(
      abstract: "Adds or replaces a desk user, and prints the new password or token.")

    @Argument(help: "A staff number or position, not a person's name.")
    var name: String
    @OptionGroup var home: Home
    @Option(help: """
        With commas: reader (sees unencrypted fields), clerk (records and takes steps), opener \
        (opens encrypted content), keeper (looks up persons, and changes readers), manager \
        (changes staff), and roles of the chain.
        """)
    var roles: String
    @Flag(help: "It is a program, which sends a token and does not log in.")
    var program = false
    @Option(
      help: """
        The person's staff number, the same for all of that person's logins; '' removes it. \
        (default: the one it has)
        """)
    var staff: String?
    @Option(help: "A staff position (member) that the user holds. Repeat it for others.")
    var post: [String] = []
    @Option(
      help: """
        The code of the station or community whose rights limit the user; '' removes it. \
        (default: the one it has)
        """)
    var unit: String?

    func run() throws {
      let roles = roles.split(separator: ",").map(String.init)
      let known = Set(BuiltinContracts.all.flatMap(\.methods).flatMap(\.roles))
        .union(DeskOperator.Role.allCases.map(\.rawValue) + ["auditor"])
      guard !roles.isEmpty, known.isSuperset(of: roles) else {
        throw ValidationError("--roles takes \(known.sorted().joined(separator: ", ")).")
      }
      let secret = try home.administration().add(
        name, roles: roles, isProgram: program, staff: staff, posts: post.isEmpty ? nil : post,
        unit: unit)
      print(secret)
    }
  }

  struct Remove: ParsableCommand {
    static let configuration = CommandConfiguration(
      abstract: "Removes a desk user, and ends that user's sessions.")

    @Argument(help: "A staff number or position, not a person's name.")
    var name: String
    @OptionGroup var home: Home

    func run() throws { try home.administration().remove(name) }
  }

  struct Confirm: ParsableCommand {
    static let configuration = CommandConfiguration(
      abstract: "Unlocks the logins of a restored desk, instead of two managers.",
      discussion: """
        First remove, or add again, each desk user whose roles, positions, password or token have \
        changed since the backup.
        """)

    @OptionGroup var home: Home

    func run() throws {
      let desk = try home.administration()
      guard try desk.isLocked() else { return print("no login is locked") }
      try desk.confirm()
      print("the logins are unlocked")
    }
  }

  struct List: ParsableCommand {
    static let configuration = CommandConfiguration(
      abstract: "Lists the desk users with their roles.")

    @OptionGroup var home: Home

    func run() throws {
      for user in try home.administration().operators() {
        let sort = user.isProgram ? "program" : "person"
        let staff = user.staff == nil ? [] : [user.person]
        let unit = user.unit.map { ["unit:\($0)"] } ?? []
        let cells = [user.name, sort, user.roles.joined(separator: ",")] + staff + unit
        print(cells.map(\.plain).joined(separator: "\t"))
      }
    }
  }
}
