import Cryptography
import LedgerModel
import SwiftProtobuf
import TestSupport
import Testing
import Wire

@testable import BuiltinContracts

/// What message types refuse at the destination, and the codes that its source then keeps.
struct MessageRefusalTests {
  private let packet: RelayPacket
  /// Where the destination keeps that it shared invoice `n` with the source.
  private static let share = AssetID(
    namespace: "message.sent", key: "invoice.share:c:n@0707070708080808")
  private let other = [UInt8](repeating: 9, count: 32).data
  private var hasRegister = true

  init() {
    var packet = RelayPacket()
    packet.sourceChain = [UInt8](repeating: 8, count: 32).data
    packet.destinationChain = [UInt8](repeating: 7, count: 32).data
    packet.schema = 1
    packet.sender = "fund"
    packet.recipient = "patient"
    self.packet = packet
  }

  /// The code with which a type refuses the packet, where it finds this value and this invoice.
  private func refused<Kind: MessageType>(
    _ type: Kind.Type, _ body: Kind.Body, before: Kind.Delivery?, invoice: InvoiceState? = nil,
    share: RelaySentMessage? = nil, sent: [AssetID: [UInt8]] = [:]
  ) throws -> String? {
    var packet = packet
    packet.body = body.encoded.data
    let assets = type.besides(packet, .received) + [type.delivery(packet)]
    var scope = self.scope(touching: assets) { asset in
      switch asset {
      case InvoiceContract.asset(code: "c", number: "n"):
        (invoice ?? before as? InvoiceState)?.encoded
      case Self.share: share?.encoded
      default: sent[asset]
      }
    }
    do {
      _ = try type.received(packet, RelaySealed(), body, before, &scope)
      return nil
    } catch {
      return error.code.name
    }
  }

  /// All invoices are recorded on the packet's source.
  private var standing: Standing {
    var standing = Standing()
    let registers = WireRegisters.with {
      $0.registers = [WireRegister.with { ($0.kind, $0.chain) = ("invoice", packet.sourceChain) }]
    }
    if hasRegister, let registers = try? Registers(decoding: registers.encoded) {
      standing.registers = registers
    }
    return standing
  }

  private func scope(
    touching assets: [AssetID], _ value: @escaping @Sendable (AssetID) -> [UInt8]?
  ) -> CallScope {
    // The methods that carry a packet declare its channel.
    let channel = Channel.asset("")
    var scope = CallScope(
      chainID: SuiteID.intl.suite.hash(.query, []),
      caller: Member(
        id: "router", organisation: "office", roles: [InvoiceContract.reimburser],
        region: .everywhere, signingKey: [], sealingKey: []),
      height: 1, timeMs: 100, attachments: [], suite: SuiteID.intl.suite, standing: standing,
      touches: assets + [channel],
      read: { asset in
        guard asset != channel || assets.contains(channel) else { return nil }
        return value(asset).map {
          AssetValue(value: $0, closed: Exchange.subjects.encoded, eventCount: 1)
        }
      })
    scope.rules = TestRules.version
    return scope
  }

  @Test("A document under another chain's key is refused, and the key stays that chain's")
  func otherDocument() throws {
    var before = RelayReceivedDocument()
    before.origin = other
    before.version = 1
    var document = RelayDocument()
    document.key = "k"
    document.version = 2
    #expect(
      try refused(DocumentMessage<VoucherReport>.self, document, before: before)
        == "message.other_origin")
    before.origin = packet.sourceChain
    #expect(try refused(DocumentMessage<VoucherReport>.self, document, before: before) == nil)
  }

  @Test("The status of an invoice is told by its origin, and a paper exchange by one paper")
  func status() throws {
    var invoice = InvoiceState()
    invoice.head.origin.chain = other
    var status = InvoiceUpdate()
    status.paperCode = "p"
    status.paperNumber = "2"
    #expect(try refused(StatusMessage.self, status, before: nil) == "record.not_found")
    #expect(try refused(StatusMessage.self, status, before: invoice) == "invoice.other_origin")
    invoice.head.origin.chain = packet.sourceChain
    #expect(try refused(StatusMessage.self, status, before: invoice) == nil)
    invoice.paper.code = "p"
    invoice.paper.number = "1"
    #expect(
      try refused(StatusMessage.self, status, before: invoice) == "invoice.already_exchanged")
  }

  @Test("A chain refuses only what was shared with it, as who got that")
  func refusedShare() throws {
    var invoice = InvoiceState()
    invoice.facts.code = "c"
    invoice.facts.number = "n"
    var refused = InvoiceRefusedShare()
    refused.code = "c"
    refused.number = "n"
    refused.channel = "ch"
    refused.sequence = 3
    refused.fault = .doesNotOpen
    var share = RelaySentPacket()
    share.packet.messageType = "invoice.share"
    share.packet.destinationChain = packet.sourceChain
    share.packet.recipient = "fund"
    share.packet.body = InvoiceShare.with { $0.facts = invoice.facts }.encoded.data
    func code(_ change: (inout RelaySentPacket) -> Void) throws -> String? {
      var sent = share
      change(&sent)
      return try self.refused(
        RefuseMessage.self, refused, before: invoice,
        sent: [RelayContract.sent("ch", 3): sent.encoded])
    }
    #expect(try code { _ in } == nil)
    #expect(try code { $0.packet.recipient = "clerk" } == "message.not_shared")
    #expect(try code { $0.packet.destinationChain = other } == "message.not_shared")
    #expect(try code { $0.packet.messageType = "notice" } == "message.not_shared")
    #expect(try code { $0.packet.body = InvoiceShare().encoded.data } == "message.not_shared")
    #expect(
      try self.refused(RefuseMessage.self, refused, before: invoice) == "message.not_shared")
    #expect(try self.refused(RefuseMessage.self, refused, before: nil) == "record.not_found")
  }

  @Test("An institution that is written in other bytes is another, though it looks the same")
  func facts() throws {
    var invoice = InvoiceState()
    invoice.facts.institution = "caf\u{e9}"
    // From version 2 on, a share replaces a record that is no copy.
    if TestRules.version > 1 { invoice.head.origin.chain = packet.sourceChain }
    var share = InvoiceShare()
    share.facts.institution = "cafe\u{301}"
    #expect(try refused(ShareMessage.self, share, before: invoice) == "record.conflict")
    share.facts = invoice.facts
    #expect(try refused(ShareMessage.self, share, before: invoice) == "record.duplicate")
  }

  @Test("A grant of another chain is kept once, and ended by who made it")
  func grants() throws {
    var invoice = InvoiceState()
    invoice.head.origin.chain = packet.sourceChain
    var grant = RecordReader()
    grant.by = "patient"
    grant.member = "g"
    grant.sinceMs = 5
    grant.chain = packet.sourceChain
    var body = InvoiceGrantee()
    body.grantee = "g"
    body.sinceMs = 5
    #expect(try refused(RevokeMessage.self, body, before: invoice) == "record.not_reader")
    invoice.head.readers = [grant]
    #expect(
      try refused(AuthoriseMessage.self, body, before: invoice) == "record.already_reader")
    #expect(try refused(RevokeMessage.self, body, before: invoice) == "record.not_reader")
    invoice.head.readers[0].by = "fund"
    #expect(try refused(RevokeMessage.self, body, before: invoice) == nil)
    // A member of this chain who is called the same is another.
    invoice.head.readers[0].chain = [UInt8]().data
    #expect(try refused(AuthoriseMessage.self, body, before: invoice) == nil)
    invoice.head.readers = Array(repeating: invoice.head.readers[0], count: Records.Limit.readers)
    // From version 2 on, each chain has room of its own.
    let code = TestRules.version == 1 ? "contract.too_large" : nil
    #expect(try refused(AuthoriseMessage.self, body, before: invoice) == code)
    grant.member = "other"
    invoice.head.readers = Array(repeating: grant, count: Records.Limit.readers)
    #expect(try refused(AuthoriseMessage.self, body, before: invoice) == "contract.too_large")
  }

  @Test("A lock or posting of another chain's invoice is sent to that chain, and to no third one")
  func thirdChain() throws {
    var invoice = InvoiceState()
    invoice.facts.code = "c"
    invoice.facts.number = "n"
    invoice.facts.amountFen = 5
    invoice.head.origin.chain = other
    var lock = InvoiceRemoteLock()
    lock.expiresMs = 200
    var post = InvoiceRemotePost()
    post.unit = "office"
    post.amountFen = 5
    func refused<Act: InvoiceAct>(_ act: Act.Type, _ body: Act.Body, to chain: [UInt8])
      -> String?
    {
      var packet = packet
      packet.destinationChain = chain.data
      do {
        _ = try act.sent(packet, body, invoice, scope(touching: []) { _ in nil })
        return nil
      } catch {
        return error.code.name
      }
    }
    let third = packet.sourceChain.octets
    #expect(refused(LockMessage.self, lock, to: third) == "invoice.other_origin")
    #expect(refused(PostMessage.self, post, to: third) == "invoice.other_origin")
    #expect(refused(LockMessage.self, lock, to: other.octets) == nil)
    #expect(refused(PostMessage.self, post, to: other.octets) == nil)
    // What the origin was asked about is told.
    invoice.hold.unit = "office"
    invoice.hold.expiresMs = 200
    #expect(refused(LockMessage.self, lock, to: third) == nil)
  }

  @Test("A settlement needs a usable invoice, and an id that is not known")
  func settlement() throws {
    var invoice = InvoiceState()
    invoice.head.origin.chain = packet.sourceChain
    invoice.facts.amountFen = 5
    var settlement = SettlementUpload()
    settlement.id = "S1"
    settlement.code = "c"
    settlement.number = "n"
    #expect(
      try refused(UploadMessage.self, settlement, before: nil) == "record.not_found")
    #expect(try refused(UploadMessage.self, settlement, before: nil, invoice: invoice) == nil)
    #expect(
      try refused(
        UploadMessage.self, settlement, before: SettlementUploadState(), invoice: invoice)
        == "settlement.known")
    invoice.status = .reversed
    #expect(
      try refused(UploadMessage.self, settlement, before: nil, invoice: invoice)
        == "invoice.red_flushed")
  }

  @Test("What another chain does with an invoice needs that one of the two shared it")
  mutating func notShared() throws {
    hasRegister = false
    var invoice = InvoiceState()
    invoice.facts.code = "c"
    invoice.facts.number = "n"
    invoice.facts.amountFen = 5
    var lock = InvoiceRemoteLock()
    lock.code = "c"
    lock.number = "n"
    lock.expiresMs = 200
    var unlock = InvoiceRemoteUnlock()
    unlock.code = "c"
    unlock.number = "n"
    var post = InvoiceRemotePost()
    post.code = "c"
    post.number = "n"
    post.amountFen = 1
    var unpost = InvoiceRemoteUnpost()
    unpost.code = "c"
    unpost.number = "n"
    var grant = InvoiceGrantee()
    grant.code = "c"
    grant.number = "n"
    var settlement = SettlementUpload()
    settlement.code = "c"
    settlement.number = "n"
    func codes(_ invoice: InvoiceState, _ share: RelaySentMessage?) throws -> [String?] {
      [
        try refused(LockMessage.self, lock, before: invoice, share: share),
        try refused(UnlockMessage.self, unlock, before: invoice, share: share),
        try refused(PostMessage.self, post, before: invoice, share: share),
        try refused(UnpostMessage.self, unpost, before: invoice, share: share),
        try refused(AuthoriseMessage.self, grant, before: invoice, share: share),
        try refused(RevokeMessage.self, grant, before: invoice, share: share),
        try refused(
          UploadMessage.self, settlement, before: nil, invoice: invoice, share: share),
      ]
    }
    let none = [String?](repeating: "message.not_shared", count: 7)
    let rules = [
      nil, "invoice.not_locked", nil, "invoice.posting_not_found", nil, "record.not_reader",
      nil,
    ]
    var share = RelaySentMessage()
    #expect(try codes(invoice, nil) == none)
    #expect(try codes(invoice, share) == rules)
    share.status = .delivered
    #expect(try codes(invoice, share) == rules)
    share.status = .undelivered
    #expect(try codes(invoice, share) == none)
    invoice.head.origin.chain = packet.sourceChain
    #expect(try codes(invoice, nil) == rules)
    // A third chain's, whatever this one tells the source of it.
    invoice.head.origin.chain = other
    share.status = .delivered
    #expect(try codes(invoice, share) == none)
  }

  @Test("Every code of message types has a name that fits a result, and a remedy")
  func codes() {
    let codes = RelayContract.messageCodes + InvoiceContract.relayedCodes
    #expect(Set(codes.map(\.name)).count == codes.count)
    for code in codes + InvoiceContract.codes + RelayContract.codes {
      #expect(code.name.utf8.count <= RelayContract.Limit.resultBytes)
      #expect(!code.remedy.isEmpty)
      #expect(BuiltinContracts.code(code.name) == code)
    }
  }
}
