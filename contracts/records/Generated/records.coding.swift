// DO NOT EDIT. Written by scripts/generate from records.proto.
// swift-format-ignore-file

internal import SwiftProtobuf
public import Wire

extension RecordHead: WireMessage {
  public mutating func read(from reader: inout WireReader) {
    if let value = reader.string(1) { self.owner = value }
    while let value = reader.message(2, RecordContent.self) { self.contents.append(value) }
    while let value = reader.message(3, RecordReader.self) { self.readers.append(value) }
    if let value = reader.message(4, RecordOrigin.self) { self.origin = value }
    while let value = reader.message(5, RecordCopy.self) { self.copies.append(value) }
    while let value = reader.message(6, RecordOpenings.self) { self.openings.append(value) }
    if let value = reader.uint32(7) { self.version = value }
    while let value = reader.string(8, evenEmpty: true) { self.hands.append(value) }
    if let value = reader.uint32(9) { self.after = value }
    while let value = reader.message(10, RecordDestination.self) { self.destinations.append(value) }
    while let value = reader.message(11, RecordPerson.self) { self.persons.append(value) }
  }

  public func write(to writer: inout WireWriter) {
    writer.string(1, self.owner)
    for value in self.contents { writer.message(2, value) }
    for value in self.readers { writer.message(3, value) }
    if self.hasOrigin { writer.message(4, self.origin) }
    for value in self.copies { writer.message(5, value) }
    for value in self.openings { writer.message(6, value) }
    writer.uint32(7, self.version)
    for value in self.hands { writer.string(8, value, evenEmpty: true) }
    writer.uint32(9, self.after)
    for value in self.destinations { writer.message(10, value) }
    for value in self.persons { writer.message(11, value) }
  }
}

extension RecordPerson: WireMessage {
  public mutating func read(from reader: inout WireReader) {
    if let value = reader.string(1) { self.staff = value }
    if let value = reader.string(2) { self.organisation = value }
    if let value = reader.string(3) { self.matter = value }
  }

  public func write(to writer: inout WireWriter) {
    writer.string(1, self.staff)
    writer.string(2, self.organisation)
    writer.string(3, self.matter)
  }
}

extension RecordDestination: WireMessage {
  public mutating func read(from reader: inout WireReader) {
    if let value = reader.data(1) { self.chain = value }
    if let value = reader.string(2) { self.recipient = value }
    if let value = reader.uint32(3) { self.after = value }
  }

  public func write(to writer: inout WireWriter) {
    writer.data(1, self.chain)
    writer.string(2, self.recipient)
    writer.uint32(3, self.after)
  }
}

extension RecordCommon: WireMessage {
  public mutating func read(from reader: inout WireReader) {
    if let value = reader.message(1, RecordHead.self) { self.head = value }
  }

  public func write(to writer: inout WireWriter) {
    if self.hasHead { writer.message(1, self.head) }
  }
}

extension RecordContent: WireMessage {
  public mutating func read(from reader: inout WireReader) {
    if let value = reader.data(1) { self.attachment = value }
    if let value = reader.data(2) { self.commitment = value }
    if let value = reader.uint32(3) { self.schema = value }
    if let value = reader.message(4, RecordWrappedKey.self) { self.ownerKey = value }
    if let value = reader.string(5) { self.sealer = value }
  }

  public func write(to writer: inout WireWriter) {
    writer.data(1, self.attachment)
    writer.data(2, self.commitment)
    writer.uint32(3, self.schema)
    if self.hasOwnerKey { writer.message(4, self.ownerKey) }
    writer.string(5, self.sealer)
  }
}

extension RecordWrappedKey: WireMessage {
  public mutating func read(from reader: inout WireReader) {
    if let value = reader.string(1) { self.recipient = value }
    if let value = reader.data(2) { self.keyID = value }
    if let value = reader.data(3) { self.wrapped = value }
  }

  public func write(to writer: inout WireWriter) {
    writer.string(1, self.recipient)
    writer.data(2, self.keyID)
    writer.data(3, self.wrapped)
  }
}

extension RecordReader: WireMessage {
  public mutating func read(from reader: inout WireReader) {
    if let value = reader.string(1) { self.member = value }
    if let value = reader.string(2) { self.by = value }
    if let value = reader.uint64(3) { self.sinceMs = value }
    while let value = reader.message(4, RecordWrappedKey.self) { self.keys.append(value) }
    if let value = reader.data(5) { self.chain = value }
  }

  public func write(to writer: inout WireWriter) {
    writer.string(1, self.member)
    writer.string(2, self.by)
    writer.uint64(3, self.sinceMs)
    for value in self.keys { writer.message(4, value) }
    writer.data(5, self.chain)
  }
}

extension RecordOpenings: WireMessage {
  public mutating func read(from reader: inout WireReader) {
    if let value = reader.string(1) { self.organisation = value }
    if let value = reader.uint32(2) { self.count = value }
  }

  public func write(to writer: inout WireWriter) {
    writer.string(1, self.organisation)
    writer.uint32(2, self.count)
  }
}

extension RecordOrigin: WireMessage {
  public mutating func read(from reader: inout WireReader) {
    if let value = reader.data(1) { self.chain = value }
    if let value = reader.string(2) { self.channel = value }
    if let value = reader.uint64(3) { self.sequence = value }
    while let value = reader.data(4, evenEmpty: true) { self.contents.append(value) }
    if let value = reader.bool(5) { self.adopted = value }
    if let value = reader.data(6) { self.through = value }
  }

  public func write(to writer: inout WireWriter) {
    writer.data(1, self.chain)
    writer.string(2, self.channel)
    writer.uint64(3, self.sequence)
    for value in self.contents { writer.data(4, value, evenEmpty: true) }
    writer.bool(5, self.adopted)
    writer.data(6, self.through)
  }
}

extension RecordCopy: WireMessage {
  public mutating func read(from reader: inout WireReader) {
    if let value = reader.message(1, RecordContent.self) { self.content = value }
    if let value = reader.string(2) { self.channel = value }
    if let value = reader.uint64(3) { self.sequence = value }
  }

  public func write(to writer: inout WireWriter) {
    if self.hasContent { writer.message(1, self.content) }
    writer.string(2, self.channel)
    writer.uint64(3, self.sequence)
  }
}

extension RecordSubjects: WireMessage {
  public mutating func read(from reader: inout WireReader) {
    while let value = reader.message(1, RecordSubject.self) { self.subjects.append(value) }
    if let value = reader.data(2) { self.elements = value }
    if let value = reader.string(3) { self.by = value }
  }

  public func write(to writer: inout WireWriter) {
    for value in self.subjects { writer.message(1, value) }
    writer.data(2, self.elements)
    writer.string(3, self.by)
  }
}

extension RecordSubject: WireMessage {
  public mutating func read(from reader: inout WireReader) {
    if let value = reader.enumeration(1, Swift.type(of: self.part)) { self.part = value }
    if let value = reader.data(2) { self.tag = value }
  }

  public func write(to writer: inout WireWriter) {
    writer.enumeration(1, self.part)
    writer.data(2, self.tag)
  }
}

extension RecordClosed: WireMessage {
  public mutating func read(from reader: inout WireReader) {
    while let value = reader.message(1, RecordSubject.self) { self.subjects.append(value) }
    if let value = reader.data(2) { self.elements = value }
    if let value = reader.string(3) { self.by = value }
    if let value = reader.data(4) { self.particulars = value }
  }

  public func write(to writer: inout WireWriter) {
    for value in self.subjects { writer.message(1, value) }
    writer.data(2, self.elements)
    writer.string(3, self.by)
    writer.data(4, self.particulars)
  }
}

extension RecordTotals: WireMessage {
  public mutating func read(from reader: inout WireReader) {
    if let value = reader.uint64(1) { self.records = value }
    if let value = reader.packed(2, WireReader.sint64(of:)) { self.fen = value }
  }

  public func write(to writer: inout WireWriter) {
    writer.uint64(1, self.records)
    writer.packed(2, self.fen, WireWriter.varint(of:))
  }
}

extension RecordListed: WireMessage {
  public mutating func read(from reader: inout WireReader) {
    if let value = reader.string(1) { self.record = value }
  }

  public func write(to writer: inout WireWriter) {
    writer.string(1, self.record)
  }
}

extension RecordAddReader: WireMessage {
  public mutating func read(from reader: inout WireReader) {
    if let value = reader.string(1) { self.record = value }
    if let value = reader.string(2) { self.member = value }
    while let value = reader.message(3, RecordWrappedKey.self) { self.keys.append(value) }
  }

  public func write(to writer: inout WireWriter) {
    writer.string(1, self.record)
    writer.string(2, self.member)
    for value in self.keys { writer.message(3, value) }
  }
}

extension RecordRemoveReader: WireMessage {
  public mutating func read(from reader: inout WireReader) {
    if let value = reader.string(1) { self.record = value }
    if let value = reader.string(2) { self.member = value }
  }

  public func write(to writer: inout WireWriter) {
    writer.string(1, self.record)
    writer.string(2, self.member)
  }
}

extension RecordAttribute: WireMessage {
  public mutating func read(from reader: inout WireReader) {
    if let value = reader.string(1) { self.record = value }
    if let value = reader.message(2, RecordSubjects.self) { self.subjects = value }
    if let value = reader.string(3) { self.operator = value }
  }

  public func write(to writer: inout WireWriter) {
    writer.string(1, self.record)
    if self.hasSubjects { writer.message(2, self.subjects) }
    writer.string(3, self.operator)
  }
}

extension RecordAnnul: WireMessage {
  public mutating func read(from reader: inout WireReader) {
    if let value = reader.string(1) { self.record = value }
  }

  public func write(to writer: inout WireWriter) {
    writer.string(1, self.record)
  }
}

extension RecordDraft: WireMessage {
  public mutating func read(from reader: inout WireReader) {
    if let value = reader.string(1) { self.name = value }
    if let value = reader.uint32(2) { self.version = value }
    if let value = reader.string(3) { self.owner = value }
    while let value = reader.message(4, RecordContent.self) { self.contents.append(value) }
    if let value = reader.message(5, RecordSubjects.self) { self.subjects = value }
    if let value = reader.string(6) { self.operator = value }
  }

  public func write(to writer: inout WireWriter) {
    writer.string(1, self.name)
    writer.uint32(2, self.version)
    writer.string(3, self.owner)
    for value in self.contents { writer.message(4, value) }
    if self.hasSubjects { writer.message(5, self.subjects) }
    writer.string(6, self.operator)
  }
}

extension RecordAttach: WireMessage {
  public mutating func read(from reader: inout WireReader) {
    if let value = reader.message(1, RecordDraft.self) { self.draft = value }
  }

  public func write(to writer: inout WireWriter) {
    if self.hasDraft { writer.message(1, self.draft) }
  }
}

extension RecordStep: WireMessage {
  public mutating func read(from reader: inout WireReader) {
    if let value = reader.string(1) { self.record = value }
    if let value = reader.uint32(2) { self.version = value }
    if let value = reader.string(3) { self.reason = value }
    if let value = reader.string(4) { self.operator = value }
  }

  public func write(to writer: inout WireWriter) {
    writer.string(1, self.record)
    writer.uint32(2, self.version)
    writer.string(3, self.reason)
    writer.string(4, self.operator)
  }
}

extension RecordForwarded: WireMessage {
  public mutating func read(from reader: inout WireReader) {
    if let value = reader.string(1) { self.record = value }
    if let value = reader.uint32(2) { self.version = value }
    if let value = reader.uint32(3) { self.copy = value }
  }

  public func write(to writer: inout WireWriter) {
    writer.string(1, self.record)
    writer.uint32(2, self.version)
    writer.uint32(3, self.copy)
  }
}

extension RecordParcel: WireMessage {
  public mutating func read(from reader: inout WireReader) {
    while let value = reader.message(1, RecordParcel.Part.self) { self.parts.append(value) }
  }

  public func write(to writer: inout WireWriter) {
    for value in self.parts { writer.message(1, value) }
  }
}

extension RecordParcel.Part: WireMessage {
  public mutating func read(from reader: inout WireReader) {
    if let value = reader.uint32(1) { self.schema = value }
    if let value = reader.data(2) { self.content = value }
  }

  public func write(to writer: inout WireWriter) {
    writer.uint32(1, self.schema)
    writer.data(2, self.content)
  }
}

extension RecordAdopt: WireMessage {
  public mutating func read(from reader: inout WireReader) {
    if let value = reader.message(1, RecordDraft.self) { self.draft = value }
    if let value = reader.string(2) { self.channel = value }
    if let value = reader.uint64(3) { self.sequence = value }
  }

  public func write(to writer: inout WireWriter) {
    if self.hasDraft { writer.message(1, self.draft) }
    writer.string(2, self.channel)
    writer.uint64(3, self.sequence)
  }
}
