internal import Cryptography
package import LedgerModel
package import Wire

/// The condition of a ground that releases an invoice only for its payer's application.
///
/// - Source: docs/spec/40-flows.md, "Release of invoices".
package enum OnApplication {
  /// The kind of a ground that releases nothing, and puts this condition on those for invoices.
  /// Terms of every version can hold it.
  package static let kind: String = "application"
  /// Begins the key of a notice that requests an invoice. The answer has that key as its policy.
  package static let request: String = "application.invoice"

  /// The matter of a request for an invoice.
  package static func matter(for invoice: String) -> String {
    let name = Array(invoice.utf8)
    return "\(request):\(IntlSuite().hash(name.span).hex.prefix(32))"
  }

  /// Whether a key, policy or matter names one request.
  package static func namesRequest(_ text: String) -> Bool {
    text.utf8.starts(with: "\(request):".utf8)
  }
}

extension WireChannelRecord {
  /// Whether some of its grounds hold only on an application.
  package var hasConditions: Bool { grounds.contains { $0.kind == OnApplication.kind } }

  /// Whether invoices of a region go to a member of the other chain only on an application.
  package func needsApplication(for member: String, region: String) -> Bool {
    grounds.contains { $0.isFor(member, kind: OnApplication.kind) && $0.covers(region: region) }
  }

  /// The grounds that release some invoices without an application.
  package var standingGrounds: [WireGround] {
    grounds.filter {
      $0.kind == InvoiceContract.name && !needsApplication(for: $0.recipient, region: $0.region)
    }
  }
}

extension Method {
  /// `relay.send`, which keeps the conditions of grounds and consents.
  var keepingConditions: Method {
    amended(
      in: 3, RelaySend.self,
      touches: { $0.packet.share == nil ? [] : [ShareMessage.delivery($0.packet)] },
      derives: { call, state in
        let packet = call.packet
        let checks = AuthorisationContract.checks(behind: packet.consent?.name ?? "", state)
        guard let share = packet.share,
          state(Channel.asset(packet.channel)).decoded(as: WireChannelRecord.self)?.hasConditions
            == true
        else { return checks }
        let invoice = state(ShareMessage.delivery(packet)).decoded(as: InvoiceState.self)
        let blue = invoice.flatMap { $0.isRed ? $0.related : nil }
        return checks
          + [blue, packet.request, packet.share(before: share), invoice?.arrival].compactMap(\.self)
      },
      perform: { (call, scope, send) throws(Refusal) in
        try send(&scope)
        guard scope.has(.groundConditions) else { return }
        if let (name, record) = call.packet.consent {
          try scope.checkPatientsAct(behind: name, for: [record])
        }
        if let share = call.packet.share { try scope.checkCondition(of: share, in: call.packet) }
      })
  }
}

extension InvoiceState {
  fileprivate var related: AssetID {
    InvoiceContract.asset(code: relatedCode, number: relatedNumber)
  }

  /// Whether an earlier share under its number may have been that of an annulled invoice.
  package func isNew(to channel: String) -> Bool {
    head.after > 0 && !releasedOver.contains(channel)
  }

  /// The packet that brought a copy; `nil` for the chain's own invoice.
  package var arrival: AssetID? {
    head.hasOrigin ? RelayContract.received(head.origin.channel, head.origin.sequence) : nil
  }
}

extension RelayPacket {
  fileprivate var share: InvoiceShare? {
    messageType == ShareMessage.name ? ShareMessage.body(of: self) : nil
  }

  /// The received request that the policy names.
  fileprivate var request: AssetID? {
    guard OnApplication.namesRequest(policy), policy.isRelayWord(within: Limits.nameBytes) else {
      return nil
    }
    var notice = RelayPacket()
    notice.businessKey = policy
    return NoticeMessage.delivery(notice)
  }

  /// The share that this one corrects: the first of the same invoice, or that of its blue one.
  fileprivate func share(before share: InvoiceShare) -> AssetID? {
    guard share.again > 0 || !share.blueNumber.isEmpty else { return nil }
    var first = self
    first.businessKey =
      share.again > 0
      ? key(share.facts.code, share.facts.number) : key(share.blueCode, share.blueNumber)
    return ShareMessage.origin(first)
  }
}

extension CallScope {
  fileprivate mutating func checkCondition(
    of share: InvoiceShare, in packet: RelayPacket
  ) throws(Refusal) {
    let region = share.facts.region
    guard try terms(packet.channel).needsApplication(for: packet.recipient, region: region) else {
      return
    }
    let earlier = packet.share(before: share).flatMap { value(of: $0, as: RelaySentMessage.self) }
    var (asset, invoice) = try invoice(share.facts.code, share.facts.number)
    let isThere = earlier?.recipient == packet.recipient && earlier?.status != .undelivered
    let corrected = share.again > 0 ? invoice : InvoiceState(at: invoice.related, declared)
    let isCorrection =
      isThere && (share.again > 0 || invoice.isRed) && corrected?.isNew(to: packet.channel) == false
    if !isCorrection, try !takeRequest(of: packet, for: asset.key), !isOwnersWill(packet, invoice) {
      throw Refusal(RelayContract.noRequest, field: "invoice", value: asset.key)
    }
    guard invoice.isNew(to: packet.channel) else { return }
    invoice.releasedOver.append(packet.channel)
    try append(to: asset, "share", value: invoice, details: packet.step)
  }

  /// Whether the packet answers a request for this invoice that came over its channel.
  private mutating func takeRequest(
    of packet: RelayPacket, for invoice: String
  ) throws(Refusal) -> Bool {
    guard let asset = packet.request, var notice = value(of: asset, as: RelayReceivedNotice.self),
      notice.channel == packet.channel, notice.recipient == caller.id
    else { return false }
    let matter = OnApplication.matter(for: invoice)
    guard !OnApplication.namesRequest(notice.matter) else { return notice.matter == matter }
    // A desk of 0.3.0 names the invoice only in the sealed content. Its request serves for one.
    notice.matter = matter
    try append(to: asset, "share", value: notice, details: packet.name)
    return true
  }

  /// The owner at the origin sends it under a consent or, without the safeguard `patients`, by
  /// hand. A hub may pass on what came so, but never what came for an application.
  private func isOwnersWill(_ packet: RelayPacket, _ invoice: InvoiceState) -> Bool {
    guard invoice.head.owner == caller.id else { return false }
    guard let arrival = invoice.arrival else {
      return !has(.patients) || has(.grounds) && packet.consent != nil
    }
    guard let came = value(of: arrival, as: RelayReceivedPacket.self) else {
      return false
    }
    return has(.patients)
      ? came.packet.consent != nil : !OnApplication.namesRequest(came.packet.policy)
  }
}
