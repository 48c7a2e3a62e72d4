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
    let homes = try folder.readManifest().members.map { "desk-\($0)" }
    let desks = (homes + (folder.hasBureau ? [BureauHomes.deskName] : []))
      .map { DeskProcess(home: $0, in: folder, prefix: prefix) }
      .filter { FileManager.default.fileExists(atPath: $0.file(DeskConfiguration.fileName).path) }
    // A post runs inside the desk that names it.
    let posts = desks.flatMap { desk in
      ((try? DeskConfiguration(home: desk.process.home))?.posts ?? []).map { desk.path(of: $0) }
    }
    return desks.filter { !posts.contains($0.path(of: ".")) }
  }

  init(of member: String, in folder: NetworkFolder, prefix: String = "") {
    self.init(home: "desk-\(member)", in: folder, prefix: prefix)
  }

  private init(home: String, in folder: NetworkFolder, prefix: String) {
    name = prefix + home
    process = HomeProcess(home: folder.home(of: home), program: .desk)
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
    for post in configuration.posts ?? []
    where FileManager.default.fileExists(atPath: file("\(post)/first-password").path) {
      let home = file(post).lastPathComponent
      let (login, folder) = (home.trimmingPrefix("desk-"), name.prefix { $0 != "/" })
      let place = post.hasPrefix("../") ? home : "\(process.home.lastPathComponent)/\(post)"
      let password = "\(folder == name ? "" : folder + "/")\(place)/first-password"
      Terminal.print("  or as \(String(login)) with \(password)")
    }
  }

  func stop() async throws {
    let wasRunning = try await process.stop(name)
    Terminal.print(wasRunning ? "\(name) stopped" : "\(name) was not running")
  }

  private func path(of name: String) -> String { file(name).standardizedFileURL.path }

  private func file(_ path: String) -> URL {
    path.hasPrefix("/") ? URL(filePath: path) : process.home.appending(path: path)
  }
}
