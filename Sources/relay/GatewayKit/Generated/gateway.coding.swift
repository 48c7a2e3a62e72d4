// DO NOT EDIT. Written by scripts/generate from gateway.proto.
// swift-format-ignore-file

internal import SwiftProtobuf
public import Wire

extension WireGatewayDocumentId: WireMessage {
  public mutating func read(from reader: inout WireReader) {
    if let value = reader.string(1) { self.origin = value }
    if let value = reader.string(2) { self.key = value }
  }

  public func write(to writer: inout WireWriter) {
    writer.string(1, self.origin)
    writer.string(2, self.key)
  }
}

extension WireGatewayDocument: WireMessage {
  public mutating func read(from reader: inout WireReader) {
    if let value = reader.uint32(1) { self.version = value }
    if let value = reader.message(2, WireGatewayDocumentId.self) { self.id = value }
    if let value = reader.string(3) { self.messageType = value }
    if let value = reader.string(4) { self.sender = value }
    if let value = reader.string(5) { self.recipient = value }
    if let value = reader.string(6) { self.policy = value }
    if let value = reader.string(7) { self.purpose = value }
    if let value = reader.uint64(8) { self.timeoutMs = value }
    if let value = reader.string(9) { self.businessKey = value }
    if let value = reader.data(10) { self.body = value }
    if let value = reader.uint32(11) { self.schema = value }
    if let value = reader.uint32(12) { self.schemaVersion = value }
    if let value = reader.data(13) { self.content = value }
    if let value = reader.data(14) { self.told = value }
    if let value = reader.data(15) { self.evidence = value }
  }

  public func write(to writer: inout WireWriter) {
    writer.uint32(1, self.version)
    if self.hasID { writer.message(2, self.id) }
    writer.string(3, self.messageType)
    writer.string(4, self.sender)
    writer.string(5, self.recipient)
    writer.string(6, self.policy)
    writer.string(7, self.purpose)
    writer.uint64(8, self.timeoutMs)
    writer.string(9, self.businessKey)
    writer.data(10, self.body)
    writer.uint32(11, self.schema)
    writer.uint32(12, self.schemaVersion)
    writer.data(13, self.content)
    writer.data(14, self.told)
    writer.data(15, self.evidence)
  }
}

extension WireGatewayOutcome: WireMessage {
  public mutating func read(from reader: inout WireReader) {
    if let value = reader.enumeration(1, Swift.type(of: self.status)) { self.status = value }
    if let value = reader.string(2) { self.code = value }
    if let value = reader.data(3) { self.result = value }
  }

  public func write(to writer: inout WireWriter) {
    writer.enumeration(1, self.status)
    writer.string(2, self.code)
    writer.data(3, self.result)
  }
}

extension WireGatewayPageQuery: WireMessage {
  public mutating func read(from reader: inout WireReader) {
    if let value = reader.data(1) { self.cursor = value }
    if let value = reader.uint32(2) { self.limit = value }
  }

  public func write(to writer: inout WireWriter) {
    writer.data(1, self.cursor)
    writer.uint32(2, self.limit)
  }
}

extension WireGatewayPage: WireMessage {
  public mutating func read(from reader: inout WireReader) {
    while let value = reader.message(1, WireGatewayDocument.self) { self.documents.append(value) }
    if let value = reader.data(2) { self.cursor = value }
  }

  public func write(to writer: inout WireWriter) {
    for value in self.documents { writer.message(1, value) }
    writer.data(2, self.cursor)
  }
}

extension WireGatewaySettlement: WireMessage {
  public mutating func read(from reader: inout WireReader) {
    if let value = reader.message(1, WireGatewayDocumentId.self) { self.id = value }
    if let value = reader.message(2, WireGatewayOutcome.self) { self.outcome = value }
  }

  public func write(to writer: inout WireWriter) {
    if self.hasID { writer.message(1, self.id) }
    if self.hasOutcome { writer.message(2, self.outcome) }
  }
}

extension WireGatewayRequest: WireMessage {
  public mutating func read(from reader: inout WireReader) {
    if case .none = self.question, let value = reader.message(1, WireGatewayDocument.self) { self.deliver = value }
    if case .none = self.question, let value = reader.message(2, WireGatewayDocumentId.self) { self.outcome = value }
    if case .none = self.question, let value = reader.message(3, WireGatewayPageQuery.self) { self.documents = value }
    if case .none = self.question, let value = reader.message(4, WireGatewaySettlement.self) { self.settle = value }
  }

  public func write(to writer: inout WireWriter) {
    if case .deliver(let value)? = self.question { writer.message(1, value) }
    if case .outcome(let value)? = self.question { writer.message(2, value) }
    if case .documents(let value)? = self.question { writer.message(3, value) }
    if case .settle(let value)? = self.question { writer.message(4, value) }
  }
}

extension WireGatewayAnswer: WireMessage {
  public mutating func read(from reader: inout WireReader) {
    if case .none = self.answer, let value = reader.message(1, WireGatewayOutcome.self) { self.outcome = value }
    if case .none = self.answer, let value = reader.message(2, WireGatewayPage.self) { self.page = value }
    if case .none = self.answer, let value = reader.message(3, WireGatewaySettlement.self) { self.settled = value }
    if case .none = self.answer, let value = reader.string(4, evenEmpty: true) { self.refusal = value }
  }

  public func write(to writer: inout WireWriter) {
    if case .outcome(let value)? = self.answer { writer.message(1, value) }
    if case .page(let value)? = self.answer { writer.message(2, value) }
    if case .settled(let value)? = self.answer { writer.message(3, value) }
    if case .refusal(let value)? = self.answer { writer.string(4, value, evenEmpty: true) }
  }
}

extension WireGatewayEnvelope: WireMessage {
  public mutating func read(from reader: inout WireReader) {
    if let value = reader.uint32(1) { self.version = value }
    if let value = reader.string(2) { self.sender = value }
    if let value = reader.string(3) { self.recipient = value }
    if let value = reader.data(4) { self.keyID = value }
    if let value = reader.data(5) { self.wrappedKey = value }
    if let value = reader.data(6) { self.sealed = value }
    if let value = reader.data(7) { self.signature = value }
  }

  public func write(to writer: inout WireWriter) {
    writer.uint32(1, self.version)
    writer.string(2, self.sender)
    writer.string(3, self.recipient)
    writer.data(4, self.keyID)
    writer.data(5, self.wrappedKey)
    writer.data(6, self.sealed)
    writer.data(7, self.signature)
  }
}

extension WireGatewayLaneState: WireMessage {
  public mutating func read(from reader: inout WireReader) {
    if let value = reader.uint32(1) { self.format = value }
    if let value = reader.string(2) { self.source = value }
    if let value = reader.string(3) { self.target = value }
    if let value = reader.data(4) { self.cursor = value }
    if let value = reader.uint64(5) { self.pulled = value }
    if let value = reader.uint64(6) { self.failures = value }
  }

  public func write(to writer: inout WireWriter) {
    writer.uint32(1, self.format)
    writer.string(2, self.source)
    writer.string(3, self.target)
    writer.data(4, self.cursor)
    writer.uint64(5, self.pulled)
    writer.uint64(6, self.failures)
  }
}

extension WireGatewayLaneEntry: WireMessage {
  public mutating func read(from reader: inout WireReader) {
    if let value = reader.message(1, WireGatewayDocumentId.self) { self.id = value }
    if let value = reader.enumeration(2, Swift.type(of: self.stage)) { self.stage = value }
    if let value = reader.message(3, WireGatewayOutcome.self) { self.outcome = value }
  }

  public func write(to writer: inout WireWriter) {
    if self.hasID { writer.message(1, self.id) }
    writer.enumeration(2, self.stage)
    if self.hasOutcome { writer.message(3, self.outcome) }
  }
}

extension WireGatewayFailure: WireMessage {
  public mutating func read(from reader: inout WireReader) {
    if let value = reader.message(1, WireGatewayDocumentId.self) { self.id = value }
    if let value = reader.enumeration(2, Swift.type(of: self.where)) { self.where = value }
    if let value = reader.string(3) { self.code = value }
  }

  public func write(to writer: inout WireWriter) {
    if self.hasID { writer.message(1, self.id) }
    writer.enumeration(2, self.where)
    writer.string(3, self.code)
  }
}

extension WireGatewayJournalEntry: WireMessage {
  public mutating func read(from reader: inout WireReader) {
    if let value = reader.uint64(1) { self.number = value }
    if let value = reader.message(2, WireGatewayDocumentId.self) { self.id = value }
    if let value = reader.data(3) { self.digest = value }
    if let value = reader.message(4, WireGatewayOutcome.self) { self.outcome = value }
    if let value = reader.data(5) { self.document = value }
    if let value = reader.message(6, WireGatewayAttempt.self) { self.attempt = value }
    if let value = reader.data(7) { self.substance = value }
  }

  public func write(to writer: inout WireWriter) {
    writer.uint64(1, self.number)
    if self.hasID { writer.message(2, self.id) }
    writer.data(3, self.digest)
    if self.hasOutcome { writer.message(4, self.outcome) }
    writer.data(5, self.document)
    if self.hasAttempt { writer.message(6, self.attempt) }
    writer.data(7, self.substance)
  }
}

extension WireGatewayAttempt: WireMessage {
  public mutating func read(from reader: inout WireReader) {
    if let value = reader.uint32(1) { self.number = value }
    if let value = reader.string(2) { self.id = value }
    if let value = reader.data(3) { self.transaction = value }
    if let value = reader.uint64(4) { self.lastBlock = value }
  }

  public func write(to writer: inout WireWriter) {
    writer.uint32(1, self.number)
    writer.string(2, self.id)
    writer.data(3, self.transaction)
    writer.uint64(4, self.lastBlock)
  }
}

extension WireGatewaySetAside: WireMessage {
  public mutating func read(from reader: inout WireReader) {
    if let value = reader.message(1, WireGatewayDocumentId.self) { self.id = value }
    if let value = reader.string(2) { self.cause = value }
    if let value = reader.uint64(3) { self.sinceMs = value }
    if let value = reader.string(4) { self.transaction = value }
    while let value = reader.string(5, evenEmpty: true) { self.mentions.append(value) }
    if let value = reader.uint32(6) { self.refusals = value }
    if let value = reader.bool(7) { self.quiet = value }
    if let value = reader.bool(8) { self.again = value }
  }

  public func write(to writer: inout WireWriter) {
    if self.hasID { writer.message(1, self.id) }
    writer.string(2, self.cause)
    writer.uint64(3, self.sinceMs)
    writer.string(4, self.transaction)
    for value in self.mentions { writer.string(5, value, evenEmpty: true) }
    writer.uint32(6, self.refusals)
    writer.bool(7, self.quiet)
    writer.bool(8, self.again)
  }
}
