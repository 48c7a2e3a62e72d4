import BuiltinContracts
import LedgerModel
import Testing
import Wire

/// An invoice that its owner shares once more with a chain that has it.
struct ShareAgainTests {
  @Test("A file that was destroyed on its way is replaced; what the invoice is used for stays")
  func replaced() throws {
    let story = try Exchange()
    try story.givenShared("1")
    try story.givenSent(InvoiceNewsTests.lock(in: story), from: story.province)
    try story.settle(from: story.province)
    let before = try #require(try story.province.invoice("1"))

    try story.givenSent(Self.again(1, in: story), from: story.finance)
    try story.settle(from: story.finance)

    let after = try #require(try story.province.invoice("1"))
    #expect(after.head.origin.sequence == 2)
    #expect(after.head.owner == before.head.owner)
    #expect(after.hasHold && after.hold == before.hold)
    #expect(after.head.copies.isEmpty)
  }

  @Test("One more member reads its own copy, and does not become the owner")
  func further() throws {
    let story = try Exchange()
    try story.givenShared("1")

    for number in 1...2 as ClosedRange<UInt32> {
      try story.givenSent(Self.again(number, to: "fund", in: story), from: story.finance)
    }
    try story.settle(from: story.finance)

    let invoice = try #require(try story.province.invoice("1"))
    #expect(invoice.head.owner == "patient")
    #expect(invoice.head.origin.sequence == 1)
    #expect(invoice.head.copies.map(\.sequence) == [3])
    #expect(invoice.head.contents(readableBy: "fund").first?.packet?.sequence == 3)
    #expect(invoice.head.contents(readableBy: "hospital").isEmpty)
  }

  @Test("Nobody but its owner replaces what was shared, and not without end")
  func refused() throws {
    let story = try Exchange()
    try story.givenShared("1")
    let other = try story.send(Self.again(1, by: "hospital", in: story), from: story.finance)
    #expect(Expected(other)?.code == "record.not_owner")
    let many = try story.send(Self.again(65, in: story), from: story.finance)
    #expect(Expected(many)?.code == "contract.too_large")
    let first = try story.send(Self.again(0, in: story), from: story.finance)
    #expect(Expected(first)?.code == "relay.business_key_used")
  }

  private static func again(
    _ number: UInt32, by sender: String = "patient", to recipient: String = "patient",
    in story: Exchange
  ) -> RelayPacket {
    var share = InvoiceShare()
    share.facts = Exchange.facts("1")
    share.again = number
    return story.packet("invoice.share", share, by: sender, from: story.finance, to: recipient)
  }
}
