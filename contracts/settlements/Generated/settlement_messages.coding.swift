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

extension SettlementReservation: WireMessage {
  public mutating func read(from reader: inout WireReader) {
    if let value = reader.string(1) { self.record = value }
    if let value = reader.uint64(2) { self.round = value }
    if let value = reader.data(3) { self.origin = value }
    if let value = reader.string(4) { self.institution = value }
    if let value = reader.string(5) { self.invoice = value }
    if let value = reader.sint64(6) { self.totalFen = value }
    if let value = reader.sint64(7) { self.pooledFen = value }
    if let value = reader.sint64(8) { self.otherFundsFen = value }
    if let value = reader.bool(9) { self.compared = value }
    if let value = reader.bool(10) { self.distinct = value }
    if let value = reader.bool(11) { self.ends = value }
    if let value = reader.uint32(12) { self.date = value }
    while let value = reader.string(13, evenEmpty: true) { self.released.append(value) }
    if let value = reader.bool(14) { self.waived = value }
  }

  public func write(to writer: inout WireWriter) {
    writer.string(1, self.record)
    writer.uint64(2, self.round)
    writer.data(3, self.origin)
    writer.string(4, self.institution)
    writer.string(5, self.invoice)
    writer.sint64(6, self.totalFen)
    writer.sint64(7, self.pooledFen)
    writer.sint64(8, self.otherFundsFen)
    writer.bool(9, self.compared)
    writer.bool(10, self.distinct)
    writer.bool(11, self.ends)
    writer.uint32(12, self.date)
    for value in self.released { writer.string(13, value, evenEmpty: true) }
    writer.bool(14, self.waived)
  }
}

extension SettlementReservationState: WireMessage {
  public mutating func read(from reader: inout WireReader) {
    if let value = reader.message(1, SettlementReservation.self) { self.asked = value }
    if let value = reader.message(2, SettlementReservation.self) { self.granted = value }
    if let value = reader.string(3) { self.channel = value }
    if let value = reader.uint64(4) { self.sequence = value }
    if let value = reader.uint64(5) { self.sentMs = value }
    if let value = reader.bool(6) { self.underWay = value }
    if let value = reader.enumeration(7, Swift.type(of: self.failure)) { self.failure = value }
    if let value = reader.data(8) { self.result = value }
  }

  public func write(to writer: inout WireWriter) {
    if self.hasAsked { writer.message(1, self.asked) }
    if self.hasGranted { writer.message(2, self.granted) }
    writer.string(3, self.channel)
    writer.uint64(4, self.sequence)
    writer.uint64(5, self.sentMs)
    writer.bool(6, self.underWay)
    writer.enumeration(7, self.failure)
    writer.data(8, self.result)
  }
}

extension SettlementRoute: WireMessage {
  public mutating func read(from reader: inout WireReader) {
    if let value = reader.string(1) { self.channel = value }
    if let value = reader.string(2) { self.recipient = value }
  }

  public func write(to writer: inout WireWriter) {
    writer.string(1, self.channel)
    writer.string(2, self.recipient)
  }
}
