import BuiltinContracts
import LedgerModel
import Testing
import Wire

/// Who gets a shared invoice whose file is of no use says so, and gets another.
struct ShareRefusalTests {
  private static let invoice = InvoiceContract.asset(code: Exchange.code, number: "1")

  @Test("The origin's trail shows that a file was refused, and its owner shares it again")
  func refused() throws {
    let story = try Exchange()
    try story.givenShared("1")
    let before = try story.finance.invoice("1")
    let packet = Self.refusal(of: 1, in: story)

    try story.givenSent(packet, from: story.province)
    try story.settle(from: story.province)

    #expect(try story.province.message(packet)?.status == .delivered)
    #expect(try story.finance.operations(Self.invoice).last == "receive")
    let step = try #require(try story.finance.lastStep(Self.invoice))
    #expect(step.messageType == "invoice.refuse")
    #expect(try InvoiceRefusedShare(strict: step.body.octets, limit: 1_000).sequence == 1)
    // It may be a lie: nothing else follows from it.
    #expect(try story.finance.invoice("1") == before)
    #expect(try story.finance.message(story.share("1"))?.status == .delivered)

    var again = InvoiceShare()
    again.facts = Exchange.facts("1")
    again.again = 1
    try story.givenSent(
      story.packet("invoice.share", again, by: "patient", from: story.finance),
      from: story.finance)
    try story.settle(from: story.finance)
    #expect(try story.province.invoice("1")?.head.origin.sequence == 2)
  }

  @Test("Only who got a file refuses it, once")
  func others() throws {
    let story = try Exchange()
    try story.givenShared("1")
    func code(_ packet: RelayPacket) throws -> String? {
      Expected(try story.send(packet, from: story.province))?.code
    }
    #expect(try code(Self.refusal(of: 1, by: "fund", in: story)) == "message.not_shared")
    #expect(try code(Self.refusal(of: 2, in: story)) == "message.not_shared")
    #expect(try code(Self.refusal(of: 1, fault: .none, in: story)) == "relay.malformed")
    try story.givenSent(Self.refusal(of: 1, in: story), from: story.province)
    #expect(try code(Self.refusal(of: 1, in: story)) == "relay.business_key_used")
    try story.settle(from: story.province)
    #expect(try code(Self.refusal(of: 1, in: story)) == "relay.business_key_used")
  }

  private static func refusal(
    of sequence: UInt64, by sender: String = "patient",
    fault: InvoiceRefusedShare.Fault = .doesNotOpen, in story: Exchange
  ) -> RelayPacket {
    var refused = InvoiceRefusedShare()
    refused.code = Exchange.code
    refused.number = "1"
    refused.channel = Crossing.channel
    refused.sequence = sequence
    refused.fault = fault
    return story.packet(
      "invoice.refuse", refused, by: sender, from: story.province, to: "hospital",
      hasContent: false)
  }
}
