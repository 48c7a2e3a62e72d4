import TestLedger
import TestSupport
import Testing

@testable import NodeCore

@Suite("A node that misses blocks asks one peer, then another, and seldom one that failed")
struct CatchUpTests {
  private let peers = (1...4).map { PeerID(key: [$0]) }

  private func ask(
    _ catchUp: inout CatchUp, from height: UInt64 = 1, _ peers: [PeerID]? = nil, at nowMs: UInt64,
    patienceMs: UInt64? = nil, isDoubtful: Bool = false
  ) -> PeerID? {
    catchUp.next(
      from: height, peers: (peers ?? self.peers).map { ($0, 100) }, nowMs: nowMs, timeoutMs: 500,
      patienceMs: patienceMs, isDoubtful: isDoubtful)
  }

  private func answer(_ catchUp: inout CatchUp, _ peer: PeerID) -> Bool {
    catchUp.isExpected(from: peer)
  }

  @Test("While an answer is awaited or judged, nobody else is asked")
  func oneAtATime() throws {
    var catchUp = CatchUp()
    let first = try #require(ask(&catchUp, at: 0))
    #expect(ask(&catchUp, at: 499) == nil)
    #expect(catchUp.request?.from == 1)
    #expect(answer(&catchUp, first))
    // Being judged has no deadline.
    #expect(ask(&catchUp, at: 10_000) == nil)
    catchUp.succeed()
    #expect(ask(&catchUp, at: 10_000) != nil)
  }

  @Test("Only the peer that was asked may answer, once")
  func expected() throws {
    var catchUp = CatchUp()
    #expect(!answer(&catchUp, peers[0]))
    let asked = try #require(ask(&catchUp, at: 0))
    for peer in peers where peer != asked { #expect(!answer(&catchUp, peer)) }
    #expect(answer(&catchUp, asked))
    #expect(!answer(&catchUp, asked))
    catchUp.succeed()
    #expect(!answer(&catchUp, asked))
  }

  @Test("A peer that is late or wrong rests for two seconds")
  func resting() throws {
    var catchUp = CatchUp()
    let late = try #require(ask(&catchUp, at: 0))
    let wrong = try #require(ask(&catchUp, at: 500))
    #expect(wrong != late)
    catchUp.fail(wrong, nowMs: 600)
    #expect(catchUp.request == nil)
    for nowMs in [600, 2_499] as [UInt64] {
      let next = try #require(ask(&catchUp, at: nowMs))
      #expect(next != late && next != wrong)
      catchUp.succeed()
    }
    #expect(ask(&catchUp, [late], at: 2_499) == nil)
    #expect(ask(&catchUp, [late], at: 2_500) == late)
    catchUp.succeed()
    #expect(ask(&catchUp, [wrong], at: 2_599) == nil)
    #expect(ask(&catchUp, [wrong], at: 2_600) == wrong)
  }

  @Test("Who was not asked cannot fail, and the request stays")
  func unaskedFailure() throws {
    var catchUp = CatchUp()
    let asked = try #require(ask(&catchUp, at: 0))
    let other = try #require(peers.first { $0 != asked })
    catchUp.fail(other, nowMs: 0)
    #expect(catchUp.request?.peer == asked)
    catchUp.succeed()
    #expect(ask(&catchUp, [other], at: 0) == other)
  }

  @Test("A peer that is slow is not waited for: another one is asked before it has failed")
  func patience() throws {
    var catchUp = CatchUp()
    let slow = try #require(ask(&catchUp, at: 0, patienceMs: 100))
    #expect(ask(&catchUp, at: 99, patienceMs: 100) == nil)
    let second = try #require(ask(&catchUp, at: 100, patienceMs: 100))
    #expect(second != slow)
    #expect(answer(&catchUp, second))
    catchUp.succeed(second)
    // The slow one may still answer, and is not asked again meanwhile.
    #expect(ask(&catchUp, [slow], at: 100) == nil)
    #expect(answer(&catchUp, slow))
  }

  @Test("Each failure doubles the rest, up to two minutes, as long as there are others")
  func doubling() throws {
    var catchUp = CatchUp()
    let (liar, honest) = (peers[0], peers[1])
    var nowMs: UInt64 = 0
    for restMs in [2, 4, 8, 16, 32, 64, 128, 128].map({ $0 * 1_000 }) as [UInt64] {
      #expect(ask(&catchUp, [liar], at: nowMs) == liar)
      catchUp.fail(liar, nowMs: nowMs)
      #expect(ask(&catchUp, peers, at: nowMs + restMs - 1) != liar)
      catchUp.succeed()
      nowMs += restMs
    }
    catchUp.succeed()
    #expect(ask(&catchUp, [liar, honest], at: nowMs) != nil)
  }

  @Test("Where all have failed often, the search goes on after two seconds")
  func nobodyElse() throws {
    var catchUp = CatchUp()
    for round in 0..<9 as Range<UInt64> {
      #expect(ask(&catchUp, [peers[0]], at: round * 2_000) == peers[0])
      catchUp.fail(peers[0], nowMs: round * 2_000)
    }
  }

  @Test("The only peer is asked again as soon as its broken link is back; others go before it")
  func brokenLink() {
    var catchUp = CatchUp()
    #expect(ask(&catchUp, [peers[0]], at: 0) == peers[0])
    catchUp.fail(peers[0], .link, nowMs: 100)
    #expect(ask(&catchUp, [peers[0], peers[1]], at: 100) == peers[1])
    catchUp.succeed()
    #expect(ask(&catchUp, [peers[0]], at: 100) == peers[0])
  }

  @Test("A height that one peer alone tells keeps nobody from asking for what others have")
  func doubtful() throws {
    var catchUp = CatchUp()
    #expect(ask(&catchUp, [peers[0]], at: 0, isDoubtful: true) == peers[0])
    #expect(ask(&catchUp, [peers[1]], at: 0, isDoubtful: true) == nil)
    #expect(ask(&catchUp, [peers[1]], at: 0) == peers[1])
  }

  @Test("Without peers nobody is asked, and peers take turns as the height grows")
  func turns() {
    var catchUp = CatchUp()
    #expect(ask(&catchUp, [], at: 0) == nil)
    var asked: Set<PeerID> = []
    for height in stride(from: 0, to: 64, by: 16) as StrideTo<UInt64> {
      if let peer = ask(&catchUp, from: height, at: 0) { asked.insert(peer) }
      catchUp.succeed()
    }
    #expect(asked == Set(peers))
    #expect(ask(&catchUp, from: .max, at: 0) != nil)
  }

  @Test("Whatever happens, who is asked is known, free and alone, and somebody is asked in time",
    arguments: 1...20 as ClosedRange<UInt64>)
  func anything(seed: UInt64) {
    var generator = SeededGenerator(seed: seed)
    var catchUp = CatchUp()
    var nowMs: UInt64 = 0
    // The plain twin: the open request, and when each peer failed last.
    var open: (peer: PeerID, askedMs: UInt64, isJudged: Bool)?
    var failedMs: [PeerID: UInt64] = [:]
    for _ in 0..<2_000 {
      nowMs += UInt64.random(in: 0...300, using: &generator)
      let peer = peers[Int.random(in: peers.indices, using: &generator)]
      switch Int.random(in: 0..<6, using: &generator) {
      case 0:
        catchUp.fail(peer, nowMs: nowMs)
        if open?.peer == peer {
          failedMs[peer] = nowMs
          open = nil
        }
      case 1:
        let isExpected = open.map { $0.peer == peer && !$0.isJudged } ?? false
        #expect(answer(&catchUp, peer) == isExpected)
        if isExpected { open?.isJudged = true }
      case 2 where open?.isJudged == true:
        catchUp.succeed()
        open = nil
      default:
        let known = peers.filter { _ in Bool.random(using: &generator) }
        if let late = open, !late.isJudged, late.askedMs + 500 <= nowMs {
          failedMs[late.peer] = nowMs
          open = nil
        }
        let rested = known.filter { failedMs[$0].map { $0 + 2_000 <= nowMs } ?? true }
        let asked = ask(&catchUp, from: nowMs, known, at: nowMs)
        #expect((asked != nil) == (open == nil && !rested.isEmpty))
        guard let asked else { continue }
        #expect(rested.contains(asked))
        open = (asked, nowMs, false)
      }
      #expect(catchUp.request?.peer == open?.peer)
    }
  }
}
