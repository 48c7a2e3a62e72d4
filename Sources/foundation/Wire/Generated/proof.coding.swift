// DO NOT EDIT. Written by scripts/generate from yilian/v1/proof.proto.
// swift-format-ignore-file

internal import SwiftProtobuf

extension WireProvenHeader: WireMessage {
  public mutating func read(from reader: inout WireReader) {
    if let value = reader.data(1) { self.header = value }
    if let value = reader.message(2, WireFinalization.self) { self.finalization = value }
  }

  public func write(to writer: inout WireWriter) {
    writer.data(1, self.header)
    if self.hasFinalization { writer.message(2, self.finalization) }
  }
}

extension WireEpochLink: WireMessage {
  public mutating func read(from reader: inout WireReader) {
    if let value = reader.message(1, WireProvenHeader.self) { self.last = value }
    while let value = reader.message(2, WireValidatorRecord.self) { self.validators.append(value) }
  }

  public func write(to writer: inout WireWriter) {
    if self.hasLast { writer.message(1, self.last) }
    for value in self.validators { writer.message(2, value) }
  }
}

extension WireEpochRecord: WireMessage {
  public mutating func read(from reader: inout WireReader) {
    if let value = reader.uint64(1) { self.after = value }
    while let value = reader.message(2, WireValidatorRecord.self) { self.validators.append(value) }
  }

  public func write(to writer: inout WireWriter) {
    writer.uint64(1, self.after)
    for value in self.validators { writer.message(2, value) }
  }
}

extension WireIndexPath: WireMessage {
  public mutating func read(from reader: inout WireReader) {
    while let value = reader.data(1, evenEmpty: true) { self.siblings.append(value) }
    if let value = reader.data(2) { self.leafKey = value }
    if let value = reader.data(3) { self.leafValue = value }
  }

  public func write(to writer: inout WireWriter) {
    for value in self.siblings { writer.data(1, value, evenEmpty: true) }
    writer.data(2, self.leafKey)
    writer.data(3, self.leafValue)
  }
}

extension WireValueProof: WireMessage {
  public mutating func read(from reader: inout WireReader) {
    if let value = reader.string(1) { self.namespace = value }
    if let value = reader.string(2) { self.key = value }
    if let value = reader.data(3) { self.leaf = value }
    if let value = reader.data(4) { self.value = value }
    if let value = reader.message(5, WireIndexPath.self) { self.path = value }
    if let value = reader.data(6) { self.closed = value }
    if let value = reader.data(7) { self.closedDigest = value }
  }

  public func write(to writer: inout WireWriter) {
    writer.string(1, self.namespace)
    writer.string(2, self.key)
    writer.data(3, self.leaf)
    writer.data(4, self.value)
    if self.hasPath { writer.message(5, self.path) }
    writer.data(6, self.closed)
    writer.data(7, self.closedDigest)
  }
}

extension WireAbsenceProof: WireMessage {
  public mutating func read(from reader: inout WireReader) {
    if let value = reader.string(1) { self.namespace = value }
    if let value = reader.string(2) { self.key = value }
    if let value = reader.message(3, WireIndexPath.self) { self.path = value }
  }

  public func write(to writer: inout WireWriter) {
    writer.string(1, self.namespace)
    writer.string(2, self.key)
    if self.hasPath { writer.message(3, self.path) }
  }
}

extension WireTrailProof: WireMessage {
  public mutating func read(from reader: inout WireReader) {
    if let value = reader.message(1, WireValueProof.self) { self.current = value }
    while let value = reader.data(2, evenEmpty: true) { self.events.append(value) }
    if let value = reader.uint64(3) { self.earlier = value }
  }

  public func write(to writer: inout WireWriter) {
    if self.hasCurrent { writer.message(1, self.current) }
    for value in self.events { writer.data(2, value, evenEmpty: true) }
    writer.uint64(3, self.earlier)
  }
}

extension WireTrailPage: WireMessage {
  public mutating func read(from reader: inout WireReader) {
    while let value = reader.data(1, evenEmpty: true) { self.events.append(value) }
  }

  public func write(to writer: inout WireWriter) {
    for value in self.events { writer.data(1, value, evenEmpty: true) }
  }
}

extension WireLogProof: WireMessage {
  public mutating func read(from reader: inout WireReader) {
    if let value = reader.enumeration(1, Swift.type(of: self.kind)) { self.kind = value }
    if let value = reader.data(2) { self.record = value }
    if let value = reader.uint64(3) { self.position = value }
    while let value = reader.data(4, evenEmpty: true) { self.path.append(value) }
  }

  public func write(to writer: inout WireWriter) {
    writer.enumeration(1, self.kind)
    writer.data(2, self.record)
    writer.uint64(3, self.position)
    for value in self.path { writer.data(4, value, evenEmpty: true) }
  }
}

extension WireConsistencyProof: WireMessage {
  public mutating func read(from reader: inout WireReader) {
    if let value = reader.message(1, WireProvenHeader.self) { self.older = value }
    while let value = reader.data(2, evenEmpty: true) { self.path.append(value) }
    while let value = reader.message(3, WireProvenHeader.self) { self.descendants.append(value) }
  }

  public func write(to writer: inout WireWriter) {
    if self.hasOlder { writer.message(1, self.older) }
    for value in self.path { writer.data(2, value, evenEmpty: true) }
    for value in self.descendants { writer.message(3, value) }
  }
}

extension WireProofBundle: WireMessage {
  public mutating func read(from reader: inout WireReader) {
    if let value = reader.uint32(1) { self.format = value }
    if let value = reader.message(2, WireProvenHeader.self) { self.header = value }
    while let value = reader.message(3, WireProofItem.self) { self.items.append(value) }
    while let value = reader.message(4, WireEpochLink.self) { self.epochs.append(value) }
  }

  public func write(to writer: inout WireWriter) {
    writer.uint32(1, self.format)
    if self.hasHeader { writer.message(2, self.header) }
    for value in self.items { writer.message(3, value) }
    for value in self.epochs { writer.message(4, value) }
  }
}

extension WireProofItem: WireMessage {
  public mutating func read(from reader: inout WireReader) {
    if case .none = self.proof, let value = reader.message(1, WireValueProof.self) { self.value = value }
    if case .none = self.proof, let value = reader.message(2, WireAbsenceProof.self) { self.absence = value }
    if case .none = self.proof, let value = reader.message(3, WireTrailProof.self) { self.trail = value }
    if case .none = self.proof, let value = reader.message(4, WireLogProof.self) { self.log = value }
    if case .none = self.proof, let value = reader.message(5, WireConsistencyProof.self) { self.consistency = value }
    if case .none = self.proof, let value = reader.message(6, WireTrailPage.self) { self.page = value }
  }

  public func write(to writer: inout WireWriter) {
    if case .value(let value)? = self.proof { writer.message(1, value) }
    if case .absence(let value)? = self.proof { writer.message(2, value) }
    if case .trail(let value)? = self.proof { writer.message(3, value) }
    if case .log(let value)? = self.proof { writer.message(4, value) }
    if case .consistency(let value)? = self.proof { writer.message(5, value) }
    if case .page(let value)? = self.proof { writer.message(6, value) }
  }
}

extension WirePacketProof: WireMessage {
  public mutating func read(from reader: inout WireReader) {
    if let value = reader.uint32(1) { self.format = value }
    if let value = reader.string(2) { self.channel = value }
    if let value = reader.uint64(3) { self.sequence = value }
    if let value = reader.message(4, WireChainProofs.self) { self.source = value }
    if let value = reader.message(5, WireChainProofs.self) { self.destination = value }
  }

  public func write(to writer: inout WireWriter) {
    writer.uint32(1, self.format)
    writer.string(2, self.channel)
    writer.uint64(3, self.sequence)
    if self.hasSource { writer.message(4, self.source) }
    if self.hasDestination { writer.message(5, self.destination) }
  }
}

extension WireChainProofs: WireMessage {
  public mutating func read(from reader: inout WireReader) {
    while let value = reader.message(1, WireProofBundle.self) { self.bundles.append(value) }
    while let value = reader.message(2, WireHeaderProof.self) { self.headers.append(value) }
  }

  public func write(to writer: inout WireWriter) {
    for value in self.bundles { writer.message(1, value) }
    for value in self.headers { writer.message(2, value) }
  }
}

extension WireHeaderProof: WireMessage {
  public mutating func read(from reader: inout WireReader) {
    while let value = reader.message(1, WireProvenHeader.self) { self.headers.append(value) }
  }

  public func write(to writer: inout WireWriter) {
    for value in self.headers { writer.message(1, value) }
  }
}
