internal import BuiltinContracts
internal import Cryptography
internal import HTTPServer
internal import LedgerModel
internal import LedgerStore
internal import NodeAPI
internal import Wire

/// Who asks for what is on the ledger, and what is answered.
///
/// - Source: docs/spec/14-api.md, "Who may ask"
struct Reader: Sendable {
  /// May ask for everything.
  static let auditor = "auditor"

  /// `nil` for a stranger.
  let member: Member?
  private let standing: Standing
  private let ledger: Ledger

  /// Checks who asks, if the question says so.
  init(
    _ question: Question, admission: Admission, ledger: Ledger, nowMs: UInt64
  ) throws(Problem) {
    self.ledger = ledger
    standing = admission.rules.standing
    guard let bytes = question.signed else {
      member = nil
      return
    }
    let signed: WireSignedQuery
    let body: WireQueryBody
    do {
      signed = try WireSignedQuery(strict: bytes, limit: 4_096)
      body = try WireQueryBody(strict: signed.body.octets, limit: 4_096)
    } catch {
      throw Problem(.wire(error))
    }
    let content = question.body.map { ledger.suite.hash(.query, $0).bytes } ?? []
    guard body.target.utf8.elementsEqual(question.target.utf8), body.content.octets == content
    else {
      throw Problem(
        "query.other_question", status: 401, field: "target", value: body.target,
        remedy: "sign this request's own method, path, query and body")
    }
    member = try signed.asker(
      body.member, chainID: body.chainID.octets, timeMs: body.timeMs, admission: admission,
      ledger: ledger, nowMs: nowMs)
  }

  /// Somebody who does not say who they are.
  init(stranger ledger: Ledger) {
    member = nil
    standing = Standing()
    self.ledger = ledger
  }

  /// The same reader as the member is now.
  func renewed(_ admission: Admission) throws(Problem) -> Reader {
    guard let member else { return self }
    let now = try admission.member(member.id)
    try admission.checkStanding(of: now)
    guard now.signingKey == member.signingKey else { throw refusal("the log") }
    return Reader(now, standing: admission.rules.standing, ledger: ledger)
  }

  /// A member who was found to ask.
  init(_ member: Member, standing: Standing, ledger: Ledger) {
    self.member = member
    self.standing = standing
    self.ledger = ledger
  }

  var isAuditor: Bool { member?.roles.contains(Self.auditor) ?? false }

  /// Whether the closed parts of values are shown.
  var seesClosedParts: Bool {
    isAuditor || !(member?.wrappedIndexKey.isEmpty ?? true)
  }

  /// `false` if no asset of the namespace is shown, whatever its value.
  func maySeeSome(in namespace: String) -> Bool {
    isAuditor
      || BuiltinContracts.assets(in: namespace).map { $0.isPublic || member != nil } ?? false
  }

  /// Whether the asset's value and trail are shown, as it is in the newest executed state.
  /// - Parameter isUnnamed: Whether the asker would learn of it without having named it.
  func maySee(_ asset: AssetID, isUnnamed: Bool = false) throws(LedgerFault) -> Bool {
    let kind = BuiltinContracts.assets(in: asset.namespace)
    if isAuditor || kind?.isPublic ?? false { return true }
    guard let member, let kind else { return false }
    var question = AssetKind.Question(
      asker: member, asset: asset, value: try ledger.asset(asset)?.value, standing: standing)
    question.isUnnamed = isUnnamed
    return kind.answers(question)
  }

  /// - Parameter name: What the asker calls the asset: a refusal tells no more.
  /// - Throws: What is in the way of an answer about this asset.
  func check(_ asset: AssetID, named name: String? = nil, isUnnamed: Bool = false) throws(Problem) {
    do throws(LedgerFault) {
      guard try !maySee(asset, isUnnamed: isUnnamed) else { return }
    } catch {
      throw Problem(error)
    }
    throw refusal(name ?? "\(asset)")
  }

  /// Only auditors see records of the log that are about no asset.
  func checkAuditor(_ what: String) throws(Problem) {
    guard isAuditor else { throw refusal(what) }
  }

  private func refusal(_ what: String) -> Problem {
    guard let member else {
      return Problem(
        "query.not_signed", status: 401, field: "authorization", value: what,
        remedy: "only members may query this: identify the caller ('--as MEMBER' or '--key FILE')")
    }
    return Problem(
      "query.not_permitted", status: 403, field: "member", value: "\(member.id) asks for \(what)",
      remedy: "query as a member that it names, or as an auditor")
  }
}
