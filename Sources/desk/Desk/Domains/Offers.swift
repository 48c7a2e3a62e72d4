internal import BuiltinContracts
internal import LedgerClient
internal import LedgerModel
internal import LightVerifier
internal import NetworkLayout
internal import Workflows

/// The steps that the desk offers one operator with records. Pages show these, and decide none.
///
/// - Source: docs/spec/41-desk.md, "Offered steps".
struct Offers: Sendable {
  static let parameter: JSON = [
    "steps": .boolean + ["description": "Adds `turn`: the steps that the caller can take now."]
  ]
  static let field: JSON = [
    "turn": .shape([
      "steps": .array(.string), "others": .array(.string), "due": .string, "hasHandled": .boolean,
      "needs": .array(.choice(Turn.Need.allCases.map(\.rawValue))),
    ])
  ]

  /// The declaration names roles, and these steps are the owner's, whatever its roles.
  private static let ofOwner: Set<String> = ["addReader", "removeReader", "print"]
  /// Statuses in which a record waits for a second member, unless its kind says more.
  private static let waiting: Set<String> = ["PROPOSED"]

  private let user: DeskOperator
  private let member: Member
  private let viewer: Viewer

  /// - Returns: `nil` unless the request asks for steps.
  init?(for call: Call, at desk: Desk) async throws {
    guard try call.flag("steps") else { return nil }
    let ledger = desk.followersSession.ledger
    user = call.user
    member = try await ledger.member(desk.identity.member)
    var viewer = Viewer(
      user.person, roles: user.roles, at: member, try await ledger.standing(), timeMs: desk.nowMs())
    viewer.isPostingAutomatic = desk.rules.current.flows?.contains("postings") ?? false
    self.viewer = viewer
  }

  /// The field `turn` of a record.
  func json(of value: ProvenValue, _ kind: Kind, events: [AssetEvent] = []) -> JSON {
    let turn = Turn(of: value.asset, value.value, after: events.map(\.operation), for: viewer)
    let status = JSON(value.value[...], as: kind.message)["status"]?.text ?? ""
    let head = kind.head(of: value)
    let hasHandled = head.map(viewer.hasHandled) ?? false
    func fits(_ method: Method) -> Bool {
      guard let transition = method.transition else { return turn.fits[method.name] ?? true }
      // A copy follows its origin.
      guard head?.hasOrigin != true else { return false }
      return turn.fits[method.name] ?? transition.from.map(Schema.name(ofStatus:)).contains(status)
    }
    func isOwn(_ step: Step) -> Bool {
      let name = step.method.name
      let needsAnother = step.method.transition?.needsAnother ?? false
      return step.isPermitted(to: user, at: member) && !turn.barred.contains(name)
        && !(needsAnother && hasHandled)
        && !(Self.ofOwner.contains(name) && head?.owner != member.id)
    }
    let open = kind.steps.filter { fits($0.method) }
    let own = open.filter(isOwn).map(\.method)
    let second = own.first { Self.waiting.contains(status) && $0.transition?.needsAnother == true }
    var json: JSON = [
      "steps": .texts(own.map(\.name)),
      "others": .texts(open.filter { !isOwn($0) }.map(\.method.name)),
      "hasHandled": .flag(hasHandled), "needs": .texts(turn.needs.map(\.rawValue)),
    ]
    json["due"] = (turn.due ?? second?.name).map(JSON.text)
    return ["turn": json]
  }
}

extension Offers? {
  /// A record as an answer has it, with its steps if they were asked for.
  func record(_ value: ProvenValue, _ kind: Kind, events: [AssetEvent] = []) -> JSON {
    kind.json(value) + (self?.json(of: value, kind, events: events) ?? [:])
  }
}
