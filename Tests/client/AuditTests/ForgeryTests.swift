import Cryptography
import Foundation
import LedgerModel
import LightVerifier
import SwiftProtobuf
import TestLedger
import Testing
import Wire

@testable import Audit

/// The signer is the forger here: most of these files have a good signature.
@Suite("Forged audit exports") struct ForgeryTests {
  private let story: AuditedChain

  init() throws { story = try AuditedChain.story() }

  /// Why the changed file is refused; `nil` if it is not.
  private func fault(
    of file: [UInt8], key: UInt8 = 100, after change: (inout AuditBody) throws -> Void
  ) throws -> AuditFault? {
    let forged = try story.forge(file, key: key, change)
    do { _ = try story.verify(forged) } catch let fault as AuditFault { return fault }
    return nil
  }

  private static func invoice(_ key: String) -> AssetID { AssetID(namespace: "invoice", key: key) }

  @Test("No byte of an export can be altered, and none cut off")
  func bytes() async throws {
    let file = try await story.export(story.period(3..<4))
    _ = try story.verify(file)
    for place in Array(0..<8) + stride(from: 8, to: file.count, by: 23) + [file.count - 1] {
      var altered = file
      altered[place] ^= 1
      #expect(throws: AuditFault.self, "\(place)") { try story.verify(altered) }
      #expect(throws: AuditFault.self, "\(place)") { try story.verify(Array(file[..<place])) }
    }
  }

  @Test("An export needs the key of a registered member, and this chain's genesis document")
  func signer() async throws {
    let file = try await story.export(AuditedChain.person(1))
    #expect(try fault(of: file) { _ in } == nil)
    #expect(try fault(of: file, key: 102) { _ in } == .wrongSignature(member: TestWorld.member))
    #expect(try fault(of: file) { $0.signer = "other" } == .signerNotActive(member: "other"))
    #expect(try fault(of: file) { $0.epochs = [] } == .notProven(.unknownEpoch(1, newest: 0)))
    #expect(throws: AuditFault.self) {
      try Verified(file, genesis: TestWorld(name: "other").genesis)
    }
  }

  @Test("A signer cannot leave out any proof of a person's export")
  func omissions() async throws {
    let file = try await story.export(AuditedChain.person(1))
    var count = 0
    _ = try story.forge(file) { try $0.changeItems { count = $0.count } }
    #expect(count > AuditScope.listedKinds.count * 6)
    for place in 0..<count {
      let fault = try fault(of: file) { try $0.changeItems { $0.remove(at: place) } }
      switch fault {
      case .missing, .signerNotActive: break
      default: Issue.record("without item \(place): \(String(describing: fault))")
      }
    }
  }

  @Test("A signer cannot drop, reorder or alter a read in a trail")
  func trails() async throws {
    let file = try await story.export(AuditedChain.person(1))
    func fault(after change: (inout WireTrailProof) -> Void) throws -> AuditFault? {
      try self.fault(of: file) { body in
        try body.changeItems { items in
          for place in items.indices where items[place].trail.current.key == "a" {
            change(&items[place].trail)
          }
        }
      }
    }
    let changes: [(inout WireTrailProof) -> Void] = [
      { $0.events.remove(at: 1) }, { $0.events.removeLast() }, { $0.events.swapAt(1, 2) },
      { $0.events[1].replace("first".utf8, with: "other".utf8) },
    ]
    for change in changes {
      guard case .notProven(.brokenTrail) = try fault(after: change) else {
        Issue.record("a changed trail is not refused as broken")
        continue
      }
    }
    // The newest part of a trail is a good proof, but not of everything.
    let part = try fault { ($0.events, $0.earlier) = ([$0.events[2]], 2) }
    #expect(part == .missing(Self.invoice("a")))
  }

  @Test("A signer cannot hide a read behind a true proof of an older state")
  func olderState() async throws {
    let older = try story.proveTrail(of: Self.invoice("a"))
    try story.run([story.read(["a"], for: "hidden")])
    try story.settle()
    let file = try await story.export(.with { $0.records = ["invoice/a"] })
    let fault = try fault(of: file) { $0.bundles.append(older.encoded.data) }
    #expect(fault == .notProven(.tooOld(wanted: 8, proven: 6)))
  }

  @Test("A signer cannot claim a wider scope than the proofs cover")
  func widerScope() async throws {
    let person = try await story.export(AuditedChain.person(1))
    let list = AssetID(
      namespace: "\(AuditScope.listedKinds[0]).person",
      key: "\(AuditedChain.tag(1).octets.hex):2026")
    #expect(try fault(of: person) { $0.scope.untilYear += 1 } == .missing(list))
    #expect(try fault(of: person) { $0.scope.kinds = [] } == .malformed(field: "scope.kinds"))
    #expect(
      try fault(of: person) { $0.scope.untilYear = .max } == .malformed(field: "scope.until_year"))
    #expect(try fault(of: person) { $0.scope.tags = [] } != nil)
    let period = try await story.export(story.period(3..<4))
    #expect(try fault(of: period) { $0.scope.fromMs = story.time(of: 2) } == .periodNotCovered)
    #expect(try fault(of: period) { $0.scope.untilMs = story.time(of: 4) + 1 } == .periodNotCovered)
    #expect(try fault(of: period) { $0.scope.untilMs = 0 } == .periodNotCovered)
  }

  @Test("A signer cannot hide a member's entries behind a name that only looks like the member's")
  func likeness() async throws {
    var scope = story.period(2..<5)
    scope.member = TestWorld.member
    let file = try await story.export(scope)
    #expect(try !story.verify(file).entries.isEmpty)
    for name in [TestWorld.member + " ", TestWorld.member + "\u{fe0f}"] {
      #expect(try fault(of: file) { $0.scope.member = name } == .missing(Member.asset(name)))
    }
  }

  @Test("A signer cannot drop, add, reorder or alter a record of a period")
  func log() async throws {
    let file = try await story.export(story.period(2..<5))
    let count = try AuditBody(part: AuditExport(part: file).body.octets).log.records.count
    #expect(count > 10)
    for place in 0..<count {
      #expect(try fault(of: file) { $0.log.records.remove(at: place) } == .brokenLog)
      #expect(
        try fault(of: file) { $0.log.records.swapAt(place, (place + 1) % count) } == .brokenLog)
      #expect(
        try fault(of: file) { $0.log.records.insert($0.log.records[place], at: place) }
          == .brokenLog)
    }
    let altered = try fault(of: file) { body in
      body.log.records = body.log.records.map { $0.replacing("first".utf8, with: "other".utf8) }
    }
    #expect(altered == .brokenLog)
    #expect(try fault(of: file) { $0.log.peaks.removeLast() } == .brokenLog)
    #expect(try fault(of: file) { $0.log.headers.removeLast() } == .missingTime(height: 3))
  }

  @Test("A signer cannot make an incident concern fewer persons")
  func affected() async throws {
    let file = try await story.export(story.period(3..<7), incident: AuditIncident())
    let dropped = try fault(of: file) {
      try $0.changeItems { $0.removeAll { $0.value.key == "b" } }
    }
    #expect(dropped == .missing(Self.invoice("b")))
    let suite = story.genesis.suite
    let hidden = try fault(of: file) { body in
      try body.changeItems { items in
        for place in items.indices where items[place].value.key == "b" {
          let closed = items[place].value.closed.octets
          items[place].value.closed = Data()
          items[place].value.closedDigest =
            suite.closedDigest(closed, of: Self.invoice("b").indexKey(suite)).bytes.data
        }
      }
    }
    #expect(hidden == .missing(Self.invoice("b")))
  }
}
