// DO NOT EDIT. Written by scripts/generate from claims.proto.
// swift-format-ignore-file

internal import SwiftProtobuf
public import Wire

extension ClaimFacts: WireMessage {
  public mutating func read(from reader: inout WireReader) {
    if let value = reader.enumeration(1, Swift.type(of: self.business)) { self.business = value }
    if let value = reader.string(2) { self.agency = value }
    if let value = reader.string(3) { self.insurance = value }
    if let value = reader.uint32(4) { self.date = value }
    if let value = reader.uint32(5) { self.period = value }
    if let value = reader.string(6) { self.institution = value }
    if let value = reader.sint64(7) { self.totalFen = value }
    if let value = reader.sint64(8) { self.askedFen = value }
    while let value = reader.string(9, evenEmpty: true) { self.invoices.append(value) }
    while let value = reader.string(10, evenEmpty: true) { self.settlements.append(value) }
    if let value = reader.string(11) { self.basis = value }
    if let value = reader.string(12) { self.corrects = value }
    if let value = reader.string(13) { self.application = value }
    if let value = reader.message(14, ClaimAssessment.self) { self.assessment = value }
  }

  public func write(to writer: inout WireWriter) {
    writer.enumeration(1, self.business)
    writer.string(2, self.agency)
    writer.string(3, self.insurance)
    writer.uint32(4, self.date)
    writer.uint32(5, self.period)
    writer.string(6, self.institution)
    writer.sint64(7, self.totalFen)
    writer.sint64(8, self.askedFen)
    for value in self.invoices { writer.string(9, value, evenEmpty: true) }
    for value in self.settlements { writer.string(10, value, evenEmpty: true) }
    writer.string(11, self.basis)
    writer.string(12, self.corrects)
    writer.string(13, self.application)
    if self.hasAssessment { writer.message(14, self.assessment) }
  }
}

extension ClaimAssessment: WireMessage {
  public mutating func read(from reader: inout WireReader) {
    if let value = reader.string(1) { self.catalogue = value }
    if let value = reader.uint32(2) { self.version = value }
    if let value = reader.sint64(3) { self.overLimitFen = value }
    if let value = reader.sint64(4) { self.classBFen = value }
    if let value = reader.sint64(5) { self.uncoveredFen = value }
    if let value = reader.sint64(6) { self.eligibleFen = value }
    if let value = reader.sint64(7) { self.grantedFen = value }
    while let value = reader.message(8, StatementLine.self) { self.items.append(value) }
  }

  public func write(to writer: inout WireWriter) {
    writer.string(1, self.catalogue)
    writer.uint32(2, self.version)
    writer.sint64(3, self.overLimitFen)
    writer.sint64(4, self.classBFen)
    writer.sint64(5, self.uncoveredFen)
    writer.sint64(6, self.eligibleFen)
    writer.sint64(7, self.grantedFen)
    for value in self.items { writer.message(8, value) }
  }
}

extension ClaimSubmit: WireMessage {
  public mutating func read(from reader: inout WireReader) {
    if let value = reader.message(1, RecordDraft.self) { self.draft = value }
    if let value = reader.message(2, ClaimFacts.self) { self.facts = value }
  }

  public func write(to writer: inout WireWriter) {
    if self.hasDraft { writer.message(1, self.draft) }
    if self.hasFacts { writer.message(2, self.facts) }
  }
}

extension ClaimAssess: WireMessage {
  public mutating func read(from reader: inout WireReader) {
    if let value = reader.string(1) { self.record = value }
    if let value = reader.uint32(2) { self.version = value }
    if let value = reader.string(3) { self.reason = value }
    if let value = reader.string(4) { self.operator = value }
    if let value = reader.message(5, ClaimAssessment.self) { self.assessment = value }
    while let value = reader.message(6, ClaimSetOff.self) { self.setOffs.append(value) }
  }

  public func write(to writer: inout WireWriter) {
    writer.string(1, self.record)
    writer.uint32(2, self.version)
    writer.string(3, self.reason)
    writer.string(4, self.operator)
    if self.hasAssessment { writer.message(5, self.assessment) }
    for value in self.setOffs { writer.message(6, value) }
  }
}

extension ClaimState: WireMessage {
  public mutating func read(from reader: inout WireReader) {
    if let value = reader.message(1, RecordHead.self) { self.head = value }
    if let value = reader.message(2, ClaimFacts.self) { self.facts = value }
    if let value = reader.enumeration(3, Swift.type(of: self.status)) { self.status = value }
    if let value = reader.string(4) { self.payment = value }
    while let value = reader.string(5, evenEmpty: true) { self.shared.append(value) }
    if let value = reader.message(6, ClaimRecovery.self) { self.recovery = value }
    if let value = reader.message(7, ClaimPayee.self) { self.payee = value }
    if let value = reader.string(8) { self.basisConfirmedBy = value }
    while let value = reader.message(9, ClaimWorker.self) { self.workers.append(value) }
    while let value = reader.string(10, evenEmpty: true) { self.overpaid.append(value) }
    if let value = reader.message(11, ClaimDecision.self) { self.decision = value }
    if let value = reader.message(12, ClaimDebt.self) { self.debt = value }
    while let value = reader.message(13, ClaimSetOff.self) { self.setOffs.append(value) }
  }

  public func write(to writer: inout WireWriter) {
    if self.hasHead { writer.message(1, self.head) }
    if self.hasFacts { writer.message(2, self.facts) }
    writer.enumeration(3, self.status)
    writer.string(4, self.payment)
    for value in self.shared { writer.string(5, value, evenEmpty: true) }
    if self.hasRecovery { writer.message(6, self.recovery) }
    if self.hasPayee { writer.message(7, self.payee) }
    writer.string(8, self.basisConfirmedBy)
    for value in self.workers { writer.message(9, value) }
    for value in self.overpaid { writer.string(10, value, evenEmpty: true) }
    if self.hasDecision { writer.message(11, self.decision) }
    if self.hasDebt { writer.message(12, self.debt) }
    for value in self.setOffs { writer.message(13, value) }
  }
}

extension ClaimDecision: WireMessage {
  public mutating func read(from reader: inout WireReader) {
    if let value = reader.string(1) { self.reviewer = value }
    if let value = reader.string(2) { self.operator = value }
    if let value = reader.uint32(3) { self.version = value }
    if let value = reader.uint64(4) { self.timeMs = value }
    while let value = reader.string(5, evenEmpty: true) { self.invoices.append(value) }
  }

  public func write(to writer: inout WireWriter) {
    writer.string(1, self.reviewer)
    writer.string(2, self.operator)
    writer.uint32(3, self.version)
    writer.uint64(4, self.timeMs)
    for value in self.invoices { writer.string(5, value, evenEmpty: true) }
  }
}

extension ClaimRecovery: WireMessage {
  public mutating func read(from reader: inout WireReader) {
    if let value = reader.sint64(1) { self.approvedFen = value }
    if let value = reader.sint64(2) { self.orderedFen = value }
    if let value = reader.sint64(3) { self.paidFen = value }
  }

  public func write(to writer: inout WireWriter) {
    writer.sint64(1, self.approvedFen)
    writer.sint64(2, self.orderedFen)
    writer.sint64(3, self.paidFen)
  }
}

extension ClaimDebt: WireMessage {
  public mutating func read(from reader: inout WireReader) {
    while let value = reader.string(1, evenEmpty: true) { self.causes.append(value) }
    if let value = reader.sint64(2) { self.lapsedFen = value }
    if let value = reader.sint64(3) { self.repaidFen = value }
    if let value = reader.sint64(4) { self.setOffFen = value }
    if let value = reader.sint64(5) { self.writtenOffFen = value }
    if let value = reader.message(6, ClaimWorker.self) { self.proposer = value }
    if let value = reader.sint64(7) { self.proposedFen = value }
  }

  public func write(to writer: inout WireWriter) {
    for value in self.causes { writer.string(1, value, evenEmpty: true) }
    writer.sint64(2, self.lapsedFen)
    writer.sint64(3, self.repaidFen)
    writer.sint64(4, self.setOffFen)
    writer.sint64(5, self.writtenOffFen)
    if self.hasProposer { writer.message(6, self.proposer) }
    writer.sint64(7, self.proposedFen)
  }
}

extension ClaimSetOff: WireMessage {
  public mutating func read(from reader: inout WireReader) {
    if let value = reader.string(1) { self.claim = value }
    if let value = reader.uint32(2) { self.period = value }
    if let value = reader.sint64(3) { self.fen = value }
  }

  public func write(to writer: inout WireWriter) {
    writer.string(1, self.claim)
    writer.uint32(2, self.period)
    writer.sint64(3, self.fen)
  }
}

extension ClaimDebtor: WireMessage {
  public mutating func read(from reader: inout WireReader) {
    while let value = reader.message(1, ClaimSetOff.self) { self.months.append(value) }
  }

  public func write(to writer: inout WireWriter) {
    for value in self.months { writer.message(1, value) }
  }
}

extension ClaimCheckDebt: WireMessage {
  public mutating func read(from reader: inout WireReader) {
    if let value = reader.string(1) { self.record = value }
    if let value = reader.string(2) { self.institution = value }
    if let value = reader.string(3) { self.insurance = value }
    if let value = reader.uint32(4) { self.period = value }
  }

  public func write(to writer: inout WireWriter) {
    writer.string(1, self.record)
    writer.string(2, self.institution)
    writer.string(3, self.insurance)
    writer.uint32(4, self.period)
  }
}

extension ClaimWriteOff: WireMessage {
  public mutating func read(from reader: inout WireReader) {
    if let value = reader.string(1) { self.record = value }
    if let value = reader.sint64(2) { self.amountFen = value }
    if let value = reader.string(3) { self.reason = value }
    if let value = reader.string(4) { self.operator = value }
  }

  public func write(to writer: inout WireWriter) {
    writer.string(1, self.record)
    writer.sint64(2, self.amountFen)
    writer.string(3, self.reason)
    writer.string(4, self.operator)
  }
}

extension ClaimYear: WireMessage {
  public mutating func read(from reader: inout WireReader) {
    if let value = reader.packed(1, WireReader.sint64(of:)) { self.claimedFen = value }
    while let value = reader.string(2, evenEmpty: true) { self.clearings.append(value) }
    while let value = reader.message(3, ClaimSetOff.self) { self.cleared.append(value) }
    if let value = reader.sint64(4) { self.setOffFen = value }
    while let value = reader.message(5, ClaimSetOff.self) { self.approved.append(value) }
  }

  public func write(to writer: inout WireWriter) {
    writer.packed(1, self.claimedFen, WireWriter.varint(of:))
    for value in self.clearings { writer.string(2, value, evenEmpty: true) }
    for value in self.cleared { writer.message(3, value) }
    writer.sint64(4, self.setOffFen)
    for value in self.approved { writer.message(5, value) }
  }
}

extension ClaimBasis: WireMessage {
  public mutating func read(from reader: inout WireReader) {
    if let value = reader.string(1) { self.claim = value }
  }

  public func write(to writer: inout WireWriter) {
    writer.string(1, self.claim)
  }
}

extension ClaimWorker: WireMessage {
  public mutating func read(from reader: inout WireReader) {
    if let value = reader.string(1) { self.member = value }
    if let value = reader.string(2) { self.staff = value }
    if let value = reader.bool(3) { self.reviews = value }
  }

  public func write(to writer: inout WireWriter) {
    writer.string(1, self.member)
    writer.string(2, self.staff)
    writer.bool(3, self.reviews)
  }
}

extension ClaimPayee: WireMessage {
  public mutating func read(from reader: inout WireReader) {
    if let value = reader.data(1) { self.commitment = value }
    if let value = reader.string(2) { self.enteredBy = value }
    if let value = reader.string(3) { self.confirmedBy = value }
    if let value = reader.bool(4) { self.late = value }
  }

  public func write(to writer: inout WireWriter) {
    writer.data(1, self.commitment)
    writer.string(2, self.enteredBy)
    writer.string(3, self.confirmedBy)
    writer.bool(4, self.late)
  }
}

extension ClaimNamePayee: WireMessage {
  public mutating func read(from reader: inout WireReader) {
    if let value = reader.string(1) { self.record = value }
    if let value = reader.uint32(2) { self.version = value }
    if let value = reader.string(3) { self.reason = value }
    if let value = reader.string(4) { self.operator = value }
    if let value = reader.data(5) { self.commitment = value }
    if let value = reader.message(6, RecordContent.self) { self.sealed = value }
    while let value = reader.message(7, RecordWrappedKey.self) { self.treasurers.append(value) }
  }

  public func write(to writer: inout WireWriter) {
    writer.string(1, self.record)
    writer.uint32(2, self.version)
    writer.string(3, self.reason)
    writer.string(4, self.operator)
    writer.data(5, self.commitment)
    if self.hasSealed { writer.message(6, self.sealed) }
    for value in self.treasurers { writer.message(7, value) }
  }
}

extension ClaimConfirmBasis: WireMessage {
  public mutating func read(from reader: inout WireReader) {
    if let value = reader.string(1) { self.record = value }
    if let value = reader.uint32(2) { self.version = value }
    if let value = reader.string(3) { self.reason = value }
    if let value = reader.string(4) { self.operator = value }
  }

  public func write(to writer: inout WireWriter) {
    writer.string(1, self.record)
    writer.uint32(2, self.version)
    writer.string(3, self.reason)
    writer.string(4, self.operator)
  }
}

extension ClaimPayeeState: WireMessage {
  public mutating func read(from reader: inout WireReader) {
    if let value = reader.message(1, RecordHead.self) { self.head = value }
    if let value = reader.message(2, ClaimPayee.self) { self.facts = value }
    if let value = reader.enumeration(3, Swift.type(of: self.status)) { self.status = value }
  }

  public func write(to writer: inout WireWriter) {
    if self.hasHead { writer.message(1, self.head) }
    if self.hasFacts { writer.message(2, self.facts) }
    writer.enumeration(3, self.status)
  }
}

extension ClaimPayeeDetails: WireMessage {
  public mutating func read(from reader: inout WireReader) {
    if let value = reader.string(1) { self.name = value }
    if let value = reader.string(2) { self.account = value }
    if let value = reader.data(3) { self.blinding = value }
  }

  public func write(to writer: inout WireWriter) {
    writer.string(1, self.name)
    writer.string(2, self.account)
    writer.data(3, self.blinding)
  }
}
