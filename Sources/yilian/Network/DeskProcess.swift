internal import Foundation
internal import LedgerClient
internal import NetworkLayout
internal import Wording

/// The desk of a member in a network folder, `desk-MEMBER`, as a process of this machine.
struct DeskProcess {
  /// Desks listen this many ports above the first node's client API.
  static let portOffset = 500
  /// A patient's page listens this many ports above its desk.
  private static let patientPortOffset: Int = 250

  private let name: String
  private let process: HomeProcess

  /// Those whose homes are in the folder.
  /// - Parameter prefix: Tells them from the desks of other chains.
  static func all(in folder: NetworkFolder, prefix: String = "") throws -> [DeskProcess] {
    let desks = try folder.readManifest().members
      .map { DeskProcess(of: $0, in: folder, prefix: prefix) }
      .filter { FileManager.default.fileExists(atPath: $0.file(DeskConfiguration.fileName).path) }
    // A post runs inside the desk that names it.
    let posts = desks.flatMap { desk in
      ((try? DeskConfiguration(home: desk.process.home))?.posts ?? []).map { desk.path(of: $0) }
    }
    return desks.filter { !posts.contains($0.path(of: ".")) }
  }

  init(of member: String, in folder: NetworkFolder, prefix: String = "") {
    let home = "desk-\(member)"
    name = prefix + home
    process = HomeProcess(home: folder.home(of: home), program: .desk)
  }

  /// Makes its home, with a person and a program who may do all that the member may. Only the
  /// person changes rules, and votes with the key of `governor`.
  /// - Parameter needsStaff: The chain needs staff numbers, and the member's name serves as one.
  func create(
    for member: Participants.Member, posts: [Participants.Member], governor: String?,
    nodes: [String], validators: [String: String], port: Int, provider: ProviderAccess?,
    needsStaff: Bool
  ) throws {
    func configuration(of member: Participants.Member) -> DeskConfiguration {
      var configuration = DeskConfiguration(
        genesis: "../genesis.json", key: "../keys/\(member.id).key", passphrase: "../passphrase",
        nodes: nodes, port: port)
      configuration.provider = provider
      configuration.validators = validators
      configuration.title = member.title
      configuration.rules.flows = member.flows
      configuration.rules.partners = member.partners
      return configuration
    }
    var own = configuration(of: member)
    own.governorKey = governor.map { "../keys/\($0).key" }
    own.posts = posts.isEmpty ? nil : posts.map { "../desk-\($0.id)" }
    if provider != nil, member.roles.contains("registrar") {
      own.patientPage = PatientPageConfiguration(port: port + Self.patientPortOffset)
    }
    try own.write(home: process.home)
    let (clerk, manager) = ([DeskOperator.Role.clerk, .opener], DeskOperator.Role.manager.rawValue)
    let daily = member.roles + (clerk + [.keeper]).map(\.rawValue)
    let all = daily + [manager] + (governor == nil ? [] : ["governor"])
    let number = DeskOperator.isStaffNumber(member.id) ? member.id : nil
    for (user, isProgram) in [("admin", false), ("system", true)] {
      let staff = needsStaff && posts.isEmpty && !isProgram ? number : nil
      let secret = try DeskOperator.add(
        user, roles: isProgram ? daily : all, isProgram: isProgram, staff: staff,
        home: process.home)
      try keep(secret, in: isProgram ? "first-token" : "first-password")
    }
    guard !posts.isEmpty else { return }
    // Changes of staff need a second manager.
    try addPerson("manager", roles: [manager], post: nil, passwordIn: "second-password")
    for post in posts {
      try configuration(of: post).write(home: file("../desk-\(post.id)").standardized)
      try addPerson(
        post.id, roles: post.roles + clerk.map(\.rawValue), post: post.id,
        passwordIn: "../desk-\(post.id)/first-password")
    }
  }

  private func addPerson(_ name: String, roles: [String], post: String?, passwordIn path: String)
    throws
  {
    var user = DeskOperator(staff: name).with(roles: roles)
    user.posts = post.map { [$0] }
    try keep(user.drawSecret(), in: path)
    try user.write(home: process.home)
  }

  private func keep(_ secret: String, in path: String) throws {
    try Files.create(key: Array("\(secret)\n".utf8), at: file(path).standardized)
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
      let password = "\(folder == name ? "" : folder + "/")\(home)/first-password"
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
