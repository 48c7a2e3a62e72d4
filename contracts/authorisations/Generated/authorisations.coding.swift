// DO NOT EDIT. Written by scripts/generate from authorisations.proto.
// swift-format-ignore-file

internal import SwiftProtobuf
public import Wire

extension AuthorisationFacts: WireMessage {
  public mutating func read(from reader: inout WireReader) {
    if let value = reader.string(1) { self.grantee = value }
    while let value = reader.string(2, evenEmpty: true) { self.kinds.append(value) }
    while let value = reader.string(3, evenEmpty: true) { self.records.append(value) }
    if let value = reader.uint32(4) { self.fromDate = value }
    if let value = reader.uint32(5) { self.untilDate = value }
    if let value = reader.string(6) { self.purpose = value }
    if let value = reader.uint64(7) { self.expiresMs = value }
    if let value = reader.uint32(8) { self.uses = value }
    if let value = reader.enumeration(9, Swift.type(of: self.outlet)) { self.outlet = value }
    if let value = reader.string(10) { self.custodian = value }
    if let value = reader.uint32(11) { self.levels = value }
    if let value = reader.data(12) { self.code = value }
  }

  public func write(to writer: inout WireWriter) {
    writer.string(1, self.grantee)
    for value in self.kinds { writer.string(2, value, evenEmpty: true) }
    for value in self.records { writer.string(3, value, evenEmpty: true) }
    writer.uint32(4, self.fromDate)
    writer.uint32(5, self.untilDate)
    writer.string(6, self.purpose)
    writer.uint64(7, self.expiresMs)
    writer.uint32(8, self.uses)
    writer.enumeration(9, self.outlet)
    writer.string(10, self.custodian)
    writer.uint32(11, self.levels)
    writer.data(12, self.code)
  }
}

extension AuthorisationRequest: WireMessage {
  public mutating func read(from reader: inout WireReader) {
    if let value = reader.string(1) { self.name = value }
    if let value = reader.message(2, AuthorisationFacts.self) { self.facts = value }
    if let value = reader.string(3) { self.operator = value }
  }

  public func write(to writer: inout WireWriter) {
    writer.string(1, self.name)
    if self.hasFacts { writer.message(2, self.facts) }
    writer.string(3, self.operator)
  }
}

extension AuthorisationAccept: WireMessage {
  public mutating func read(from reader: inout WireReader) {
    if let value = reader.string(1) { self.name = value }
    if let value = reader.string(2) { self.account = value }
    while let value = reader.string(3, evenEmpty: true) { self.records.append(value) }
    if let value = reader.string(4) { self.operator = value }
    while let value = reader.string(5, evenEmpty: true) { self.tags.append(value) }
  }

  public func write(to writer: inout WireWriter) {
    writer.string(1, self.name)
    writer.string(2, self.account)
    for value in self.records { writer.string(3, value, evenEmpty: true) }
    writer.string(4, self.operator)
    for value in self.tags { writer.string(5, value, evenEmpty: true) }
  }
}

extension AuthorisationGrant: WireMessage {
  public mutating func read(from reader: inout WireReader) {
    if let value = reader.string(1) { self.name = value }
    if let value = reader.message(2, AuthorisationFacts.self) { self.facts = value }
    if let value = reader.string(3) { self.account = value }
    while let value = reader.string(4, evenEmpty: true) { self.tags.append(value) }
  }

  public func write(to writer: inout WireWriter) {
    writer.string(1, self.name)
    if self.hasFacts { writer.message(2, self.facts) }
    writer.string(3, self.account)
    for value in self.tags { writer.string(4, value, evenEmpty: true) }
  }
}

extension AuthorisationIssueCode: WireMessage {
  public mutating func read(from reader: inout WireReader) {
    if let value = reader.string(1) { self.name = value }
    if let value = reader.string(2) { self.account = value }
  }

  public func write(to writer: inout WireWriter) {
    writer.string(1, self.name)
    writer.string(2, self.account)
  }
}

extension AuthorisationCodeState: WireMessage {
  public mutating func read(from reader: inout WireReader) {
    if let value = reader.string(1) { self.registrar = value }
    if let value = reader.uint64(2) { self.expiresMs = value }
    if let value = reader.string(3) { self.authorisation = value }
  }

  public func write(to writer: inout WireWriter) {
    writer.string(1, self.registrar)
    writer.uint64(2, self.expiresMs)
    writer.string(3, self.authorisation)
  }
}

extension AuthorisationDecision: WireMessage {
  public mutating func read(from reader: inout WireReader) {
    if let value = reader.string(1) { self.name = value }
    if let value = reader.string(2) { self.reason = value }
    if let value = reader.string(3) { self.operator = value }
  }

  public func write(to writer: inout WireWriter) {
    writer.string(1, self.name)
    writer.string(2, self.reason)
    writer.string(3, self.operator)
  }
}

extension AuthorisationState: WireMessage {
  public mutating func read(from reader: inout WireReader) {
    if let value = reader.message(1, AuthorisationFacts.self) { self.facts = value }
    if let value = reader.enumeration(2, Swift.type(of: self.status)) { self.status = value }
    if let value = reader.string(3) { self.by = value }
    if let value = reader.string(4) { self.registrar = value }
    if let value = reader.uint32(5) { self.used = value }
    if let value = reader.uint64(6) { self.grantedMs = value }
    while let value = reader.string(7, evenEmpty: true) { self.approvers.append(value) }
    if let value = reader.string(8) { self.provider = value }
    if let value = reader.string(9) { self.check = value }
    if let value = reader.bool(10) { self.standIn = value }
    while let value = reader.message(15, RecordPerson.self) { self.persons.append(value) }
  }

  public func write(to writer: inout WireWriter) {
    if self.hasFacts { writer.message(1, self.facts) }
    writer.enumeration(2, self.status)
    writer.string(3, self.by)
    writer.string(4, self.registrar)
    writer.uint32(5, self.used)
    writer.uint64(6, self.grantedMs)
    for value in self.approvers { writer.string(7, value, evenEmpty: true) }
    writer.string(8, self.provider)
    writer.string(9, self.check)
    writer.bool(10, self.standIn)
    for value in self.persons { writer.message(15, value) }
  }
}

extension AuthorisationReason: WireMessage {
  public mutating func read(from reader: inout WireReader) {
    if let value = reader.string(1) { self.purpose = value }
    if let value = reader.string(2) { self.operator = value }
  }

  public func write(to writer: inout WireWriter) {
    writer.string(1, self.purpose)
    writer.string(2, self.operator)
  }
}

extension AuthorisationUse: WireMessage {
  public mutating func read(from reader: inout WireReader) {
    if let value = reader.string(1) { self.name = value }
    while let value = reader.string(2, evenEmpty: true) { self.records.append(value) }
    if let value = reader.message(3, AuthorisationReason.self) { self.reason = value }
    if let value = reader.string(4) { self.authorisation = value }
  }

  public func write(to writer: inout WireWriter) {
    writer.string(1, self.name)
    for value in self.records { writer.string(2, value, evenEmpty: true) }
    if self.hasReason { writer.message(3, self.reason) }
    writer.string(4, self.authorisation)
  }
}

extension AuthorisationHit: WireMessage {
  public mutating func read(from reader: inout WireReader) {
    if let value = reader.string(1) { self.member = value }
    while let value = reader.string(2, evenEmpty: true) { self.records.append(value) }
    if let value = reader.message(3, AuthorisationReason.self) { self.reason = value }
  }

  public func write(to writer: inout WireWriter) {
    writer.string(1, self.member)
    for value in self.records { writer.string(2, value, evenEmpty: true) }
    if self.hasReason { writer.message(3, self.reason) }
  }
}

extension AuthorisationHitState: WireMessage {
  public mutating func read(from reader: inout WireReader) {
    if let value = reader.uint32(1) { self.day = value }
    while let value = reader.string(2, evenEmpty: true) { self.operators.append(value) }
  }

  public func write(to writer: inout WireWriter) {
    writer.uint32(1, self.day)
    for value in self.operators { writer.string(2, value, evenEmpty: true) }
  }
}

extension AuthorisationAnswer: WireMessage {
  public mutating func read(from reader: inout WireReader) {
    if let value = reader.string(1) { self.name = value }
    while let value = reader.message(2, AuthorisationKey.self) { self.keys.append(value) }
    if let value = reader.string(3) { self.denied = value }
  }

  public func write(to writer: inout WireWriter) {
    writer.string(1, self.name)
    for value in self.keys { writer.message(2, value) }
    writer.string(3, self.denied)
  }
}

extension AuthorisationKey: WireMessage {
  public mutating func read(from reader: inout WireReader) {
    if let value = reader.string(1) { self.record = value }
    if let value = reader.message(2, RecordWrappedKey.self) { self.key = value }
    while let value = reader.message(3, RecordWrappedKey.self) { self.further.append(value) }
  }

  public func write(to writer: inout WireWriter) {
    writer.string(1, self.record)
    if self.hasKey { writer.message(2, self.key) }
    for value in self.further { writer.message(3, value) }
  }
}

extension AuthorisationUseState: WireMessage {
  public mutating func read(from reader: inout WireReader) {
    if let value = reader.message(1, AuthorisationUse.self) { self.use = value }
    if let value = reader.string(2) { self.member = value }
    if let value = reader.enumeration(3, Swift.type(of: self.status)) { self.status = value }
    if let value = reader.uint64(4) { self.timeMs = value }
    while let value = reader.data(5, evenEmpty: true) { self.contents.append(value) }
    while let value = reader.message(6, AuthorisationKey.self) { self.keys.append(value) }
    while let value = reader.string(7, evenEmpty: true) { self.owners.append(value) }
    if let value = reader.string(8) { self.registrar = value }
  }

  public func write(to writer: inout WireWriter) {
    if self.hasUse { writer.message(1, self.use) }
    writer.string(2, self.member)
    writer.enumeration(3, self.status)
    writer.uint64(4, self.timeMs)
    for value in self.contents { writer.data(5, value, evenEmpty: true) }
    for value in self.keys { writer.message(6, value) }
    for value in self.owners { writer.string(7, value, evenEmpty: true) }
    writer.string(8, self.registrar)
  }
}
