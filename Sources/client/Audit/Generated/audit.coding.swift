// DO NOT EDIT. Written by scripts/generate from audit.proto.
// swift-format-ignore-file

internal import SwiftProtobuf
public import Wire

extension AuditExport: WireMessage {
  public mutating func read(from reader: inout WireReader) {
    if let value = reader.data(1) { self.body = value }
    if let value = reader.data(2) { self.signature = value }
    while let value = reader.message(3, AuditPortion.self) { self.portions.append(value) }
  }

  public func write(to writer: inout WireWriter) {
    writer.data(1, self.body)
    writer.data(2, self.signature)
    for value in self.portions { writer.message(3, value) }
  }
}

extension AuditBody: WireMessage {
  public mutating func read(from reader: inout WireReader) {
    if let value = reader.uint32(1) { self.format = value }
    if let value = reader.string(2) { self.signer = value }
    if let value = reader.string(3) { self.purpose = value }
    if let value = reader.message(4, AuditScope.self) { self.scope = value }
    if let value = reader.message(5, AuditIncident.self) { self.incident = value }
    while let value = reader.data(6, evenEmpty: true) { self.epochs.append(value) }
    while let value = reader.data(7, evenEmpty: true) { self.bundles.append(value) }
    if let value = reader.message(8, AuditSegment.self) { self.log = value }
  }

  public func write(to writer: inout WireWriter) {
    writer.uint32(1, self.format)
    writer.string(2, self.signer)
    writer.string(3, self.purpose)
    if self.hasScope { writer.message(4, self.scope) }
    if self.hasIncident { writer.message(5, self.incident) }
    for value in self.epochs { writer.data(6, value, evenEmpty: true) }
    for value in self.bundles { writer.data(7, value, evenEmpty: true) }
    if self.hasLog { writer.message(8, self.log) }
  }
}

extension AuditScope: WireMessage {
  public mutating func read(from reader: inout WireReader) {
    while let value = reader.string(1, evenEmpty: true) { self.records.append(value) }
    while let value = reader.data(2, evenEmpty: true) { self.tags.append(value) }
    while let value = reader.string(3, evenEmpty: true) { self.kinds.append(value) }
    if let value = reader.uint32(4) { self.fromYear = value }
    if let value = reader.uint32(5) { self.untilYear = value }
    if let value = reader.string(6) { self.member = value }
    if let value = reader.uint64(7) { self.fromMs = value }
    if let value = reader.uint64(8) { self.untilMs = value }
  }

  public func write(to writer: inout WireWriter) {
    for value in self.records { writer.string(1, value, evenEmpty: true) }
    for value in self.tags { writer.data(2, value, evenEmpty: true) }
    for value in self.kinds { writer.string(3, value, evenEmpty: true) }
    writer.uint32(4, self.fromYear)
    writer.uint32(5, self.untilYear)
    writer.string(6, self.member)
    writer.uint64(7, self.fromMs)
    writer.uint64(8, self.untilMs)
  }
}

extension AuditSegment: WireMessage {
  public mutating func read(from reader: inout WireReader) {
    while let value = reader.data(1, evenEmpty: true) { self.peaks.append(value) }
    while let value = reader.data(2, evenEmpty: true) { self.records.append(value) }
    if let value = reader.data(3) { self.last = value }
    while let value = reader.data(4, evenEmpty: true) { self.headers.append(value) }
    if let value = reader.uint64(5) { self.earlier = value }
    if let value = reader.data(6) { self.seal = value }
  }

  public func write(to writer: inout WireWriter) {
    for value in self.peaks { writer.data(1, value, evenEmpty: true) }
    for value in self.records { writer.data(2, value, evenEmpty: true) }
    writer.data(3, self.last)
    for value in self.headers { writer.data(4, value, evenEmpty: true) }
    writer.uint64(5, self.earlier)
    writer.data(6, self.seal)
  }
}

extension AuditPortion: WireMessage {
  public mutating func read(from reader: inout WireReader) {
    while let value = reader.data(1, evenEmpty: true) { self.records.append(value) }
    while let value = reader.data(2, evenEmpty: true) { self.headers.append(value) }
    while let value = reader.data(3, evenEmpty: true) { self.bundles.append(value) }
  }

  public func write(to writer: inout WireWriter) {
    for value in self.records { writer.data(1, value, evenEmpty: true) }
    for value in self.headers { writer.data(2, value, evenEmpty: true) }
    for value in self.bundles { writer.data(3, value, evenEmpty: true) }
  }
}

extension AuditIncident: WireMessage {
  public mutating func read(from reader: inout WireReader) {
    if let value = reader.string(1) { self.summary = value }
    if let value = reader.uint64(2) { self.discoveredMs = value }
    if let value = reader.string(3) { self.measures = value }
  }

  public func write(to writer: inout WireWriter) {
    writer.string(1, self.summary)
    writer.uint64(2, self.discoveredMs)
    writer.string(3, self.measures)
  }
}
