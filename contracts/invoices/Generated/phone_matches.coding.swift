// DO NOT EDIT. Written by scripts/generate from phone_matches.proto.
// swift-format-ignore-file

internal import SwiftProtobuf
public import Wire

extension InvoicePhoneMatch: WireMessage {
  public mutating func read(from reader: inout WireReader) {
    if let value = reader.message(1, RecordSubjects.self) { self.payer = value }
    if let value = reader.message(2, RecordSubjects.self) { self.former = value }
    if let value = reader.uint32(3) { self.after = value }
    if let value = reader.string(4) { self.confirmer = value }
  }

  public func write(to writer: inout WireWriter) {
    if self.hasPayer { writer.message(1, self.payer) }
    if self.hasFormer { writer.message(2, self.former) }
    writer.uint32(3, self.after)
    writer.string(4, self.confirmer)
  }
}

extension InvoiceConfirmPayer: WireMessage {
  public mutating func read(from reader: inout WireReader) {
    if let value = reader.string(1) { self.record = value }
    if let value = reader.string(2) { self.operator = value }
  }

  public func write(to writer: inout WireWriter) {
    writer.string(1, self.record)
    writer.string(2, self.operator)
  }
}
