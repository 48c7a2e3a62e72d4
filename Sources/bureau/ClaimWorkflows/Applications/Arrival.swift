package import BuiltinContracts
internal import ChainWorkflows
internal import Clocks
internal import Cryptography
internal import Documents
internal import LedgerClient
package import LedgerModel
internal import LightVerifier
internal import RecordWorkflows
internal import SwiftProtobuf
internal import Wire

/// An application, or a request for one of its invoices, that came for the member.
package struct Arrival: Sendable {
  static let applicationType: String = "reimbursement.apply"
  package static let documents: String = "document.received"
  package static let notices: String = "notice.received"

  package let asset: AssetID
  /// The position of its arrival in the log.
  package let position: UInt64
  let packet: RelayPacket

  package static func isApplication(_ asset: AssetID) -> Bool {
    asset.namespace == documents && asset.key.hasPrefix("\(applicationType):")
  }

  package static func isRequest(_ asset: AssetID) -> Bool {
    asset.namespace == notices && OnApplication.namesRequest(asset.key)
  }

  /// The sending organisation, named so that those of two chains differ.
  package var senderName: String {
    "\(packet.organisation.shortened)@\(packet.sourceChain.octets.prefix(4).hex)"
  }

  var sender: ApplicationSender {
    ApplicationSender(chain: packet.sourceChain.octets, organisation: packet.organisation)
  }

  var wayBack: Crossing { Crossing(over: packet.channel, to: packet.sender).forApplications }
}

extension Crossing {
  /// The same way, on which a packet waits for as long as the channel allows.
  var forApplications: Crossing {
    var crossing = self
    crossing.timeoutSeconds = .max
    crossing.fitsChannel = true
    crossing.purpose = "异地报销"
    return crossing
  }
}

extension RelayPacket {
  var document: RelayDocument {
    (try? RelayDocument(strict: body.octets, limit: Limits.valueBytes)) ?? RelayDocument()
  }

  /// The key of the notice that tells this packet's sender a cause.
  fileprivate func answerKey(_ cause: Refusal.Code) -> String {
    "\(cause.name):\(commitment.octets.prefix(16).hex)"
  }
}

extension Session {
  /// The newest packet that an asset names; `nil` if it is for another member.
  package func arrival(_ asset: AssetID) async throws -> Arrival? {
    let name: (channel: String, sequence: UInt64)?
    if asset.namespace == Arrival.documents {
      name = try await ledger.message(RelayReceivedDocument.self, of: asset).message
        .map { ($0.channel, $0.sequence) }
    } else {
      name = try await ledger.message(RelayReceivedNotice.self, of: asset).message
        .map { ($0.channel, $0.sequence) }
    }
    guard let name else { return nil }
    let (received, answer) = try await ledger.message(
      RelayReceivedPacket.self, of: RelayContract.received(name.channel, name.sequence))
    guard let packet = received?.packet, packet.recipient == identity.member else { return nil }
    return Arrival(asset: asset, position: answer.fact?.leaf.position ?? 0, packet: packet)
  }

  /// Opens a packet's content. However often that is tried, the ledger records it once a day.
  func content(of arrival: Arrival) async throws -> [UInt8] {
    let packet = arrival.packet
    return try await ledger.content(
      ofPacket: packet.sequence, received: packet.channel, source: ledger.sourceSuite(of: packet),
      by: identity, timeMs: clock.nowMs()) ?? []
  }

  /// Opens records for an application, under one use for each day.
  func open(_ records: [AssetID], for summary: ApplicationSummary) async throws -> AssetID {
    let secret = summary.check?.salt ?? ""
    let name = Digest(
      ofLines: [identity.member, secret, summary.digest.hex, "\(today.number)"]
        + records.map { "\($0)" })
    let reason = AuthorisationReason("application \(summary.number)", by: identity.member)
    return try await ledger.open(
      records, because: reason, named: String(name.hex.prefix(32)), by: identity)
  }

  /// Does the work for a packet, and tells its sender the cause if that stops it.
  func answering(_ arrival: Arrival, _ work: () async throws -> Void) async throws {
    do { try await work() } catch {
      let fault = (error as? RecordWait)?.fault ?? error as? LedgerClientFault
      if let cause = ApplicationCause.reportedToSender.first(where: {
        $0.name == fault?.refusalCode
      }) {
        // If the channel has no room now, the next try reports the cause.
        try? await tell(cause, to: arrival)
      }
      throw error
    }
  }

  /// Tells the sender of a packet a cause, once.
  package func tell(_ cause: Refusal.Code, to arrival: Arrival) async throws {
    var packet = RelayPacket("notice", RelayNotice.with { $0.matter = cause.name })
    packet.businessKey = arrival.packet.answerKey(cause)
    guard try await sentNotice(packet.businessKey).map({ $0.status == .undelivered }) ?? true
    else { return }
    try await submit(plan(address(packet, arrival.wayBack)))
  }

  /// Whether the member's organisation has told the sender that it does no more for a packet.
  package func hasDeclined(_ arrival: Arrival) async throws -> Bool {
    let assets = ApplicationCause.final.map {
      AssetID(namespace: "notice.sent", key: arrival.packet.answerKey($0))
    }
    for case let notice? in try await ledger.messages(RelaySentNotice.self, of: assets) {
      let sent = try await sentPacket(notice.channel, notice.sequence)
      if try await sent?.packet.organisation == member().organisation { return true }
    }
    return false
  }

  /// The cause that the recipient of a packet has told last; `nil` if it has told none.
  func answer(to packet: RelayPacket) async throws -> Refusal.Code? {
    let causes = ApplicationCause.reportedToSender + ApplicationCause.final
    let notices = try await ledger.messages(
      RelayReceivedNotice.self,
      of: causes.map { AssetID(namespace: Arrival.notices, key: packet.answerKey($0)) })
    let answers = zip(causes, notices).compactMap {
      cause, notice -> (cause: Refusal.Code, sequence: UInt64)? in
      guard let notice, notice.channel == packet.channel else { return nil }
      return (cause, notice.sequence)
    }
    return answers.max { $0.sequence < $1.sequence }?.cause
  }

  func sentNotice(_ key: String) async throws -> RelaySentNotice? {
    let asset = AssetID(namespace: "notice.sent", key: key)
    return try await ledger.message(RelaySentNotice.self, of: asset).message
  }

  package func sentPacket(_ channel: String, _ sequence: UInt64) async throws -> RelaySentPacket? {
    try await ledger.message(RelaySentPacket.self, of: RelayContract.sent(channel, sequence))
      .message
  }

  /// The first of some ways that leads to a chain; `nil` if none does.
  func way(to chain: [UInt8], among ways: [Crossing]) async throws -> Crossing? {
    let terms = try await ledger.messages(
      WireChannelRecord.self, of: ways.map { Channel.asset($0.channel) })
    for case (let way, let channel?) in zip(ways, terms) {
      if channel.remoteChain.octets == chain, !channel.closed { return way.forApplications }
    }
    return nil
  }
}
