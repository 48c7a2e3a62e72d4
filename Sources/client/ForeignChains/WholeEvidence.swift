internal import Foundation
internal import SwiftProtobuf
internal import Wire

/// A receipt or an endorsed answer, checked once for all records that it holds.
/// - Source: docs/spec/38-foreign-chains.md, "Evidence of several records".
package struct WholeEvidence: Sendable {
  private enum Form: Sendable {
    case answer([ProvenEvent])
    case receipt(ProvenReceipt, log: Int)
  }

  /// A node's answer has at most twice as many.
  package static let bytesMax: Int = 16 * 1_024 * 1_024

  package let bytes: [UInt8]
  private let form: Form
  private let root: TrustRoot

  /// - Parameter timeMs: The time of its deposit.
  package init(_ bytes: [UInt8], under root: TrustRoot, atMs timeMs: UInt64) throws(ForeignFault) {
    let evidence = (try? ForeignEvidence(strict: bytes, limit: Self.bytesMax)) ?? ForeignEvidence()
    if let fabric = root.fabric, !evidence.fabric.isEmpty, !evidence.hasExcerpt {
      let time = Int(timeMs / 1_000)
      form = .answer(
        try fabric.events(in: evidence.fabric.octets, by: root.collect ?? [], at: time))
    } else if let fisco = root.fisco, evidence.hasFisco, !evidence.hasExcerpt {
      form = .receipt(try ProvenReceipt(evidence.fisco, under: fisco), log: Int(evidence.fisco.log))
    } else {
      throw ForeignFault(.malformed, "the content is no evidence of \(root.name)")
    }
    self.bytes = bytes
    self.root = root
  }

  /// Whether the reader of one of its records might find another in it.
  package var holdsSeveral: Bool {
    switch form {
    case .answer(let events):
      let rules = events.map(\.rule)
      return rules.takeSeveralFiles || rules.contains(where: \.takesFileFromList)
    case .receipt(let receipt, _):
      return receipt.hasMoreThanOneLog
        || receipt.rules(ofLog: 0, among: root.collect ?? []).takeSeveralFiles
    }
  }

  /// Reads it by each rule of a type that it fits.
  /// - Parameter log: The index in a receipt, if it is not the one that the evidence names.
  /// - Returns: At least one.
  package func events(of type: String, log: Int? = nil) throws(ForeignFault) -> [ProvenEvent] {
    let events =
      switch form {
      case .answer(let events): events.filter { $0.rule.type == type }
      case .receipt(let receipt, let named):
        try receipt.events(inLog: log ?? named, by: (root.collect ?? []).filter { $0.type == type })
      }
    guard !events.isEmpty else {
      throw ForeignFault(.otherCall, "the evidence fits no rule for \(type)")
    }
    return events
  }
}

extension TrustRoot {
  /// Whether any evidence under this mapping can hold several records.
  package var mayProveSeveral: Bool {
    let rules = collect ?? []
    return fisco != nil || rules.takeSeveralFiles || rules.contains(where: \.takesFileFromList)
  }

  /// Checks evidence, and reads it by each rule of a type that it fits.
  package func events(in evidence: [UInt8], of type: String, atMs timeMs: UInt64)
    throws(ForeignFault) -> [ProvenEvent]
  {
    try WholeEvidence(evidence, under: self, atMs: timeMs).events(of: type)
  }
}

extension ForeignExcerpt {
  /// - Returns: `nil` unless a packet's content is an excerpt and nothing else.
  package init?(content: [UInt8]) {
    guard let evidence = try? ForeignEvidence(strict: content, limit: TrustRoot.evidenceBytes),
      evidence.hasExcerpt, !evidence.hasFisco, evidence.fabric.isEmpty
    else { return nil }
    self = evidence.excerpt
  }

  /// The content of a packet that has it.
  package var content: [UInt8] { ForeignEvidence.with { $0.excerpt = self }.encoded }
}

extension TrustRoot.Collected {
  /// Whether its `file` names an item by its index, as `{invoices.0.file}` does.
  fileprivate var takesFileFromList: Bool {
    let template = String(decoding: file?.json ?? [], as: UTF8.self)
    return template.contains(#/\{([^{}|"]*\.)?\d+[.|}]/#)
  }
}

extension [TrustRoot.Collected] {
  fileprivate var takeSeveralFiles: Bool { Set(compactMap(\.file)).count > 1 }
}
