// DO NOT EDIT. Written by scripts/generate from gateways.proto.
// swift-format-ignore-file

internal import SwiftProtobuf
public import Wire

extension RelayDeposit: WireMessage {
  public mutating func read(from reader: inout WireReader) {
    if let value = reader.string(1) { self.origin = value }
    if let value = reader.string(2) { self.key = value }
    if let value = reader.data(3) { self.document = value }
    if let value = reader.message(4, RelayPacket.self) { self.packet = value }
    if let value = reader.message(5, RelaySealed.self) { self.sealed = value }
  }

  public func write(to writer: inout WireWriter) {
    writer.string(1, self.origin)
    writer.string(2, self.key)
    writer.data(3, self.document)
    if self.hasPacket { writer.message(4, self.packet) }
    if self.hasSealed { writer.message(5, self.sealed) }
  }
}

extension RelaySettle: WireMessage {
  public mutating func read(from reader: inout WireReader) {
    if let value = reader.string(1) { self.channel = value }
    if let value = reader.uint64(2) { self.sequence = value }
    if let value = reader.enumeration(3, Swift.type(of: self.failure)) { self.failure = value }
    if let value = reader.data(4) { self.result = value }
  }

  public func write(to writer: inout WireWriter) {
    writer.string(1, self.channel)
    writer.uint64(2, self.sequence)
    writer.enumeration(3, self.failure)
    writer.data(4, self.result)
  }
}

extension RelayDepositedDocument: WireMessage {
  public mutating func read(from reader: inout WireReader) {
    if let value = reader.string(1) { self.origin = value }
    if let value = reader.string(2) { self.key = value }
    if let value = reader.string(3) { self.channel = value }
    if let value = reader.uint64(4) { self.sequence = value }
    if let value = reader.data(5) { self.digest = value }
  }

  public func write(to writer: inout WireWriter) {
    writer.string(1, self.origin)
    writer.string(2, self.key)
    writer.string(3, self.channel)
    writer.uint64(4, self.sequence)
    writer.data(5, self.digest)
  }
}
