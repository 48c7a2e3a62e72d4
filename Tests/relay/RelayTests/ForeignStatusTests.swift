import BuiltinContracts
import Cryptography
import Foundation
import LedgerModel
import SwiftProtobuf
import Testing
import Wire

/// The status of an invoice of 100.00 yuan on a foreign chain, of which the fund paid 60.00.
struct ForeignStatusTests {
  private final class Origin {
    let chain: RelayChain
    let place: Place
    private var version: UInt64 = 0

    init(rules: UInt64) throws {
      chain = try RelayChain(
        "province", .intl, number: 1, validators: 1, registers: [], rules: rules)
      place = try Place(on: chain)
      var terms = Place.terms(on: chain)
      terms.trustRoot = Array("{}".utf8).data
      terms.messageTypes = ["share", "status", "post", "unpost", "lock", "unlock"].map {
        "invoice.\($0)"
      }
      let range = WireRegister.with { ($0.kind, $0.chain) = ("invoice", terms.remoteChain) }
      try chain.decide([WireChange(.setChannel(terms)), WireChange(.setRegister(range))])
      var share = InvoiceShare.with { $0.facts = Exchange.facts("1") }
      (share.facts.settled.id, share.facts.settled.pooledFen) = ("S1", 6_000)
      try chain.given(Place.gateway, place.deposit("invoice.share", share, id: "blue"))
    }

    func copy() throws -> InvoiceState { try #require(try chain.invoice("1")) }

    func reverse() throws {
      var red = InvoiceShare.with { $0.facts = Exchange.facts("2", -10_000) }
      (red.blueCode, red.blueNumber) = (Exchange.code, "1")
      try chain.given(Place.gateway, place.deposit("invoice.share", red, id: "red"))
    }

    @discardableResult
    func tell(_ parts: MappedUse..., set: (inout InvoiceUse) -> Void = { _ in }) throws
      -> InvoiceState
    {
      version += 1
      var use = InvoiceUse.with(set)
      use.events = version
      let status = InvoiceUpdate.with {
        ($0.code, $0.number, $0.version) = (Exchange.code, "1", version)
      }
      let call = place.deposit("", id: "status-\(version)") {
        ($0.packet.messageType, $0.packet.policy) = ("invoice.status", MappedUse.policy(of: parts))
        ($0.packet.body, $0.packet.told) = (status.encoded.data, use.encoded.data)
        $0.packet.businessKey = RelayContract.businessKey(of: $0.packet) ?? ""
      }
      try chain.given(Place.gateway, call)
      #expect(try copy().use.events == version)
      return try copy()
    }

    /// - Returns: The code of its refusal.
    func post(_ id: String, _ fen: Int64) throws -> String? {
      let post = InvoiceRemotePost.with {
        ($0.code, $0.number, $0.unit) = (Exchange.code, "1", "office")
        ($0.postingID, $0.amountFen) = (id, fen)
      }
      return try send("invoice.post", post)
    }

    func confirm() throws {
      let confirm = InvoiceConfirmEvidence.with {
        ($0.code, $0.number, $0.sequence) = (Exchange.code, "1", 1)
      }
      try chain.given("clerk", Exchange.call("confirmEvidence", confirm))
    }

    func send(_ type: String, _ body: some Message) throws -> String? {
      var call = RelaySend.with { $0.packet = place.packet("any") }
      Crossing.empty(&call.packet)
      (call.packet.messageType, call.packet.body) = (type, body.encoded.data)
      call.packet.sender = "fund"
      call.packet.businessKey = RelayContract.businessKey(of: call.packet) ?? ""
      return Expected(try chain.submit("fund", Exchange.call("send", call, of: "relay")))?.code
    }
  }

  @Test("A print undoes no reversal", arguments: [UInt64(2), 3], [MappedUse.posted, .red])
  func print(rules: UInt64, mapped: MappedUse) throws {
    let origin = try Origin(rules: rules)
    let policy = MappedUse.policy(of: [mapped])
    #expect(try !origin.copy().losesReversal(by: InvoiceUse(), policy: policy))
    try origin.reverse()
    // By this the gateway keeps the status from a chain with older rules.
    #expect(try origin.copy().losesReversal(by: InvoiceUse(), policy: policy))
    #expect(try origin.tell(mapped).status == (rules == 2 ? .recorded : .reversed))
  }

  @Test("A status changes only the parts that its rule maps")
  func parts() throws {
    let origin = try Origin(rules: 3)
    try origin.tell(.posted) { $0.postedFen = 500 }
    try origin.tell(.locked) { $0.lockedUntilMs = 7 }
    try origin.tell(.red) { ($0.redCode, $0.redNumber) = (Exchange.code, "2") }
    var copy = try origin.tell()
    #expect(copy.status == .reversed && copy.use.postedFen == 500 && copy.use.lockedUntilMs == 7)
    copy = try origin.tell(.posted, .locked)
    #expect(copy.status == .reversed && copy.use.postedFen == 0 && copy.use.lockedUntilMs == 0)
    #expect(try origin.tell(.red).status == .recorded)
    try origin.tell { $0.annulled = true }
    #expect(try origin.tell(.red) { $0.redNumber = "2" }.status == .annulled)
  }

  @Test("A foreign chain gets only the end of what the unit began", arguments: [UInt64(2), 3])
  func ends(rules: UInt64) throws {
    let origin = try Origin(rules: rules)
    func unlock(_ expiry: UInt64) throws -> String? {
      try origin.send(
        "invoice.unlock",
        InvoiceRemoteUnlock.with {
          ($0.code, $0.number, $0.expiresMs) = (Exchange.code, "1", expiry)
        })
    }
    let lock = InvoiceRemoteLock.with {
      ($0.code, $0.number, $0.purpose) = (Exchange.code, "1", "review")
      $0.expiresMs = origin.chain.timeMs + 60_000
    }
    let unpost = InvoiceRemoteUnpost.with {
      ($0.code, $0.number, $0.unit, $0.postingID) = (Exchange.code, "1", "office", "V1")
    }
    let refused = [try unlock(0), try origin.send("invoice.unpost", unpost)]
    #expect(
      refused == (rules == 2 ? [nil, nil] : ["invoice.not_locked", "invoice.posting_not_found"]))
    guard rules > 2 else { return }
    #expect(try origin.send("invoice.lock", lock) == nil)
    try origin.chain.given(Place.gateway, Place.settle(1))
    #expect(throws: Refusal.self) {
      try origin.copy().checkLocked(by: "x", untilMs: lock.expiresMs)
    }
    try origin.chain.run(at: lock.expiresMs + 1)
    #expect(try unlock(lock.expiresMs + 1) == "invoice.not_locked")
    #expect(try unlock(lock.expiresMs) == nil)
  }

  @Test("A posting that waited no longer fits after a reversal, or another unit's posting")
  func waited() throws {
    let origin = try Origin(rules: 3)
    try origin.confirm()
    #expect(try origin.post("V1", 1_000) == nil)
    try origin.tell(.posted) { $0.postedFen = 3_000 }.checkStillFits("V1", of: "office")
    let crossed = try origin.tell(.posted) { $0.postedFen = 3_001 }
    try origin.tell(.posted)
    try origin.reverse()
    for copy in [crossed, try origin.copy()] {
      #expect(throws: Refusal.self) { try copy.checkStillFits("V1", of: "office") }
    }
  }

  @Test("A negative sum in a status counts as none", arguments: [-1, Int64.min])
  func negative(fen: Int64) throws {
    #expect(try Origin(rules: 3).tell(.posted) { $0.postedFen = fen }.postedAtOriginFen == 0)
  }

  @Test("Other units' postings count beside the fund's share", arguments: [UInt64(2), 3])
  func postings(rules: UInt64) throws {
    let origin = try Origin(rules: rules)
    try origin.confirm()
    #expect(try origin.post("V1", 1_000) == nil)
    try origin.chain.given(Place.gateway, Place.settle(1))
    #expect(try origin.tell(.posted) { $0.postedFen = 3_000 }.postingLimitFen == 4_000)
    #expect(try origin.post("V2", 1_000) == nil)
    #expect(try origin.post("V3", 1) == (rules == 2 ? nil : "invoice.exceeds_remaining"))
    guard rules > 2 else { return }
    // An approval asks this, because another unit's posting may have crossed.
    try origin.chain.given(Place.gateway, Place.settle(2))
    try origin.tell(.posted) { $0.postedFen = 4_000 }.checkRoomAtOrigin(for: 0)
    let crossed = try origin.tell(.posted) { $0.postedFen = 4_001 }
    #expect(throws: Refusal.self) { try crossed.checkRoomAtOrigin(for: 0) }
  }
}
