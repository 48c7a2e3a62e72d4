// DO NOT EDIT. Written by scripts/generate from messages.proto.
// swift-format-ignore-file

internal import SwiftProtobuf
public import Wire

extension RelayStep: WireMessage {
  public mutating func read(from reader: inout WireReader) {
    if let value = reader.string(1) { self.channel = value }
    if let value = reader.uint64(2) { self.sequence = value }
    if let value = reader.string(3) { self.messageType = value }
    if let value = reader.data(4) { self.body = value }
    if let value = reader.enumeration(5, Swift.type(of: self.failure)) { self.failure = value }
    if let value = reader.data(6) { self.result = value }
  }

  public func write(to writer: inout WireWriter) {
    writer.string(1, self.channel)
    writer.uint64(2, self.sequence)
    writer.string(3, self.messageType)
    writer.data(4, self.body)
    writer.enumeration(5, self.failure)
    writer.data(6, self.result)
  }
}

extension RelaySentMessage: WireMessage {
  public mutating func read(from reader: inout WireReader) {
    if let value = reader.string(1) { self.channel = value }
    if let value = reader.uint64(2) { self.sequence = value }
    if let value = reader.enumeration(3, Swift.type(of: self.status)) { self.status = value }
    if let value = reader.enumeration(4, Swift.type(of: self.failure)) { self.failure = value }
    if let value = reader.data(5) { self.result = value }
    if let value = reader.string(6) { self.recipient = value }
    if let value = reader.uint64(7) { self.sentMs = value }
  }

  public func write(to writer: inout WireWriter) {
    writer.string(1, self.channel)
    writer.uint64(2, self.sequence)
    writer.enumeration(3, self.status)
    writer.enumeration(4, self.failure)
    writer.data(5, self.result)
    writer.string(6, self.recipient)
    writer.uint64(7, self.sentMs)
  }
}

extension RelayDocument: WireMessage {
  public mutating func read(from reader: inout WireReader) {
    if let value = reader.string(1) { self.key = value }
    if let value = reader.uint64(2) { self.version = value }
    if let value = reader.string(3) { self.answers = value }
  }

  public func write(to writer: inout WireWriter) {
    writer.string(1, self.key)
    writer.uint64(2, self.version)
    writer.string(3, self.answers)
  }
}

extension RelayReceivedDocument: WireMessage {
  public mutating func read(from reader: inout WireReader) {
    if let value = reader.data(1) { self.origin = value }
    if let value = reader.string(2) { self.channel = value }
    if let value = reader.uint64(3) { self.sequence = value }
    if let value = reader.string(4) { self.recipient = value }
    if let value = reader.uint64(5) { self.version = value }
    if let value = reader.data(6) { self.commitment = value }
    if let value = reader.string(7) { self.answers = value }
    if let value = reader.bool(8) { self.revoked = value }
    if let value = reader.string(9) { self.organisation = value }
    while let value = reader.string(10, evenEmpty: true) { self.regions.append(value) }
    if let value = reader.data(11) { self.firstChain = value }
  }

  public func write(to writer: inout WireWriter) {
    writer.data(1, self.origin)
    writer.string(2, self.channel)
    writer.uint64(3, self.sequence)
    writer.string(4, self.recipient)
    writer.uint64(5, self.version)
    writer.data(6, self.commitment)
    writer.string(7, self.answers)
    writer.bool(8, self.revoked)
    writer.string(9, self.organisation)
    for value in self.regions { writer.string(10, value, evenEmpty: true) }
    writer.data(11, self.firstChain)
  }
}

extension RelayPassed: WireMessage {
  public mutating func read(from reader: inout WireReader) {
    if let value = reader.data(1) { self.firstChain = value }
  }

  public func write(to writer: inout WireWriter) {
    writer.data(1, self.firstChain)
  }
}
