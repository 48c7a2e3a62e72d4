internal import HTTPServer
internal import LedgerClient
internal import LedgerModel
internal import LightVerifier
internal import Logging
internal import NetworkLayout
internal import SwiftProtobuf
internal import Wire
internal import Wording
internal import Workflows

// Joint decisions. The desk proposes and votes only if it was given a governor's key.
extension Desk {
  static let voteRoutes = [
    Route(
      method: "GET", path: "/v1/votes", name: "votes",
      summary: "Open governance proposals, with their changes in the caller's language.",
      answer: .shape([
        "proposals": .array(
          .shape([
            "id": .string, "organisation": .string, "reason": .string, "deadlineMs": .whole,
            "changes": .array(.string), "lines": .array(.string),
            "ballots": .array(.shape(["organisation": .string, "approve": .boolean])),
          ])), "needed": .whole, "height": .whole,
      ])
    ) { desk, _ in try await desk.proposals() },
    Route(
      method: "POST", path: "/v1/votes/{key}", name: "vote",
      summary: "Casts the vote of the member's organisation. It is final; repeating is safe.",
      roles: [["governor"]], body: .fields(["approve": .boolean, "opinion": .string]),
      answer: .shape(receiptFields + ["already": .boolean])
    ) { desk, call in try await desk.readers.use(by: call.user) { try await desk.vote(call) } },
    Route(
      method: "POST", path: "/v1/proposals/{key}", name: "propose",
      summary: "Proposes changes, in the JSON of `yilian governance propose --changes`.",
      roles: [["governor"]],
      body: .fields(["changes": .array(.shape([:])), "reason": .string, "hours": .whole]),
      answer: .shape(receiptFields + ["already": .boolean]), once: .answer
    ) { desk, call in try await desk.readers.use(by: call.user) { try await desk.propose(call) } },
  ]

  static let decisionsRoute = Route(
    method: "GET", path: "/v1/decisions", name: "decisions",
    summary: "The newest proposals that are no longer open, and how each ended.",
    answer: .shape([
      "decisions": .array(
        .shape([
          "id": .string, "organisation": .string, "reason": .string, "status": .string,
          "proposedMs": .whole, "decidedHeight": .whole, "changes": .array(.string),
          "lines": .array(.string),
          "ballots": .array(.shape(["organisation": .string, "approve": .boolean])),
        ]))
    ])
  ) { desk, _ in try await desk.decisions() }

  /// Proposals that one answer looks at.
  private static let decisionsMax: Int = 50
  /// A week, as on the command line.
  private static let votingHours: Int = 168

  /// Whether the desk has a key that votes.
  func votes(as member: Member) -> Bool {
    configuration.governorKey != nil || member.roles.contains("governor")
  }

  private func proposals() async throws -> WebResponse {
    let (all, answer) = try await ledger.openProposals()
    // Expired ones stay listed until the next proposal or vote.
    let ids = all.filter { answer.header.timeMs < $0.deadlineMs }.map(\.proposal)
    let states = try await ledger.messages(WireProposal.self, of: ids.map(Governance.proposal))
    let names = try await ChainNames(
      in: states.flatMap { $0?.changes ?? [] }, on: ledger, routers.known)
    let proposals = zip(ids, states).compactMap { id, state -> JSON? in
      state.map { $0.json(names) + ["id": .text(id), "deadlineMs": .number($0.deadlineMs)] }
    }
    return WebResponse([
      "proposals": .list(proposals), "height": .number(answer.header.executed.height),
      "needed": .number(try await 2 * ledger.roster().active.count / 3 + 1),
    ])
  }

  /// The trail of the open proposals names all that there were: twice, unless one expired.
  private func decisions() async throws -> WebResponse {
    let answer = try await ledger.trail(of: Governance.open, most: 2 * Self.decisionsMax)
    let events = (answer.fact?.events ?? []).filter { $0.operation == "propose" }
      .suffix(Self.decisionsMax).reversed()
    let ids = try events.map {
      try WireOpenProposal(strict: $0.details, limit: Limits.valueBytes).proposal
    }
    let states = try await ledger.messages(WireProposal.self, of: ids.map(Governance.proposal))
    let roster = try await ledger.roster()
    let names = try await ChainNames(
      in: states.flatMap { $0?.changes ?? [] }, on: ledger, routers.known)
    var decisions: [JSON] = []
    for (event, (id, state)) in zip(events, zip(ids, states)) {
      guard let state else { continue }
      let status = ProposalView(id, state, roster: roster, at: answer.header).status
      guard status != .open else { continue }
      let ending: JSON = [
        "id": .text(id), "status": .text(status.rawValue), "proposedMs": .number(event.timeMs),
        "decidedHeight": .number(state.decidedHeight),
      ]
      decisions.append(state.json(names) + ending)
    }
    return WebResponse(["decisions": .list(decisions)])
  }

  private func vote(_ call: Call) async throws -> WebResponse {
    guard case .flag(let approves) = call.fields["approve"] else {
      throw Problem.invalid("approve", call.fields["approve"] ?? "", oneOf: ["true", "false"])
    }
    let opinion = try call.text("opinion")
    guard let proposal = try await ledger.proposal(call.key).state else {
      throw Problem.absent(call.key)
    }
    // The changes of a proposal never change, so these are the ones that the operator has read.
    let plan = try await session.vote(
      on: call.key, proposal, approves: approves, opinion: opinion, onStandstill: .refuse
    ) { identity }
    let voter = Session(ledger, as: try await governor(), clock: clock)
    return try await answer(call, submitting: voter.sign(plan), as: voter.identity)
  }

  private func propose(_ call: Call) async throws -> WebResponse {
    let given = (["changes": call.fields["changes"] ?? .null] as JSON).encoded
    guard let changes = try? WirePropose(jsonUTF8Bytes: given).changes else {
      throw Problem.invalid("changes", "", remedy: "\(WirePropose.fault(ofJSON: given))")
    }
    guard !changes.isEmpty else {
      throw Problem.invalid("changes", "", remedy: "give a list of at least one change")
    }
    guard case .integer(let hours) = call.fields["hours"] ?? .number(Self.votingHours), hours > 0
    else {
      throw Problem.invalid(
        "hours", call.fields["hours"] ?? "", remedy: "give a whole number above 0")
    }
    let reason = try call.text("reason")
    let proposer = Session(ledger, as: try await governor(), clock: clock)
    let plan = try await session.propose(
      call.key, changes, because: reason, hours: UInt64(hours), onStandstill: .refuse
    ) { _ in }
    return try await answer(call, submitting: proposer.sign(plan), as: proposer.identity)
  }

  /// Opened for each vote: the key may be on a medium that is there only then.
  private func governor() async throws -> Identity {
    guard let key = configuration.governorKey else {
      guard votes(as: try await ledger.member(identity.member)) else { throw Problem.noGovernor }
      return identity
    }
    let (file, passphrase) = (home.resolving(key), home.resolving(configuration.passphrase))
    do {
      return try await blocking { try Identity.open(file, passphrase: passphrase) }
    } catch  where !error.isOutage {
      logger.error("governor's key not opened", metadata: ["reason": "\(error)"])
      throw Problem.noGovernor
    }
  }
}

extension WireProposal {
  fileprivate func json(_ names: ChainNames) -> JSON {
    let votes = ballots.map { ballot -> JSON in
      ["organisation": .text(ballot.organisation), "approve": .flag(ballot.approve)]
    }
    return [
      "organisation": .text(organisation), "reason": .text(reason), "ballots": .list(votes),
      "changes": .texts(changes.map(\.words.description)), "lines": .texts(changes.map(names.line)),
    ]
  }
}

extension Problem {
  fileprivate static let noGovernor = Problem(
    "desk.no_governor", status: 403, field: "governorKey", value: "",
    remedy: "this desk has no key that votes: name a readable governorKey in desk.json")
}
