// DO NOT EDIT. Written by scripts/generate from accounts.proto.
// swift-format-ignore-file

internal import SwiftProtobuf
public import Wire

extension AccountFacts: WireMessage {
  public mutating func read(from reader: inout WireReader) {
    if let value = reader.enumeration(1, Swift.type(of: self.type)) { self.type = value }
    if let value = reader.string(2) { self.insurance = value }
    if let value = reader.string(3) { self.place = value }
  }

  public func write(to writer: inout WireWriter) {
    writer.enumeration(1, self.type)
    writer.string(2, self.insurance)
    writer.string(3, self.place)
  }
}

extension AccountOpen: WireMessage {
  public mutating func read(from reader: inout WireReader) {
    if let value = reader.message(1, RecordDraft.self) { self.draft = value }
    if let value = reader.message(2, AccountFacts.self) { self.facts = value }
  }

  public func write(to writer: inout WireWriter) {
    if self.hasDraft { writer.message(1, self.draft) }
    if self.hasFacts { writer.message(2, self.facts) }
  }
}

extension AccountState: WireMessage {
  public mutating func read(from reader: inout WireReader) {
    if let value = reader.message(1, RecordHead.self) { self.head = value }
    if let value = reader.message(2, AccountFacts.self) { self.facts = value }
    if let value = reader.enumeration(3, Swift.type(of: self.status)) { self.status = value }
    while let value = reader.message(4, AccountTag.self) { self.tags.append(value) }
    while let value = reader.message(5, AccountStanding.self) { self.standings.append(value) }
    if let value = reader.message(6, AccountIdentityCheck.self) { self.check = value }
    while let value = reader.message(7, AccountStanding.self) { self.changes.append(value) }
    if let value = reader.message(20, AccountSignedCheck.self) { self.signed = value }
    if let value = reader.bool(21) { self.fromRecord = value }
  }

  public func write(to writer: inout WireWriter) {
    if self.hasHead { writer.message(1, self.head) }
    if self.hasFacts { writer.message(2, self.facts) }
    writer.enumeration(3, self.status)
    for value in self.tags { writer.message(4, value) }
    for value in self.standings { writer.message(5, value) }
    if self.hasCheck { writer.message(6, self.check) }
    for value in self.changes { writer.message(7, value) }
    if self.hasSigned { writer.message(20, self.signed) }
    writer.bool(21, self.fromRecord)
  }
}

extension AccountTag: WireMessage {
  public mutating func read(from reader: inout WireReader) {
    if let value = reader.string(1) { self.tag = value }
    if let value = reader.enumeration(2, Swift.type(of: self.kind)) { self.kind = value }
  }

  public func write(to writer: inout WireWriter) {
    writer.string(1, self.tag)
    writer.enumeration(2, self.kind)
  }
}

extension AccountTagged: WireMessage {
  public mutating func read(from reader: inout WireReader) {
    if let value = reader.string(1) { self.account = value }
  }

  public func write(to writer: inout WireWriter) {
    writer.string(1, self.account)
  }
}

extension AccountChangeTag: WireMessage {
  public mutating func read(from reader: inout WireReader) {
    if let value = reader.string(1) { self.record = value }
    if let value = reader.message(2, AccountTag.self) { self.tag = value }
  }

  public func write(to writer: inout WireWriter) {
    writer.string(1, self.record)
    if self.hasTag { writer.message(2, self.tag) }
  }
}

extension AccountIdentityCheck: WireMessage {
  public mutating func read(from reader: inout WireReader) {
    if let value = reader.enumeration(1, Swift.type(of: self.means)) { self.means = value }
    if let value = reader.enumeration(2, Swift.type(of: self.outcome)) { self.outcome = value }
    if let value = reader.string(3) { self.provider = value }
    if let value = reader.string(4) { self.purpose = value }
    if let value = reader.data(5) { self.reference = value }
    if let value = reader.uint64(6) { self.timeMs = value }
  }

  public func write(to writer: inout WireWriter) {
    writer.enumeration(1, self.means)
    writer.enumeration(2, self.outcome)
    writer.string(3, self.provider)
    writer.string(4, self.purpose)
    writer.data(5, self.reference)
    writer.uint64(6, self.timeMs)
  }
}

extension AccountCheckIdentity: WireMessage {
  public mutating func read(from reader: inout WireReader) {
    if let value = reader.string(1) { self.record = value }
    if let value = reader.message(2, AccountIdentityCheck.self) { self.check = value }
  }

  public func write(to writer: inout WireWriter) {
    writer.string(1, self.record)
    if self.hasCheck { writer.message(2, self.check) }
  }
}

extension AccountSignedCheck: WireMessage {
  public mutating func read(from reader: inout WireReader) {
    if let value = reader.string(1) { self.provider = value }
    if let value = reader.bool(2) { self.standIn = value }
    if let value = reader.string(3) { self.id = value }
    if let value = reader.string(4) { self.chain = value }
    if let value = reader.enumeration(5, Swift.type(of: self.means)) { self.means = value }
    if let value = reader.enumeration(6, Swift.type(of: self.outcome)) { self.outcome = value }
    if let value = reader.uint64(7) { self.timeMs = value }
    if let value = reader.string(8) { self.person = value }
    if let value = reader.string(9) { self.account = value }
    if let value = reader.string(10) { self.grantee = value }
    if let value = reader.string(11) { self.purpose = value }
    if let value = reader.string(12) { self.authorisation = value }
    if let value = reader.string(13) { self.application = value }
    if let value = reader.data(14) { self.signature = value }
  }

  public func write(to writer: inout WireWriter) {
    writer.string(1, self.provider)
    writer.bool(2, self.standIn)
    writer.string(3, self.id)
    writer.string(4, self.chain)
    writer.enumeration(5, self.means)
    writer.enumeration(6, self.outcome)
    writer.uint64(7, self.timeMs)
    writer.string(8, self.person)
    writer.string(9, self.account)
    writer.string(10, self.grantee)
    writer.string(11, self.purpose)
    writer.string(12, self.authorisation)
    writer.string(13, self.application)
    writer.data(14, self.signature)
  }
}

extension AccountRecordCheck: WireMessage {
  public mutating func read(from reader: inout WireReader) {
    if let value = reader.message(1, AccountSignedCheck.self) { self.check = value }
    if let value = reader.data(2) { self.sealed = value }
  }

  public func write(to writer: inout WireWriter) {
    if self.hasCheck { writer.message(1, self.check) }
    writer.data(2, self.sealed)
  }
}

extension AccountStanding: WireMessage {
  public mutating func read(from reader: inout WireReader) {
    if let value = reader.enumeration(1, Swift.type(of: self.kind)) { self.kind = value }
    if let value = reader.string(2) { self.number = value }
    if let value = reader.string(3) { self.place = value }
    if let value = reader.string(4) { self.institution = value }
    if let value = reader.string(5) { self.scope = value }
    if let value = reader.uint32(6) { self.fromDate = value }
    if let value = reader.uint32(7) { self.untilDate = value }
    if let value = reader.bool(8) { self.chosen = value }
    if let value = reader.enumeration(9, Swift.type(of: self.status)) { self.status = value }
    if let value = reader.string(10) { self.by = value }
  }

  public func write(to writer: inout WireWriter) {
    writer.enumeration(1, self.kind)
    writer.string(2, self.number)
    writer.string(3, self.place)
    writer.string(4, self.institution)
    writer.string(5, self.scope)
    writer.uint32(6, self.fromDate)
    writer.uint32(7, self.untilDate)
    writer.bool(8, self.chosen)
    writer.enumeration(9, self.status)
    writer.string(10, self.by)
  }
}

extension AccountSetStanding: WireMessage {
  public mutating func read(from reader: inout WireReader) {
    if let value = reader.string(1) { self.record = value }
    if let value = reader.message(2, AccountStanding.self) { self.standing = value }
    if let value = reader.string(3) { self.operator = value }
  }

  public func write(to writer: inout WireWriter) {
    writer.string(1, self.record)
    if self.hasStanding { writer.message(2, self.standing) }
    writer.string(3, self.operator)
  }
}

extension AccountStandingStep: WireMessage {
  public mutating func read(from reader: inout WireReader) {
    if let value = reader.string(1) { self.record = value }
    if let value = reader.enumeration(2, Swift.type(of: self.kind)) { self.kind = value }
    if let value = reader.string(3) { self.number = value }
    if let value = reader.string(4) { self.reason = value }
    if let value = reader.string(5) { self.operator = value }
  }

  public func write(to writer: inout WireWriter) {
    writer.string(1, self.record)
    writer.enumeration(2, self.kind)
    writer.string(3, self.number)
    writer.string(4, self.reason)
    writer.string(5, self.operator)
  }
}

extension AccountShareStanding: WireMessage {
  public mutating func read(from reader: inout WireReader) {
    if let value = reader.string(1) { self.account = value }
    if let value = reader.enumeration(2, Swift.type(of: self.kind)) { self.kind = value }
    if let value = reader.string(3) { self.number = value }
    if let value = reader.string(4) { self.key = value }
  }

  public func write(to writer: inout WireWriter) {
    writer.string(1, self.account)
    writer.enumeration(2, self.kind)
    writer.string(3, self.number)
    writer.string(4, self.key)
  }
}

extension AccountShared: WireMessage {
  public mutating func read(from reader: inout WireReader) {
    if let value = reader.string(1) { self.member = value }
    if let value = reader.uint64(2) { self.height = value }
    if let value = reader.string(3) { self.account = value }
    if let value = reader.message(4, AccountStanding.self) { self.entry = value }
    if let value = reader.string(5) { self.channel = value }
    if let value = reader.string(6) { self.packetKey = value }
    if let value = reader.uint64(7) { self.version = value }
  }

  public func write(to writer: inout WireWriter) {
    writer.string(1, self.member)
    writer.uint64(2, self.height)
    writer.string(3, self.account)
    if self.hasEntry { writer.message(4, self.entry) }
    writer.string(5, self.channel)
    writer.string(6, self.packetKey)
    writer.uint64(7, self.version)
  }
}

extension AccountAdoptFiling: WireMessage {
  public mutating func read(from reader: inout WireReader) {
    if let value = reader.string(1) { self.record = value }
    if let value = reader.message(2, AccountStanding.self) { self.standing = value }
    if let value = reader.string(3) { self.key = value }
    if let value = reader.uint64(4) { self.version = value }
  }

  public func write(to writer: inout WireWriter) {
    writer.string(1, self.record)
    if self.hasStanding { writer.message(2, self.standing) }
    writer.string(3, self.key)
    writer.uint64(4, self.version)
  }
}
