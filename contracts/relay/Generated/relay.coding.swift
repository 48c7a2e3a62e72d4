// DO NOT EDIT. Written by scripts/generate from relay.proto.
// swift-format-ignore-file

internal import SwiftProtobuf
public import Wire

extension RelayHeaderName: WireMessage {
  public mutating func read(from reader: inout WireReader) {
    if let value = reader.data(1) { self.chainID = value }
    if let value = reader.uint64(2) { self.revision = value }
    if let value = reader.uint64(3) { self.height = value }
  }

  public func write(to writer: inout WireWriter) {
    writer.data(1, self.chainID)
    writer.uint64(2, self.revision)
    writer.uint64(3, self.height)
  }
}

extension RelayPacket: WireMessage {
  public mutating func read(from reader: inout WireReader) {
    if let value = reader.uint32(1) { self.version = value }
    if let value = reader.data(2) { self.sourceChain = value }
    if let value = reader.data(3) { self.destinationChain = value }
    if let value = reader.string(4) { self.channel = value }
    if let value = reader.uint64(5) { self.sequence = value }
    if let value = reader.string(6) { self.messageType = value }
    if let value = reader.uint32(7) { self.schema = value }
    if let value = reader.uint32(8) { self.schemaVersion = value }
    if let value = reader.data(9) { self.commitment = value }
    if let value = reader.string(10) { self.sender = value }
    if let value = reader.string(11) { self.recipient = value }
    if let value = reader.uint64(12) { self.timeoutMs = value }
    if let value = reader.string(13) { self.policy = value }
    if let value = reader.string(14) { self.purpose = value }
    if let value = reader.string(15) { self.businessKey = value }
    if let value = reader.data(16) { self.body = value }
    if let value = reader.uint64(20) { self.sentMs = value }
    if let value = reader.string(21) { self.organisation = value }
    if let value = reader.data(22) { self.told = value }
  }

  public func write(to writer: inout WireWriter) {
    writer.uint32(1, self.version)
    writer.data(2, self.sourceChain)
    writer.data(3, self.destinationChain)
    writer.string(4, self.channel)
    writer.uint64(5, self.sequence)
    writer.string(6, self.messageType)
    writer.uint32(7, self.schema)
    writer.uint32(8, self.schemaVersion)
    writer.data(9, self.commitment)
    writer.string(10, self.sender)
    writer.string(11, self.recipient)
    writer.uint64(12, self.timeoutMs)
    writer.string(13, self.policy)
    writer.string(14, self.purpose)
    writer.string(15, self.businessKey)
    writer.data(16, self.body)
    writer.uint64(20, self.sentMs)
    writer.string(21, self.organisation)
    writer.data(22, self.told)
  }
}

extension RelayHeld: WireMessage {
  public mutating func read(from reader: inout WireReader) {
    if let value = reader.data(1) { self.chain = value }
    if let value = reader.string(2) { self.channel = value }
    if let value = reader.uint64(3) { self.sequence = value }
    if let value = reader.string(4) { self.sender = value }
    if let value = reader.string(5) { self.organisation = value }
  }

  public func write(to writer: inout WireWriter) {
    writer.data(1, self.chain)
    writer.string(2, self.channel)
    writer.uint64(3, self.sequence)
    writer.string(4, self.sender)
    writer.string(5, self.organisation)
  }
}

extension RelaySealed: WireMessage {
  public mutating func read(from reader: inout WireReader) {
    if let value = reader.data(1) { self.attachment = value }
    while let value = reader.message(2, RecordWrappedKey.self) { self.keys.append(value) }
  }

  public func write(to writer: inout WireWriter) {
    writer.data(1, self.attachment)
    for value in self.keys { writer.message(2, value) }
  }
}

extension RelayReencryption: WireMessage {
  public mutating func read(from reader: inout WireReader) {
    if let value = reader.data(1) { self.body = value }
    if let value = reader.data(2) { self.signature = value }
  }

  public func write(to writer: inout WireWriter) {
    writer.data(1, self.body)
    writer.data(2, self.signature)
  }
}

extension RelayReencryptionBody: WireMessage {
  public mutating func read(from reader: inout WireReader) {
    if let value = reader.string(1) { self.channel = value }
    if let value = reader.uint64(2) { self.sequence = value }
    if let value = reader.data(3) { self.sourceChain = value }
    if let value = reader.data(4) { self.commitment = value }
    if let value = reader.string(5) { self.router = value }
    if let value = reader.string(6) { self.suiteIn = value }
    if let value = reader.data(7) { self.digestIn = value }
    if let value = reader.string(8) { self.suiteOut = value }
    if let value = reader.data(9) { self.digestOut = value }
    if let value = reader.data(10) { self.keyIDOut = value }
    if let value = reader.uint64(11) { self.timeMs = value }
  }

  public func write(to writer: inout WireWriter) {
    writer.string(1, self.channel)
    writer.uint64(2, self.sequence)
    writer.data(3, self.sourceChain)
    writer.data(4, self.commitment)
    writer.string(5, self.router)
    writer.string(6, self.suiteIn)
    writer.data(7, self.digestIn)
    writer.string(8, self.suiteOut)
    writer.data(9, self.digestOut)
    writer.data(10, self.keyIDOut)
    writer.uint64(11, self.timeMs)
  }
}

extension RelayAcknowledgement: WireMessage {
  public mutating func read(from reader: inout WireReader) {
    if let value = reader.enumeration(1, Swift.type(of: self.failure)) { self.failure = value }
    if let value = reader.data(2) { self.result = value }
    if let value = reader.uint64(3) { self.height = value }
    if let value = reader.bool(4) { self.open = value }
  }

  public func write(to writer: inout WireWriter) {
    writer.enumeration(1, self.failure)
    writer.data(2, self.result)
    writer.uint64(3, self.height)
    writer.bool(4, self.open)
  }
}

extension RelayUpdate: WireMessage {
  public mutating func read(from reader: inout WireReader) {
    if let value = reader.message(1, RelayHeaderName.self) { self.header = value }
    if let value = reader.uint64(2) { self.epoch = value }
    if let value = reader.data(3) { self.link = value }
  }

  public func write(to writer: inout WireWriter) {
    if self.hasHeader { writer.message(1, self.header) }
    writer.uint64(2, self.epoch)
    writer.data(3, self.link)
  }
}

extension RelaySend: WireMessage {
  public mutating func read(from reader: inout WireReader) {
    if let value = reader.message(1, RelayPacket.self) { self.packet = value }
    if let value = reader.message(2, RelaySealed.self) { self.sealed = value }
  }

  public func write(to writer: inout WireWriter) {
    if self.hasPacket { writer.message(1, self.packet) }
    if self.hasSealed { writer.message(2, self.sealed) }
  }
}

extension RelayReceive: WireMessage {
  public mutating func read(from reader: inout WireReader) {
    if let value = reader.string(1) { self.channel = value }
    if let value = reader.message(2, RelayHeaderName.self) { self.header = value }
    if let value = reader.data(3) { self.proof = value }
    if let value = reader.message(4, RelaySealed.self) { self.sealed = value }
    while let value = reader.message(5, RelayReencryption.self) { self.records.append(value) }
  }

  public func write(to writer: inout WireWriter) {
    writer.string(1, self.channel)
    if self.hasHeader { writer.message(2, self.header) }
    writer.data(3, self.proof)
    if self.hasSealed { writer.message(4, self.sealed) }
    for value in self.records { writer.message(5, value) }
  }
}

extension RelayDecide: WireMessage {
  public mutating func read(from reader: inout WireReader) {
    if let value = reader.string(1) { self.channel = value }
    if let value = reader.uint64(2) { self.sequence = value }
    if let value = reader.enumeration(3, Swift.type(of: self.failure)) { self.failure = value }
  }

  public func write(to writer: inout WireWriter) {
    writer.string(1, self.channel)
    writer.uint64(2, self.sequence)
    writer.enumeration(3, self.failure)
  }
}

extension RelayOpen: WireMessage {
  public mutating func read(from reader: inout WireReader) {
    if let value = reader.string(1) { self.channel = value }
    if let value = reader.uint64(2) { self.sequence = value }
    if let value = reader.bool(3) { self.sent = value }
    if let value = reader.string(4) { self.purpose = value }
    if let value = reader.string(5) { self.operator = value }
  }

  public func write(to writer: inout WireWriter) {
    writer.string(1, self.channel)
    writer.uint64(2, self.sequence)
    writer.bool(3, self.sent)
    writer.string(4, self.purpose)
    writer.string(5, self.operator)
  }
}

extension RelayOpenings: WireMessage {
  public mutating func read(from reader: inout WireReader) {
    while let value = reader.message(1, RelayOpenings.Opening.self) { self.newest.append(value) }
  }

  public func write(to writer: inout WireWriter) {
    for value in self.newest { writer.message(1, value) }
  }
}

extension RelayOpenings.Opening: WireMessage {
  public mutating func read(from reader: inout WireReader) {
    if let value = reader.string(1) { self.member = value }
    if let value = reader.uint64(2) { self.timeMs = value }
  }

  public func write(to writer: inout WireWriter) {
    writer.string(1, self.member)
    writer.uint64(2, self.timeMs)
  }
}

extension RelayLapse: WireMessage {
  public mutating func read(from reader: inout WireReader) {
    if let value = reader.string(1) { self.channel = value }
    if let value = reader.uint64(2) { self.sequence = value }
  }

  public func write(to writer: inout WireWriter) {
    writer.string(1, self.channel)
    writer.uint64(2, self.sequence)
  }
}

extension RelayGiveUp: WireMessage {
  public mutating func read(from reader: inout WireReader) {
    if let value = reader.string(1) { self.channel = value }
    if let value = reader.uint64(2) { self.sequence = value }
  }

  public func write(to writer: inout WireWriter) {
    writer.string(1, self.channel)
    writer.uint64(2, self.sequence)
  }
}

extension RelaySkip: WireMessage {
  public mutating func read(from reader: inout WireReader) {
    if let value = reader.string(1) { self.channel = value }
    if let value = reader.message(2, RelayHeaderName.self) { self.header = value }
    if let value = reader.data(3) { self.proof = value }
  }

  public func write(to writer: inout WireWriter) {
    writer.string(1, self.channel)
    if self.hasHeader { writer.message(2, self.header) }
    writer.data(3, self.proof)
  }
}

extension RelayAcknowledge: WireMessage {
  public mutating func read(from reader: inout WireReader) {
    if let value = reader.string(1) { self.channel = value }
    if let value = reader.message(2, RelayHeaderName.self) { self.header = value }
    if let value = reader.data(3) { self.proof = value }
  }

  public func write(to writer: inout WireWriter) {
    writer.string(1, self.channel)
    if self.hasHeader { writer.message(2, self.header) }
    writer.data(3, self.proof)
  }
}

extension RelayTimeOut: WireMessage {
  public mutating func read(from reader: inout WireReader) {
    if let value = reader.message(1, RelayPacket.self) { self.packet = value }
    if let value = reader.message(2, RelayHeaderName.self) { self.header = value }
    if let value = reader.uint64(3) { self.passedHeight = value }
    if let value = reader.data(4) { self.proof = value }
  }

  public func write(to writer: inout WireWriter) {
    if self.hasPacket { writer.message(1, self.packet) }
    if self.hasHeader { writer.message(2, self.header) }
    writer.uint64(3, self.passedHeight)
    writer.data(4, self.proof)
  }
}

extension RelayClient: WireMessage {
  public mutating func read(from reader: inout WireReader) {
    if let value = reader.uint64(1) { self.epoch = value }
    if let value = reader.uint64(2) { self.height = value }
    if let value = reader.uint64(3) { self.timeMs = value }
    if let value = reader.data(4) { self.conflict = value }
  }

  public func write(to writer: inout WireWriter) {
    writer.uint64(1, self.epoch)
    writer.uint64(2, self.height)
    writer.uint64(3, self.timeMs)
    writer.data(4, self.conflict)
  }
}

extension RelayChannelState: WireMessage {
  public mutating func read(from reader: inout WireReader) {
    if let value = reader.uint64(1) { self.sent = value }
    if let value = reader.uint32(2) { self.unsettled = value }
    if let value = reader.uint64(3) { self.received = value }
    if let value = reader.uint32(30) { self.open = value }
    if let value = reader.uint32(31) { self.blamed = value }
    while let value = reader.message(32, RelaySenderShare.self) { self.shares.append(value) }
  }

  public func write(to writer: inout WireWriter) {
    writer.uint64(1, self.sent)
    writer.uint32(2, self.unsettled)
    writer.uint64(3, self.received)
    writer.uint32(30, self.open)
    writer.uint32(31, self.blamed)
    for value in self.shares { writer.message(32, value) }
  }
}

extension RelaySenderShare: WireMessage {
  public mutating func read(from reader: inout WireReader) {
    if let value = reader.string(1) { self.organisation = value }
    if let value = reader.uint32(2) { self.unsettled = value }
  }

  public func write(to writer: inout WireWriter) {
    writer.string(1, self.organisation)
    writer.uint32(2, self.unsettled)
  }
}

extension RelaySentPacket: WireMessage {
  public mutating func read(from reader: inout WireReader) {
    if let value = reader.message(1, RelayPacket.self) { self.packet = value }
    if let value = reader.message(2, RelaySealed.self) { self.sealed = value }
    if let value = reader.enumeration(3, Swift.type(of: self.state)) { self.state = value }
    if let value = reader.message(4, RelayAcknowledgement.self) { self.outcome = value }
    while let value = reader.string(5, evenEmpty: true) { self.givenUp.append(value) }
  }

  public func write(to writer: inout WireWriter) {
    if self.hasPacket { writer.message(1, self.packet) }
    if self.hasSealed { writer.message(2, self.sealed) }
    writer.enumeration(3, self.state)
    if self.hasOutcome { writer.message(4, self.outcome) }
    for value in self.givenUp { writer.string(5, value, evenEmpty: true) }
  }
}

extension RelayReceivedPacket: WireMessage {
  public mutating func read(from reader: inout WireReader) {
    if let value = reader.message(1, RelayPacket.self) { self.packet = value }
    if let value = reader.message(2, RelaySealed.self) { self.sealed = value }
    if let value = reader.message(3, RelayAcknowledgement.self) { self.outcome = value }
    while let value = reader.message(4, RelayReencryption.self) { self.records.append(value) }
    if let value = reader.message(5, RelayDepositor.self) { self.depositor = value }
  }

  public func write(to writer: inout WireWriter) {
    if self.hasPacket { writer.message(1, self.packet) }
    if self.hasSealed { writer.message(2, self.sealed) }
    if self.hasOutcome { writer.message(3, self.outcome) }
    for value in self.records { writer.message(4, value) }
    if self.hasDepositor { writer.message(5, self.depositor) }
  }
}

extension RelayDepositor: WireMessage {
  public mutating func read(from reader: inout WireReader) {
    if let value = reader.string(1) { self.gateway = value }
    if let value = reader.data(2) { self.trustRoot = value }
  }

  public func write(to writer: inout WireWriter) {
    writer.string(1, self.gateway)
    writer.data(2, self.trustRoot)
  }
}

extension RelayBusinessKeyUse: WireMessage {
  public mutating func read(from reader: inout WireReader) {
    if let value = reader.string(1) { self.channel = value }
    if let value = reader.uint64(2) { self.sequence = value }
    if let value = reader.bool(3) { self.released = value }
  }

  public func write(to writer: inout WireWriter) {
    writer.string(1, self.channel)
    writer.uint64(2, self.sequence)
    writer.bool(3, self.released)
  }
}

extension RelayNotice: WireMessage {
  public mutating func read(from reader: inout WireReader) {
    if let value = reader.string(1) { self.matter = value }
  }

  public func write(to writer: inout WireWriter) {
    writer.string(1, self.matter)
  }
}

extension RelaySentNotice: WireMessage {
  public mutating func read(from reader: inout WireReader) {
    if let value = reader.string(1) { self.channel = value }
    if let value = reader.uint64(2) { self.sequence = value }
    if let value = reader.string(3) { self.matter = value }
    if let value = reader.enumeration(4, Swift.type(of: self.status)) { self.status = value }
    if let value = reader.enumeration(5, Swift.type(of: self.failure)) { self.failure = value }
  }

  public func write(to writer: inout WireWriter) {
    writer.string(1, self.channel)
    writer.uint64(2, self.sequence)
    writer.string(3, self.matter)
    writer.enumeration(4, self.status)
    writer.enumeration(5, self.failure)
  }
}

extension RelayReceivedNotice: WireMessage {
  public mutating func read(from reader: inout WireReader) {
    if let value = reader.data(1) { self.origin = value }
    if let value = reader.string(2) { self.channel = value }
    if let value = reader.uint64(3) { self.sequence = value }
    if let value = reader.string(4) { self.matter = value }
    if let value = reader.string(5) { self.recipient = value }
    if let value = reader.enumeration(6, Swift.type(of: self.failure)) { self.failure = value }
  }

  public func write(to writer: inout WireWriter) {
    writer.data(1, self.origin)
    writer.string(2, self.channel)
    writer.uint64(3, self.sequence)
    writer.string(4, self.matter)
    writer.string(5, self.recipient)
    writer.enumeration(6, self.failure)
  }
}
