internal import Foundation
internal import NetworkLayout

/// Makes the home of a member's desk, with its posts and its first operators.
struct DeskCreation {
  /// A patient's page listens this many ports above its desk.
  private static let patientPortOffset: Int = 250

  let home: URL
  let member: Participants.Member
  let posts: [Participants.Member]
  /// The member with whose key its operators vote.
  var governor: String?
  /// The settings that all its posts share. Paths are as the desk's own home names them.
  var shared: DeskConfiguration
  /// Whether the posts and keys lie in the home, as a service needs it, and not beside it.
  var isSelfContained: Bool = false

  /// Writes `desk.json` of each post, and last that of the desk.
  func writeSettings() throws {
    for post in posts {
      try configuration(of: post, below: isSelfContained ? "../../" : "")
        .write(home: home.resolving(path(of: post)).standardized)
    }
    var own = configuration(of: member, below: "")
    (own.governorKey, own.postgresql) = (governor.map(key), shared.postgresql)
    own.routers = shared.routers
    own.posts = posts.isEmpty ? nil : posts.map(path)
    (own.host, own.tlsCertificate, own.tlsKey) = (shared.host, shared.tlsCertificate, shared.tlsKey)
    if shared.provider != nil, member.roles.contains("registrar") {
      own.patientPage = PatientPageConfiguration(port: shared.port + Self.patientPortOffset)
    }
    try own.write(home: home)
  }

  /// Adds a person and a program who may do all that the member may, and a person for each post.
  /// Only the first person changes rules and votes.
  /// - Parameter needsStaff: The chain needs staff numbers, and the member's name serves as one.
  func addOperators(needsStaff: Bool) throws {
    let (clerk, manager) = ([DeskOperator.Role.clerk, .opener], DeskOperator.Role.manager.rawValue)
    let daily = member.roles + (clerk + [.keeper]).map(\.rawValue)
    let all = daily + [manager] + (governor == nil ? [] : ["governor"])
    let number = DeskOperator.isStaffNumber(member.id) ? member.id : nil
    for (user, isProgram) in [("admin", false), ("system", true)] {
      let staff = needsStaff && posts.isEmpty && !isProgram ? number : nil
      let secret = try DeskOperator.add(
        user, roles: isProgram ? daily : all, isProgram: isProgram, staff: staff, home: home)
      try keep(secret, in: isProgram ? "first-token" : "first-password")
    }
    guard !posts.isEmpty else { return }
    // Changes of staff need a second manager.
    try addPerson("manager", roles: [manager], post: nil, passwordIn: "second-password")
    for post in posts {
      let own = clerk + (DeskOperator.findsPersons(as: post.roles) ? [.keeper] : [])
      try addPerson(
        post.id, roles: post.roles + own.map(\.rawValue), post: post.id,
        passwordIn: "\(path(of: post))/first-password")
    }
  }

  private func path(of post: Participants.Member) -> String {
    isSelfContained ? "posts/\(post.id)" : "../desk-\(post.id)"
  }

  private func key(of member: String) -> String {
    "\(isSelfContained ? "" : "../")keys/\(member).key"
  }

  /// - Parameter up: Leads from that home to the desk's own.
  private func configuration(of member: Participants.Member, below up: String) -> DeskConfiguration
  {
    var own = DeskConfiguration(
      genesis: up + shared.genesis, key: up + key(of: member.id),
      passphrase: up + shared.passphrase,
      nodes: shared.nodes, port: shared.port)
    own.nodeCertificates = shared.nodeCertificates?.map { up + $0 }
    own.provider = shared.provider.map { access in
      var access = access
      for path in ProviderAccess.paths {
        access[keyPath: path] = access[keyPath: path].map { up + $0 }
      }
      return access
    }
    (own.validators, own.title) = (shared.validators, member.title)
    (own.rules.flows, own.rules.partners) = (member.flows, member.partners)
    return own
  }

  private func addPerson(_ name: String, roles: [String], post: String?, passwordIn path: String)
    throws
  {
    var user = DeskOperator(staff: name).with(roles: roles)
    user.posts = post.map { [$0] }
    try keep(user.drawSecret(), in: path)
    try user.write(home: home)
  }

  private func keep(_ secret: String, in path: String) throws {
    try Files.replace(key: Array("\(secret)\n".utf8), at: home.resolving(path).standardized)
  }
}
