import Foundation
import LedgerModel
import SwiftProtobuf
import TestLedger
import Testing
import Wire

@testable import Audit

@Suite("A long period is exported and verified in portions") struct PortionTests {
  private let story: AuditedChain

  init() throws { story = try AuditedChain.story() }

  private func incident(portionRecords: Int) async throws -> [UInt8] {
    story.portionRecords = portionRecords
    return try await story.export(story.period(1..<8), incident: AuditIncident())
  }

  private func fault(of file: [UInt8], after change: (inout [AuditPortion]) throws -> Void) throws
    -> AuditFault?
  {
    var export = try AuditExport(part: file)
    try change(&export.portions)
    do { _ = try story.verify(export.encoded) } catch let fault as AuditFault { return fault }
    return nil
  }

  @Test("Portions of any size give the findings of one body", arguments: [1, 2, 3, 7])
  func sameFindings(size: Int) async throws {
    let whole = try await incident(portionRecords: .max)
    #expect(try AuditExport(part: whole).portions.isEmpty)
    let file = try await incident(portionRecords: size)
    let export = try AuditExport(part: file)
    #expect(export.portions.count > 2 && export.portions.allSatisfy { $0.records.count == size })
    #expect(try AuditBody(part: export.body.octets).log.records.count <= size)
    #expect(try story.verify(file).entries == story.verify(whole).entries)
    #expect(try story.verify(file).affected == story.verify(whole).affected)
    #expect(try story.verify(file).affected?.persons == 3)
  }

  @Test("Nobody can drop, repeat, reorder, divide or alter a portion")
  func changes() async throws {
    let file = try await incident(portionRecords: 3)
    let count = try AuditExport(part: file).portions.count
    #expect(try fault(of: file) { _ in } == nil)
    for place in 0..<count {
      #expect(try fault(of: file) { $0.remove(at: place) } != nil)
      #expect(try fault(of: file) { $0.insert($0[place], at: place) } != nil)
      #expect(try fault(of: file) { $0.swapAt(place, (place + 1) % count) } != nil)
      #expect(try fault(of: file) { $0[place].records.swapAt(0, 1) } != nil)
    }
    #expect(try fault(of: file) { $0 = [] } == .brokenLog)
    #expect(try fault(of: file) { $0[0].records.append($0[1].records.removeFirst()) } != nil)
    // A true proof that the signer did not choose.
    let other = try story.proveValues(of: [AssetID(namespace: "invoice", key: "a")])
    #expect(try fault(of: file) { $0[0].bundles.append(other.encoded.data) } == .brokenLog)
    #expect(throws: AuditFault.self) { try story.verify(file.dropLast()) }
    #expect(throws: AuditFault.self) { try story.verify(file + [0]) }
  }

  @Test("A signer cannot leave a record's value out of a portion")
  func omittedValues() async throws {
    var export = try AuditExport(part: try await incident(portionRecords: 3))
    var seal: [UInt8] = []
    for place in export.portions.indices {
      export.portions[place].bundles = []
      seal = export.portions[place].seal(after: seal, story.genesis.suite)
    }
    let forged = try story.forge(export.encoded) { $0.log.seal = seal.data }
    #expect(throws: AuditFault.missing(AssetID(namespace: "invoice", key: "a"))) {
      try story.verify(forged)
    }
  }

  @Test("A refusal names the limit that a scope passes")
  func limits() async throws {
    let many = AuditScope.with { $0.records = (0...1_024).map { "invoice/\($0)" } }
    await #expect(throws: AuditFault.tooMany(field: "scope.records", limit: 1_024)) {
      try await story.export(many)
    }
  }
}
