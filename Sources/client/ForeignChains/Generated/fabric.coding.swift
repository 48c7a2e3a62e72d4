// DO NOT EDIT. Written by scripts/generate from fabric.proto.
// swift-format-ignore-file

internal import SwiftProtobuf
public import Wire

extension FabricSigned: WireMessage {
  public mutating func read(from reader: inout WireReader) {
    if let value = reader.data(1) { self.payload = value }
    if let value = reader.data(2) { self.signature = value }
  }

  public func write(to writer: inout WireWriter) {
    writer.data(1, self.payload)
    writer.data(2, self.signature)
  }
}

extension FabricPayload: WireMessage {
  public mutating func read(from reader: inout WireReader) {
    if let value = reader.data(1) { self.header = value }
    if let value = reader.data(2) { self.data = value }
  }

  public func write(to writer: inout WireWriter) {
    writer.data(1, self.header)
    writer.data(2, self.data)
  }
}

extension FabricHeader: WireMessage {
  public mutating func read(from reader: inout WireReader) {
    if let value = reader.data(1) { self.channelHeader = value }
    if let value = reader.data(2) { self.signatureHeader = value }
  }

  public func write(to writer: inout WireWriter) {
    writer.data(1, self.channelHeader)
    writer.data(2, self.signatureHeader)
  }
}

extension FabricChannelHeader: WireMessage {
  public mutating func read(from reader: inout WireReader) {
    if let value = reader.uint32(1) { self.type = value }
    if let value = reader.message(3, FabricChannelHeader.Time.self) { self.time = value }
    if let value = reader.string(4) { self.channel = value }
    if let value = reader.string(5) { self.transaction = value }
    if let value = reader.message(7, FabricHeaderExtension.self) { self.target = value }
  }

  public func write(to writer: inout WireWriter) {
    writer.uint32(1, self.type)
    if self.hasTime { writer.message(3, self.time) }
    writer.string(4, self.channel)
    writer.string(5, self.transaction)
    if self.hasTarget { writer.message(7, self.target) }
  }
}

extension FabricChannelHeader.Time: WireMessage {
  public mutating func read(from reader: inout WireReader) {
    if let value = reader.uint64(1) { self.seconds = value }
  }

  public func write(to writer: inout WireWriter) {
    writer.uint64(1, self.seconds)
  }
}

extension FabricHeaderExtension: WireMessage {
  public mutating func read(from reader: inout WireReader) {
    if let value = reader.message(2, FabricChaincode.self) { self.chaincode = value }
  }

  public func write(to writer: inout WireWriter) {
    if self.hasChaincode { writer.message(2, self.chaincode) }
  }
}

extension FabricChaincode: WireMessage {
  public mutating func read(from reader: inout WireReader) {
    if let value = reader.string(2) { self.name = value }
  }

  public func write(to writer: inout WireWriter) {
    writer.string(2, self.name)
  }
}

extension FabricSignatureHeader: WireMessage {
  public mutating func read(from reader: inout WireReader) {
    if let value = reader.data(1) { self.creator = value }
    if let value = reader.data(2) { self.nonce = value }
  }

  public func write(to writer: inout WireWriter) {
    writer.data(1, self.creator)
    writer.data(2, self.nonce)
  }
}

extension FabricIdentity: WireMessage {
  public mutating func read(from reader: inout WireReader) {
    if let value = reader.string(1) { self.organisation = value }
    if let value = reader.data(2) { self.certificate = value }
  }

  public func write(to writer: inout WireWriter) {
    writer.string(1, self.organisation)
    writer.data(2, self.certificate)
  }
}

extension FabricProposalPayload: WireMessage {
  public mutating func read(from reader: inout WireReader) {
    if let value = reader.message(1, FabricProposalPayload.Invocation.self) { self.invocation = value }
  }

  public func write(to writer: inout WireWriter) {
    if self.hasInvocation { writer.message(1, self.invocation) }
  }
}

extension FabricProposalPayload.Invocation: WireMessage {
  public mutating func read(from reader: inout WireReader) {
    if let value = reader.message(1, FabricProposalPayload.Call.self) { self.call = value }
  }

  public func write(to writer: inout WireWriter) {
    if self.hasCall { writer.message(1, self.call) }
  }
}

extension FabricProposalPayload.Call: WireMessage {
  public mutating func read(from reader: inout WireReader) {
    if let value = reader.message(2, FabricChaincode.self) { self.chaincode = value }
    if let value = reader.message(3, FabricProposalPayload.Input.self) { self.input = value }
  }

  public func write(to writer: inout WireWriter) {
    if self.hasChaincode { writer.message(2, self.chaincode) }
    if self.hasInput { writer.message(3, self.input) }
  }
}

extension FabricProposalPayload.Input: WireMessage {
  public mutating func read(from reader: inout WireReader) {
    while let value = reader.data(1, evenEmpty: true) { self.arguments.append(value) }
  }

  public func write(to writer: inout WireWriter) {
    for value in self.arguments { writer.data(1, value, evenEmpty: true) }
  }
}

extension FabricActions: WireMessage {
  public mutating func read(from reader: inout WireReader) {
    while let value = reader.message(1, FabricPayload.self) { self.actions.append(value) }
  }

  public func write(to writer: inout WireWriter) {
    for value in self.actions { writer.message(1, value) }
  }
}

extension FabricActionPayload: WireMessage {
  public mutating func read(from reader: inout WireReader) {
    if let value = reader.data(1) { self.proposal = value }
    if let value = reader.message(2, FabricActionPayload.Endorsed.self) { self.endorsed = value }
  }

  public func write(to writer: inout WireWriter) {
    writer.data(1, self.proposal)
    if self.hasEndorsed { writer.message(2, self.endorsed) }
  }
}

extension FabricActionPayload.Endorsed: WireMessage {
  public mutating func read(from reader: inout WireReader) {
    if let value = reader.data(1) { self.response = value }
    while let value = reader.message(2, FabricActionPayload.Endorsement.self) { self.endorsements.append(value) }
  }

  public func write(to writer: inout WireWriter) {
    writer.data(1, self.response)
    for value in self.endorsements { writer.message(2, value) }
  }
}

extension FabricActionPayload.Endorsement: WireMessage {
  public mutating func read(from reader: inout WireReader) {
    if let value = reader.data(1) { self.endorser = value }
    if let value = reader.data(2) { self.signature = value }
  }

  public func write(to writer: inout WireWriter) {
    writer.data(1, self.endorser)
    writer.data(2, self.signature)
  }
}

extension FabricResponsePayload: WireMessage {
  public mutating func read(from reader: inout WireReader) {
    if let value = reader.data(1) { self.proposalHash = value }
    if let value = reader.message(2, FabricResponsePayload.Action.self) { self.action = value }
  }

  public func write(to writer: inout WireWriter) {
    writer.data(1, self.proposalHash)
    if self.hasAction { writer.message(2, self.action) }
  }
}

extension FabricResponsePayload.Action: WireMessage {
  public mutating func read(from reader: inout WireReader) {
    if let value = reader.message(1, FabricResults.self) { self.results = value }
    if let value = reader.message(2, FabricEvent.self) { self.event = value }
    if let value = reader.message(3, FabricResponse.self) { self.response = value }
    if let value = reader.message(4, FabricChaincode.self) { self.chaincode = value }
  }

  public func write(to writer: inout WireWriter) {
    if self.hasResults { writer.message(1, self.results) }
    if self.hasEvent { writer.message(2, self.event) }
    if self.hasResponse { writer.message(3, self.response) }
    if self.hasChaincode { writer.message(4, self.chaincode) }
  }
}

extension FabricEvent: WireMessage {
  public mutating func read(from reader: inout WireReader) {
    if let value = reader.string(3) { self.name = value }
    if let value = reader.data(4) { self.payload = value }
  }

  public func write(to writer: inout WireWriter) {
    writer.string(3, self.name)
    writer.data(4, self.payload)
  }
}

extension FabricResponse: WireMessage {
  public mutating func read(from reader: inout WireReader) {
    if let value = reader.uint32(1) { self.status = value }
    if let value = reader.data(3) { self.payload = value }
  }

  public func write(to writer: inout WireWriter) {
    writer.uint32(1, self.status)
    writer.data(3, self.payload)
  }
}

extension FabricResults: WireMessage {
  public mutating func read(from reader: inout WireReader) {
    while let value = reader.message(2, FabricResults.Namespace.self) { self.namespaces.append(value) }
  }

  public func write(to writer: inout WireWriter) {
    for value in self.namespaces { writer.message(2, value) }
  }
}

extension FabricResults.Namespace: WireMessage {
  public mutating func read(from reader: inout WireReader) {
    if let value = reader.string(1) { self.name = value }
    if let value = reader.message(2, FabricResults.Keys.self) { self.keys = value }
    while let value = reader.message(3, FabricResults.Collection.self) { self.collections.append(value) }
  }

  public func write(to writer: inout WireWriter) {
    writer.string(1, self.name)
    if self.hasKeys { writer.message(2, self.keys) }
    for value in self.collections { writer.message(3, value) }
  }
}

extension FabricResults.Keys: WireMessage {
  public mutating func read(from reader: inout WireReader) {
    while let value = reader.message(1, FabricResults.Read.self) { self.reads.append(value) }
    while let value = reader.message(2, FabricResults.Scan.self) { self.scans.append(value) }
    while let value = reader.message(3, FabricResults.Write.self) { self.writes.append(value) }
  }

  public func write(to writer: inout WireWriter) {
    for value in self.reads { writer.message(1, value) }
    for value in self.scans { writer.message(2, value) }
    for value in self.writes { writer.message(3, value) }
  }
}

extension FabricResults.Scan: WireMessage {
  public mutating func read(from reader: inout WireReader) {
    if let value = reader.data(1) { self.start = value }
    if let value = reader.data(2) { self.end = value }
    if let value = reader.message(4, FabricResults.Found.self) { self.found = value }
  }

  public func write(to writer: inout WireWriter) {
    writer.data(1, self.start)
    writer.data(2, self.end)
    if self.hasFound { writer.message(4, self.found) }
  }
}

extension FabricResults.Found: WireMessage {
  public mutating func read(from reader: inout WireReader) {
    while let value = reader.message(1, FabricResults.Read.self) { self.reads.append(value) }
  }

  public func write(to writer: inout WireWriter) {
    for value in self.reads { writer.message(1, value) }
  }
}

extension FabricResults.Collection: WireMessage {
  public mutating func read(from reader: inout WireReader) {
    if let value = reader.message(2, FabricResults.HashedKeys.self) { self.keys = value }
  }

  public func write(to writer: inout WireWriter) {
    if self.hasKeys { writer.message(2, self.keys) }
  }
}

extension FabricResults.HashedKeys: WireMessage {
  public mutating func read(from reader: inout WireReader) {
    while let value = reader.message(1, FabricResults.Read.self) { self.reads.append(value) }
    while let value = reader.message(2, FabricResults.Write.self) { self.writes.append(value) }
  }

  public func write(to writer: inout WireWriter) {
    for value in self.reads { writer.message(1, value) }
    for value in self.writes { writer.message(2, value) }
  }
}

extension FabricResults.Read: WireMessage {
  public mutating func read(from reader: inout WireReader) {
    if let value = reader.data(1) { self.key = value }
    if let value = reader.message(2, FabricResults.Version.self) { self.version = value }
  }

  public func write(to writer: inout WireWriter) {
    writer.data(1, self.key)
    if self.hasVersion { writer.message(2, self.version) }
  }
}

extension FabricResults.Write: WireMessage {
  public mutating func read(from reader: inout WireReader) {
    if let value = reader.data(1) { self.key = value }
    if let value = reader.bool(2) { self.deletes = value }
    if let value = reader.data(3) { self.value = value }
  }

  public func write(to writer: inout WireWriter) {
    writer.data(1, self.key)
    writer.bool(2, self.deletes)
    writer.data(3, self.value)
  }
}

extension FabricResults.Version: WireMessage {
  public mutating func read(from reader: inout WireReader) {
    if let value = reader.uint64(1) { self.block = value }
    if let value = reader.uint64(2) { self.transaction = value }
  }

  public func write(to writer: inout WireWriter) {
    writer.uint64(1, self.block)
    writer.uint64(2, self.transaction)
  }
}

extension FabricBlock: WireMessage {
  public mutating func read(from reader: inout WireReader) {
    if let value = reader.message(1, FabricBlock.Head.self) { self.head = value }
    if let value = reader.message(2, FabricBlock.Parts.self) { self.envelopes = value }
    if let value = reader.message(3, FabricBlock.Parts.self) { self.metadata = value }
  }

  public func write(to writer: inout WireWriter) {
    if self.hasHead { writer.message(1, self.head) }
    if self.hasEnvelopes { writer.message(2, self.envelopes) }
    if self.hasMetadata { writer.message(3, self.metadata) }
  }
}

extension FabricBlock.Head: WireMessage {
  public mutating func read(from reader: inout WireReader) {
    if let value = reader.uint64(1) { self.number = value }
    if let value = reader.data(2) { self.previousHash = value }
    if let value = reader.data(3) { self.dataHash = value }
  }

  public func write(to writer: inout WireWriter) {
    writer.uint64(1, self.number)
    writer.data(2, self.previousHash)
    writer.data(3, self.dataHash)
  }
}

extension FabricBlock.Parts: WireMessage {
  public mutating func read(from reader: inout WireReader) {
    while let value = reader.data(1, evenEmpty: true) { self.parts.append(value) }
  }

  public func write(to writer: inout WireWriter) {
    for value in self.parts { writer.data(1, value, evenEmpty: true) }
  }
}

extension FabricBlock.Signatures: WireMessage {
  public mutating func read(from reader: inout WireReader) {
    if let value = reader.data(1) { self.value = value }
    while let value = reader.message(2, FabricBlock.Signer.self) { self.signers.append(value) }
  }

  public func write(to writer: inout WireWriter) {
    writer.data(1, self.value)
    for value in self.signers { writer.message(2, value) }
  }
}

extension FabricBlock.Signer: WireMessage {
  public mutating func read(from reader: inout WireReader) {
    if let value = reader.data(1) { self.signatureHeader = value }
    if let value = reader.data(2) { self.signature = value }
    if let value = reader.data(3) { self.identifierHeader = value }
  }

  public func write(to writer: inout WireWriter) {
    writer.data(1, self.signatureHeader)
    writer.data(2, self.signature)
    writer.data(3, self.identifierHeader)
  }
}

extension FabricConfiguration: WireMessage {
  public mutating func read(from reader: inout WireReader) {
    if let value = reader.message(1, FabricConfiguration.Channel.self) { self.channel = value }
  }

  public func write(to writer: inout WireWriter) {
    if self.hasChannel { writer.message(1, self.channel) }
  }
}

extension FabricConfiguration.Channel: WireMessage {
  public mutating func read(from reader: inout WireReader) {
    if let value = reader.message(2, FabricConfiguration.Group.self) { self.root = value }
  }

  public func write(to writer: inout WireWriter) {
    if self.hasRoot { writer.message(2, self.root) }
  }
}

extension FabricConfiguration.Group: WireMessage {
  public mutating func read(from reader: inout WireReader) {
    while let value = reader.message(2, FabricConfiguration.NamedGroup.self) { self.groups.append(value) }
    while let value = reader.message(3, FabricConfiguration.NamedValue.self) { self.values.append(value) }
  }

  public func write(to writer: inout WireWriter) {
    for value in self.groups { writer.message(2, value) }
    for value in self.values { writer.message(3, value) }
  }
}

extension FabricConfiguration.NamedGroup: WireMessage {
  public mutating func read(from reader: inout WireReader) {
    if let value = reader.message(2, FabricConfiguration.Group.self) { self.group = value }
  }

  public func write(to writer: inout WireWriter) {
    if self.hasGroup { writer.message(2, self.group) }
  }
}

extension FabricConfiguration.NamedValue: WireMessage {
  public mutating func read(from reader: inout WireReader) {
    if let value = reader.string(1) { self.name = value }
    if let value = reader.message(2, FabricConfiguration.Value.self) { self.value = value }
  }

  public func write(to writer: inout WireWriter) {
    writer.string(1, self.name)
    if self.hasValue { writer.message(2, self.value) }
  }
}

extension FabricConfiguration.Value: WireMessage {
  public mutating func read(from reader: inout WireReader) {
    if let value = reader.data(2) { self.value = value }
  }

  public func write(to writer: inout WireWriter) {
    writer.data(2, self.value)
  }
}

extension FabricConfiguration.Provider: WireMessage {
  public mutating func read(from reader: inout WireReader) {
    if let value = reader.message(2, FabricConfiguration.Organisation.self) { self.organisation = value }
  }

  public func write(to writer: inout WireWriter) {
    if self.hasOrganisation { writer.message(2, self.organisation) }
  }
}

extension FabricConfiguration.Organisation: WireMessage {
  public mutating func read(from reader: inout WireReader) {
    if let value = reader.string(1) { self.name = value }
    while let value = reader.data(2, evenEmpty: true) { self.roots.append(value) }
    while let value = reader.data(3, evenEmpty: true) { self.intermediates.append(value) }
  }

  public func write(to writer: inout WireWriter) {
    writer.string(1, self.name)
    for value in self.roots { writer.data(2, value, evenEmpty: true) }
    for value in self.intermediates { writer.data(3, value, evenEmpty: true) }
  }
}

extension FabricConfiguration.Consenters: WireMessage {
  public mutating func read(from reader: inout WireReader) {
    while let value = reader.message(1, FabricConfiguration.Consenter.self) { self.consenters.append(value) }
  }

  public func write(to writer: inout WireWriter) {
    for value in self.consenters { writer.message(1, value) }
  }
}

extension FabricConfiguration.Consenter: WireMessage {
  public mutating func read(from reader: inout WireReader) {
    if let value = reader.uint64(1) { self.number = value }
    if let value = reader.string(4) { self.organisation = value }
    if let value = reader.data(5) { self.certificate = value }
  }

  public func write(to writer: inout WireWriter) {
    writer.uint64(1, self.number)
    writer.string(4, self.organisation)
    writer.data(5, self.certificate)
  }
}

extension FabricRequest: WireMessage {
  public mutating func read(from reader: inout WireReader) {
    if let value = reader.string(1) { self.transaction = value }
    if let value = reader.string(2) { self.channel = value }
    if let value = reader.message(3, FabricSigned.self) { self.signed = value }
    while let value = reader.string(4, evenEmpty: true) { self.organisations.append(value) }
  }

  public func write(to writer: inout WireWriter) {
    writer.string(1, self.transaction)
    writer.string(2, self.channel)
    if self.hasSigned { writer.message(3, self.signed) }
    for value in self.organisations { writer.string(4, value, evenEmpty: true) }
  }
}

extension FabricEvaluated: WireMessage {
  public mutating func read(from reader: inout WireReader) {
    if let value = reader.message(1, FabricResponse.self) { self.response = value }
  }

  public func write(to writer: inout WireWriter) {
    if self.hasResponse { writer.message(1, self.response) }
  }
}

extension FabricPrepared: WireMessage {
  public mutating func read(from reader: inout WireReader) {
    if let value = reader.message(1, FabricSigned.self) { self.envelope = value }
  }

  public func write(to writer: inout WireWriter) {
    if self.hasEnvelope { writer.message(1, self.envelope) }
  }
}

extension FabricStatusQuestion: WireMessage {
  public mutating func read(from reader: inout WireReader) {
    if let value = reader.string(1) { self.transaction = value }
    if let value = reader.string(2) { self.channel = value }
    if let value = reader.data(3) { self.identity = value }
  }

  public func write(to writer: inout WireWriter) {
    writer.string(1, self.transaction)
    writer.string(2, self.channel)
    writer.data(3, self.identity)
  }
}

extension FabricNumber: WireMessage {
  public mutating func read(from reader: inout WireReader) {
    if let value = reader.uint64(1) { self.number = value }
  }

  public func write(to writer: inout WireWriter) {
    writer.uint64(1, self.number)
  }
}

extension FabricProcessed: WireMessage {
  public mutating func read(from reader: inout WireReader) {
    if let value = reader.message(1, FabricSigned.self) { self.envelope = value }
    if let value = reader.uint32(2) { self.verdict = value }
  }

  public func write(to writer: inout WireWriter) {
    if self.hasEnvelope { writer.message(1, self.envelope) }
    writer.uint32(2, self.verdict)
  }
}

extension FabricDetails: WireMessage {
  public mutating func read(from reader: inout WireReader) {
    while let value = reader.message(3, FabricDetails.Entry.self) { self.entries.append(value) }
  }

  public func write(to writer: inout WireWriter) {
    for value in self.entries { writer.message(3, value) }
  }
}

extension FabricDetails.Entry: WireMessage {
  public mutating func read(from reader: inout WireReader) {
    if let value = reader.message(2, FabricDetails.Failure.self) { self.failure = value }
  }

  public func write(to writer: inout WireWriter) {
    if self.hasFailure { writer.message(2, self.failure) }
  }
}

extension FabricDetails.Failure: WireMessage {
  public mutating func read(from reader: inout WireReader) {
    if let value = reader.string(2) { self.organisation = value }
    if let value = reader.string(3) { self.reason = value }
  }

  public func write(to writer: inout WireWriter) {
    writer.string(2, self.organisation)
    writer.string(3, self.reason)
  }
}
