internal import BuiltinContracts
package import ChainWorkflows
internal import Clocks
internal import Cryptography
internal import LedgerClient
internal import LedgerModel
package import RecordWorkflows
internal import SwiftProtobuf
internal import Wire

/// The progress of an application, as the chain on which it was made proves it.
package struct ApplicationProgress: Encodable, Sendable {
  /// The reason why the application has stopped, and the next step.
  package struct Cause: Encodable, Sendable {
    package let code: String
    package let remedy: String

    init(_ cause: Refusal.Code) {
      code = cause.name
      remedy = cause.remedy
    }
  }

  /// The statuses before there is a claim.
  enum Stage: String { case sent, delivered, held, declined, undelivered }

  package let number: String
  /// A `Stage`, the claim's status, or `failed` after a payment that the bank did not make.
  package internal(set) var status: String
  /// The name that the claim has, or will have.
  package let claim: String
  package internal(set) var packet: String?
  package internal(set) var grantedFen: Int64?
  package internal(set) var cause: Cause?
}

/// Sends an organisation's applications to the provinces, and follows them.
package struct ApplicationOutbox: Sendable {
  /// Everything that the ledger has under one number.
  private struct History {
    var claim: (name: String, state: ClaimState)?
    /// The organisation's newest packet.
    var newest: RelaySentPacket?
    var province: String = ""
    /// The keys under which others send.
    var taken: Set<DocumentKey> = []
  }

  /// The key of a document on one channel.
  private struct DocumentKey: Hashable {
    let channel: String
    let key: String
  }

  /// How often an application can be corrected and sent again.
  private static let versions: ClosedRange<UInt64> = 1...16

  private let session: Session
  private let ways: [Crossing]
  private let sender: ApplicationSender
  /// The ranges of claims that other chains decide.
  private let provinces: [WireRegister]
  private let registers: Registers

  /// - Parameter ways: The ways to the provinces.
  package init(in session: Session, over ways: [Crossing]) async throws {
    self.session = session
    self.ways = ways
    sender = ApplicationSender(
      chain: session.ledger.genesis.lineageID.bytes,
      organisation: try await session.member().organisation)
    registers = try await session.ledger.standing().registers
    provinces = registers.records.filter {
      $0.kind == Claims.name && !$0.chain.isEmpty && $0.prefix.count >= 2
    }
  }

  /// - Returns: `nil` if the organisation has sent no application of this number.
  package func progress(of number: String) async throws -> ApplicationProgress? {
    try await progress(of: number, history(of: number))
  }

  /// Sends an application, unless the same is under way or has its claim.
  /// - Parameter provider: Checks the applicant by the order's evidence, and only before sending.
  package func send(
    _ order: ApplicationOrder, provider: () throws -> IdentityProvider
  ) async throws -> (progress: ApplicationProgress, already: Bool) {
    var application = order.application
    let number = application.number
    let province = application.summary.province
    guard let chain = registers.register(Claims.name, for: "\(province):")?.chain.octets,
      var way = try await session.way(to: chain, among: ways)
    else { throw LedgerClientFault(ApplicationCause.noChannel, "region", application.region) }
    let known = try await history(of: number)
    if let progress = try await repeated(application, known) { return (progress, true) }
    if let evidence = order.evidence {
      application.check = try await session.checkApplicant(
        evidence, of: application.digest, at: provider())
    }
    try await session.ledger.verifyCheck(
      of: application.summary, sentAtMs: session.clock.nowMs(), madeOn: sender.chain)
    way.policy = Self.policy(of: application)
    let free = keys(of: number).first {
      !known.taken.contains(DocumentKey(channel: way.channel, key: $0))
    }
    // The claim's name does not depend on the key, so nobody can block a number.
    let key = free ?? "\(number)~\(randomBytes(8).hex)"
    let former = known.newest.flatMap { $0.packet.document.key == key ? $0.packet.document : nil }
    var document = RelayDocument()
    document.key = key
    document.version = (former?.version ?? 0) + 1
    guard Self.versions ~= document.version else {
      throw LedgerClientFault(ApplicationCause.numberTaken, "number", number)
    }
    let packet = RelayPacket(Arrival.applicationType, document, isDocument: true)
    let plan = try await session.plan(
      session.address(packet, way), content: application.sortedJSON())
    let outcome = try await session.attempt(plan).outcome
    guard outcome.done, !outcome.already else {
      // The same request may have been answered meanwhile.
      if let progress = try await repeated(application, history(of: number)) {
        return (progress, true)
      }
      throw LedgerClientFault.foreseen(outcome.code ?? "", outcome.field ?? "", outcome.value ?? "")
    }
    let sent = ApplicationProgress(
      number: number, status: ApplicationProgress.Stage.sent.rawValue,
      claim: sender.claim(for: number, in: province))
    return (sent, false)
  }

  /// The packet's policy names the application, because a sender cannot open what it has sent.
  private static func policy(of application: Application) -> String {
    "application/\(application.digest.hex.prefix(32))"
  }

  /// The keys of an application's document. The second serves if others have taken the first.
  private func keys(of number: String) -> [String] {
    [number, "\(number)~\(sender.claim(for: number, in: "").suffix(16))"]
  }

  /// The progress of an application that needs no sending; `nil` if it does.
  /// - Throws: If another application that may still be paid has its number.
  private func repeated(_ application: Application, _ known: History) async throws
    -> ApplicationProgress?
  {
    guard let progress = try await progress(of: application.number, known) else { return nil }
    let policy = known.newest?.packet.policy ?? ""
    // A document that was sent by other means does not name its digest.
    let isSame =
      policy.hasPrefix("application/")
      ? policy == Self.policy(of: application)
      : known.claim?.state.facts.invoices == application.invoices
    switch ApplicationProgress.Stage(rawValue: progress.status) {
    case .declined, .undelivered: return nil
    case .held where known.province == application.summary.province:
      let curedByResending = [ApplicationCause.noCheck.name, ApplicationCause.notReleased.name]
      return isSame && !curedByResending.contains(progress.cause?.code ?? "") ? progress : nil
    default:
      guard isSame else {
        throw LedgerClientFault(ApplicationCause.numberTaken, "number", application.number)
      }
      return progress
    }
  }

  private func progress(of number: String, _ known: History) async throws -> ApplicationProgress? {
    let packet = known.newest.map { "\($0.packet.channel):\($0.packet.sequence)" }
    if let (name, claim) = known.claim {
      let channel = known.newest?.packet.channel
      let hasFailed = try await session.hasFailed(claim, named: name, over: channel)
      return ApplicationProgress(
        number: number, status: hasFailed ? "failed" : claim.statusName, claim: name,
        packet: packet, grantedFen: claim.facts.hasAssessment ? claim.grantedFen : nil,
        cause: try await isCorrectedTooLate(known) ? .init(ApplicationCause.lateCorrection) : nil)
    }
    guard let sent = known.newest else { return nil }
    var cause = try await session.answer(to: sent.packet)
    let stage: ApplicationProgress.Stage
    if let reported = cause {
      stage = ApplicationCause.final.contains { $0.name == reported.name } ? .declined : .held
    } else if [.sent, .acknowledged].contains(sent.state) {
      stage = sent.state == .sent ? .sent : .delivered
    } else {
      stage = .undelivered
      cause = ApplicationCause.undelivered
    }
    return ApplicationProgress(
      number: number, status: stage.rawValue, claim: sender.claim(for: number, in: known.province),
      packet: packet, cause: cause.map { .init($0) })
  }

  /// A held application may become a claim while its correction is under way.
  private func isCorrectedTooLate(_ known: History) async throws -> Bool {
    guard let packet = known.newest?.packet, packet.document.version > 1 else { return false }
    return try await session.answer(to: packet)?.name == ApplicationCause.numberTaken.name
  }

  private func history(of number: String) async throws -> History {
    try Application.check(number: number)
    var known = History()
    let names = provinces.map { sender.claim(for: number, in: Self.code(of: $0)) }
    let claims = try await session.ledger.messages(ClaimState.self, of: names.map(Claims.asset))
    known.claim =
      zip(names, claims).lazy.compactMap { name, claim in claim.map { (name, $0) } }.first
    for sent in try await packets(of: number) {
      let isTakenAtDestination = sent.outcome.result.octets == Array("message.other_origin".utf8)
      let isOwn = sent.packet.organisation == sender.organisation
      if isTakenAtDestination || !isOwn {
        known.taken.insert(DocumentKey(channel: sent.packet.channel, key: sent.packet.document.key))
      }
      guard isOwn, sent.packet.sentMs >= known.newest?.packet.sentMs ?? 0 else { continue }
      known.newest = sent
      let province = provinces.first { $0.chain == sent.packet.destinationChain }
      known.province = province.map(Self.code) ?? ""
    }
    return known
  }

  /// The packets that anybody sent to any province under the keys of a number.
  private func packets(of number: String) async throws -> [RelaySentPacket] {
    var assets: [AssetID] = []
    for chain in Set(provinces.map(\.chain)) {
      for key in keys(of: number) {
        assets += Self.versions.compactMap { version in
          var document = RelayDocument()
          document.key = key
          document.version = version
          var packet = RelayPacket(Arrival.applicationType, document)
          packet.sourceChain = sender.chain.data
          packet.destinationChain = chain
          return RelayContract.businessKey(of: packet).map {
            RelayContract.sentKey(Arrival.applicationType, $0)
          }
        }
      }
    }
    let uses = try await session.ledger.messages(RelayBusinessKeyUse.self, of: assets)
    let sent = uses.compactMap { use in use.map { RelayContract.sent($0.channel, $0.sequence) } }
    return try await session.ledger.messages(RelaySentPacket.self, of: sent).compactMap(\.self)
  }

  private static func code(of province: WireRegister) -> String {
    province.prefix.prefix(2) + "0000"
  }
}
