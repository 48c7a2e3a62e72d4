// DO NOT EDIT. Written by scripts/generate from yilian/v1/registry.proto.
// swift-format-ignore-file

internal import SwiftProtobuf

extension WireGenesis: WireMessage {
  public mutating func read(from reader: inout WireReader) {
    if let value = reader.uint32(1) { self.format = value }
    if let value = reader.string(2) { self.name = value }
    if let value = reader.string(3) { self.suite = value }
    if let value = reader.uint64(4) { self.timeMs = value }
    while let value = reader.message(5, WireValidatorRecord.self) { self.validators.append(value) }
    while let value = reader.message(6, WireOrganisationRecord.self) { self.organisations.append(value) }
    while let value = reader.message(7, WireMemberRecord.self) { self.members.append(value) }
    if let value = reader.message(8, WireSettings.self) { self.settings = value }
    while let value = reader.message(9, WireValidatorRecord.self) { self.observers.append(value) }
    while let value = reader.message(10, WireRegister.self) { self.registers.append(value) }
    if let value = reader.message(11, WirePredecessor.self) { self.predecessor = value }
  }

  public func write(to writer: inout WireWriter) {
    writer.uint32(1, self.format)
    writer.string(2, self.name)
    writer.string(3, self.suite)
    writer.uint64(4, self.timeMs)
    for value in self.validators { writer.message(5, value) }
    for value in self.organisations { writer.message(6, value) }
    for value in self.members { writer.message(7, value) }
    if self.hasSettings { writer.message(8, self.settings) }
    for value in self.observers { writer.message(9, value) }
    for value in self.registers { writer.message(10, value) }
    if self.hasPredecessor { writer.message(11, self.predecessor) }
  }
}

extension WirePredecessor: WireMessage {
  public mutating func read(from reader: inout WireReader) {
    if let value = reader.data(1) { self.chainID = value }
    if let value = reader.data(2) { self.lineageID = value }
    if let value = reader.uint64(3) { self.height = value }
    if let value = reader.data(4) { self.header = value }
    if let value = reader.uint64(5) { self.logSize = value }
    if let value = reader.data(6) { self.firstState = value }
  }

  public func write(to writer: inout WireWriter) {
    writer.data(1, self.chainID)
    writer.data(2, self.lineageID)
    writer.uint64(3, self.height)
    writer.data(4, self.header)
    writer.uint64(5, self.logSize)
    writer.data(6, self.firstState)
  }
}

extension WireValidatorRecord: WireMessage {
  public mutating func read(from reader: inout WireReader) {
    if let value = reader.string(1) { self.name = value }
    if let value = reader.data(2) { self.signingKey = value }
  }

  public func write(to writer: inout WireWriter) {
    writer.string(1, self.name)
    writer.data(2, self.signingKey)
  }
}

extension WireOrganisationRecord: WireMessage {
  public mutating func read(from reader: inout WireReader) {
    if let value = reader.string(1) { self.id = value }
    if let value = reader.string(2) { self.name = value }
    if let value = reader.string(3) { self.region = value }
    if let value = reader.bool(4) { self.suspended = value }
    while let value = reader.string(5, evenEmpty: true) { self.members.append(value) }
  }

  public func write(to writer: inout WireWriter) {
    writer.string(1, self.id)
    writer.string(2, self.name)
    writer.string(3, self.region)
    writer.bool(4, self.suspended)
    for value in self.members { writer.string(5, value, evenEmpty: true) }
  }
}

extension WireMemberRecord: WireMessage {
  public mutating func read(from reader: inout WireReader) {
    if let value = reader.string(1) { self.id = value }
    if let value = reader.string(2) { self.organisation = value }
    while let value = reader.string(3, evenEmpty: true) { self.roles.append(value) }
    if let value = reader.string(4) { self.region = value }
    if let value = reader.data(5) { self.signingKey = value }
    if let value = reader.data(6) { self.sealingKey = value }
    if let value = reader.data(7) { self.wrappedIndexKey = value }
    if let value = reader.uint64(8) { self.validFromMs = value }
    if let value = reader.uint64(9) { self.validUntilMs = value }
    if let value = reader.bool(10) { self.suspended = value }
    if let value = reader.uint32(11) { self.indexGeneration = value }
  }

  public func write(to writer: inout WireWriter) {
    writer.string(1, self.id)
    writer.string(2, self.organisation)
    for value in self.roles { writer.string(3, value, evenEmpty: true) }
    writer.string(4, self.region)
    writer.data(5, self.signingKey)
    writer.data(6, self.sealingKey)
    writer.data(7, self.wrappedIndexKey)
    writer.uint64(8, self.validFromMs)
    writer.uint64(9, self.validUntilMs)
    writer.bool(10, self.suspended)
    writer.uint32(11, self.indexGeneration)
  }
}

extension WireValidatorSetRecord: WireMessage {
  public mutating func read(from reader: inout WireReader) {
    if let value = reader.uint64(1) { self.epoch = value }
    while let value = reader.message(2, WireValidatorRecord.self) { self.validators.append(value) }
    while let value = reader.message(3, WireValidatorRecord.self) { self.observers.append(value) }
  }

  public func write(to writer: inout WireWriter) {
    writer.uint64(1, self.epoch)
    for value in self.validators { writer.message(2, value) }
    for value in self.observers { writer.message(3, value) }
  }
}

extension WireRoster: WireMessage {
  public mutating func read(from reader: inout WireReader) {
    while let value = reader.string(1, evenEmpty: true) { self.active.append(value) }
    while let value = reader.string(2, evenEmpty: true) { self.suspended.append(value) }
  }

  public func write(to writer: inout WireWriter) {
    for value in self.active { writer.string(1, value, evenEmpty: true) }
    for value in self.suspended { writer.string(2, value, evenEmpty: true) }
  }
}

extension WireSettings: WireMessage {
  public mutating func read(from reader: inout WireReader) {
    if let value = reader.uint64(1) { self.heartbeatMs = value }
    if let value = reader.uint64(2) { self.blockCalls = value }
    if let value = reader.uint64(3) { self.blockBytes = value }
    if let value = reader.uint64(4) { self.poolTransactionsPerMember = value }
    if let value = reader.uint64(5) { self.poolBytesPerMember = value }
    if let value = reader.uint64(6) { self.rulesVersion = value }
    while let value = reader.string(7, evenEmpty: true) { self.safeguards.append(value) }
    while let value = reader.string(8, evenEmpty: true) { self.lifted.append(value) }
    while let value = reader.message(9, WireCustodian.self) { self.custodians.append(value) }
    if let value = reader.bool(10) { self.trial = value }
    while let value = reader.message(11, WireProvider.self) { self.providers.append(value) }
  }

  public func write(to writer: inout WireWriter) {
    writer.uint64(1, self.heartbeatMs)
    writer.uint64(2, self.blockCalls)
    writer.uint64(3, self.blockBytes)
    writer.uint64(4, self.poolTransactionsPerMember)
    writer.uint64(5, self.poolBytesPerMember)
    writer.uint64(6, self.rulesVersion)
    for value in self.safeguards { writer.string(7, value, evenEmpty: true) }
    for value in self.lifted { writer.string(8, value, evenEmpty: true) }
    for value in self.custodians { writer.message(9, value) }
    writer.bool(10, self.trial)
    for value in self.providers { writer.message(11, value) }
  }
}

extension WireProvider: WireMessage {
  public mutating func read(from reader: inout WireReader) {
    if let value = reader.string(1) { self.name = value }
    if let value = reader.string(2) { self.suite = value }
    if let value = reader.data(3) { self.signingKey = value }
    if let value = reader.bool(4) { self.liveFace = value }
  }

  public func write(to writer: inout WireWriter) {
    writer.string(1, self.name)
    writer.string(2, self.suite)
    writer.data(3, self.signingKey)
    writer.bool(4, self.liveFace)
  }
}

extension WireCustodian: WireMessage {
  public mutating func read(from reader: inout WireReader) {
    if let value = reader.string(1) { self.organisation = value }
    if let value = reader.uint32(2) { self.levels = value }
    while let value = reader.string(3, evenEmpty: true) { self.registrars.append(value) }
  }

  public func write(to writer: inout WireWriter) {
    writer.string(1, self.organisation)
    writer.uint32(2, self.levels)
    for value in self.registrars { writer.string(3, value, evenEmpty: true) }
  }
}

extension WirePermissions: WireMessage {
  public mutating func read(from reader: inout WireReader) {
    while let value = reader.message(1, WirePermission.self) { self.restrictions.append(value) }
  }

  public func write(to writer: inout WireWriter) {
    for value in self.restrictions { writer.message(1, value) }
  }
}

extension WireIndexKey: WireMessage {
  public mutating func read(from reader: inout WireReader) {
    if let value = reader.uint32(1) { self.generation = value }
    while let value = reader.string(2, evenEmpty: true) { self.keepers.append(value) }
    while let value = reader.data(3, evenEmpty: true) { self.former.append(value) }
  }

  public func write(to writer: inout WireWriter) {
    writer.uint32(1, self.generation)
    for value in self.keepers { writer.string(2, value, evenEmpty: true) }
    for value in self.former { writer.data(3, value, evenEmpty: true) }
  }
}

extension WireRegisters: WireMessage {
  public mutating func read(from reader: inout WireReader) {
    while let value = reader.message(1, WireRegister.self) { self.registers.append(value) }
  }

  public func write(to writer: inout WireWriter) {
    for value in self.registers { writer.message(1, value) }
  }
}

extension WireRegister: WireMessage {
  public mutating func read(from reader: inout WireReader) {
    if let value = reader.string(1) { self.kind = value }
    if let value = reader.string(2) { self.prefix = value }
    if let value = reader.string(3) { self.organisation = value }
    if let value = reader.data(4) { self.chain = value }
    if let value = reader.string(5) { self.place = value }
    if let value = reader.string(6) { self.through = value }
    if let value = reader.data(7) { self.hub = value }
  }

  public func write(to writer: inout WireWriter) {
    writer.string(1, self.kind)
    writer.string(2, self.prefix)
    writer.string(3, self.organisation)
    writer.data(4, self.chain)
    writer.string(5, self.place)
    writer.string(6, self.through)
    writer.data(7, self.hub)
  }
}

extension WireAnnulment: WireMessage {
  public mutating func read(from reader: inout WireReader) {
    if let value = reader.string(1) { self.record = value }
    if let value = reader.bool(2) { self.done = value }
  }

  public func write(to writer: inout WireWriter) {
    writer.string(1, self.record)
    writer.bool(2, self.done)
  }
}

extension WireCertificates: WireMessage {
  public mutating func read(from reader: inout WireReader) {
    while let value = reader.message(1, WireCertificateRecord.self) { self.certificates.append(value) }
  }

  public func write(to writer: inout WireWriter) {
    for value in self.certificates { writer.message(1, value) }
  }
}

extension WireCertificateRecord: WireMessage {
  public mutating func read(from reader: inout WireReader) {
    if let value = reader.string(1) { self.name = value }
    if let value = reader.data(2) { self.certificate = value }
    if let value = reader.string(3) { self.prefix = value }
    if let value = reader.string(4) { self.issuer = value }
  }

  public func write(to writer: inout WireWriter) {
    writer.string(1, self.name)
    writer.data(2, self.certificate)
    writer.string(3, self.prefix)
    writer.string(4, self.issuer)
  }
}

extension WirePermission: WireMessage {
  public mutating func read(from reader: inout WireReader) {
    if let value = reader.string(1) { self.contract = value }
    if let value = reader.string(2) { self.method = value }
    while let value = reader.string(3, evenEmpty: true) { self.roles.append(value) }
    while let value = reader.string(4, evenEmpty: true) { self.organisations.append(value) }
  }

  public func write(to writer: inout WireWriter) {
    writer.string(1, self.contract)
    writer.string(2, self.method)
    for value in self.roles { writer.string(3, value, evenEmpty: true) }
    for value in self.organisations { writer.string(4, value, evenEmpty: true) }
  }
}

extension WireChainRecord: WireMessage {
  public mutating func read(from reader: inout WireReader) {
    if let value = reader.data(1) { self.chainID = value }
    if let value = reader.string(2) { self.name = value }
    if let value = reader.string(3) { self.suite = value }
    if let value = reader.uint32(4) { self.headerFormat = value }
    if let value = reader.uint64(5) { self.revision = value }
    if let value = reader.uint64(6) { self.epoch = value }
    if let value = reader.uint64(7) { self.after = value }
    if let value = reader.uint64(8) { self.timeMs = value }
    while let value = reader.message(9, WireValidatorRecord.self) { self.validators.append(value) }
    if let value = reader.uint64(10) { self.trustingMs = value }
    if let value = reader.data(11) { self.successor = value }
  }

  public func write(to writer: inout WireWriter) {
    writer.data(1, self.chainID)
    writer.string(2, self.name)
    writer.string(3, self.suite)
    writer.uint32(4, self.headerFormat)
    writer.uint64(5, self.revision)
    writer.uint64(6, self.epoch)
    writer.uint64(7, self.after)
    writer.uint64(8, self.timeMs)
    for value in self.validators { writer.message(9, value) }
    writer.uint64(10, self.trustingMs)
    writer.data(11, self.successor)
  }
}

extension WireChannelRecord: WireMessage {
  public mutating func read(from reader: inout WireReader) {
    if let value = reader.string(1) { self.id = value }
    if let value = reader.data(2) { self.localChain = value }
    if let value = reader.data(3) { self.remoteChain = value }
    while let value = reader.string(4, evenEmpty: true) { self.messageTypes.append(value) }
    if let value = reader.uint32(5) { self.window = value }
    if let value = reader.bool(6) { self.closed = value }
    if let value = reader.uint64(7) { self.maxTimeoutMs = value }
    if let value = reader.string(8) { self.mechanism = value }
    while let value = reader.string(9, evenEmpty: true) { self.carriers.append(value) }
    while let value = reader.message(10, WireRouterRecord.self) { self.remoteRouters.append(value) }
    while let value = reader.message(13, WireGround.self) { self.grounds.append(value) }
    if let value = reader.string(40) { self.gateway = value }
    if let value = reader.string(41) { self.place = value }
    if let value = reader.data(42) { self.trustRoot = value }
  }

  public func write(to writer: inout WireWriter) {
    writer.string(1, self.id)
    writer.data(2, self.localChain)
    writer.data(3, self.remoteChain)
    for value in self.messageTypes { writer.string(4, value, evenEmpty: true) }
    writer.uint32(5, self.window)
    writer.bool(6, self.closed)
    writer.uint64(7, self.maxTimeoutMs)
    writer.string(8, self.mechanism)
    for value in self.carriers { writer.string(9, value, evenEmpty: true) }
    for value in self.remoteRouters { writer.message(10, value) }
    for value in self.grounds { writer.message(13, value) }
    writer.string(40, self.gateway)
    writer.string(41, self.place)
    writer.data(42, self.trustRoot)
  }
}

extension WireGround: WireMessage {
  public mutating func read(from reader: inout WireReader) {
    if let value = reader.string(1) { self.kind = value }
    if let value = reader.string(2) { self.region = value }
    if let value = reader.string(3) { self.recipient = value }
    if let value = reader.string(4) { self.purpose = value }
  }

  public func write(to writer: inout WireWriter) {
    writer.string(1, self.kind)
    writer.string(2, self.region)
    writer.string(3, self.recipient)
    writer.string(4, self.purpose)
  }
}

extension WireRouterRecord: WireMessage {
  public mutating func read(from reader: inout WireReader) {
    if let value = reader.string(1) { self.name = value }
    if let value = reader.data(2) { self.signingKey = value }
    if let value = reader.data(3) { self.sealingKey = value }
  }

  public func write(to writer: inout WireWriter) {
    writer.string(1, self.name)
    writer.data(2, self.signingKey)
    writer.data(3, self.sealingKey)
  }
}
