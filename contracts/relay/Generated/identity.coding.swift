// DO NOT EDIT. Written by scripts/generate from identity.proto.
// swift-format-ignore-file

internal import SwiftProtobuf
public import Wire

extension RelayIdentityStatement: WireMessage {
  public mutating func read(from reader: inout WireReader) {
    if let value = reader.uint32(1) { self.version = value }
    if let value = reader.data(2) { self.remoteChain = value }
    if let value = reader.string(3) { self.remoteMember = value }
    if let value = reader.data(4) { self.remoteKey = value }
    if let value = reader.data(5) { self.localChain = value }
    if let value = reader.string(6) { self.localMember = value }
    if let value = reader.data(7) { self.localKey = value }
    while let value = reader.string(8, evenEmpty: true) { self.scope.append(value) }
    if let value = reader.uint64(9) { self.validFromMs = value }
    if let value = reader.uint64(10) { self.validUntilMs = value }
  }

  public func write(to writer: inout WireWriter) {
    writer.uint32(1, self.version)
    writer.data(2, self.remoteChain)
    writer.string(3, self.remoteMember)
    writer.data(4, self.remoteKey)
    writer.data(5, self.localChain)
    writer.string(6, self.localMember)
    writer.data(7, self.localKey)
    for value in self.scope { writer.string(8, value, evenEmpty: true) }
    writer.uint64(9, self.validFromMs)
    writer.uint64(10, self.validUntilMs)
  }
}

extension RelayRecognise: WireMessage {
  public mutating func read(from reader: inout WireReader) {
    if let value = reader.data(1) { self.statement = value }
    if let value = reader.data(2) { self.localSignature = value }
    if let value = reader.data(3) { self.remoteSignature = value }
    if let value = reader.message(4, RelayHeaderName.self) { self.header = value }
    if let value = reader.data(5) { self.proof = value }
  }

  public func write(to writer: inout WireWriter) {
    writer.data(1, self.statement)
    writer.data(2, self.localSignature)
    writer.data(3, self.remoteSignature)
    if self.hasHeader { writer.message(4, self.header) }
    writer.data(5, self.proof)
  }
}

extension RelayRevoke: WireMessage {
  public mutating func read(from reader: inout WireReader) {
    if let value = reader.data(1) { self.remoteChain = value }
    if let value = reader.string(2) { self.remoteMember = value }
  }

  public func write(to writer: inout WireWriter) {
    writer.data(1, self.remoteChain)
    writer.string(2, self.remoteMember)
  }
}

extension RelayIdentity: WireMessage {
  public mutating func read(from reader: inout WireReader) {
    if let value = reader.uint32(1) { self.version = value }
    while let value = reader.message(2, RelayRecognition.self) { self.recognitions.append(value) }
  }

  public func write(to writer: inout WireWriter) {
    writer.uint32(1, self.version)
    for value in self.recognitions { writer.message(2, value) }
  }
}

extension RelayRecognition: WireMessage {
  public mutating func read(from reader: inout WireReader) {
    if let value = reader.message(1, RelayIdentityStatement.self) { self.statement = value }
    if let value = reader.data(2) { self.localSignature = value }
    if let value = reader.data(3) { self.remoteSignature = value }
    if let value = reader.uint64(4) { self.recognisedMs = value }
    if let value = reader.uint64(5) { self.revokedMs = value }
  }

  public func write(to writer: inout WireWriter) {
    if self.hasStatement { writer.message(1, self.statement) }
    writer.data(2, self.localSignature)
    writer.data(3, self.remoteSignature)
    writer.uint64(4, self.recognisedMs)
    writer.uint64(5, self.revokedMs)
  }
}

extension RelayRevokeIdentity: WireMessage {
  public mutating func read(from reader: inout WireReader) {
    if let value = reader.uint32(1) { self.version = value }
  }

  public func write(to writer: inout WireWriter) {
    writer.uint32(1, self.version)
  }
}

extension RelayMemberCall: WireMessage {
  public mutating func read(from reader: inout WireReader) {
    if let value = reader.string(1) { self.id = value }
    if let value = reader.string(2) { self.contract = value }
    if let value = reader.string(3) { self.method = value }
    if let value = reader.data(4) { self.arguments = value }
    if let value = reader.data(5) { self.key = value }
  }

  public func write(to writer: inout WireWriter) {
    writer.string(1, self.id)
    writer.string(2, self.contract)
    writer.string(3, self.method)
    writer.data(4, self.arguments)
    writer.data(5, self.key)
  }
}
