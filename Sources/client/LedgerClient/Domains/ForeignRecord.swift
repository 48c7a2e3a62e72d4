package import BuiltinContracts
package import Cryptography
internal import Documents
package import ForeignChains
internal import Foundation
internal import SwiftProtobuf
internal import Wire

/// The record that a mapping makes of evidence. The router and every reader derive the same.
package struct ForeignRecord: Sendable {
  package static let invoiceType: String = "invoice.share"

  package private(set) var packet: RelayPacket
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
      let signature = try rule.signature?.filled(from: fields).content
      grade.author = try Self.author(
        of: file, signature, type: rule.type, at: event.time, in: grade.block, among: authors)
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
  /// - Parameter excerpt: The packet's content, if that is not the evidence itself.
  package init(
    verifying packet: RelayPacket, _ excerpt: ForeignExcerpt? = nil, by evidence: WholeEvidence,
    under root: TrustRoot, suite: any CryptoSuite
  ) throws(ForeignFault) {
    var fault: ForeignFault?
    let orders = root.mapsVersions(of: packet.messageType) ? [false, true] : [false]
    for event in try evidence.events(of: packet.messageType, log: excerpt.map { Int($0.log) }) {
      for isOrderedByPlace in orders {
        do throws(ForeignFault) {
          let record = try ForeignRecord(
            event, under: root, along: packet, suite: suite, isOrderedByPlace: isOrderedByPlace)
          try record.check(gives: packet, excerpt)
          self = record
          return
        } catch {
          fault = error
        }
      }
    }
    throw fault ?? ForeignFault(.otherCall, "the evidence fits no rule")
  }

  /// Checks an invoice's excerpt for a reader who may not see its evidence.
  /// - Parameter confirmer: The owner's organisation, if it has confirmed this packet (I34).
  init(
    verifying packet: RelayPacket, _ excerpt: ForeignExcerpt, confirmedBy confirmer: String?,
    under root: TrustRoot, suite: any CryptoSuite
  ) throws(ForeignFault) {
    let type = packet.messageType
    guard type == Self.invoiceType else {
      throw ForeignFault(.ownerFirst, "its owner has not adopted this \(type)")
    }
    file = excerpt.file.octets
    self.packet = try StandardDocument(type, body: nil, file: file, suite: suite)
      .packet(from: packet.sourceChain.octets, to: packet.destinationChain.octets, key: "")
    self.packet.recipient = root.recipient
    if let authors = root.fisco?.authors {
      var signed = ForeignGrade(
        chain: root.name, basis: .signature, signers: [], block: excerpt.block)
      signed.author = try Self.author(
        of: file, excerpt.signature.isEmpty ? nil : excerpt.signature.octets, type: type,
        at: Int(clamping: excerpt.time), in: excerpt.block, among: authors)
      grade = signed
    } else if let confirmer {
      grade = ForeignGrade(
        chain: root.name, basis: .owner, signers: [confirmer], block: excerpt.block)
    } else {
      throw ForeignFault(.ownerFirst, "its owner has not confirmed the evidence")
    }
    try check(gives: packet, excerpt)
  }

  /// Makes it the share that replaces a stored invoice's content.
  package mutating func share(again count: UInt32) {
    guard packet.messageType == Self.invoiceType,
      var share = try? InvoiceShare(serializedBytes: packet.body)
    else { return }
    share.again = count
    packet.body = share.encoded.data
    packet.businessKey = RelayContract.businessKey(of: packet) ?? ""
  }

  /// A hash of what a packet's file says. An invoice has the same one in every writing.
  package static func substance(of file: [UInt8], type: String) -> [UInt8] {
    let invoice = type == invoiceType ? try? Invoice(mapped: file) : nil
    return sha256(invoice?.standardForm ?? file)
  }

  private func check(gives other: RelayPacket, _ excerpt: ForeignExcerpt?) throws(ForeignFault) {
    var record = self
    var field: String?
    if let excerpt {
      record.share(again: (try? InvoiceShare(serializedBytes: other.body).again) ?? 0)
      if excerpt.file.octets != file { field = "file" }
      if excerpt.block != grade.block { field = "block" }
    }
    guard let field = record.field(differingFrom: other) ?? field else { return }
    throw ForeignFault(.otherFacts, "the evidence does not give this packet's \(field)")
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

  private static func author(
    of file: [UInt8], _ signature: [UInt8]?, type: String, at time: Int, in block: UInt64,
    among authors: [String]
  ) throws(ForeignFault) -> String {
    let certificates = try authors.certificates("authors")
    if let signature {
      let forms = CurveSignature.forms(of: signature)
      let author = certificates.first { author in
        author.isValid(at: time) && forms.contains { author.isSignature($0, of: file) }
      }
      if let author { return author.name }
    } else if type == invoiceType {
      let trusted = certificates.map { author in
        WireCertificateRecord.with { $0.certificate = author.der.data }
      }
      let signed = try (try? InvoiceSigners(trusted: trusted))?.judge(Invoice(mapped: file))
      if signed == .verified { return certificates.map(\.name).joined(separator: " / ") }
    }
    throw ForeignFault(.unsignedPayload, "no author signed the \(type) of block \(block)")
  }
}
