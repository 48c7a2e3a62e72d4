// DO NOT EDIT. Written by scripts/generate from yilian/v1/ledger.proto.
// swift-format-ignore-file

internal import SwiftProtobuf

extension WireSignedTransaction: WireMessage {
  public mutating func read(from reader: inout WireReader) {
    if let value = reader.data(1) { self.body = value }
    if let value = reader.data(2) { self.signature = value }
    while let value = reader.data(3, evenEmpty: true) { self.attachments.append(value) }
  }

  public func write(to writer: inout WireWriter) {
    writer.data(1, self.body)
    writer.data(2, self.signature)
    for value in self.attachments { writer.data(3, value, evenEmpty: true) }
  }
}

extension WireTransactionBody: WireMessage {
  public mutating func read(from reader: inout WireReader) {
    if let value = reader.uint32(1) { self.format = value }
    if let value = reader.data(2) { self.chainID = value }
    if let value = reader.string(3) { self.member = value }
    if let value = reader.data(4) { self.idempotencyKey = value }
    if let value = reader.uint64(5) { self.validUntilHeight = value }
    if let value = reader.enumeration(6, Swift.type(of: self.mode)) { self.mode = value }
    while let value = reader.message(7, WireCall.self) { self.calls.append(value) }
  }

  public func write(to writer: inout WireWriter) {
    writer.uint32(1, self.format)
    writer.data(2, self.chainID)
    writer.string(3, self.member)
    writer.data(4, self.idempotencyKey)
    writer.uint64(5, self.validUntilHeight)
    writer.enumeration(6, self.mode)
    for value in self.calls { writer.message(7, value) }
  }
}

extension WireCall: WireMessage {
  public mutating func read(from reader: inout WireReader) {
    if let value = reader.string(1) { self.contract = value }
    if let value = reader.string(2) { self.method = value }
    if let value = reader.data(3) { self.arguments = value }
    while let value = reader.data(4, evenEmpty: true) { self.attachments.append(value) }
  }

  public func write(to writer: inout WireWriter) {
    writer.string(1, self.contract)
    writer.string(2, self.method)
    writer.data(3, self.arguments)
    for value in self.attachments { writer.data(4, value, evenEmpty: true) }
  }
}

extension WireReceipt: WireMessage {
  public mutating func read(from reader: inout WireReader) {
    if let value = reader.data(1) { self.transactionID = value }
    if let value = reader.uint32(2) { self.callIndex = value }
    if let value = reader.uint64(3) { self.height = value }
    if let value = reader.string(4) { self.member = value }
    if let value = reader.string(5) { self.contract = value }
    if let value = reader.string(6) { self.method = value }
    if case .none = self.outcome, let value = reader.message(7, WireSuccess.self) { self.success = value }
    if case .none = self.outcome, let value = reader.message(8, WireRefusal.self) { self.refusal = value }
  }

  public func write(to writer: inout WireWriter) {
    writer.data(1, self.transactionID)
    writer.uint32(2, self.callIndex)
    writer.uint64(3, self.height)
    writer.string(4, self.member)
    writer.string(5, self.contract)
    writer.string(6, self.method)
    if case .success(let value)? = self.outcome { writer.message(7, value) }
    if case .refusal(let value)? = self.outcome { writer.message(8, value) }
  }
}

extension WireSuccess: WireMessage {
  public mutating func read(from reader: inout WireReader) {
    if let value = reader.uint32(1) { self.events = value }
  }

  public func write(to writer: inout WireWriter) {
    writer.uint32(1, self.events)
  }
}

extension WireRefusal: WireMessage {
  public mutating func read(from reader: inout WireReader) {
    if let value = reader.string(1) { self.code = value }
    if let value = reader.string(2) { self.field = value }
    if let value = reader.string(3) { self.value = value }
  }

  public func write(to writer: inout WireWriter) {
    writer.string(1, self.code)
    writer.string(2, self.field)
    writer.string(3, self.value)
  }
}

extension WireAssetEvent: WireMessage {
  public mutating func read(from reader: inout WireReader) {
    if let value = reader.string(1) { self.namespace = value }
    if let value = reader.string(2) { self.key = value }
    if let value = reader.uint64(3) { self.sequence = value }
    if let value = reader.data(4) { self.previous = value }
    if let value = reader.string(5) { self.operation = value }
    if let value = reader.data(6) { self.valueDigest = value }
    if let value = reader.string(7) { self.actor = value }
    if let value = reader.data(8) { self.transactionID = value }
    if let value = reader.uint32(9) { self.callIndex = value }
    if let value = reader.uint64(10) { self.height = value }
    if let value = reader.uint64(11) { self.timeMs = value }
    if let value = reader.data(12) { self.details = value }
    if let value = reader.message(13, WireOrigin.self) { self.origin = value }
    if let value = reader.uint64(14) { self.previousPosition = value }
  }

  public func write(to writer: inout WireWriter) {
    writer.string(1, self.namespace)
    writer.string(2, self.key)
    writer.uint64(3, self.sequence)
    writer.data(4, self.previous)
    writer.string(5, self.operation)
    writer.data(6, self.valueDigest)
    writer.string(7, self.actor)
    writer.data(8, self.transactionID)
    writer.uint32(9, self.callIndex)
    writer.uint64(10, self.height)
    writer.uint64(11, self.timeMs)
    writer.data(12, self.details)
    if self.hasOrigin { writer.message(13, self.origin) }
    writer.uint64(14, self.previousPosition)
  }
}

extension WireOrigin: WireMessage {
  public mutating func read(from reader: inout WireReader) {
    if let value = reader.data(1) { self.chainID = value }
    if let value = reader.data(2) { self.transactionID = value }
  }

  public func write(to writer: inout WireWriter) {
    writer.data(1, self.chainID)
    writer.data(2, self.transactionID)
  }
}

extension WireBlockHeader: WireMessage {
  public mutating func read(from reader: inout WireReader) {
    if let value = reader.uint32(1) { self.format = value }
    if let value = reader.data(2) { self.chainID = value }
    if let value = reader.uint32(3) { self.suite = value }
    if let value = reader.uint64(4) { self.epoch = value }
    if let value = reader.uint64(5) { self.height = value }
    if let value = reader.uint64(6) { self.view = value }
    if let value = reader.data(7) { self.parent = value }
    if let value = reader.uint64(8) { self.timeMs = value }
    if let value = reader.data(9) { self.batchesRoot = value }
    if let value = reader.message(10, WireExecuted.self) { self.executed = value }
    if let value = reader.data(11) { self.validatorSet = value }
    if let value = reader.data(12) { self.nextValidatorSet = value }
  }

  public func write(to writer: inout WireWriter) {
    writer.uint32(1, self.format)
    writer.data(2, self.chainID)
    writer.uint32(3, self.suite)
    writer.uint64(4, self.epoch)
    writer.uint64(5, self.height)
    writer.uint64(6, self.view)
    writer.data(7, self.parent)
    writer.uint64(8, self.timeMs)
    writer.data(9, self.batchesRoot)
    if self.hasExecuted { writer.message(10, self.executed) }
    writer.data(11, self.validatorSet)
    writer.data(12, self.nextValidatorSet)
  }
}

extension WireExecuted: WireMessage {
  public mutating func read(from reader: inout WireReader) {
    if let value = reader.uint64(1) { self.height = value }
    if let value = reader.data(2) { self.indexRoot = value }
    if let value = reader.data(3) { self.logRoot = value }
    if let value = reader.uint64(4) { self.logSize = value }
  }

  public func write(to writer: inout WireWriter) {
    writer.uint64(1, self.height)
    writer.data(2, self.indexRoot)
    writer.data(3, self.logRoot)
    writer.uint64(4, self.logSize)
  }
}

extension WireFinalization: WireMessage {
  public mutating func read(from reader: inout WireReader) {
    if let value = reader.uint64(1) { self.epoch = value }
    if let value = reader.uint64(2) { self.view = value }
    if let value = reader.uint64(3) { self.parentView = value }
    if let value = reader.data(4) { self.block = value }
    if let value = reader.packed(5, WireReader.uint32(of:)) { self.signers = value }
    while let value = reader.data(6, evenEmpty: true) { self.signatures.append(value) }
  }

  public func write(to writer: inout WireWriter) {
    writer.uint64(1, self.epoch)
    writer.uint64(2, self.view)
    writer.uint64(3, self.parentView)
    writer.data(4, self.block)
    writer.packed(5, self.signers, WireWriter.varint(of:))
    for value in self.signatures { writer.data(6, value, evenEmpty: true) }
  }
}

extension WireBlock: WireMessage {
  public mutating func read(from reader: inout WireReader) {
    if let value = reader.data(1) { self.header = value }
    while let value = reader.data(2, evenEmpty: true) { self.batches.append(value) }
    if let value = reader.message(3, WireFinalization.self) { self.finalization = value }
  }

  public func write(to writer: inout WireWriter) {
    writer.data(1, self.header)
    for value in self.batches { writer.data(2, value, evenEmpty: true) }
    if self.hasFinalization { writer.message(3, self.finalization) }
  }
}
