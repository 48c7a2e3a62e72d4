// DO NOT EDIT. Written by scripts/generate from archives.proto.
// swift-format-ignore-file

internal import SwiftProtobuf
public import Wire

extension ArchiveFacts: WireMessage {
  public mutating func read(from reader: inout WireReader) {
    if let value = reader.enumeration(1, Swift.type(of: self.category)) { self.category = value }
    if let value = reader.uint32(2) { self.date = value }
    if let value = reader.string(3) { self.institution = value }
    if let value = reader.uint32(4) { self.years = value }
    if let value = reader.message(5, ArchiveMatter.self) { self.matter = value }
  }

  public func write(to writer: inout WireWriter) {
    writer.enumeration(1, self.category)
    writer.uint32(2, self.date)
    writer.string(3, self.institution)
    writer.uint32(4, self.years)
    if self.hasMatter { writer.message(5, self.matter) }
  }
}

extension ArchiveMatter: WireMessage {
  public mutating func read(from reader: inout WireReader) {
    if let value = reader.string(1) { self.channel = value }
    if let value = reader.string(2) { self.station = value }
    if let value = reader.string(3) { self.outcome = value }
    if let value = reader.uint32(4) { self.rating = value }
  }

  public func write(to writer: inout WireWriter) {
    writer.string(1, self.channel)
    writer.string(2, self.station)
    writer.string(3, self.outcome)
    writer.uint32(4, self.rating)
  }
}

extension ArchivePut: WireMessage {
  public mutating func read(from reader: inout WireReader) {
    if let value = reader.message(1, RecordDraft.self) { self.draft = value }
    if let value = reader.message(2, ArchiveFacts.self) { self.facts = value }
  }

  public func write(to writer: inout WireWriter) {
    if self.hasDraft { writer.message(1, self.draft) }
    if self.hasFacts { writer.message(2, self.facts) }
  }
}

extension ArchiveCheck: WireMessage {
  public mutating func read(from reader: inout WireReader) {
    if let value = reader.enumeration(1, Swift.type(of: self.stage)) { self.stage = value }
    if let value = reader.bool(2) { self.authentic = value }
    if let value = reader.bool(3) { self.complete = value }
    if let value = reader.bool(4) { self.usable = value }
    if let value = reader.bool(5) { self.secure = value }
    while let value = reader.string(6, evenEmpty: true) { self.problems.append(value) }
    if let value = reader.uint32(7) { self.version = value }
    if let value = reader.uint64(8) { self.timeMs = value }
  }

  public func write(to writer: inout WireWriter) {
    writer.enumeration(1, self.stage)
    writer.bool(2, self.authentic)
    writer.bool(3, self.complete)
    writer.bool(4, self.usable)
    writer.bool(5, self.secure)
    for value in self.problems { writer.string(6, value, evenEmpty: true) }
    writer.uint32(7, self.version)
    writer.uint64(8, self.timeMs)
  }
}

extension ArchiveCheckCall: WireMessage {
  public mutating func read(from reader: inout WireReader) {
    if let value = reader.string(1) { self.record = value }
    if let value = reader.message(2, ArchiveCheck.self) { self.check = value }
  }

  public func write(to writer: inout WireWriter) {
    writer.string(1, self.record)
    if self.hasCheck { writer.message(2, self.check) }
  }
}

extension ArchiveHandOver: WireMessage {
  public mutating func read(from reader: inout WireReader) {
    if let value = reader.string(1) { self.record = value }
    if let value = reader.uint32(2) { self.version = value }
    if let value = reader.string(3) { self.reason = value }
    if let value = reader.string(4) { self.operator = value }
    if let value = reader.string(5) { self.statement = value }
    if let value = reader.string(6) { self.owner = value }
    while let value = reader.message(7, RecordWrappedKey.self) { self.keys.append(value) }
    while let value = reader.message(8, ArchiveEarlierKey.self) { self.earlier.append(value) }
  }

  public func write(to writer: inout WireWriter) {
    writer.string(1, self.record)
    writer.uint32(2, self.version)
    writer.string(3, self.reason)
    writer.string(4, self.operator)
    writer.string(5, self.statement)
    writer.string(6, self.owner)
    for value in self.keys { writer.message(7, value) }
    for value in self.earlier { writer.message(8, value) }
  }
}

extension ArchiveEarlierKey: WireMessage {
  public mutating func read(from reader: inout WireReader) {
    if let value = reader.data(1) { self.attachment = value }
    if let value = reader.message(2, RecordWrappedKey.self) { self.key = value }
  }

  public func write(to writer: inout WireWriter) {
    writer.data(1, self.attachment)
    if self.hasKey { writer.message(2, self.key) }
  }
}

extension ArchiveState: WireMessage {
  public mutating func read(from reader: inout WireReader) {
    if let value = reader.message(1, RecordHead.self) { self.head = value }
    if let value = reader.message(2, ArchiveFacts.self) { self.facts = value }
    if let value = reader.enumeration(3, Swift.type(of: self.status)) { self.status = value }
    while let value = reader.message(4, ArchiveCheck.self) { self.checks.append(value) }
    if let value = reader.string(5) { self.custodian = value }
  }

  public func write(to writer: inout WireWriter) {
    if self.hasHead { writer.message(1, self.head) }
    if self.hasFacts { writer.message(2, self.facts) }
    writer.enumeration(3, self.status)
    for value in self.checks { writer.message(4, value) }
    writer.string(5, self.custodian)
  }
}
