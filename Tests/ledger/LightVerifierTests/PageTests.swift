import Cryptography
import Foundation
import LedgerModel
import LedgerStore
import LightVerifier
import TestLedger
import TestSupport
import Testing
import Wire

/// A history of 120 events, proven in pages of random lengths, the newest first.
@Suite("Pages of trails")
struct PageTests {
  private let sample: TestLedger
  private let many = Notes.asset("many")

  init() throws { sample = try sampleLedger() }

  private func pages(_ random: inout SeededGenerator) throws -> WireProofBundle {
    try sample.bundle { ledger, anchor in
      var items = [
        try ledger.proveTrail(many, at: anchor, most: Int.random(in: 1...40, using: &random))
      ]
      while let oldest = try items.last?.oldest, oldest.sequence > 0 {
        var item = WireProofItem()
        item.page = try ledger.trailPage(
          endingAt: oldest.previousPosition, most: Int.random(in: 1...40, using: &random))
        items.append(item)
      }
      return items
    }
  }

  @Test("Pages of any length prove the whole history, and the first ones its newest part")
  func whole() throws {
    let events = try #require(try sample.provenTwin.trails[many])
    for seed in 1...10 as ClosedRange<UInt64> {
      var random = SeededGenerator(seed: seed)
      var bundle = try pages(&random)
      let trail = try #require(try sample.verifier.verify(bundle).onlyFact?.trail)
      #expect(trail.isComplete && trail.events == events)

      bundle.items.removeLast()
      let part = try #require(try sample.verifier.verify(bundle).onlyFact?.trail)
      #expect(!part.isComplete && part.events == events.suffix(part.events.count))
      #expect(trail.eventCount == events.count && part.eventCount == part.events.count)
    }
  }

  @Test("Whatever is done to pages, the verdict is that of a plain check of the whole history")
  func altered() throws {
    var accepted = 0
    var random = SeededGenerator(seed: 1)
    // Proving takes far longer than checking.
    let bundles = try (0..<40).map { _ in try pages(&random) }
    for seed in 1...400 {
      var bundle = bundles[seed % bundles.count]
      Self.change(&bundle.items, &random)
      let trail = try? sample.verifier.verify(bundle).onlyFact?.trail
      let isWhole = try isWhole(bundle.items)
      #expect((trail?.isComplete ?? false) == isWhole, "seed \(seed)")
      accepted += isWhole ? 1 : 0
    }
    #expect(20...200 ~= accepted)
  }

  /// One thing that a liar may do, or nothing.
  private static func change(_ items: inout [WireProofItem], _ random: inout SeededGenerator) {
    let item = Int.random(in: items.indices, using: &random)
    let other = Int.random(in: items.indices, using: &random)
    let event = Int.random(in: items[item].events.indices, using: &random)
    switch Int.random(in: 0...6, using: &random) {
    case 0: if item > 0 { items.remove(at: item) }
    case 1: if item > 0, other > 0 { items.swapAt(item, other) }
    case 2: if item > 0 { items.insert(items[item], at: item) }
    case 3: items[item].events.remove(at: event)
    case 4: items[item].events.swapAt(0, event)
    case 5: items[item].events[event] = items[item].events[event].altered
    default: break
    }
  }

  /// The slow twin: reads all events from the first to the last.
  private func isWhole(_ items: [WireProofItem]) throws -> Bool {
    let leaf = try AssetLeaf(decoding: items[0].trail.current.leaf.octets)
    let events = items.reversed().flatMap(\.events).map(\.octets)
    var digest = Digest.zero
    for (sequence, bytes) in events.enumerated() {
      guard let event = try? AssetEvent(decoding: bytes), event.asset == many,
        event.sequence == UInt64(sequence), event.previous == digest
      else { return false }
      digest = sample.world.suite.hash(.assetEvent, bytes)
    }
    return digest == leaf.head && UInt64(events.count) == leaf.sequence + 1
  }
}

extension WireProofItem {
  /// Of a trail or of a page.
  fileprivate var events: [Data] {
    get { if case .page(let page)? = proof { page.events } else { trail.events } }
    set { if case .page? = proof { page.events = newValue } else { trail.events = newValue } }
  }

  fileprivate var oldest: AssetEvent? {
    get throws { try events.first.map { try AssetEvent(decoding: $0.octets) } }
  }
}
