package import BuiltinContracts
package import Cryptography
internal import Documents
package import ForeignChains
internal import Foundation
internal import LedgerModel
internal import SwiftProtobuf
internal import Wire

/// A document of another system in the form of a packet's parts.
/// - Source: docs/spec/38-foreign-chains.md, "Documents".
package struct StandardDocument: Sendable {
  /// As `Settlements` seals its files.
  private static let settlementSchema: UInt32 = 10

  /// Added to a record's own version, so that it follows every place on a foreign chain.
  private static let ownVersions: UInt64 = 1 << 62

  private let type: String
  private var body: [UInt8] = []
  private var told: [UInt8] = []
  package private(set) var content: PlainContent?

  /// - Parameters:
  ///   - body: The type's own message in JSON. An invoice's follows from its file.
  ///   - state: What a chain's contract would add, in JSON.
  ///   - version: Higher for a later state of the same record.
  ///   - hasOwnVersion: The record's own version counts instead.
  package init(
    _ type: String, body: ForeignValue?, state: ForeignValue? = nil, file: [UInt8]?,
    version: UInt64 = 0, hasOwnVersion: Bool = false, suite: any CryptoSuite
  ) throws(ForeignFault) {
    self.type = type
    content = file.map { PlainContent(schema: 1, $0) }
    func order(by own: UInt64) throws(ForeignFault) -> UInt64 {
      guard hasOwnVersion else { return version }
      guard own < Self.ownVersions else {
        throw ForeignFault(.mapping, "version is \(own), and must be below \(Self.ownVersions)")
      }
      return Self.ownVersions + own
    }
    switch type {
    case "invoice.share": self.body = try Self.share(of: file ?? []).encoded
    case "invoice.status":
      var status = try InvoiceUpdate(mapped: body, "body")
      var use = try InvoiceUse(mapped: state, "state")
      if version > 0 {
        status.version = try order(by: status.version)
        use.events = status.version
        told = use.encoded
      }
      self.body = status.encoded
    case "settlement.share":
      content = PlainContent(schema: Self.settlementSchema, file ?? [])
      try forward(SettlementState(mapped: state, "state"), named: body, file ?? [], suite)
    case "catalogue.share", "policy.share":
      content = PlainContent(packing: [PlainContent(schema: 0, file ?? [])])
      try forward(PublicationState(mapped: state, "state"), named: body, file ?? [], suite)
    case PublicationContract.itemsMessage:
      var codes = try PublicationForwardedItems(mapped: body, "body")
      var items = try PublicationToldItems(mapped: state, "state")
      for (index, item) in items.items.enumerated() {
        items.items[index].version = try order(by: item.version > 0 ? item.version : codes.position)
      }
      (codes.codes, codes.position) = (items.items.map(\.code), version)
      (self.body, told) = (codes.encoded, items.encoded)
    default:
      guard let message = RelayContract.bodyType(of: type) else {
        throw ForeignFault(.mapping, "'\(type)' is not a type of message")
      }
      self.body = try message.init(mapped: body, "body").encoded
    }
  }

  /// Its packet, without the parts that a sender chooses.
  /// - Parameter key: The business key, for a type that derives none.
  package func packet(from source: [UInt8], to destination: [UInt8], key: String) -> RelayPacket {
    var packet = RelayPacket()
    (packet.sourceChain, packet.destinationChain) = (source.data, destination.data)
    (packet.messageType, packet.body, packet.told) = (type, body.data, told.data)
    if let content { (packet.schema, packet.schemaVersion) = (content.schema, 1) }
    packet.businessKey = key
    packet.businessKey = RelayContract.businessKey(of: packet) ?? key
    return packet
  }

  /// A packet's public part in JSON, under the names that `init` takes.
  package static func fields(of body: [UInt8], type: String) -> ForeignValue? {
    let message = try? RelayContract.bodyType(of: type)?.init(serializedBytes: body)
    return (try? message?.jsonUTF8Bytes() as [UInt8]?).flatMap(ForeignValue.init(json:))
  }

  private static func share(of file: [UInt8]) throws(ForeignFault) -> InvoiceShare {
    let invoice = try Invoice(mapped: file)
    var share = InvoiceShare()
    share.facts = InvoiceFacts(of: invoice)
    share.blueCode = invoice.related?.code ?? ""
    share.blueNumber = invoice.related?.number ?? ""
    return share
  }

  private mutating func forward(
    _ state: some Recorded, named body: ForeignValue?, _ file: [UInt8], _ suite: any CryptoSuite
  ) throws(ForeignFault) {
    var (record, name) = (state, try RecordForwarded(mapped: body, "body"))
    (name.version, name.copy) = (max(1, name.version), 1)
    record.head = RecordHead()
    record.head.version = name.version
    record.head.origin.contents = [suite.hash(.attachment, file).bytes.data]
    (self.body, told) = (name.encoded, record.encoded)
  }
}

extension Invoice {
  /// Only texts: other programs read prints, and every reader must get the same facts.
  init(mapped file: [UInt8]) throws(ForeignFault) {
    guard case .text = FileForm(file) else {
      throw ForeignFault(.mapping, "the file is not an invoice in XML or JSON")
    }
    do { self = try InvoiceParser().parse(file) } catch {
      throw ForeignFault(.mapping, "the file is not an invoice: \(error)")
    }
  }
}

extension Message {
  fileprivate init(mapped value: ForeignValue?, _ field: String) throws(ForeignFault) {
    do { try self.init(jsonUTF8Bytes: (value ?? .fields([:])).json) } catch {
      var detail = "\(field) is not a \(Self.protoMessageName): \(error)"
      if case .fields(let all) = value,
        let wrong = all.keys.sorted().first(where: { name in
          (try? Self(jsonUTF8Bytes: ForeignValue.fields(all.filter { $0.key == name }).json)) == nil
        })
      {
        // A field may hold a whole file, and with it names.
        let shown = all[wrong]?.text.flatMap { $0.utf8.count <= 24 ? " '\($0)'" : nil }
        detail += ", at \(wrong)\(shown ?? "")"
      }
      throw ForeignFault(.mapping, detail)
    }
  }
}
