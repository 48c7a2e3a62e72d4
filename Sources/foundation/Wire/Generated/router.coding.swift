// DO NOT EDIT. Written by scripts/generate from yilian/v1/router.proto.
// swift-format-ignore-file

internal import SwiftProtobuf

extension WireRouterAsk: WireMessage {
  public mutating func read(from reader: inout WireReader) {
    if let value = reader.uint64(1) { self.number = value }
    if let value = reader.string(2) { self.channel = value }
    if let value = reader.uint64(3) { self.packetsFrom = value }
    if let value = reader.uint32(4) { self.packetsMost = value }
    if let value = reader.uint64(5) { self.outcomesAfter = value }
    if let value = reader.packed(6, WireReader.uint64(of:)) { self.outcomes = value }
    while let value = reader.message(7, WireOverdue.self) { self.overdue.append(value) }
    if let value = reader.uint64(8) { self.knownEpoch = value }
    if let value = reader.uint64(9) { self.knownHeight = value }
    if let value = reader.uint32(10) { self.waitMs = value }
  }

  public func write(to writer: inout WireWriter) {
    writer.uint64(1, self.number)
    writer.string(2, self.channel)
    writer.uint64(3, self.packetsFrom)
    writer.uint32(4, self.packetsMost)
    writer.uint64(5, self.outcomesAfter)
    writer.packed(6, self.outcomes, WireWriter.varint(of:))
    for value in self.overdue { writer.message(7, value) }
    writer.uint64(8, self.knownEpoch)
    writer.uint64(9, self.knownHeight)
    writer.uint32(10, self.waitMs)
  }
}

extension WireOverdue: WireMessage {
  public mutating func read(from reader: inout WireReader) {
    if let value = reader.uint64(1) { self.sequence = value }
    if let value = reader.uint64(2) { self.timeoutMs = value }
  }

  public func write(to writer: inout WireWriter) {
    writer.uint64(1, self.sequence)
    writer.uint64(2, self.timeoutMs)
  }
}

extension WireRouterAnswer: WireMessage {
  public mutating func read(from reader: inout WireReader) {
    if let value = reader.uint64(1) { self.number = value }
    if let value = reader.string(2) { self.channel = value }
    while let value = reader.message(3, WireEpochLink.self) { self.links.append(value) }
    if let value = reader.message(4, WireProvenHeader.self) { self.header = value }
    while let value = reader.message(5, WireCarriedPacket.self) { self.packets.append(value) }
    while let value = reader.message(6, WireValueProof.self) { self.outcomes.append(value) }
    if let value = reader.message(7, WireProvenHeader.self) { self.passed = value }
    while let value = reader.message(8, WireAbsenceProof.self) { self.absences.append(value) }
  }

  public func write(to writer: inout WireWriter) {
    writer.uint64(1, self.number)
    writer.string(2, self.channel)
    for value in self.links { writer.message(3, value) }
    if self.hasHeader { writer.message(4, self.header) }
    for value in self.packets { writer.message(5, value) }
    for value in self.outcomes { writer.message(6, value) }
    if self.hasPassed { writer.message(7, self.passed) }
    for value in self.absences { writer.message(8, value) }
  }
}

extension WireCarriedPacket: WireMessage {
  public mutating func read(from reader: inout WireReader) {
    if let value = reader.message(1, WireValueProof.self) { self.proof = value }
    if let value = reader.data(2) { self.ciphertext = value }
    if let value = reader.data(3) { self.wrapped = value }
    if let value = reader.data(4) { self.record = value }
    if let value = reader.string(5) { self.withheld = value }
  }

  public func write(to writer: inout WireWriter) {
    if self.hasProof { writer.message(1, self.proof) }
    writer.data(2, self.ciphertext)
    writer.data(3, self.wrapped)
    writer.data(4, self.record)
    writer.string(5, self.withheld)
  }
}

extension WireRouterRefusal: WireMessage {
  public mutating func read(from reader: inout WireReader) {
    if let value = reader.uint64(1) { self.number = value }
    if let value = reader.string(2) { self.channel = value }
    if let value = reader.string(3) { self.code = value }
    if let value = reader.string(4) { self.value = value }
  }

  public func write(to writer: inout WireWriter) {
    writer.uint64(1, self.number)
    writer.string(2, self.channel)
    writer.string(3, self.code)
    writer.string(4, self.value)
  }
}
