internal import Foundation
internal import LedgerClient
internal import NetworkLayout
internal import Wording

/// The desk of a member in a network folder, `desk-MEMBER`, as a process of this machine.
struct DeskProcess {
  /// Desks listen this many ports above the first node's client API.
  static let portOffset = 500

  private let name: String
  private let process: HomeProcess

  /// Those whose homes are in the folder.
  /// - Parameter prefix: Tells them from the desks of other chains.
  static func all(in folder: NetworkFolder, prefix: String = "") throws -> [DeskProcess] {
    try folder.readManifest().members.map { DeskProcess(of: $0, in: folder, prefix: prefix) }.filter
    {
      FileManager.default.fileExists(atPath: $0.file(DeskConfiguration.fileName).path)
    }
  }

  init(of member: String, in folder: NetworkFolder, prefix: String = "") {
    let home = "desk-\(member)"
    name = prefix + home
    process = HomeProcess(home: folder.home(of: home), program: .desk)
  }

  /// Makes its home, with a person and a program who may do all that the member may. Only the
  /// person changes rules, and votes with the key of `governor`.
  func create(
    for member: Participants.Member, governor: String?, nodes: [String], port: Int,
    provider: ProviderAccess?
  ) throws {
    var configuration = DeskConfiguration(
      genesis: "../genesis.json", key: "../keys/\(member.id).key", passphrase: "../passphrase",
      nodes: nodes, port: port)
    configuration.governorKey = governor.map { "../keys/\($0).key" }
    configuration.provider = provider
    configuration.rules.flows = member.flows
    configuration.rules.partners = member.partners
    try configuration.write(home: process.home)
    let daily = member.roles + [DeskOperator.Role.clerk, .opener, .keeper].map(\.rawValue)
    let all = daily + [DeskOperator.Role.manager.rawValue] + (governor == nil ? [] : ["governor"])
    for (user, isProgram) in [("admin", false), ("system", true)] {
      let secret = try DeskOperator.add(
        user, roles: isProgram ? daily : all, isProgram: isProgram, home: process.home)
      try Files.create(
        key: Array("\(secret)\n".utf8), at: file(isProgram ? "first-token" : "first-password"))
    }
  }

  /// Starts the desk unless it runs, and returns when it answers.
  func start() async throws {
    let configuration = try DeskConfiguration(home: process.home)
    try process.launchUnlessRunning(name)
    let connection = try NodeConnection(
      url: configuration.url,
      ownCertificates: configuration.tlsCertificate.map { [file($0).path] } ?? [],
      timeout: .seconds(2))
    var isUp = false
    await process.wait {
      isUp = await connection.isHealthy() && process.recorded != nil
      return isUp
    }
    await connection.close()
    guard isUp else { throw process.notStarted(name) }
    try printAddress()
  }

  func printAddress() throws {
    let configuration = try DeskConfiguration(home: process.home)
    let hasFirst = FileManager.default.fileExists(atPath: file("first-password").path)
    Terminal.print(
      hasFirst
        ? "\(name) is up at \(configuration.url): log in as admin with \(name)/first-password"
        : "\(name) is up at \(configuration.url)")
  }

  func stop() async throws {
    let wasRunning = try await process.stop(name)
    Terminal.print(wasRunning ? "\(name) stopped" : "\(name) was not running")
  }

  private func file(_ path: String) -> URL {
    path.hasPrefix("/") ? URL(filePath: path) : process.home.appending(path: path)
  }
}
