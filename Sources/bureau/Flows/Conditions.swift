internal import LedgerClient
package import LedgerModel
internal import NetworkLayout
internal import Wire
package import Wording
package import Workflows

/// Something that must hold for a bureau to do its work.
package struct Condition: Sendable {
  package let isMet: Bool
  /// The condition that holds, or the fault and its remedy.
  package let words: Words
  /// Whether it is about a member's key, without which the member can do nothing.
  package var isOfKey: Bool = false

  package init(_ isMet: Bool, _ met: Words, else unmet: @autoclosure () -> Words) {
    self.isMet = isMet
    words = isMet ? met : unmet()
  }
}

extension Session {
  /// The conditions of a desk's member: its key, the roles of its flows, and its partners.
  /// - Throws: If no node answers.
  package func conditions(of rules: Rules) async throws -> [Condition] {
    let (key, member) = try await keyCondition()
    guard let member else { return [key] }
    var conditions = [key]
    for flow in Flow.all where rules.runs(flow.name) {
      let lacking = (Flow.roles[flow.name] ?? []).filter { !member.roles.contains($0) }
      conditions.append(
        Condition(
          lacking.isEmpty, "\(member.id) has the roles of flow \(flow.name)",
          else: "flow \(flow.name) needs \(lacking.joined(separator: ", ")), which \(member.id) "
            + "lacks: decide --set-roles, or take the flow from desk.json"))
    }
    var partners = rules.partners ?? [:]
    if let feedback = rules.feedback { partners["feedback"] = feedback }
    for (name, partner) in partners.sorted(by: { $0.key < $1.key }) {
      let terms = try await ledger.terms(partner.channel).terms
      conditions.append(
        Condition(
          terms?.closed == false, "partner \(name) of \(member.id) has channel \(partner.channel)",
          else: "partner \(name) of \(member.id) names channel \(partner.channel), which is not "
            + "open: correct desk.json, or open the channel"))
    }
    return conditions
  }

  /// Whether the chain accepts one of the member's keys at hand.
  /// - Returns: Also the member, if it does.
  package func keyCondition() async throws -> (Condition, Member?) {
    var member: Member?
    var reason: Words = "the chain has another key"
    do throws(LedgerClientFault) {
      let found = try await ledger.member(identity.member)
      if try await identity.hasSigningKey(found.signingKey) { member = found }
      if found.isSuspended {
        member = nil
        reason = "the member is suspended"
      }
    } catch {
      // A new key may be in a device that this program cannot reach.
      guard !error.isOfOneNode || error.deviceFailure != nil else { throw error }
      reason = Words(finished: "\(error)")
    }
    var condition = Condition(
      member != nil, "the key of \(identity.member) is the registered one",
      else: "the key of \(identity.member) does not count (\(reason)): see 'yilian key list' and "
        + "'yilian key rotate'")
    condition.isOfKey = true
    return (condition, member)
  }
}
