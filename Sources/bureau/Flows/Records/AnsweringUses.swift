internal import BuiltinContracts
internal import Cryptography
internal import Documents
internal import LedgerClient
internal import LedgerModel
internal import LightVerifier
internal import Logging
internal import NetworkLayout
internal import Wire
internal import Workflows

extension FlowContext {
  /// Follows the uses that ask for records of the member.
  var answeringUses: Follower {
    follower("uses", of: [AuthorisationContract.asset(ofUse: "").namespace]) { events in
      for use in try await session.visible(events.assets).values {
        let state = try AuthorisationUseState(strict: use.value, limit: Limits.valueBytes)
        let own = zip(state.use.records, state.owners).filter { $1 == identity.member }
        guard !own.isEmpty else { continue }
        let job = Job(
          .answerUses, own.compactMap { record, _ in AssetID(named: record) },
          details: [
            "use": use.asset.key, Job.asker: state.member, "purpose": state.use.reason.purpose,
            "authorisation": state.use.authorisation, "registrar": state.registrar,
          ])
        if state.status == .asked { try await follow(job) } else { try await todos.remove(job) }
      }
    }
  }
}

extension Rule {
  /// Releases the keys of the member's records to who may read them, each for one use.
  static let answerUses: Rule = Rule(
    name: "answerUses", role: .keeper, retries: true, isAutomatic: { $0.answerUses },
    isDue: { context, job in
      let (state, answer) = try await context.ledger.message(
        AuthorisationUseState.self, of: job.use)
      guard let state, state.status == .asked else { return false }
      return answer.header.timeMs < state.timeMs + AuthorisationContract.Limit.useMs
        && job.records.contains { state.keys(of: $0) == nil }
    },
    perform: { context, job in
      try await context.session.answer(
        job.use, trusting: context.rules.registrars, deniesStale: true)
    },
    decline: { context, job in try await context.session.deny(job.use, because: "owner") })
}

extension Job {
  fileprivate var use: AssetID { AuthorisationContract.asset(ofUse: details["use"] ?? "") }
}
