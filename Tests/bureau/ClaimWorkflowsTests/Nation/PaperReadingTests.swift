import BuiltinContracts
import Documents
import LedgerClient
import LedgerModel
import LightVerifier
import Testing

@testable import BureauStories
@testable import ChainWorkflows
@testable import ClaimWorkflows
@testable import MemoryNation
@testable import RecordWorkflows

/// The readers of an invoice's plaintext where papers, e-invoices and their comparison meet.
@Suite(.judged) struct PaperReadingTests {
  private static let staff: [String] = ["insurance", "review-1", "review-2", "review-3"]

  @Test("Only an assessment that counts opens a compared file", arguments: [true, false])
  func compared(isEnded: Bool) async throws {
    let story = try await PaperStory()
    let stranger = Bill(3, of: Visit(2).person, fen: 100_000)
    for bill in [story.file, stranger] { try await story.nation.record(bill) }
    try await story.type(story.paper, at: story.hainan)
    let name = try await story.hainan.submit(story.paper)
    if isEnded { try await story.hainan.withdraw(name) }
    let refusal = await code {
      try await story.hainan.assess(name) { ($0.costs, $0.distinct) = (.whole, "两次住院") }
    }
    #expect(refusal == (isEnded ? "record.wrong_status" : nil))
    #expect(
      await readers(of: story.file.key, at: story.hainan) == (isEnded ? ["insurance"] : Self.staff))
    #expect(await readers(of: stranger.key, at: story.hainan) == ["insurance"])
  }

  @Test("A printout's readers do not open another person's e-invoice", arguments: [true, false])
  func replaced(atOrigin: Bool) async throws {
    let story = try await atOrigin ? PaperStory.atHainan() : PaperStory()
    let name = try await story.claim(story.file, at: story.hainan)
    let (reviewer, asset) = (story.hainan.chain["review-2"], Invoices.asset(story.file.key))
    let use = try await reviewer.open([asset], for: "复审", by: nil)
    var other = story.file
    other.person = Visit(2).person
    try await story.issue(other.file)
    #expect(await code { _ = try await reviewer.content(of: asset, under: use) } != nil)
    #expect(await readers(of: other.key, at: story.hainan) == ["insurance"])
    let tags = try await reviewer.tags(of: .person(other.person))
    #expect(try await reviewer.visible([asset]).values.map(\.patient) == [tags.first])
    #expect(try story.state(name).stopCause != nil)
  }

  @Test(
    "A printout's person is compared after a new index key too",
    arguments: [true, false], [true, false])
  func underNewKey(atOrigin: Bool, isOtherPerson: Bool) async throws {
    let story = try await atOrigin ? PaperStory.atHainan() : PaperStory()
    let name = try await story.claim(story.file, at: story.hainan)
    try await story.nation.changeIndexKey(of: "hainan")
    var file = story.file
    if isOtherPerson { file.person = Visit(2).person }
    try await story.issue(file.file)
    #expect(try (story.state(name).stopCause != nil) == isOtherPerson, story.trace)
  }

  @Test("A bill's report and status bring no file, and no outsider sees its entry")
  func reported() async throws {
    let story = try await PaperStory()
    try await story.pay(story.paper, at: story.beijing)
    try await story.nation.record(story.file)
    try await story.exchange()
    try await story.reverse()
    for (bill, chains) in [(story.file, ["beijing"]), (story.paper, ["finance", "hainan"])] {
      for chain in chains + ["national"] {
        #expect(try !story.nation.holds(Invoices.asset(bill.key), on: chain), "\(chain)")
      }
    }
    for (name, outsider) in [("beijing", "bank"), ("national", "trading")] {
      let chain = story.nation[name]
      let packets = ["relay.sent", "relay.received"].flatMap { namespace in
        chain.names(in: namespace).map { AssetID(namespace: namespace, key: $0) }
      }
      for member in ["router", outsider] {
        var text = ""
        for asset in packets + [InvoiceContract.paper(story.paper.key)] {
          let values = (try? await chain[member].visible([asset]).values) ?? []
          text += String(decoding: values.flatMap(\.value), as: UTF8.self)
        }
        #expect(!text.contains(story.paper.person) && !text.contains(Visit.patientName))
        #expect(text.contains("110000:C1") == (member != outsider))
      }
    }
  }

  @Test(
    "A paid printout's e-invoice is compared, whatever it calls hospital and payer",
    arguments: [false, true])
  func stillCompared(isMasked: Bool) async throws {
    let story = try await PaperStory()
    let first = try await story.pay(story.file, at: story.hainan)
    var (file, again) = (story.file, story.paper)
    (file.hospital, again.hospital) = ("12990100100000016E", "12990100100000016E")
    if isMasked { file.person = "110101********1015" }
    for bill in [file, again] { try await story.issue(bill.file) }
    let refusal = await code { _ = try await story.claim(again, at: story.hainan, isTyped: false) }
    #expect(
      try refusal == "claim.same_visit" && story.state(first).owedFen == 0, "\(refusal ?? "")")
  }

  /// The members who get the file.
  private func readers(of invoice: String, at bureau: Bureau) async -> [String] {
    let asset = Invoices.asset(invoice)
    var found: [String] = []
    for member in bureau.chain.ledger.genesis.members.map(\.id).sorted() {
      let session = bureau.chain[member]
      let refusal = await code {
        _ = try await session.content(of: asset, under: session.open([asset], for: "核对", by: nil))
      }
      if refusal == nil { found.append(member) }
    }
    return found
  }
}
