// DO NOT EDIT. Written by scripts/generate from blame.proto.
// swift-format-ignore-file

internal import SwiftProtobuf
public import Wire

extension RelayBlame: WireMessage {
  public mutating func read(from reader: inout WireReader) {
    if let value = reader.string(1) { self.channel = value }
    if let value = reader.message(2, RelayHeaderName.self) { self.header = value }
    if let value = reader.data(3) { self.proof = value }
    if let value = reader.message(4, RelayReencryption.self) { self.record = value }
    if let value = reader.enumeration(5, Swift.type(of: self.fault)) { self.fault = value }
    if let value = reader.data(6) { self.brought = value }
  }

  public func write(to writer: inout WireWriter) {
    writer.string(1, self.channel)
    if self.hasHeader { writer.message(2, self.header) }
    writer.data(3, self.proof)
    if self.hasRecord { writer.message(4, self.record) }
    writer.enumeration(5, self.fault)
    writer.data(6, self.brought)
  }
}

extension RelayBlamedRouter: WireMessage {
  public mutating func read(from reader: inout WireReader) {
    if let value = reader.string(1) { self.router = value }
    if let value = reader.string(2) { self.carrier = value }
    if let value = reader.enumeration(3, Swift.type(of: self.fault)) { self.fault = value }
    if let value = reader.data(4) { self.brought = value }
    if let value = reader.message(5, RelayReencryption.self) { self.record = value }
    if let value = reader.uint64(6) { self.height = value }
    if let value = reader.string(7) { self.cause = value }
  }

  public func write(to writer: inout WireWriter) {
    writer.string(1, self.router)
    writer.string(2, self.carrier)
    writer.enumeration(3, self.fault)
    writer.data(4, self.brought)
    if self.hasRecord { writer.message(5, self.record) }
    writer.uint64(6, self.height)
    writer.string(7, self.cause)
  }
}

extension RelayDispute: WireMessage {
  public mutating func read(from reader: inout WireReader) {
    if let value = reader.string(1) { self.channel = value }
    if let value = reader.uint64(2) { self.sequence = value }
    if let value = reader.string(3) { self.cause = value }
  }

  public func write(to writer: inout WireWriter) {
    writer.string(1, self.channel)
    writer.uint64(2, self.sequence)
    writer.string(3, self.cause)
  }
}
