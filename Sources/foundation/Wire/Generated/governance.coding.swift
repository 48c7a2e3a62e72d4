// DO NOT EDIT. Written by scripts/generate from yilian/v1/governance.proto.
// swift-format-ignore-file

internal import SwiftProtobuf

extension WireChange: WireMessage {
  public mutating func read(from reader: inout WireReader) {
    if case .none = self.kind, let value = reader.message(1, WireValidatorRecord.self) { self.addValidator = value }
    if case .none = self.kind, let value = reader.string(2, evenEmpty: true) { self.removeValidator = value }
    if case .none = self.kind, let value = reader.message(3, WireValidatorRecord.self) { self.replaceValidatorKey = value }
    if case .none = self.kind, let value = reader.message(4, WireOrganisationRecord.self) { self.addOrganisation = value }
    if case .none = self.kind, let value = reader.string(5, evenEmpty: true) { self.suspendOrganisation = value }
    if case .none = self.kind, let value = reader.string(6, evenEmpty: true) { self.reinstateOrganisation = value }
    if case .none = self.kind, let value = reader.message(7, WireMemberRecord.self) { self.addMember = value }
    if case .none = self.kind, let value = reader.string(8, evenEmpty: true) { self.suspendMember = value }
    if case .none = self.kind, let value = reader.string(9, evenEmpty: true) { self.reinstateMember = value }
    if case .none = self.kind, let value = reader.message(10, WireMemberKeys.self) { self.replaceMemberKeys = value }
    if case .none = self.kind, let value = reader.message(11, WireMemberRoles.self) { self.setMemberRoles = value }
    if case .none = self.kind, let value = reader.message(12, WireSettings.self) { self.setSettings = value }
    if case .none = self.kind, let value = reader.message(13, WirePermission.self) { self.setPermission = value }
    if case .none = self.kind, let value = reader.message(14, WireValidatorRecord.self) { self.addObserver = value }
    if case .none = self.kind, let value = reader.string(15, evenEmpty: true) { self.removeObserver = value }
    if case .none = self.kind, let value = reader.message(16, WireChainRecord.self) { self.trustChain = value }
    if case .none = self.kind, let value = reader.message(17, WireChannelRecord.self) { self.setChannel = value }
    if case .none = self.kind, let value = reader.message(18, WireCertificateRecord.self) { self.trustCertificate = value }
    if case .none = self.kind, let value = reader.string(19, evenEmpty: true) { self.distrustCertificate = value }
    if case .none = self.kind, let value = reader.message(20, WireRegister.self) { self.setRegister = value }
    if case .none = self.kind, let value = reader.string(21, evenEmpty: true) { self.annulRecord = value }
    if case .none = self.kind, let value = reader.message(22, WireIndexKeyReplacement.self) { self.replaceIndexKey = value }
    if case .none = self.kind, let value = reader.message(23, WireRetirement.self) { self.retireChain = value }
  }

  public func write(to writer: inout WireWriter) {
    if case .addValidator(let value)? = self.kind { writer.message(1, value) }
    if case .removeValidator(let value)? = self.kind { writer.string(2, value, evenEmpty: true) }
    if case .replaceValidatorKey(let value)? = self.kind { writer.message(3, value) }
    if case .addOrganisation(let value)? = self.kind { writer.message(4, value) }
    if case .suspendOrganisation(let value)? = self.kind { writer.string(5, value, evenEmpty: true) }
    if case .reinstateOrganisation(let value)? = self.kind { writer.string(6, value, evenEmpty: true) }
    if case .addMember(let value)? = self.kind { writer.message(7, value) }
    if case .suspendMember(let value)? = self.kind { writer.string(8, value, evenEmpty: true) }
    if case .reinstateMember(let value)? = self.kind { writer.string(9, value, evenEmpty: true) }
    if case .replaceMemberKeys(let value)? = self.kind { writer.message(10, value) }
    if case .setMemberRoles(let value)? = self.kind { writer.message(11, value) }
    if case .setSettings(let value)? = self.kind { writer.message(12, value) }
    if case .setPermission(let value)? = self.kind { writer.message(13, value) }
    if case .addObserver(let value)? = self.kind { writer.message(14, value) }
    if case .removeObserver(let value)? = self.kind { writer.string(15, value, evenEmpty: true) }
    if case .trustChain(let value)? = self.kind { writer.message(16, value) }
    if case .setChannel(let value)? = self.kind { writer.message(17, value) }
    if case .trustCertificate(let value)? = self.kind { writer.message(18, value) }
    if case .distrustCertificate(let value)? = self.kind { writer.string(19, value, evenEmpty: true) }
    if case .setRegister(let value)? = self.kind { writer.message(20, value) }
    if case .annulRecord(let value)? = self.kind { writer.string(21, value, evenEmpty: true) }
    if case .replaceIndexKey(let value)? = self.kind { writer.message(22, value) }
    if case .retireChain(let value)? = self.kind { writer.message(23, value) }
  }
}

extension WireRetirement: WireMessage {
  public mutating func read(from reader: inout WireReader) {
    if let value = reader.data(1) { self.chain = value }
    while let value = reader.string(2, evenEmpty: true) { self.channels.append(value) }
    if let value = reader.bool(3) { self.freesRanges = value }
  }

  public func write(to writer: inout WireWriter) {
    writer.data(1, self.chain)
    for value in self.channels { writer.string(2, value, evenEmpty: true) }
    writer.bool(3, self.freesRanges)
  }
}

extension WireMemberKeys: WireMessage {
  public mutating func read(from reader: inout WireReader) {
    if let value = reader.string(1) { self.member = value }
    if let value = reader.data(2) { self.signingKey = value }
    if let value = reader.data(3) { self.sealingKey = value }
    if let value = reader.data(4) { self.wrappedIndexKey = value }
    if let value = reader.uint32(5) { self.indexGeneration = value }
  }

  public func write(to writer: inout WireWriter) {
    writer.string(1, self.member)
    writer.data(2, self.signingKey)
    writer.data(3, self.sealingKey)
    writer.data(4, self.wrappedIndexKey)
    writer.uint32(5, self.indexGeneration)
  }
}

extension WireIndexKeyReplacement: WireMessage {
  public mutating func read(from reader: inout WireReader) {
    if let value = reader.uint32(1) { self.generation = value }
    while let value = reader.message(2, WireKeeperKey.self) { self.keepers.append(value) }
    while let value = reader.data(3, evenEmpty: true) { self.former.append(value) }
  }

  public func write(to writer: inout WireWriter) {
    writer.uint32(1, self.generation)
    for value in self.keepers { writer.message(2, value) }
    for value in self.former { writer.data(3, value, evenEmpty: true) }
  }
}

extension WireKeeperKey: WireMessage {
  public mutating func read(from reader: inout WireReader) {
    if let value = reader.string(1) { self.member = value }
    if let value = reader.data(2) { self.wrappedIndexKey = value }
  }

  public func write(to writer: inout WireWriter) {
    writer.string(1, self.member)
    writer.data(2, self.wrappedIndexKey)
  }
}

extension WireMemberRoles: WireMessage {
  public mutating func read(from reader: inout WireReader) {
    if let value = reader.string(1) { self.member = value }
    while let value = reader.string(2, evenEmpty: true) { self.roles.append(value) }
  }

  public func write(to writer: inout WireWriter) {
    writer.string(1, self.member)
    for value in self.roles { writer.string(2, value, evenEmpty: true) }
  }
}

extension WirePropose: WireMessage {
  public mutating func read(from reader: inout WireReader) {
    if let value = reader.string(1) { self.proposal = value }
    while let value = reader.message(2, WireChange.self) { self.changes.append(value) }
    if let value = reader.string(3) { self.reason = value }
    if let value = reader.uint64(4) { self.deadlineMs = value }
  }

  public func write(to writer: inout WireWriter) {
    writer.string(1, self.proposal)
    for value in self.changes { writer.message(2, value) }
    writer.string(3, self.reason)
    writer.uint64(4, self.deadlineMs)
  }
}

extension WireCastVote: WireMessage {
  public mutating func read(from reader: inout WireReader) {
    if let value = reader.string(1) { self.proposal = value }
    while let value = reader.message(2, WireChange.self) { self.changes.append(value) }
    if let value = reader.bool(3) { self.approve = value }
    if let value = reader.string(4) { self.opinion = value }
  }

  public func write(to writer: inout WireWriter) {
    writer.string(1, self.proposal)
    for value in self.changes { writer.message(2, value) }
    writer.bool(3, self.approve)
    writer.string(4, self.opinion)
  }
}

extension WireWithdraw: WireMessage {
  public mutating func read(from reader: inout WireReader) {
    if let value = reader.string(1) { self.proposal = value }
    if let value = reader.string(2) { self.reason = value }
  }

  public func write(to writer: inout WireWriter) {
    writer.string(1, self.proposal)
    writer.string(2, self.reason)
  }
}

extension WireReportEquivocation: WireMessage {
  public mutating func read(from reader: inout WireReader) {
    if let value = reader.message(1, WirePeerVote.self) { self.first = value }
    if let value = reader.message(2, WirePeerVote.self) { self.second = value }
  }

  public func write(to writer: inout WireWriter) {
    if self.hasFirst { writer.message(1, self.first) }
    if self.hasSecond { writer.message(2, self.second) }
  }
}

extension WireProposal: WireMessage {
  public mutating func read(from reader: inout WireReader) {
    if let value = reader.string(1) { self.proposer = value }
    if let value = reader.string(2) { self.organisation = value }
    while let value = reader.message(3, WireChange.self) { self.changes.append(value) }
    if let value = reader.string(4) { self.reason = value }
    if let value = reader.uint64(5) { self.deadlineMs = value }
    while let value = reader.message(6, WireBallot.self) { self.ballots.append(value) }
    if let value = reader.enumeration(7, Swift.type(of: self.status)) { self.status = value }
    if let value = reader.uint64(8) { self.decidedHeight = value }
    if let value = reader.message(9, WireObstacle.self) { self.obstacle = value }
  }

  public func write(to writer: inout WireWriter) {
    writer.string(1, self.proposer)
    writer.string(2, self.organisation)
    for value in self.changes { writer.message(3, value) }
    writer.string(4, self.reason)
    writer.uint64(5, self.deadlineMs)
    for value in self.ballots { writer.message(6, value) }
    writer.enumeration(7, self.status)
    writer.uint64(8, self.decidedHeight)
    if self.hasObstacle { writer.message(9, self.obstacle) }
  }
}

extension WireBallot: WireMessage {
  public mutating func read(from reader: inout WireReader) {
    if let value = reader.string(1) { self.organisation = value }
    if let value = reader.string(2) { self.member = value }
    if let value = reader.bool(3) { self.approve = value }
  }

  public func write(to writer: inout WireWriter) {
    writer.string(1, self.organisation)
    writer.string(2, self.member)
    writer.bool(3, self.approve)
  }
}

extension WireObstacle: WireMessage {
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

extension WireOpenProposals: WireMessage {
  public mutating func read(from reader: inout WireReader) {
    while let value = reader.message(1, WireOpenProposal.self) { self.proposals.append(value) }
  }

  public func write(to writer: inout WireWriter) {
    for value in self.proposals { writer.message(1, value) }
  }
}

extension WireOpenProposal: WireMessage {
  public mutating func read(from reader: inout WireReader) {
    if let value = reader.string(1) { self.proposal = value }
    if let value = reader.string(2) { self.organisation = value }
    if let value = reader.uint64(3) { self.deadlineMs = value }
  }

  public func write(to writer: inout WireWriter) {
    writer.string(1, self.proposal)
    writer.string(2, self.organisation)
    writer.uint64(3, self.deadlineMs)
  }
}

extension WirePendingChanges: WireMessage {
  public mutating func read(from reader: inout WireReader) {
    while let value = reader.message(1, WireDecision.self) { self.decisions.append(value) }
  }

  public func write(to writer: inout WireWriter) {
    for value in self.decisions { writer.message(1, value) }
  }
}

extension WireDecision: WireMessage {
  public mutating func read(from reader: inout WireReader) {
    if let value = reader.uint64(1) { self.height = value }
    if let value = reader.string(2) { self.proposal = value }
    while let value = reader.message(3, WireChange.self) { self.changes.append(value) }
  }

  public func write(to writer: inout WireWriter) {
    writer.uint64(1, self.height)
    writer.string(2, self.proposal)
    for value in self.changes { writer.message(3, value) }
  }
}

extension WireEvidence: WireMessage {
  public mutating func read(from reader: inout WireReader) {
    while let value = reader.message(1, WireEquivocation.self) { self.equivocations.append(value) }
  }

  public func write(to writer: inout WireWriter) {
    for value in self.equivocations { writer.message(1, value) }
  }
}

extension WireEquivocation: WireMessage {
  public mutating func read(from reader: inout WireReader) {
    if let value = reader.string(1) { self.validator = value }
    if let value = reader.data(2) { self.signingKey = value }
    if let value = reader.message(3, WirePeerVote.self) { self.first = value }
    if let value = reader.message(4, WirePeerVote.self) { self.second = value }
  }

  public func write(to writer: inout WireWriter) {
    writer.string(1, self.validator)
    writer.data(2, self.signingKey)
    if self.hasFirst { writer.message(3, self.first) }
    if self.hasSecond { writer.message(4, self.second) }
  }
}

extension WireAppliedChange: WireMessage {
  public mutating func read(from reader: inout WireReader) {
    if let value = reader.string(1) { self.proposal = value }
    if let value = reader.uint32(2) { self.index = value }
    if let value = reader.message(3, WireChange.self) { self.change = value }
  }

  public func write(to writer: inout WireWriter) {
    writer.string(1, self.proposal)
    writer.uint32(2, self.index)
    if self.hasChange { writer.message(3, self.change) }
  }
}

extension WireEpochStart: WireMessage {
  public mutating func read(from reader: inout WireReader) {
    if let value = reader.uint64(1) { self.epoch = value }
    while let value = reader.string(2, evenEmpty: true) { self.proposals.append(value) }
  }

  public func write(to writer: inout WireWriter) {
    writer.uint64(1, self.epoch)
    for value in self.proposals { writer.string(2, value, evenEmpty: true) }
  }
}
