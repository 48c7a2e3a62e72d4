package import BuiltinContracts
package import Cryptography
internal import Documents
package import ForeignChains
internal import Foundation
internal import SwiftProtobuf
internal import Wire

/// The record that a mapping makes of evidence. The router and every reader derive the same.
package struct ForeignRecord: Sendable {
  package let packet: RelayPacket
  /// The file that the mapping names, or else the foreign record in JSON.
  package let file: [UInt8]
  package let grade: ForeignGrade

  /// - Parameters:
  ///   - route: A packet with the ids of both chains.
  ///   - isOrderedByPlace: Ignores the record's own version, as release 0.3.0 did.
  package init(
    _ event: ProvenEvent, under root: TrustRoot, along route: RelayPacket, suite: any CryptoSuite,
    isOrderedByPlace: Bool = false
  ) throws(ForeignFault) {
    let rule = event.rule
    guard try event.isRecord else {
      throw ForeignFault(.otherCall, "the event does not meet the condition of its rule")
    }
    var (fields, grade) = (event.fields, event.grade)
    let file = try (rule.file?.filled(from: fields)).map(\.content) ?? fields.json
    if let authors = root.fisco?.authors {
      grade.author = try Self.author(of: file, in: event, among: authors)
      // The event's other fields are not signed.
      fields = ForeignValue(json: file) ?? .null
    }
    let state = try rule.state?.filled(from: fields)
    let document = try StandardDocument(
      rule.type, body: rule.body?.filled(from: fields), state: state,
      file: file, version: event.version,
      hasOwnVersion: !isOrderedByPlace && root.mapsVersions(of: rule.type), suite: suite)
    var packet = document.packet(
      from: route.sourceChain.octets, to: route.destinationChain.octets,
      key: try rule.key?.filled(from: fields).text ?? "\(event.version)")
    packet.recipient = root.recipient
    packet.policy =
      rule.type == "invoice.status"
      ? MappedUse.policy(of: Self.parts(mappedBy: rule.state, to: state)) : "default"
    self.packet = packet
    self.file = document.content?.bytes ?? []
    self.grade = grade
  }

  /// Checks that evidence says all that a packet does.
  /// - Parameter timeMs: The time of the packet's deposit.
  package init(
    verifying packet: RelayPacket, by evidence: [UInt8], under root: TrustRoot, atMs timeMs: UInt64,
    suite: any CryptoSuite
  ) throws(ForeignFault) {
    var fault: ForeignFault?
    let orders = root.mapsVersions(of: packet.messageType) ? [false, true] : [false]
    for event in try root.events(in: evidence, of: packet.messageType, atMs: timeMs) {
      for isOrderedByPlace in orders {
        do throws(ForeignFault) {
          let record = try ForeignRecord(
            event, under: root, along: packet, suite: suite, isOrderedByPlace: isOrderedByPlace)
          guard let field = record.field(differingFrom: packet) else {
            self = record
            return
          }
          fault = ForeignFault(.otherFacts, "the evidence does not give this packet's \(field)")
        } catch {
          fault = error
        }
      }
    }
    throw fault ?? ForeignFault(.otherCall, "the evidence fits no rule")
  }

  private func field(differingFrom other: RelayPacket) -> String? {
    let parts = [
      ("body", packet.body == other.body), ("told", packet.told == other.told),
      ("business key", packet.businessKey == other.businessKey),
      ("schema", packet.schema == other.schema), ("recipient", packet.recipient == other.recipient),
      (
        "policy", MappedUse.parts(in: other.policy).isSubset(of: MappedUse.parts(in: packet.policy))
      ),
    ]
    return parts.first { !$0.1 }?.0
  }

  /// An optional amount or lock that is absent is none. An absent red number annuls nothing.
  private static func parts(mappedBy template: ForeignValue?, to state: ForeignValue?)
    -> [MappedUse]
  {
    func has(_ names: String..., in values: ForeignValue?...) -> Bool {
      names.contains { name in values.contains { ($0?[name] ?? .null) != .null } }
    }
    return MappedUse.allCases.filter { part in
      switch part {
      case .posted: has("postedFen", "posted_fen", in: template, state)
      case .locked: has("lockedUntilMs", "locked_until_ms", in: template, state)
      case .red: has("redNumber", "red_number", in: state)
      }
    }
  }

  private static func author(of file: [UInt8], in event: ProvenEvent, among authors: [String])
    throws(ForeignFault) -> String
  {
    let certificates = try authors.certificates("authors")
    if let signature = try event.rule.signature?.filled(from: event.fields).content {
      let forms = CurveSignature.forms(of: signature)
      let author = certificates.first { author in
        author.isValid(at: event.time) && forms.contains { author.isSignature($0, of: file) }
      }
      if let author { return author.name }
    } else if event.rule.type == "invoice.share" {
      let trusted = certificates.map { author in
        WireCertificateRecord.with { $0.certificate = author.der.data }
      }
      let signed = try (try? InvoiceSigners(trusted: trusted))?.judge(Invoice(mapped: file))
      if signed == .verified { return certificates.map(\.name).joined(separator: " / ") }
    }
    throw ForeignFault(
      .unsignedPayload, "no author signed the \(event.rule.type) of block \(event.grade.block)")
  }
}
