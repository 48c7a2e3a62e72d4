// DO NOT EDIT. Written by scripts/generate from evidence.proto.
// swift-format-ignore-file

internal import SwiftProtobuf
public import Wire

extension ForeignEvidence: WireMessage {
  public mutating func read(from reader: inout WireReader) {
    if let value = reader.data(1) { self.fabric = value }
    if let value = reader.message(2, ForeignLoggedEvent.self) { self.fisco = value }
    if let value = reader.message(3, ForeignExcerpt.self) { self.excerpt = value }
  }

  public func write(to writer: inout WireWriter) {
    writer.data(1, self.fabric)
    if self.hasFisco { writer.message(2, self.fisco) }
    if self.hasExcerpt { writer.message(3, self.excerpt) }
  }
}

extension ForeignExcerpt: WireMessage {
  public mutating func read(from reader: inout WireReader) {
    if let value = reader.data(1) { self.file = value }
    if let value = reader.data(2) { self.signature = value }
    if let value = reader.uint64(3) { self.block = value }
    if let value = reader.uint64(4) { self.time = value }
    if let value = reader.uint32(5) { self.log = value }
    if let value = reader.packed(6, WireReader.uint64(of:)) { self.packets = value }
    if let value = reader.data(7) { self.trustRoot = value }
  }

  public func write(to writer: inout WireWriter) {
    writer.data(1, self.file)
    writer.data(2, self.signature)
    writer.uint64(3, self.block)
    writer.uint64(4, self.time)
    writer.uint32(5, self.log)
    writer.packed(6, self.packets, WireWriter.varint(of:))
    writer.data(7, self.trustRoot)
  }
}

extension ForeignLoggedEvent: WireMessage {
  public mutating func read(from reader: inout WireReader) {
    if let value = reader.message(1, ForeignHeader.self) { self.header = value }
    if let value = reader.message(2, ForeignReceipt.self) { self.receipt = value }
    while let value = reader.data(3, evenEmpty: true) { self.proof.append(value) }
    if let value = reader.uint32(4) { self.log = value }
  }

  public func write(to writer: inout WireWriter) {
    if self.hasHeader { writer.message(1, self.header) }
    if self.hasReceipt { writer.message(2, self.receipt) }
    for value in self.proof { writer.data(3, value, evenEmpty: true) }
    writer.uint32(4, self.log)
  }
}

extension ForeignHeader: WireMessage {
  public mutating func read(from reader: inout WireReader) {
    if let value = reader.uint32(1) { self.version = value }
    while let value = reader.message(2, ForeignHeader.Parent.self) { self.parents.append(value) }
    if let value = reader.data(3) { self.transactionsRoot = value }
    if let value = reader.data(4) { self.receiptsRoot = value }
    if let value = reader.data(5) { self.stateRoot = value }
    if let value = reader.uint64(6) { self.number = value }
    if let value = reader.string(7) { self.gasUsed = value }
    if let value = reader.uint64(8) { self.timeMs = value }
    if let value = reader.uint64(9) { self.sealer = value }
    while let value = reader.data(10, evenEmpty: true) { self.sealers.append(value) }
    if let value = reader.data(11) { self.extra = value }
    if let value = reader.packed(12, WireReader.uint64(of:)) { self.weights = value }
    while let value = reader.message(13, ForeignHeader.Seal.self) { self.seals.append(value) }
  }

  public func write(to writer: inout WireWriter) {
    writer.uint32(1, self.version)
    for value in self.parents { writer.message(2, value) }
    writer.data(3, self.transactionsRoot)
    writer.data(4, self.receiptsRoot)
    writer.data(5, self.stateRoot)
    writer.uint64(6, self.number)
    writer.string(7, self.gasUsed)
    writer.uint64(8, self.timeMs)
    writer.uint64(9, self.sealer)
    for value in self.sealers { writer.data(10, value, evenEmpty: true) }
    writer.data(11, self.extra)
    writer.packed(12, self.weights, WireWriter.varint(of:))
    for value in self.seals { writer.message(13, value) }
  }
}

extension ForeignHeader.Parent: WireMessage {
  public mutating func read(from reader: inout WireReader) {
    if let value = reader.uint64(1) { self.number = value }
    if let value = reader.data(2) { self.digest = value }
  }

  public func write(to writer: inout WireWriter) {
    writer.uint64(1, self.number)
    writer.data(2, self.digest)
  }
}

extension ForeignHeader.Seal: WireMessage {
  public mutating func read(from reader: inout WireReader) {
    if let value = reader.uint64(1) { self.sealer = value }
    if let value = reader.data(2) { self.signature = value }
  }

  public func write(to writer: inout WireWriter) {
    writer.uint64(1, self.sealer)
    writer.data(2, self.signature)
  }
}

extension ForeignReceipt: WireMessage {
  public mutating func read(from reader: inout WireReader) {
    if let value = reader.uint32(1) { self.version = value }
    if let value = reader.string(2) { self.gasUsed = value }
    if let value = reader.string(3) { self.created = value }
    if let value = reader.uint32(4) { self.status = value }
    if let value = reader.data(5) { self.output = value }
    if let value = reader.string(6) { self.gasPrice = value }
    while let value = reader.message(7, ForeignReceipt.Log.self) { self.logs.append(value) }
    if let value = reader.uint64(8) { self.block = value }
  }

  public func write(to writer: inout WireWriter) {
    writer.uint32(1, self.version)
    writer.string(2, self.gasUsed)
    writer.string(3, self.created)
    writer.uint32(4, self.status)
    writer.data(5, self.output)
    writer.string(6, self.gasPrice)
    for value in self.logs { writer.message(7, value) }
    writer.uint64(8, self.block)
  }
}

extension ForeignReceipt.Log: WireMessage {
  public mutating func read(from reader: inout WireReader) {
    if let value = reader.string(1) { self.address = value }
    while let value = reader.data(2, evenEmpty: true) { self.topics.append(value) }
    if let value = reader.data(3) { self.data = value }
  }

  public func write(to writer: inout WireWriter) {
    writer.string(1, self.address)
    for value in self.topics { writer.data(2, value, evenEmpty: true) }
    writer.data(3, self.data)
  }
}

extension ForeignSavedProof: WireMessage {
  public mutating func read(from reader: inout WireReader) {
    if let value = reader.uint32(16) { self.format = value }
    if let value = reader.data(17) { self.bundle = value }
    if let value = reader.data(18) { self.trustRoot = value }
    if let value = reader.data(19) { self.blinding = value }
    if let value = reader.data(20) { self.evidence = value }
    if let value = reader.data(21) { self.confirmation = value }
    if let value = reader.data(22) { self.whole = value }
  }

  public func write(to writer: inout WireWriter) {
    writer.uint32(16, self.format)
    writer.data(17, self.bundle)
    writer.data(18, self.trustRoot)
    writer.data(19, self.blinding)
    writer.data(20, self.evidence)
    writer.data(21, self.confirmation)
    writer.data(22, self.whole)
  }
}
