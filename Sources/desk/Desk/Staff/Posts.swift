internal import BuiltinContracts
internal import Cryptography
internal import Foundation
internal import HTTPServer
internal import LedgerClient
internal import LedgerModel
internal import LightVerifier
internal import NetworkLayout
internal import Workflows

// One desk for a bureau. Each post is a member with a key, a home and followers of its own; the
// chain proves the posts, and the desk vouches for the persons in them.
extension Desk {
  /// The desk's own member first.
  var allPosts: [Desk] { [self] + posts }

  /// The posts that an operator holds.
  func posts(of user: DeskOperator) -> [Desk] {
    guard let own = user.posts else { return [self] }
    return allPosts.filter { own.contains($0.identity.member) }
  }

  /// The post at which an operator makes a request: the one in `Yilian-Post`, or the first.
  func post(of user: DeskOperator, for request: WebRequest) throws(Problem) -> Desk {
    let (held, named) = (posts(of: user), request.header("yilian-post"))
    guard let post = held.first(where: { named == nil || $0.identity.member == named }) else {
      throw Problem(
        "desk.other_post", status: 403, field: "yilian-post", value: named ?? "",
        remedy: "you do not hold this staff position: ask a manager")
    }
    return post
  }

  /// Under the safeguard `staff`, a person needs a number for work that a second person checks.
  /// Contracts cannot require that, because programs do such work too.
  func checkNumbered(_ user: DeskOperator, for route: Route) async throws {
    let makers = ["handler", "settler", "treasurer", "publisher", "archivist"]
    guard user.staff == nil, !user.isProgram, route.isStep,
      route.roles.joined().contains(where: makers.contains),
      try await ledger.standing().settings.safeguards.contains(.staff)
    else { return }
    throw LedgerClientFault.foreseen(Records.noStaff.name, "operator", user.name)
  }

  /// Refuses a person who has taken a step with the request's record at another post. Before
  /// version 3 of the rules, contracts compare staff numbers at most on claims and batches.
  func checkOnePost(_ call: Call, of route: Route, at post: Desk) async throws {
    guard !posts.isEmpty, route.isStep, !call.key.isEmpty,
      let kind = Kind.all.first(where: { route.path.hasPrefix("/v1/\($0.name)/") })
    else { return }
    let events: [AssetEvent]
    do throws(LedgerClientFault) {
      events = try await post.ledger.trail(of: kind.asset(call.key)).fact?.events ?? []
    } catch {
      // A record that is yet to be made names nobody who may ask for it.
      guard error.isNotPermitted else { throw error }
      return
    }
    // Steps have messages of many types. Each has the operator as a text after its length.
    // A staff number that was typed in another case is the same person's.
    let person = [UInt8(call.user.person.utf8.count)] + call.user.person.lowercased().utf8
    let other = events.first { event in
      // The contract compares these by their matter: an account has many, over many years.
      let isCompared = kind.contract.method(event.operation)?.arguments is any LateOperator.Type
      return event.actor != post.identity.member && !event.isAccess && !isCompared
        && event.details.map { 0x41...0x5a ~= $0 ? $0 | 0x20 : $0 }.contains(person)
    }
    guard let other else { return }
    throw Problem(
      "desk.same_person", status: 409, field: "post", value: other.actor,
      remedy: "you handled this record in another position: another person must take this step")
  }

  /// Refuses posts that are of another chain, or the same member twice.
  func checkPosts() throws {
    var members: Set<String> = []
    for post in allPosts
    where post.ledger.genesis.chainID != ledger.genesis.chainID
      || !members.insert(post.identity.member).inserted
    {
      throw LayoutFault.malformed(
        path: post.home.path, reason: "each of 'posts' must be another member of the desk's chain")
    }
  }
}

extension Route {
  /// Whether it changes the record that its path names.
  fileprivate var isStep: Bool { once == .answer || name == "fundOrderFile" }
}
