// DO NOT EDIT. Written by scripts/generate from settlement_messages.proto.
// swift-format-ignore-file

internal import SwiftProtobuf
public import Wire

extension SettlementUpload: WireMessage {
  public mutating func read(from reader: inout WireReader) {
    if let value = reader.string(1) { self.id = value }
    if let value = reader.string(2) { self.unit = value }
    if let value = reader.string(3) { self.code = value }
    if let value = reader.string(4) { self.number = value }
    if let value = reader.sint64(5) { self.amountFen = value }
  }

  public func write(to writer: inout WireWriter) {
    writer.string(1, self.id)
    writer.string(2, self.unit)
    writer.string(3, self.code)
    writer.string(4, self.number)
    writer.sint64(5, self.amountFen)
  }
}

extension SettlementUploadState: WireMessage {
  public mutating func read(from reader: inout WireReader) {
    if let value = reader.message(1, SettlementUpload.self) { self.facts = value }
    if let value = reader.data(2) { self.origin = value }
    if let value = reader.string(3) { self.channel = value }
    if let value = reader.uint64(4) { self.sequence = value }
    if let value = reader.data(5) { self.commitment = value }
    if let value = reader.enumeration(6, Swift.type(of: self.status)) { self.status = value }
    if let value = reader.enumeration(7, Swift.type(of: self.failure)) { self.failure = value }
  }

  public func write(to writer: inout WireWriter) {
    if self.hasFacts { writer.message(1, self.facts) }
    writer.data(2, self.origin)
    writer.string(3, self.channel)
    writer.uint64(4, self.sequence)
    writer.data(5, self.commitment)
    writer.enumeration(6, self.status)
    writer.enumeration(7, self.failure)
  }
}
