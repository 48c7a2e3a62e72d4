package import Clocks
package import LedgerClient
package import LedgerModel
package import Wire
package import Wording

/// A member who can cast its organisation's vote.
package struct Governor {
  package let member: Member
  /// Opens the member's key file.
  package let identity: () throws -> Identity

  package init(member: Member, identity: @escaping () throws -> Identity) {
    self.member = member
    self.identity = identity
  }
}

/// Proposes changes of a chain's registry, votes on them and waits until they are in force.
package struct JointDecision {
  /// How long a decision that was made may take to be in force, and proven: an idle chain's next
  /// blocks come with its heartbeat.
  private static let patienceSeconds: UInt64 = 120
  private static let pause = Duration.milliseconds(100)
  /// Most proposals of one name that may be over before a new one is found no name.
  static let namesMax = 64

  package let ledger: RemoteLedger
  /// Told each step.
  package let say: (Words) -> Void
  package let clock: ProgramClock

  package init(on ledger: RemoteLedger, clock: ProgramClock, say: @escaping (Words) -> Void) {
    self.ledger = ledger
    self.say = say
    self.clock = clock
  }

  func session(of governor: Governor) throws -> Session {
    Session(ledger, as: try governor.identity(), clock: clock)
  }

  /// A name for a proposal: that of one that can still be voted on or waits to be in force, with
  /// it; else one that was never used.
  func find(_ name: String) async throws -> (id: String, proposal: WireProposal?) {
    for number in 1...Self.namesMax {
      let id = number == 1 ? name : "\(name)-\(number)"
      let (proposal, answer) = try await ledger.proposal(id)
      guard let proposal else { return (id, nil) }
      let isOpen = proposal.status == .open && answer.header.timeMs < proposal.deadlineMs
      if isOpen || proposal.status == .approved { return (id, proposal) }
    }
    throw Objection(
      "\(Self.namesMax) proposals named \(name) were not approved: use 'yilian governance propose'")
  }

  func propose(
    _ id: String, _ changes: [WireChange], because reason: String, hours: UInt64,
    by governors: [Governor]
  ) async throws {
    guard let governor = governors.first else { return }
    let session = try session(of: governor)
    let receipt = try await session.submit(
      session.proposal(id, changes, because: reason, hours: hours))
    say("\(governor.member.id) proposed \(id) at height \(receipt.height), proven")
  }

  /// Votes for each organisation that has not voted, until the proposal is decided.
  /// - Returns: How it stands then.
  @discardableResult
  func vote(_ id: String, by governors: [Governor]) async throws -> ProposalView {
    var (proposal, view) = try await ledger.readProposal(id)
    for governor in governors where proposal.status == .open {
      let hasVoted = proposal.ballots.contains {
        $0.organisation == governor.member.organisation
      }
      guard !hasVoted else { continue }
      let session = try session(of: governor)
      let receipt = try await session.submit(
        session.ballot(id, proposal, approves: true, "in favour"))
      say(
        "\(governor.member.id) voted yes on \(id) for \(governor.member.organisation) "
          + "at height \(receipt.height), proven")
      (proposal, view) = try await ledger.readProposal(id)
    }
    return view
  }

  /// Returns when a decision that was made is proven to be in force.
  func awaitEffect(_ id: String) async throws {
    let height: UInt64? = try await clock.poll(seconds: Self.patienceSeconds, every: Self.pause) {
      let (proposal, view) = try await ledger.readProposal(id)
      switch proposal.status {
      case .applied: return view.proven.height
      case .approved: return nil
      case .impossible:
        throw Objection("\(id) could not take effect: \(view.obstacle ?? "")")
      default:
        throw Objection(
          "\(id) is \(view.status.words): \(view.count)")
      }
    }
    guard let height else {
      throw Objection.unreachable(
        "\(id) is approved and not in force yet: see 'yilian governance show \(id)'")
    }
    say("\(id) is in force, proven at height \(height)")
  }

  /// Returns when no decision waits: changes may follow from those that do.
  package func awaitOthers() async throws {
    let none: Void? = try await clock.poll(seconds: Self.patienceSeconds, every: Self.pause) {
      try await ledger.pendingDecisions().decisions.isEmpty ? () : nil
    }
    guard none == nil else { return }
    throw Objection.unreachable(
      "decisions wait for the next epoch: see 'yilian governance pending'")
  }
}

// Changes that belong together, by whoever has a vote here.
extension JointDecision {
  /// Has a wrong record annulled, unless that was decided before.
  /// - Returns: The plan that carries the decision out, in a governor's session.
  package func annul(
    _ record: AssetID, because reason: String, hours: UInt64, by governors: [Governor]
  ) async throws -> (plan: Plan, session: Session)? {
    if try await ledger.annulment(of: record) == nil {
      let changes = [WireChange(.annulRecord("\(record)"))]
      let view = try await settle(
        "annul-\(record.key.prefix(40))", changes, because: reason, hours: hours, by: governors,
        agrees: { $0 == changes }, show: { _ in })
      if let missing = view.missing { throw Objection(missing) }
    }
    return try governors.first.map(session).map { ($0.annul(record), $0) }
  }

  /// Proposes the changes unless somebody did, votes for them, and waits for them if that decides.
  /// - Parameters:
  ///   - name: What the proposal is called, unless one of that name is over.
  ///   - agrees: Whether somebody else's proposal changes what this caller wants changed.
  ///   - show: Shows the changes that are voted for, before they are.
  package func settle(
    _ name: String, _ changes: [WireChange], because reason: String, hours: UInt64,
    by governors: [Governor], agrees: ([WireChange]) async throws -> Bool,
    show: ([WireChange]) -> Void
  ) async throws -> DecisionView {
    let (id, proposal) = try await find(name)
    if let proposal {
      guard try await agrees(proposal.changes) else {
        throw Objection(
          "proposal \(id) is open with other changes: see 'yilian governance show \(id)', and vote "
            + "with 'yilian governance vote \(id)'")
      }
      show(proposal.changes)
    } else {
      show(changes)
      try await propose(id, changes, because: reason, hours: hours, by: governors)
    }
    let view = try await vote(id, by: governors)
    if view.status == .approved || view.status == .applied {
      try await awaitEffect(id)
      return DecisionView(view, isInForce: true, notVoted: [])
    }
    let notVoted = try await ledger.roster().active.filter { organisation in
      !view.ballots.contains { $0.organisation == organisation }
    }
    return DecisionView(view, isInForce: false, notVoted: notVoted)
  }
}

/// What became of a decision, and who is still to vote.
package struct DecisionView: Encodable {
  var proposal: String
  package var inForce: Bool
  var status: ProposalStatus
  var approving: Int
  var needed: Int
  var active: Int
  /// Organisations that have not voted; empty once it is decided.
  var notVoted: [String]

  init(_ view: ProposalView, isInForce: Bool, notVoted: [String]) {
    proposal = view.id
    inForce = isInForce
    status = isInForce ? .applied : view.status
    approving = view.approving
    needed = view.needed
    active = view.active
    self.notVoted = notVoted
  }

  /// In one sentence; `nil` if nothing is missing.
  package var missing: Words? { missing(withSameCommand: true) }

  /// - Parameter withSameCommand: Whether the others can vote with the command that proposed.
  package func missing(withSameCommand: Bool) -> Words? {
    guard !inForce else { return nil }
    let count: Words = "\(approving) of \(active) organisations in favour, \(needed) needed"
    guard status == .open else { return "\(proposal) is \(status.words): \(count)" }
    guard withSameCommand else {
      return "not decided: \(count); not voted: \(notVoted.joined(separator: ", ")). Each of them "
        + "votes with 'yilian governance vote \(proposal) yes --as GOVERNOR'"
    }
    return "not decided: \(count); not voted: \(notVoted.joined(separator: ", ")). Each of them "
      + "votes with this command as its own governor, or with 'yilian governance vote "
      + "\(proposal) yes'"
  }
}
