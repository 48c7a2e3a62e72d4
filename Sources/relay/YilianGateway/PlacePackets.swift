internal import BuiltinContracts
internal import Cryptography
internal import GatewayKit
internal import LedgerClient
internal import LedgerModel
internal import Wire

/// Documents as packets of a channel to a place, and packets as documents.
struct PlacePackets: Sendable {
  /// What a packet is to a place.
  enum Reading: Sendable {
    case document(GatewayDocument)
    /// It can be none, by its sender's fault: it is settled so.
    case failure(RelayFailure, GatewayCode?)
    /// Sealed to a member, or a key, that is not ours.
    case sealedToOther(member: String)
    /// The ciphertext is not the one that was sent.
    case otherBytes
  }

  let chain: Digest
  let suite: any CryptoSuite
  let channel: String
  /// The gateway member, with the keys that open what is sealed to it.
  let identity: Identity

  var member: String { identity.member }

  // MARK: From the place

  /// A22. The call that deposits a document: the same document is always the same packet.
  /// - Parameter recipient: `nil` if there is no such member: the chain says so.
  func deposit(
    _ document: GatewayDocument, over terms: WireChannelRecord, to recipient: WireMemberRecord?,
    timeoutMs: UInt64? = nil, keyAge: Int = 0
  ) throws(CryptographyFault) -> (call: Transaction.Call, attachments: [[UInt8]]) {
    var packet = packet(of: document, over: terms)
    if let timeoutMs { packet.timeoutMs = timeoutMs }
    var call = RelayDeposit()
    call.origin = document.id.origin
    call.key = document.id.key
    call.document =
      RelayContract.documentHash(channel, call.origin, call.key, suite: suite).bytes.data
    var attachments: [[UInt8]] = []
    if let content = document.content {
      // Readers take a foreign chain's file from its evidence.
      let bytes = terms.trustRoot.isEmpty ? content.bytes : document.evidence
      let plain = PacketContent(bytes, blinding: blinding(of: document, keyAge: keyAge))
      packet.commitment =
        plain.commitment(
          schema: content.schema, version: content.schemaVersion, suite: suite
        ).bytes.data
      if let recipient {
        let (sealed, ciphertext) = try seal(plain, in: packet, to: recipient)
        call.sealed = sealed
        attachments = [ciphertext]
      }
    }
    call.packet = packet
    return (
      Transaction.Call(
        contract: RelayContract.name, method: "deposit", arguments: call.encoded,
        attachments: attachments.map { suite.hash(.attachment, $0) }),
      attachments
    )
  }

  /// A document's packet, without its commitment. Only evidence vouches for `told`.
  func packet(of document: GatewayDocument, over terms: WireChannelRecord) -> RelayPacket {
    var packet = RelayPacket()
    packet.version = RelayContract.Limit.packetVersion
    packet.sourceChain = terms.remoteChain
    packet.destinationChain = terms.localChain
    packet.channel = channel
    packet.messageType = document.heading.messageType
    packet.sender = document.heading.sender
    packet.recipient = document.heading.recipient
    packet.timeoutMs = document.heading.timeoutMs
    packet.policy = document.heading.policy
    packet.purpose = document.heading.purpose
    packet.businessKey = document.heading.businessKey
    packet.body = document.body.data
    packet.schema = document.content?.schema ?? 0
    packet.schemaVersion = document.content?.schemaVersion ?? 0
    if !terms.trustRoot.isEmpty { packet.told = document.told.data }
    return packet
  }

  /// A22. Secret, and the same for the same document: so is its commitment.
  private func blinding(of document: GatewayDocument, keyAge: Int) -> [UInt8] {
    let message =
      [Domain.depositBlinding.rawValue] + chain.bytes + Array(channel.utf8) + [0]
      + document.encoded
    return suite.authenticate(message.span, key: identity.sealingKeys[keyAge].secret).bytes
  }

  /// The same for the same evidence. Nobody else can calculate it, and use it up as a business key.
  func name(ofEvidence evidence: [UInt8], for recipient: String) -> String {
    let message =
      [Domain.depositBlinding.rawValue] + chain.bytes + Array(channel.utf8) + [1]
      + Array(recipient.utf8) + [0] + evidence
    let hash = suite.authenticate(message.span, key: identity.sealingKeys[0].secret)
    return "evidence:" + hash.bytes.prefix(16).hex
  }

  private func seal(
    _ content: PacketContent, in packet: RelayPacket, to recipient: WireMemberRecord
  ) throws(CryptographyFault) -> (sealed: RelaySealed, ciphertext: [UInt8]) {
    let key = SecretBytes(randomByteCount: suite.symmetricKeyByteCount)
    let ciphertext = try content.sealed(
      in: packet, .destination, key: key, nonce: randomBytes(suite.nonceByteCount), suite: suite)
    var wrapped = RecordWrappedKey()
    wrapped.recipient = recipient.id
    wrapped.keyID = Member.keyID(of: recipient.sealingKey.octets, suite: suite).data
    wrapped.wrapped = try suite.wrap(
      key, to: suite.publicKey(recipient.sealingKey.octets, use: .sealing)
    ).data
    var sealed = RelaySealed()
    sealed.attachment = suite.hash(.attachment, ciphertext).bytes.data
    sealed.keys = [wrapped]
    return (sealed, ciphertext)
  }

  // MARK: To the place

  /// Whether its content is sealed to our key.
  func canOpen(_ sent: RelaySentPacket) -> Bool { key(of: sent) != nil }

  private func key(of sent: RelaySentPacket) -> RecordWrappedKey? {
    let ours = identity.sealingKeys.map { Member.keyID(of: $0.publicKey.encoded, suite: suite) }
    return sent.sealed.keys.first { $0.recipient == member && ours.contains($0.keyID.octets) }
  }

  /// A21. The document that a packet is.
  func read(_ sent: RelaySentPacket, _ ciphertext: [UInt8]?) throws(GatewayFault) -> Reading {
    let packet = sent.packet
    var content: GatewayDocument.Content?
    if packet.schema > 0 {
      guard let key = key(of: sent), let ciphertext else {
        return .sealedToOther(member: sent.sealed.keys.first?.recipient ?? "nobody")
      }
      guard suite.hash(.attachment, ciphertext).bytes == sent.sealed.attachment.octets else {
        return .otherBytes
      }
      let opened: PacketContent
      do throws(CryptographyFault) {
        opened = try PacketContent(
          opening: ciphertext, in: packet, .source,
          key: suite.unwrap(
            key.wrapped.octets, with: identity.sealing(named: key.keyID.octets, suite: suite)),
          suite: suite)
      } catch {
        if error.isOfDevice { throw GatewayFault(LedgerClientFault(ofKey: error)) }
        return .failure(.content, nil)
      }
      guard opened.isContent(of: packet, suite: suite),
        let file = try? packet.file(of: opened.plaintext, suite: suite)
      else { return .failure(.content, nil) }
      guard file.count <= GatewayLimits.contentBytes else {
        return .failure(.effect, .tooLarge)
      }
      content = GatewayDocument.Content(
        schema: packet.fileSchema, schemaVersion: packet.schemaVersion, bytes: file)
    }
    do {
      return .document(
        try GatewayDocument(
          id: DocumentID(
            origin: packet.sourceChain.octets.hex, key: "\(channel):\(packet.sequence)"),
          heading: GatewayDocument.Heading(
            messageType: packet.messageType, sender: packet.sender, recipient: packet.recipient,
            policy: packet.policy, purpose: packet.purpose, timeoutMs: packet.timeoutMs,
            businessKey: packet.businessKey),
          body: packet.body.octets, told: packet.told.octets, content: content))
    } catch {
      throw .violation(reason: "packet \(channel):\(packet.sequence) is not a document: \(error)")
    }
  }

  /// The packet that a document of ours is; `nil` if it did not come from here.
  func sequence(of id: DocumentID) -> UInt64? {
    guard id.origin == chain.hex else { return nil }
    return sequence(in: id.key)
  }

  /// A21. A cursor is the name of the last packet before what follows, and the time of its sending.
  func cursor(at packet: RelayPacket) -> GatewayCursor? {
    GatewayCursor(Array("\(channel):\(packet.sequence) \(packet.sentMs)".utf8))
  }

  /// The sequence that comes after a cursor; `nil` for one that is not ours.
  /// - Returns: With the time of the packet before, which cursors of 0.3.0 and earlier lack.
  func first(after cursor: GatewayCursor?) -> (sequence: UInt64, sentMs: UInt64?)? {
    guard let cursor else { return (1, nil) }
    let parts = String(decoding: cursor.bytes, as: UTF8.self).split(separator: " ", maxSplits: 1)
    let time = parts.dropFirst().first.map { UInt64($0) }
    guard let last = parts.first.flatMap({ sequence(in: String($0)) }), last < .max,
      time != .some(nil)
    else { return nil }
    return (last + 1, time ?? nil)
  }

  private func sequence(in name: String) -> UInt64? {
    guard name.utf8.starts(with: "\(channel):".utf8) else { return nil }
    let digits = name.utf8.dropFirst(channel.utf8.count + 1)
    guard let sequence = UInt64(String(Substring(digits))), sequence > 0,
      "\(sequence)".utf8.elementsEqual(digits)
    else { return nil }
    return sequence
  }
}
