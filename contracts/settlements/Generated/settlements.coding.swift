// DO NOT EDIT. Written by scripts/generate from settlements.proto.
// swift-format-ignore-file

internal import SwiftProtobuf
public import Wire

extension SettlementFacts: WireMessage {
  public mutating func read(from reader: inout WireReader) {
    if let value = reader.string(1) { self.carePlace = value }
    if let value = reader.string(2) { self.enrolmentPlace = value }
    if let value = reader.uint32(3) { self.date = value }
    if let value = reader.string(4) { self.institution = value }
    if let value = reader.string(5) { self.institutionName = value }
    if let value = reader.string(6) { self.insurance = value }
    if let value = reader.sint64(7) { self.totalFen = value }
    if let value = reader.sint64(8) { self.pooledFen = value }
    if let value = reader.sint64(9) { self.accountFen = value }
    if let value = reader.sint64(10) { self.cashFen = value }
    if let value = reader.sint64(11) { self.otherFen = value }
    if let value = reader.sint64(12) { self.selfPaidFen = value }
    if let value = reader.string(13) { self.voucher = value }
    if let value = reader.string(14) { self.invoice = value }
  }

  public func write(to writer: inout WireWriter) {
    writer.string(1, self.carePlace)
    writer.string(2, self.enrolmentPlace)
    writer.uint32(3, self.date)
    writer.string(4, self.institution)
    writer.string(5, self.institutionName)
    writer.string(6, self.insurance)
    writer.sint64(7, self.totalFen)
    writer.sint64(8, self.pooledFen)
    writer.sint64(9, self.accountFen)
    writer.sint64(10, self.cashFen)
    writer.sint64(11, self.otherFen)
    writer.sint64(12, self.selfPaidFen)
    writer.string(13, self.voucher)
    writer.string(14, self.invoice)
  }
}

extension SettlementPut: WireMessage {
  public mutating func read(from reader: inout WireReader) {
    if let value = reader.message(1, RecordDraft.self) { self.draft = value }
    if let value = reader.message(2, SettlementFacts.self) { self.facts = value }
    if let value = reader.message(3, SettlementParticulars.self) { self.particulars = value }
  }

  public func write(to writer: inout WireWriter) {
    if self.hasDraft { writer.message(1, self.draft) }
    if self.hasFacts { writer.message(2, self.facts) }
    if self.hasParticulars { writer.message(3, self.particulars) }
  }
}

extension SettlementParticulars: WireMessage {
  public mutating func read(from reader: inout WireReader) {
    if let value = reader.message(1, SettlementFunds.self) { self.funds = value }
    if let value = reader.enumeration(2, Swift.type(of: self.care)) { self.care = value }
    if let value = reader.sint64(3) { self.eligibleFen = value }
    if let value = reader.uint32(4) { self.careDate = value }
    if let value = reader.message(5, SettlementDetails.self) { self.details = value }
  }

  public func write(to writer: inout WireWriter) {
    if self.hasFunds { writer.message(1, self.funds) }
    writer.enumeration(2, self.care)
    writer.sint64(3, self.eligibleFen)
    writer.uint32(4, self.careDate)
    if self.hasDetails { writer.message(5, self.details) }
  }
}

extension SettlementDetails: WireMessage {
  public mutating func read(from reader: inout WireReader) {
    if let value = reader.sint64(1) { self.deductedFen = value }
    if let value = reader.bool(2) { self.statesDeducted = value }
    if let value = reader.sint64(3) { self.classBFen = value }
    if let value = reader.bool(4) { self.statesClassB = value }
    if let value = reader.sint64(5) { self.largeFen = value }
    if let value = reader.bool(6) { self.retired = value }
    if let value = reader.bool(7) { self.working = value }
    if let value = reader.bool(8) { self.dayKnown = value }
    if let value = reader.string(9) { self.careCode = value }
    if let value = reader.enumeration(10, Swift.type(of: self.clearedAs)) { self.clearedAs = value }
    while let value = reader.message(11, SettlementFundLine.self) { self.lines.append(value) }
  }

  public func write(to writer: inout WireWriter) {
    writer.sint64(1, self.deductedFen)
    writer.bool(2, self.statesDeducted)
    writer.sint64(3, self.classBFen)
    writer.bool(4, self.statesClassB)
    writer.sint64(5, self.largeFen)
    writer.bool(6, self.retired)
    writer.bool(7, self.working)
    writer.bool(8, self.dayKnown)
    writer.string(9, self.careCode)
    writer.enumeration(10, self.clearedAs)
    for value in self.lines { writer.message(11, value) }
  }
}

extension SettlementFundLine: WireMessage {
  public mutating func read(from reader: inout WireReader) {
    if let value = reader.string(1) { self.code = value }
    if let value = reader.sint64(2) { self.fen = value }
    if let value = reader.enumeration(3, Swift.type(of: self.payer)) { self.payer = value }
    if let value = reader.bool(4) { self.inSum = value }
  }

  public func write(to writer: inout WireWriter) {
    writer.string(1, self.code)
    writer.sint64(2, self.fen)
    writer.enumeration(3, self.payer)
    writer.bool(4, self.inSum)
  }
}

extension SettlementFunds: WireMessage {
  public mutating func read(from reader: inout WireReader) {
    if let value = reader.sint64(1) { self.seriousFen = value }
    if let value = reader.sint64(2) { self.civilFen = value }
    if let value = reader.sint64(3) { self.aidFen = value }
    if let value = reader.sint64(4) { self.otherFundsFen = value }
    if let value = reader.sint64(5) { self.familyFen = value }
  }

  public func write(to writer: inout WireWriter) {
    writer.sint64(1, self.seriousFen)
    writer.sint64(2, self.civilFen)
    writer.sint64(3, self.aidFen)
    writer.sint64(4, self.otherFundsFen)
    writer.sint64(5, self.familyFen)
  }
}

extension SettlementLink: WireMessage {
  public mutating func read(from reader: inout WireReader) {
    if let value = reader.string(1) { self.record = value }
    if let value = reader.string(2) { self.invoice = value }
  }

  public func write(to writer: inout WireWriter) {
    writer.string(1, self.record)
    writer.string(2, self.invoice)
  }
}

extension SettlementDecide: WireMessage {
  public mutating func read(from reader: inout WireReader) {
    if let value = reader.string(1) { self.record = value }
    if let value = reader.string(2) { self.invoice = value }
    if let value = reader.enumeration(3, Swift.type(of: self.verdict)) { self.verdict = value }
    if let value = reader.string(4) { self.reason = value }
    if let value = reader.string(5) { self.operator = value }
  }

  public func write(to writer: inout WireWriter) {
    writer.string(1, self.record)
    writer.string(2, self.invoice)
    writer.enumeration(3, self.verdict)
    writer.string(4, self.reason)
    writer.string(5, self.operator)
  }
}

extension SettlementPair: WireMessage {
  public mutating func read(from reader: inout WireReader) {
    if let value = reader.string(1) { self.invoice = value }
    while let value = reader.string(2, evenEmpty: true) { self.differing.append(value) }
    if let value = reader.string(3) { self.named = value }
    while let value = reader.string(4, evenEmpty: true) { self.released.append(value) }
    if let value = reader.bool(5) { self.distinct = value }
    if let value = reader.message(6, SettlementDecide.self) { self.proposal = value }
    if let value = reader.string(7) { self.proposer = value }
    if let value = reader.bool(8) { self.linked = value }
    if let value = reader.bool(9) { self.refusedAtOrigin = value }
    if let value = reader.bool(10) { self.reservedAtOrigin = value }
    if let value = reader.bool(20) { self.needsOrigin = value }
    if let value = reader.bool(21) { self.awaitsOrigin = value }
    if let value = reader.string(22) { self.reservedInvoice = value }
    if let value = reader.sint64(23) { self.reservedFen = value }
    if let value = reader.bool(24) { self.numberReserved = value }
    if let value = reader.bool(25) { self.numberTaken = value }
    if let value = reader.bool(26) { self.olderOrigin = value }
    if let value = reader.bool(27) { self.waived = value }
    if let value = reader.bool(28) { self.otherProvince = value }
  }

  public func write(to writer: inout WireWriter) {
    writer.string(1, self.invoice)
    for value in self.differing { writer.string(2, value, evenEmpty: true) }
    writer.string(3, self.named)
    for value in self.released { writer.string(4, value, evenEmpty: true) }
    writer.bool(5, self.distinct)
    if self.hasProposal { writer.message(6, self.proposal) }
    writer.string(7, self.proposer)
    writer.bool(8, self.linked)
    writer.bool(9, self.refusedAtOrigin)
    writer.bool(10, self.reservedAtOrigin)
    writer.bool(20, self.needsOrigin)
    writer.bool(21, self.awaitsOrigin)
    writer.string(22, self.reservedInvoice)
    writer.sint64(23, self.reservedFen)
    writer.bool(24, self.numberReserved)
    writer.bool(25, self.numberTaken)
    writer.bool(26, self.olderOrigin)
    writer.bool(27, self.waived)
    writer.bool(28, self.otherProvince)
  }
}

extension SettlementNumber: WireMessage {
  public mutating func read(from reader: inout WireReader) {
    if let value = reader.string(1) { self.settlement = value }
    if let value = reader.string(2) { self.invoice = value }
    if let value = reader.string(3) { self.copy = value }
    if let value = reader.data(4) { self.chain = value }
    while let value = reader.message(5, SettlementNumber.Unpaired.self) { self.unpaired.append(value) }
  }

  public func write(to writer: inout WireWriter) {
    writer.string(1, self.settlement)
    writer.string(2, self.invoice)
    writer.string(3, self.copy)
    writer.data(4, self.chain)
    for value in self.unpaired { writer.message(5, value) }
  }
}

extension SettlementNumber.Unpaired: WireMessage {
  public mutating func read(from reader: inout WireReader) {
    if let value = reader.string(1) { self.record = value }
    if let value = reader.uint32(2) { self.date = value }
    if let value = reader.sint64(3) { self.totalFen = value }
    while let value = reader.string(4, evenEmpty: true) { self.released.append(value) }
    if let value = reader.bool(5) { self.rounded = value }
  }

  public func write(to writer: inout WireWriter) {
    writer.string(1, self.record)
    writer.uint32(2, self.date)
    writer.sint64(3, self.totalFen)
    for value in self.released { writer.string(4, value, evenEmpty: true) }
    writer.bool(5, self.rounded)
  }
}

extension SettlementSupply: WireMessage {
  public mutating func read(from reader: inout WireReader) {
    if let value = reader.string(1) { self.record = value }
    if let value = reader.message(2, SettlementParticulars.self) { self.particulars = value }
  }

  public func write(to writer: inout WireWriter) {
    writer.string(1, self.record)
    if self.hasParticulars { writer.message(2, self.particulars) }
  }
}

extension SettlementCompareCopy: WireMessage {
  public mutating func read(from reader: inout WireReader) {
    if let value = reader.string(1) { self.record = value }
  }

  public func write(to writer: inout WireWriter) {
    writer.string(1, self.record)
  }
}

extension SettlementState: WireMessage {
  public mutating func read(from reader: inout WireReader) {
    if let value = reader.message(1, RecordHead.self) { self.head = value }
    if let value = reader.message(2, SettlementFacts.self) { self.facts = value }
    if let value = reader.enumeration(3, Swift.type(of: self.status)) { self.status = value }
    if let value = reader.string(4) { self.invoice = value }
    while let value = reader.string(5, evenEmpty: true) { self.claims.append(value) }
    if let value = reader.message(6, SettlementPair.self) { self.pair = value }
    if let value = reader.sint64(20) { self.unfundedFen = value }
    if let value = reader.bool(21) { self.between = value }
    if let value = reader.bool(22) { self.heldAtOrigin = value }
  }

  public func write(to writer: inout WireWriter) {
    if self.hasHead { writer.message(1, self.head) }
    if self.hasFacts { writer.message(2, self.facts) }
    writer.enumeration(3, self.status)
    writer.string(4, self.invoice)
    for value in self.claims { writer.string(5, value, evenEmpty: true) }
    if self.hasPair { writer.message(6, self.pair) }
    writer.sint64(20, self.unfundedFen)
    writer.bool(21, self.between)
    writer.bool(22, self.heldAtOrigin)
  }
}
