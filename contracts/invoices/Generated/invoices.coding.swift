// DO NOT EDIT. Written by scripts/generate from invoices.proto.
// swift-format-ignore-file

internal import SwiftProtobuf
public import Wire

extension InvoiceFacts: WireMessage {
  public mutating func read(from reader: inout WireReader) {
    if let value = reader.string(1) { self.code = value }
    if let value = reader.string(2) { self.number = value }
    if let value = reader.sint64(3) { self.amountFen = value }
    if let value = reader.uint32(4) { self.issueDate = value }
    if let value = reader.string(5) { self.institution = value }
    if let value = reader.string(6) { self.region = value }
    if let value = reader.enumeration(7, Swift.type(of: self.signed)) { self.signed = value }
    if let value = reader.string(8) { self.institutionName = value }
    if let value = reader.message(9, InvoiceSettled.self) { self.settled = value }
  }

  public func write(to writer: inout WireWriter) {
    writer.string(1, self.code)
    writer.string(2, self.number)
    writer.sint64(3, self.amountFen)
    writer.uint32(4, self.issueDate)
    writer.string(5, self.institution)
    writer.string(6, self.region)
    writer.enumeration(7, self.signed)
    writer.string(8, self.institutionName)
    if self.hasSettled { writer.message(9, self.settled) }
  }
}

extension InvoiceSettled: WireMessage {
  public mutating func read(from reader: inout WireReader) {
    if let value = reader.string(1) { self.id = value }
    if let value = reader.uint32(2) { self.date = value }
    if let value = reader.sint64(3) { self.pooledFen = value }
    if let value = reader.sint64(4) { self.selfPaidFen = value }
  }

  public func write(to writer: inout WireWriter) {
    writer.string(1, self.id)
    writer.uint32(2, self.date)
    writer.sint64(3, self.pooledFen)
    writer.sint64(4, self.selfPaidFen)
  }
}

extension InvoicePutBlue: WireMessage {
  public mutating func read(from reader: inout WireReader) {
    if let value = reader.message(1, InvoiceFacts.self) { self.facts = value }
    if let value = reader.string(2) { self.owner = value }
    if let value = reader.message(3, RecordContent.self) { self.content = value }
    if let value = reader.message(4, RecordSubjects.self) { self.subjects = value }
  }

  public func write(to writer: inout WireWriter) {
    if self.hasFacts { writer.message(1, self.facts) }
    writer.string(2, self.owner)
    if self.hasContent { writer.message(3, self.content) }
    if self.hasSubjects { writer.message(4, self.subjects) }
  }
}

extension InvoicePutRed: WireMessage {
  public mutating func read(from reader: inout WireReader) {
    if let value = reader.message(1, InvoiceFacts.self) { self.facts = value }
    if let value = reader.string(2) { self.owner = value }
    if let value = reader.message(3, RecordContent.self) { self.content = value }
    if let value = reader.message(4, RecordSubjects.self) { self.subjects = value }
    if let value = reader.string(5) { self.blueCode = value }
    if let value = reader.string(6) { self.blueNumber = value }
  }

  public func write(to writer: inout WireWriter) {
    if self.hasFacts { writer.message(1, self.facts) }
    writer.string(2, self.owner)
    if self.hasContent { writer.message(3, self.content) }
    if self.hasSubjects { writer.message(4, self.subjects) }
    writer.string(5, self.blueCode)
    writer.string(6, self.blueNumber)
  }
}

extension InvoicePutDetail: WireMessage {
  public mutating func read(from reader: inout WireReader) {
    if let value = reader.string(1) { self.code = value }
    if let value = reader.string(2) { self.number = value }
    if let value = reader.message(3, RecordContent.self) { self.content = value }
  }

  public func write(to writer: inout WireWriter) {
    writer.string(1, self.code)
    writer.string(2, self.number)
    if self.hasContent { writer.message(3, self.content) }
  }
}

extension InvoicePrint: WireMessage {
  public mutating func read(from reader: inout WireReader) {
    if let value = reader.string(1) { self.code = value }
    if let value = reader.string(2) { self.number = value }
  }

  public func write(to writer: inout WireWriter) {
    writer.string(1, self.code)
    writer.string(2, self.number)
  }
}

extension InvoiceExchangePaper: WireMessage {
  public mutating func read(from reader: inout WireReader) {
    if let value = reader.string(1) { self.code = value }
    if let value = reader.string(2) { self.number = value }
    if let value = reader.string(3) { self.paperCode = value }
    if let value = reader.string(4) { self.paperNumber = value }
  }

  public func write(to writer: inout WireWriter) {
    writer.string(1, self.code)
    writer.string(2, self.number)
    writer.string(3, self.paperCode)
    writer.string(4, self.paperNumber)
  }
}

extension InvoiceLock: WireMessage {
  public mutating func read(from reader: inout WireReader) {
    if let value = reader.string(1) { self.code = value }
    if let value = reader.string(2) { self.number = value }
    if let value = reader.string(3) { self.purpose = value }
    if let value = reader.uint64(4) { self.expiresMs = value }
  }

  public func write(to writer: inout WireWriter) {
    writer.string(1, self.code)
    writer.string(2, self.number)
    writer.string(3, self.purpose)
    writer.uint64(4, self.expiresMs)
  }
}

extension InvoiceUnlock: WireMessage {
  public mutating func read(from reader: inout WireReader) {
    if let value = reader.string(1) { self.code = value }
    if let value = reader.string(2) { self.number = value }
  }

  public func write(to writer: inout WireWriter) {
    writer.string(1, self.code)
    writer.string(2, self.number)
  }
}

extension InvoicePost: WireMessage {
  public mutating func read(from reader: inout WireReader) {
    if let value = reader.string(1) { self.code = value }
    if let value = reader.string(2) { self.number = value }
    if let value = reader.sint64(3) { self.amountFen = value }
    if let value = reader.string(4) { self.postingID = value }
  }

  public func write(to writer: inout WireWriter) {
    writer.string(1, self.code)
    writer.string(2, self.number)
    writer.sint64(3, self.amountFen)
    writer.string(4, self.postingID)
  }
}

extension InvoiceUnpost: WireMessage {
  public mutating func read(from reader: inout WireReader) {
    if let value = reader.string(1) { self.code = value }
    if let value = reader.string(2) { self.number = value }
    if let value = reader.string(3) { self.postingID = value }
  }

  public func write(to writer: inout WireWriter) {
    writer.string(1, self.code)
    writer.string(2, self.number)
    writer.string(3, self.postingID)
  }
}

extension InvoiceReportPayment: WireMessage {
  public mutating func read(from reader: inout WireReader) {
    if let value = reader.string(1) { self.code = value }
    if let value = reader.string(2) { self.number = value }
    if let value = reader.string(3) { self.postingID = value }
    if let value = reader.message(4, InvoicePayment.self) { self.payment = value }
  }

  public func write(to writer: inout WireWriter) {
    writer.string(1, self.code)
    writer.string(2, self.number)
    writer.string(3, self.postingID)
    if self.hasPayment { writer.message(4, self.payment) }
  }
}

extension InvoicePayment: WireMessage {
  public mutating func read(from reader: inout WireReader) {
    if let value = reader.uint64(1) { self.timeMs = value }
    if let value = reader.sint64(2) { self.amountFen = value }
    if let value = reader.string(3) { self.transaction = value }
  }

  public func write(to writer: inout WireWriter) {
    writer.uint64(1, self.timeMs)
    writer.sint64(2, self.amountFen)
    writer.string(3, self.transaction)
  }
}

extension InvoiceState: WireMessage {
  public mutating func read(from reader: inout WireReader) {
    if let value = reader.message(1, RecordHead.self) { self.head = value }
    if let value = reader.message(2, InvoiceFacts.self) { self.facts = value }
    if let value = reader.enumeration(3, Swift.type(of: self.status)) { self.status = value }
    if let value = reader.string(4) { self.relatedCode = value }
    if let value = reader.string(5) { self.relatedNumber = value }
    if let value = reader.uint32(6) { self.prints = value }
    if let value = reader.message(7, InvoicePaper.self) { self.paper = value }
    if let value = reader.message(8, InvoiceHold.self) { self.hold = value }
    while let value = reader.message(9, InvoicePosting.self) { self.postings.append(value) }
    while let value = reader.message(10, InvoiceTurn.self) { self.turns.append(value) }
    if let value = reader.message(11, InvoiceUse.self) { self.use = value }
    if let value = reader.message(12, InvoiceLink.self) { self.link = value }
    while let value = reader.message(13, InvoicePosting.self) { self.revoked.append(value) }
    if let value = reader.message(14, InvoiceUpload.self) { self.upload = value }
    if let value = reader.bool(15) { self.revokedByUnit = value }
    if let value = reader.message(20, InvoiceLink.self) { self.copyLink = value }
    if let value = reader.message(21, InvoiceEvidence.self) { self.evidence = value }
    if let value = reader.bool(22) { self.lacksShare = value }
    if let value = reader.sint64(40) { self.otherFundsFen = value }
    if let value = reader.bool(41) { self.originReserves = value }
    if let value = reader.message(42, InvoicePostedShare.self) { self.postedShare = value }
    while let value = reader.string(43, evenEmpty: true) { self.releasedOver.append(value) }
    if let value = reader.message(44, InvoiceTyped.self) { self.typed = value }
    if let value = reader.message(45, InvoiceBillStatus.self) { self.bill = value }
    if let value = reader.bool(46) { self.awaitsReport = value }
  }

  public func write(to writer: inout WireWriter) {
    if self.hasHead { writer.message(1, self.head) }
    if self.hasFacts { writer.message(2, self.facts) }
    writer.enumeration(3, self.status)
    writer.string(4, self.relatedCode)
    writer.string(5, self.relatedNumber)
    writer.uint32(6, self.prints)
    if self.hasPaper { writer.message(7, self.paper) }
    if self.hasHold { writer.message(8, self.hold) }
    for value in self.postings { writer.message(9, value) }
    for value in self.turns { writer.message(10, value) }
    if self.hasUse { writer.message(11, self.use) }
    if self.hasLink { writer.message(12, self.link) }
    for value in self.revoked { writer.message(13, value) }
    if self.hasUpload { writer.message(14, self.upload) }
    writer.bool(15, self.revokedByUnit)
    if self.hasCopyLink { writer.message(20, self.copyLink) }
    if self.hasEvidence { writer.message(21, self.evidence) }
    writer.bool(22, self.lacksShare)
    writer.sint64(40, self.otherFundsFen)
    writer.bool(41, self.originReserves)
    if self.hasPostedShare { writer.message(42, self.postedShare) }
    for value in self.releasedOver { writer.string(43, value, evenEmpty: true) }
    if self.hasTyped { writer.message(44, self.typed) }
    if self.hasBill { writer.message(45, self.bill) }
    writer.bool(46, self.awaitsReport)
  }
}

extension InvoiceTyped: WireMessage {
  public mutating func read(from reader: inout WireReader) {
    if let value = reader.bool(1) { self.reserved = value }
    if let value = reader.bool(2) { self.reports = value }
    if let value = reader.sint64(3) { self.copyFundsFen = value }
  }

  public func write(to writer: inout WireWriter) {
    writer.bool(1, self.reserved)
    writer.bool(2, self.reports)
    writer.sint64(3, self.copyFundsFen)
  }
}

extension InvoiceEnterPaper: WireMessage {
  public mutating func read(from reader: inout WireReader) {
    if let value = reader.string(1) { self.name = value }
    if let value = reader.data(2) { self.digest = value }
    if let value = reader.string(3) { self.operator = value }
  }

  public func write(to writer: inout WireWriter) {
    writer.string(1, self.name)
    writer.data(2, self.digest)
    writer.string(3, self.operator)
  }
}

extension InvoicePutPaper: WireMessage {
  public mutating func read(from reader: inout WireReader) {
    if let value = reader.message(1, InvoiceFacts.self) { self.facts = value }
    while let value = reader.message(2, RecordContent.self) { self.contents.append(value) }
    if let value = reader.message(3, RecordSubjects.self) { self.subjects = value }
    if let value = reader.string(4) { self.operator = value }
  }

  public func write(to writer: inout WireWriter) {
    if self.hasFacts { writer.message(1, self.facts) }
    for value in self.contents { writer.message(2, value) }
    if self.hasSubjects { writer.message(3, self.subjects) }
    writer.string(4, self.operator)
  }
}

extension InvoicePaperReservation: WireMessage {
  public mutating func read(from reader: inout WireReader) {
    if let value = reader.string(1) { self.name = value }
    if let value = reader.data(2) { self.origin = value }
    if let value = reader.uint64(3) { self.round = value }
  }

  public func write(to writer: inout WireWriter) {
    writer.string(1, self.name)
    writer.data(2, self.origin)
    writer.uint64(3, self.round)
  }
}

extension InvoicePaperState: WireMessage {
  public mutating func read(from reader: inout WireReader) {
    if let value = reader.data(1) { self.digest = value }
    if let value = reader.string(2) { self.member = value }
    if let value = reader.message(3, RecordPerson.self) { self.person = value }
    if let value = reader.string(4) { self.givenFor = value }
    if let value = reader.data(5) { self.chain = value }
    if let value = reader.uint64(6) { self.round = value }
    if let value = reader.message(7, InvoicePassage.self) { self.passage = value }
    if let value = reader.string(8) { self.refusal = value }
    while let value = reader.message(9, InvoiceBillOrigin.self) { self.origins.append(value) }
    if let value = reader.message(10, InvoiceFacts.self) { self.facts = value }
    while let value = reader.message(11, InvoicePosting.self) { self.postings.append(value) }
    while let value = reader.message(12, InvoiceBillListener.self) { self.listeners.append(value) }
    while let value = reader.data(13, evenEmpty: true) { self.askers.append(value) }
    if let value = reader.string(14) { self.alikeShare = value }
  }

  public func write(to writer: inout WireWriter) {
    writer.data(1, self.digest)
    writer.string(2, self.member)
    if self.hasPerson { writer.message(3, self.person) }
    writer.string(4, self.givenFor)
    writer.data(5, self.chain)
    writer.uint64(6, self.round)
    if self.hasPassage { writer.message(7, self.passage) }
    writer.string(8, self.refusal)
    for value in self.origins { writer.message(9, value) }
    if self.hasFacts { writer.message(10, self.facts) }
    for value in self.postings { writer.message(11, value) }
    for value in self.listeners { writer.message(12, value) }
    for value in self.askers { writer.data(13, value, evenEmpty: true) }
    writer.string(14, self.alikeShare)
  }
}

extension InvoiceBillOrigin: WireMessage {
  public mutating func read(from reader: inout WireReader) {
    if let value = reader.data(1) { self.chain = value }
    if let value = reader.message(2, InvoiceBillReport.self) { self.reported = value }
    if let value = reader.message(3, InvoiceBillStatus.self) { self.status = value }
    if let value = reader.bool(4) { self.isOlder = value }
  }

  public func write(to writer: inout WireWriter) {
    writer.data(1, self.chain)
    if self.hasReported { writer.message(2, self.reported) }
    if self.hasStatus { writer.message(3, self.status) }
    writer.bool(4, self.isOlder)
  }
}

extension InvoiceBillStatus: WireMessage {
  public mutating func read(from reader: inout WireReader) {
    if let value = reader.uint64(1) { self.version = value }
    if let value = reader.sint64(2) { self.fundFen = value }
    if let value = reader.sint64(3) { self.limitFen = value }
    if let value = reader.string(4) { self.redCode = value }
    if let value = reader.string(5) { self.redNumber = value }
    if let value = reader.bool(6) { self.paidElsewhere = value }
    while let value = reader.data(7, evenEmpty: true) { self.askers.append(value) }
  }

  public func write(to writer: inout WireWriter) {
    writer.uint64(1, self.version)
    writer.sint64(2, self.fundFen)
    writer.sint64(3, self.limitFen)
    writer.string(4, self.redCode)
    writer.string(5, self.redNumber)
    writer.bool(6, self.paidElsewhere)
    for value in self.askers { writer.data(7, value, evenEmpty: true) }
  }
}

extension InvoiceBillListener: WireMessage {
  public mutating func read(from reader: inout WireReader) {
    if let value = reader.data(1) { self.chain = value }
    if let value = reader.message(2, InvoiceBillStatus.self) { self.status = value }
    if let value = reader.uint64(3) { self.toldVersion = value }
    if let value = reader.bool(4) { self.isOlder = value }
    if let value = reader.uint64(5) { self.round = value }
    if let value = reader.string(6) { self.recipient = value }
  }

  public func write(to writer: inout WireWriter) {
    writer.data(1, self.chain)
    if self.hasStatus { writer.message(2, self.status) }
    writer.uint64(3, self.toldVersion)
    writer.bool(4, self.isOlder)
    writer.uint64(5, self.round)
    writer.string(6, self.recipient)
  }
}

extension InvoiceBillReport: WireMessage {
  public mutating func read(from reader: inout WireReader) {
    if let value = reader.message(1, InvoiceFacts.self) { self.facts = value }
    if let value = reader.data(2) { self.origin = value }
    if let value = reader.uint64(3) { self.round = value }
    if let value = reader.uint64(4) { self.after = value }
    while let value = reader.message(5, InvoicePosting.self) { self.postings.append(value) }
    while let value = reader.message(6, InvoicePosting.self) { self.asked.append(value) }
    if let value = reader.string(7) { self.recipient = value }
  }

  public func write(to writer: inout WireWriter) {
    if self.hasFacts { writer.message(1, self.facts) }
    writer.data(2, self.origin)
    writer.uint64(3, self.round)
    writer.uint64(4, self.after)
    for value in self.postings { writer.message(5, value) }
    for value in self.asked { writer.message(6, value) }
    writer.string(7, self.recipient)
  }
}

extension InvoiceBillNews: WireMessage {
  public mutating func read(from reader: inout WireReader) {
    if let value = reader.string(1) { self.name = value }
    if let value = reader.data(2) { self.chain = value }
    if let value = reader.message(3, InvoiceBillStatus.self) { self.status = value }
  }

  public func write(to writer: inout WireWriter) {
    writer.string(1, self.name)
    writer.data(2, self.chain)
    if self.hasStatus { writer.message(3, self.status) }
  }
}

extension InvoiceSupply: WireMessage {
  public mutating func read(from reader: inout WireReader) {
    if let value = reader.message(1, InvoiceFacts.self) { self.facts = value }
    if let value = reader.message(2, RecordSubjects.self) { self.subjects = value }
  }

  public func write(to writer: inout WireWriter) {
    if self.hasFacts { writer.message(1, self.facts) }
    if self.hasSubjects { writer.message(2, self.subjects) }
  }
}

extension InvoiceEvidence: WireMessage {
  public mutating func read(from reader: inout WireReader) {
    if let value = reader.uint64(1) { self.sequence = value }
    while let value = reader.string(2, evenEmpty: true) { self.verifiedBy.append(value) }
  }

  public func write(to writer: inout WireWriter) {
    writer.uint64(1, self.sequence)
    for value in self.verifiedBy { writer.string(2, value, evenEmpty: true) }
  }
}

extension InvoiceConfirmEvidence: WireMessage {
  public mutating func read(from reader: inout WireReader) {
    if let value = reader.string(1) { self.code = value }
    if let value = reader.string(2) { self.number = value }
    if let value = reader.uint64(3) { self.sequence = value }
  }

  public func write(to writer: inout WireWriter) {
    writer.string(1, self.code)
    writer.string(2, self.number)
    writer.uint64(3, self.sequence)
  }
}

extension InvoiceLink: WireMessage {
  public mutating func read(from reader: inout WireReader) {
    if let value = reader.string(1) { self.settlement = value }
    while let value = reader.string(2, evenEmpty: true) { self.differing.append(value) }
    if let value = reader.sint64(3) { self.pooledFen = value }
    if let value = reader.bool(4) { self.ended = value }
    if let value = reader.bool(5) { self.reserved = value }
    while let value = reader.string(6, evenEmpty: true) { self.accepted.append(value) }
    if let value = reader.sint64(10) { self.otherFundsFen = value }
  }

  public func write(to writer: inout WireWriter) {
    writer.string(1, self.settlement)
    for value in self.differing { writer.string(2, value, evenEmpty: true) }
    writer.sint64(3, self.pooledFen)
    writer.bool(4, self.ended)
    writer.bool(5, self.reserved)
    for value in self.accepted { writer.string(6, value, evenEmpty: true) }
    writer.sint64(10, self.otherFundsFen)
  }
}

extension InvoiceUpload: WireMessage {
  public mutating func read(from reader: inout WireReader) {
    if let value = reader.string(1) { self.id = value }
    if let value = reader.data(2) { self.chain = value }
    if let value = reader.sint64(3) { self.pooledFen = value }
    if let value = reader.sint64(4) { self.otherFundsFen = value }
  }

  public func write(to writer: inout WireWriter) {
    writer.string(1, self.id)
    writer.data(2, self.chain)
    writer.sint64(3, self.pooledFen)
    writer.sint64(4, self.otherFundsFen)
  }
}

extension InvoiceStateFunds: WireMessage {
  public mutating func read(from reader: inout WireReader) {
    if let value = reader.message(1, InvoiceFacts.self) { self.facts = value }
    if let value = reader.sint64(2) { self.otherFundsFen = value }
  }

  public func write(to writer: inout WireWriter) {
    if self.hasFacts { writer.message(1, self.facts) }
    writer.sint64(2, self.otherFundsFen)
  }
}

extension InvoiceSharedName: WireMessage {
  public mutating func read(from reader: inout WireReader) {
    if let value = reader.string(1) { self.spelling = value }
    while let value = reader.string(2, evenEmpty: true) { self.settlements.append(value) }
    if let value = reader.message(3, InvoiceUpload.self) { self.upload = value }
    if let value = reader.bool(4) { self.joined = value }
    if let value = reader.bool(5) { self.reversed = value }
  }

  public func write(to writer: inout WireWriter) {
    writer.string(1, self.spelling)
    for value in self.settlements { writer.string(2, value, evenEmpty: true) }
    if self.hasUpload { writer.message(3, self.upload) }
    writer.bool(4, self.joined)
    writer.bool(5, self.reversed)
  }
}

extension InvoiceTurn: WireMessage {
  public mutating func read(from reader: inout WireReader) {
    if let value = reader.string(1) { self.unit = value }
    if let value = reader.uint32(2) { self.count = value }
    if let value = reader.data(3) { self.chain = value }
    if let value = reader.uint64(4) { self.lockedMs = value }
  }

  public func write(to writer: inout WireWriter) {
    writer.string(1, self.unit)
    writer.uint32(2, self.count)
    writer.data(3, self.chain)
    writer.uint64(4, self.lockedMs)
  }
}

extension InvoiceUse: WireMessage {
  public mutating func read(from reader: inout WireReader) {
    if let value = reader.sint64(1) { self.postedFen = value }
    if let value = reader.uint64(2) { self.lockedUntilMs = value }
    if let value = reader.string(3) { self.redCode = value }
    if let value = reader.string(4) { self.redNumber = value }
    if let value = reader.bool(5) { self.annulled = value }
    if let value = reader.uint32(6) { self.after = value }
    if let value = reader.uint64(7) { self.events = value }
  }

  public func write(to writer: inout WireWriter) {
    writer.sint64(1, self.postedFen)
    writer.uint64(2, self.lockedUntilMs)
    writer.string(3, self.redCode)
    writer.string(4, self.redNumber)
    writer.bool(5, self.annulled)
    writer.uint32(6, self.after)
    writer.uint64(7, self.events)
  }
}

extension InvoicePassage: WireMessage {
  public mutating func read(from reader: inout WireReader) {
    if let value = reader.string(1) { self.channel = value }
    if let value = reader.uint64(2) { self.sequence = value }
    if let value = reader.bool(3) { self.ending = value }
  }

  public func write(to writer: inout WireWriter) {
    writer.string(1, self.channel)
    writer.uint64(2, self.sequence)
    writer.bool(3, self.ending)
  }
}

extension InvoicePaper: WireMessage {
  public mutating func read(from reader: inout WireReader) {
    if let value = reader.string(1) { self.code = value }
    if let value = reader.string(2) { self.number = value }
    if let value = reader.uint64(3) { self.timeMs = value }
  }

  public func write(to writer: inout WireWriter) {
    writer.string(1, self.code)
    writer.string(2, self.number)
    writer.uint64(3, self.timeMs)
  }
}

extension InvoiceHold: WireMessage {
  public mutating func read(from reader: inout WireReader) {
    if let value = reader.string(1) { self.holder = value }
    if let value = reader.string(2) { self.purpose = value }
    if let value = reader.uint64(3) { self.expiresMs = value }
    if let value = reader.uint64(4) { self.sinceMs = value }
    if let value = reader.data(5) { self.chain = value }
    if let value = reader.message(6, InvoicePassage.self) { self.passage = value }
    if let value = reader.string(7) { self.unit = value }
  }

  public func write(to writer: inout WireWriter) {
    writer.string(1, self.holder)
    writer.string(2, self.purpose)
    writer.uint64(3, self.expiresMs)
    writer.uint64(4, self.sinceMs)
    writer.data(5, self.chain)
    if self.hasPassage { writer.message(6, self.passage) }
    writer.string(7, self.unit)
  }
}

extension InvoicePosting: WireMessage {
  public mutating func read(from reader: inout WireReader) {
    if let value = reader.string(1) { self.postingID = value }
    if let value = reader.string(2) { self.unit = value }
    if let value = reader.string(3) { self.member = value }
    if let value = reader.sint64(4) { self.amountFen = value }
    if let value = reader.uint64(5) { self.timeMs = value }
    if let value = reader.data(6) { self.chain = value }
    if let value = reader.message(7, InvoicePassage.self) { self.passage = value }
    if let value = reader.message(8, InvoicePlace.self) { self.place = value }
    if let value = reader.message(9, InvoicePayment.self) { self.payment = value }
    if let value = reader.string(10) { self.claim = value }
    if let value = reader.enumeration(11, Swift.type(of: self.transfer)) { self.transfer = value }
    if let value = reader.uint64(20) { self.retriedAt = value }
    if let value = reader.bool(21) { self.ofPaper = value }
    if let value = reader.bool(22) { self.owed = value }
  }

  public func write(to writer: inout WireWriter) {
    writer.string(1, self.postingID)
    writer.string(2, self.unit)
    writer.string(3, self.member)
    writer.sint64(4, self.amountFen)
    writer.uint64(5, self.timeMs)
    writer.data(6, self.chain)
    if self.hasPassage { writer.message(7, self.passage) }
    if self.hasPlace { writer.message(8, self.place) }
    if self.hasPayment { writer.message(9, self.payment) }
    writer.string(10, self.claim)
    writer.enumeration(11, self.transfer)
    writer.uint64(20, self.retriedAt)
    writer.bool(21, self.ofPaper)
    writer.bool(22, self.owed)
  }
}

extension InvoicePlace: WireMessage {
  public mutating func read(from reader: inout WireReader) {
    if let value = reader.string(1) { self.name = value }
    if let value = reader.enumeration(2, Swift.type(of: self.status)) { self.status = value }
    if let value = reader.message(3, InvoicePassage.self) { self.passage = value }
    if let value = reader.bool(4) { self.paymentSent = value }
  }

  public func write(to writer: inout WireWriter) {
    writer.string(1, self.name)
    writer.enumeration(2, self.status)
    if self.hasPassage { writer.message(3, self.passage) }
    writer.bool(4, self.paymentSent)
  }
}

extension InvoiceAsk: WireMessage {
  public mutating func read(from reader: inout WireReader) {
    if let value = reader.string(1) { self.name = value }
    if let value = reader.string(2) { self.record = value }
    if let value = reader.string(3) { self.keeper = value }
    if let value = reader.data(4) { self.checkCode = value }
  }

  public func write(to writer: inout WireWriter) {
    writer.string(1, self.name)
    writer.string(2, self.record)
    writer.string(3, self.keeper)
    writer.data(4, self.checkCode)
  }
}

extension InvoiceReply: WireMessage {
  public mutating func read(from reader: inout WireReader) {
    if let value = reader.string(1) { self.name = value }
    if let value = reader.enumeration(2, Swift.type(of: self.verdict)) { self.verdict = value }
  }

  public func write(to writer: inout WireWriter) {
    writer.string(1, self.name)
    writer.enumeration(2, self.verdict)
  }
}

extension InvoiceQuestion: WireMessage {
  public mutating func read(from reader: inout WireReader) {
    if let value = reader.message(1, InvoiceAsk.self) { self.ask = value }
    if let value = reader.string(2) { self.member = value }
    if let value = reader.enumeration(3, Swift.type(of: self.verdict)) { self.verdict = value }
  }

  public func write(to writer: inout WireWriter) {
    if self.hasAsk { writer.message(1, self.ask) }
    writer.string(2, self.member)
    writer.enumeration(3, self.verdict)
  }
}

extension InvoicePostedShare: WireMessage {
  public mutating func read(from reader: inout WireReader) {
    if let value = reader.string(1) { self.settlement = value }
    if let value = reader.string(2) { self.unit = value }
    if let value = reader.sint64(3) { self.fen = value }
    if let value = reader.message(4, InvoicePassage.self) { self.passage = value }
  }

  public func write(to writer: inout WireWriter) {
    writer.string(1, self.settlement)
    writer.string(2, self.unit)
    writer.sint64(3, self.fen)
    if self.hasPassage { writer.message(4, self.passage) }
  }
}

extension InvoiceKin: WireMessage {
  public mutating func read(from reader: inout WireReader) {
    while let value = reader.string(1, evenEmpty: true) { self.settlements.append(value) }
    while let value = reader.message(2, InvoiceKin.Entry.self) { self.invoices.append(value) }
    while let value = reader.message(3, InvoiceKin.Entry.self) { self.shares.append(value) }
  }

  public func write(to writer: inout WireWriter) {
    for value in self.settlements { writer.string(1, value, evenEmpty: true) }
    for value in self.invoices { writer.message(2, value) }
    for value in self.shares { writer.message(3, value) }
  }
}

extension InvoiceKin.Entry: WireMessage {
  public mutating func read(from reader: inout WireReader) {
    if let value = reader.string(1) { self.record = value }
    if let value = reader.uint32(2) { self.date = value }
    if let value = reader.uint32(3) { self.count = value }
    if let value = reader.sint64(4) { self.fen = value }
    while let value = reader.string(5, evenEmpty: true) { self.released.append(value) }
    if let value = reader.bool(6) { self.claimedAgain = value }
  }

  public func write(to writer: inout WireWriter) {
    writer.string(1, self.record)
    writer.uint32(2, self.date)
    writer.uint32(3, self.count)
    writer.sint64(4, self.fen)
    for value in self.released { writer.string(5, value, evenEmpty: true) }
    writer.bool(6, self.claimedAgain)
  }
}
