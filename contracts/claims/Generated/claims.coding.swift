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
    if let value = reader.enumeration(15, Swift.type(of: self.fund)) { self.fund = value }
    if let value = reader.string(16) { self.careRegion = value }
    if let value = reader.string(17) { self.homeRegion = value }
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
    writer.enumeration(15, self.fund)
    writer.string(16, self.careRegion)
    writer.string(17, self.homeRegion)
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
    if let value = reader.message(7, ClaimCalculation.self) { self.calculation = value }
    if let value = reader.packed(8, WireReader.sint64(of:)) { self.sharesFen = value }
    while let value = reader.message(9, ClaimRegion.self) { self.regions.append(value) }
    if let value = reader.bool(10) { self.yearly = value }
  }

  public func write(to writer: inout WireWriter) {
    writer.string(1, self.record)
    writer.uint32(2, self.version)
    writer.string(3, self.reason)
    writer.string(4, self.operator)
    if self.hasAssessment { writer.message(5, self.assessment) }
    for value in self.setOffs { writer.message(6, value) }
    if self.hasCalculation { writer.message(7, self.calculation) }
    writer.packed(8, self.sharesFen, WireWriter.varint(of:))
    for value in self.regions { writer.message(9, value) }
    writer.bool(10, self.yearly)
  }
}

extension ClaimCalculation: WireMessage {
  public mutating func read(from reader: inout WireReader) {
    while let value = reader.message(1, ClaimBill.self) { self.bills.append(value) }
    while let value = reader.message(2, ClaimCalculation.Policy.self) { self.policies.append(value) }
    while let value = reader.string(3, evenEmpty: true) { self.catalogues.append(value) }
    while let value = reader.string(4, evenEmpty: true) { self.codes.append(value) }
    while let value = reader.data(5, evenEmpty: true) { self.tags.append(value) }
    if let value = reader.string(6) { self.grade = value }
    if let value = reader.enumeration(7, Swift.type(of: self.care)) { self.care = value }
    if let value = reader.bool(8) { self.typed = value }
    if let value = reader.string(9) { self.insurance = value }
    if let value = reader.sint64(10) { self.yearFen = value }
  }

  public func write(to writer: inout WireWriter) {
    for value in self.bills { writer.message(1, value) }
    for value in self.policies { writer.message(2, value) }
    for value in self.catalogues { writer.string(3, value, evenEmpty: true) }
    for value in self.codes { writer.string(4, value, evenEmpty: true) }
    for value in self.tags { writer.data(5, value, evenEmpty: true) }
    writer.string(6, self.grade)
    writer.enumeration(7, self.care)
    writer.bool(8, self.typed)
    writer.string(9, self.insurance)
    writer.sint64(10, self.yearFen)
  }
}

extension ClaimCalculation.Policy: WireMessage {
  public mutating func read(from reader: inout WireReader) {
    if let value = reader.string(1) { self.name = value }
    if let value = reader.uint64(2) { self.version = value }
  }

  public func write(to writer: inout WireWriter) {
    writer.string(1, self.name)
    writer.uint64(2, self.version)
  }
}

extension ClaimBill: WireMessage {
  public mutating func read(from reader: inout WireReader) {
    if let value = reader.string(1) { self.invoice = value }
    if let value = reader.string(2) { self.visit = value }
    if let value = reader.string(3) { self.replaces = value }
    if let value = reader.string(4) { self.settlement = value }
    if let value = reader.uint32(5) { self.careDate = value }
    if let value = reader.enumeration(6, Swift.type(of: self.source)) { self.source = value }
    if let value = reader.enumeration(7, Swift.type(of: self.care)) { self.care = value }
    if let value = reader.sint64(8) { self.eligibleFen = value }
    if let value = reader.message(9, ClaimAmounts.self) { self.granted = value }
    if let value = reader.message(10, ClaimAmounts.self) { self.stated = value }
    if let value = reader.string(11) { self.region = value }
    if let value = reader.uint32(12) { self.policy = value }
    if let value = reader.packed(13, WireReader.uint32(of:)) { self.rows = value }
    if let value = reader.bool(14) { self.limited = value }
    if let value = reader.sint64(15) { self.classBFen = value }
    if let value = reader.sint64(16) { self.otherFundsFen = value }
    if let value = reader.packed(17, WireReader.sint64(of:)) { self.deductedFen = value }
    if let value = reader.packed(18, WireReader.sint64(of:)) { self.dueFen = value }
    if let value = reader.uint32(19) { self.admissionDate = value }
  }

  public func write(to writer: inout WireWriter) {
    writer.string(1, self.invoice)
    writer.string(2, self.visit)
    writer.string(3, self.replaces)
    writer.string(4, self.settlement)
    writer.uint32(5, self.careDate)
    writer.enumeration(6, self.source)
    writer.enumeration(7, self.care)
    writer.sint64(8, self.eligibleFen)
    if self.hasGranted { writer.message(9, self.granted) }
    if self.hasStated { writer.message(10, self.stated) }
    writer.string(11, self.region)
    writer.uint32(12, self.policy)
    writer.packed(13, self.rows, WireWriter.varint(of:))
    writer.bool(14, self.limited)
    writer.sint64(15, self.classBFen)
    writer.sint64(16, self.otherFundsFen)
    writer.packed(17, self.deductedFen, WireWriter.varint(of:))
    writer.packed(18, self.dueFen, WireWriter.varint(of:))
    writer.uint32(19, self.admissionDate)
  }
}

extension ClaimAmounts: WireMessage {
  public mutating func read(from reader: inout WireReader) {
    if let value = reader.sint64(1) { self.pooledFen = value }
    if let value = reader.sint64(2) { self.seriousFen = value }
    if let value = reader.sint64(3) { self.aidFen = value }
  }

  public func write(to writer: inout WireWriter) {
    writer.sint64(1, self.pooledFen)
    writer.sint64(2, self.seriousFen)
    writer.sint64(3, self.aidFen)
  }
}

extension ClaimRegion: WireMessage {
  public mutating func read(from reader: inout WireReader) {
    if let value = reader.string(1) { self.code = value }
    if let value = reader.sint64(2) { self.fen = value }
    if let value = reader.uint32(3) { self.period = value }
  }

  public func write(to writer: inout WireWriter) {
    writer.string(1, self.code)
    writer.sint64(2, self.fen)
    writer.uint32(3, self.period)
  }
}

extension ClaimCheckYear: WireMessage {
  public mutating func read(from reader: inout WireReader) {
    while let value = reader.message(1, ClaimCheckYear.List.self) { self.lists.append(value) }
  }

  public func write(to writer: inout WireWriter) {
    for value in self.lists { writer.message(1, value) }
  }
}

extension ClaimCheckYear.List: WireMessage {
  public mutating func read(from reader: inout WireReader) {
    if let value = reader.string(1) { self.kind = value }
    if let value = reader.data(2) { self.tag = value }
    if let value = reader.uint32(3) { self.year = value }
    if let value = reader.message(4, RecordTotals.self) { self.totals = value }
  }

  public func write(to writer: inout WireWriter) {
    writer.string(1, self.kind)
    writer.data(2, self.tag)
    writer.uint32(3, self.year)
    if self.hasTotals { writer.message(4, self.totals) }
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
    if let value = reader.packed(14, WireReader.sint64(of:)) { self.sharesFen = value }
    while let value = reader.message(15, ClaimRegion.self) { self.regions.append(value) }
    if let value = reader.bool(16) { self.yearly = value }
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
    writer.packed(14, self.sharesFen, WireWriter.varint(of:))
    for value in self.regions { writer.message(15, value) }
    writer.bool(16, self.yearly)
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
    if let value = reader.packed(4, WireReader.sint64(of:)) { self.returned = value }
    if let value = reader.packed(5, WireReader.sint64(of:)) { self.freed = value }
  }

  public func write(to writer: inout WireWriter) {
    writer.sint64(1, self.approvedFen)
    writer.sint64(2, self.orderedFen)
    writer.sint64(3, self.paidFen)
    writer.packed(4, self.returned, WireWriter.varint(of:))
    writer.packed(5, self.freed, WireWriter.varint(of:))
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
    if let value = reader.enumeration(5, Swift.type(of: self.fund)) { self.fund = value }
    if let value = reader.string(6) { self.homeRegion = value }
    while let value = reader.message(7, ClaimLeftOut.self) { self.leftOut.append(value) }
  }

  public func write(to writer: inout WireWriter) {
    writer.string(1, self.record)
    writer.string(2, self.institution)
    writer.string(3, self.insurance)
    writer.uint32(4, self.period)
    writer.enumeration(5, self.fund)
    writer.string(6, self.homeRegion)
    for value in self.leftOut { writer.message(7, value) }
  }
}

extension ClaimLeftOut: WireMessage {
  public mutating func read(from reader: inout WireReader) {
    if let value = reader.string(1) { self.settlement = value }
    if let value = reader.uint32(2) { self.period = value }
    if let value = reader.sint64(3) { self.fen = value }
  }

  public func write(to writer: inout WireWriter) {
    writer.string(1, self.settlement)
    writer.uint32(2, self.period)
    writer.sint64(3, self.fen)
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
    if let value = reader.sint64(6) { self.outsideFen = value }
    if let value = reader.packed(7, WireReader.uint32(of:)) { self.withFunds = value }
    while let value = reader.message(8, ClaimLeftOut.self) { self.leftOut.append(value) }
  }

  public func write(to writer: inout WireWriter) {
    writer.packed(1, self.claimedFen, WireWriter.varint(of:))
    for value in self.clearings { writer.string(2, value, evenEmpty: true) }
    for value in self.cleared { writer.message(3, value) }
    writer.sint64(4, self.setOffFen)
    for value in self.approved { writer.message(5, value) }
    writer.sint64(6, self.outsideFen)
    writer.packed(7, self.withFunds, WireWriter.varint(of:))
    for value in self.leftOut { writer.message(8, value) }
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
    if let value = reader.string(4) { self.bank = value }
    if let value = reader.string(5) { self.city = value }
  }

  public func write(to writer: inout WireWriter) {
    writer.string(1, self.name)
    writer.string(2, self.account)
    writer.data(3, self.blinding)
    writer.string(4, self.bank)
    writer.string(5, self.city)
  }
}
