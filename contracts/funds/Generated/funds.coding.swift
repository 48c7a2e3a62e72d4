// DO NOT EDIT. Written by scripts/generate from funds.proto.
// swift-format-ignore-file

internal import SwiftProtobuf
public import Wire

extension FundFacts: WireMessage {
  public mutating func read(from reader: inout WireReader) {
    if let value = reader.string(1) { self.insurance = value }
    if let value = reader.enumeration(2, Swift.type(of: self.business)) { self.business = value }
    if let value = reader.uint32(3) { self.date = value }
    if let value = reader.string(4) { self.bank = value }
    if let value = reader.string(5) { self.summary = value }
    if let value = reader.uint64(6) { self.count = value }
    if let value = reader.sint64(7) { self.totalFen = value }
  }

  public func write(to writer: inout WireWriter) {
    writer.string(1, self.insurance)
    writer.enumeration(2, self.business)
    writer.uint32(3, self.date)
    writer.string(4, self.bank)
    writer.string(5, self.summary)
    writer.uint64(6, self.count)
    writer.sint64(7, self.totalFen)
  }
}

extension FundGenerate: WireMessage {
  public mutating func read(from reader: inout WireReader) {
    if let value = reader.message(1, RecordDraft.self) { self.draft = value }
    if let value = reader.message(2, FundFacts.self) { self.facts = value }
  }

  public func write(to writer: inout WireWriter) {
    if self.hasDraft { writer.message(1, self.draft) }
    if self.hasFacts { writer.message(2, self.facts) }
  }
}

extension FundTally: WireMessage {
  public mutating func read(from reader: inout WireReader) {
    if let value = reader.uint64(1) { self.count = value }
    if let value = reader.sint64(2) { self.fen = value }
  }

  public func write(to writer: inout WireWriter) {
    writer.uint64(1, self.count)
    writer.sint64(2, self.fen)
  }
}

extension FundState: WireMessage {
  public mutating func read(from reader: inout WireReader) {
    if let value = reader.message(1, RecordHead.self) { self.head = value }
    if let value = reader.message(2, FundFacts.self) { self.facts = value }
    if let value = reader.enumeration(3, Swift.type(of: self.status)) { self.status = value }
    if let value = reader.message(4, FundTally.self) { self.waiting = value }
    if let value = reader.message(5, FundTally.self) { self.paid = value }
    if let value = reader.message(6, FundTally.self) { self.failed = value }
    if let value = reader.message(7, FundTally.self) { self.bounced = value }
    if let value = reader.message(8, FundTally.self) { self.stopped = value }
    while let value = reader.message(9, FundItem.self) { self.items.append(value) }
    while let value = reader.string(10, evenEmpty: true) { self.nothing.append(value) }
    if let value = reader.message(11, FundWarnings.self) { self.warnings = value }
    while let value = reader.string(12, evenEmpty: true) { self.makers.append(value) }
    if let value = reader.string(13) { self.account = value }
    if let value = reader.bool(14) { self.accountUnreviewed = value }
    if let value = reader.string(15) { self.receivedBy = value }
    while let value = reader.message(16, ClaimWorker.self) { self.workers.append(value) }
    if let value = reader.message(17, FundCustody.self) { self.custody = value }
    while let value = reader.string(18, evenEmpty: true) { self.businesses.append(value) }
  }

  public func write(to writer: inout WireWriter) {
    if self.hasHead { writer.message(1, self.head) }
    if self.hasFacts { writer.message(2, self.facts) }
    writer.enumeration(3, self.status)
    if self.hasWaiting { writer.message(4, self.waiting) }
    if self.hasPaid { writer.message(5, self.paid) }
    if self.hasFailed { writer.message(6, self.failed) }
    if self.hasBounced { writer.message(7, self.bounced) }
    if self.hasStopped { writer.message(8, self.stopped) }
    for value in self.items { writer.message(9, value) }
    for value in self.nothing { writer.string(10, value, evenEmpty: true) }
    if self.hasWarnings { writer.message(11, self.warnings) }
    for value in self.makers { writer.string(12, value, evenEmpty: true) }
    writer.string(13, self.account)
    writer.bool(14, self.accountUnreviewed)
    writer.string(15, self.receivedBy)
    for value in self.workers { writer.message(16, value) }
    if self.hasCustody { writer.message(17, self.custody) }
    for value in self.businesses { writer.string(18, value, evenEmpty: true) }
  }
}

extension FundItem: WireMessage {
  public mutating func read(from reader: inout WireReader) {
    if let value = reader.string(1) { self.item = value }
    if let value = reader.sint64(2) { self.waitingFen = value }
    if let value = reader.sint64(3) { self.paidFen = value }
  }

  public func write(to writer: inout WireWriter) {
    writer.string(1, self.item)
    writer.sint64(2, self.waitingFen)
    writer.sint64(3, self.paidFen)
  }
}

extension FundWarnings: WireMessage {
  public mutating func read(from reader: inout WireReader) {
    while let value = reader.string(1, evenEmpty: true) { self.overBudget.append(value) }
    if let value = reader.uint64(2) { self.outOfRange = value }
    if let value = reader.uint64(3) { self.suspended = value }
    if let value = reader.uint64(4) { self.overrides = value }
    if let value = reader.uint64(5) { self.corrections = value }
    if let value = reader.uint64(6) { self.recalled = value }
  }

  public func write(to writer: inout WireWriter) {
    for value in self.overBudget { writer.string(1, value, evenEmpty: true) }
    writer.uint64(2, self.outOfRange)
    writer.uint64(3, self.suspended)
    writer.uint64(4, self.overrides)
    writer.uint64(5, self.corrections)
    writer.uint64(6, self.recalled)
  }
}

extension FundPayment: WireMessage {
  public mutating func read(from reader: inout WireReader) {
    if let value = reader.string(1) { self.batch = value }
    if let value = reader.uint64(2) { self.line = value }
    if let value = reader.string(3) { self.bank = value }
    if let value = reader.uint32(4) { self.date = value }
    while let value = reader.string(5, evenEmpty: true) { self.claims.append(value) }
    if let value = reader.string(6) { self.institution = value }
    while let value = reader.message(7, StatementLine.self) { self.items.append(value) }
    if let value = reader.sint64(8) { self.amountFen = value }
    if let value = reader.string(9) { self.replaces = value }
  }

  public func write(to writer: inout WireWriter) {
    writer.string(1, self.batch)
    writer.uint64(2, self.line)
    writer.string(3, self.bank)
    writer.uint32(4, self.date)
    for value in self.claims { writer.string(5, value, evenEmpty: true) }
    writer.string(6, self.institution)
    for value in self.items { writer.message(7, value) }
    writer.sint64(8, self.amountFen)
    writer.string(9, self.replaces)
  }
}

extension FundPaymentState: WireMessage {
  public mutating func read(from reader: inout WireReader) {
    if let value = reader.message(1, RecordHead.self) { self.head = value }
    if let value = reader.message(2, FundPayment.self) { self.facts = value }
    if let value = reader.enumeration(3, Swift.type(of: self.status)) { self.status = value }
    if let value = reader.message(4, FundResult.self) { self.result = value }
    if let value = reader.bool(5) { self.outOfRange = value }
    if let value = reader.bool(6) { self.suspended = value }
    if let value = reader.message(7, FundResult.self) { self.proposed = value }
    if let value = reader.message(8, FundResult.self) { self.unapplied = value }
    if let value = reader.uint64(9) { self.stopNumber = value }
    if let value = reader.string(10) { self.overrideBy = value }
    if let value = reader.string(11) { self.overrideReviewer = value }
    if let value = reader.string(12) { self.recalled = value }
  }

  public func write(to writer: inout WireWriter) {
    if self.hasHead { writer.message(1, self.head) }
    if self.hasFacts { writer.message(2, self.facts) }
    writer.enumeration(3, self.status)
    if self.hasResult { writer.message(4, self.result) }
    writer.bool(5, self.outOfRange)
    writer.bool(6, self.suspended)
    if self.hasProposed { writer.message(7, self.proposed) }
    if self.hasUnapplied { writer.message(8, self.unapplied) }
    writer.uint64(9, self.stopNumber)
    writer.string(10, self.overrideBy)
    writer.string(11, self.overrideReviewer)
    writer.string(12, self.recalled)
  }
}

extension FundAdd: WireMessage {
  public mutating func read(from reader: inout WireReader) {
    if let value = reader.string(1) { self.record = value }
    while let value = reader.message(2, FundAdd.Entry.self) { self.payments.append(value) }
  }

  public func write(to writer: inout WireWriter) {
    writer.string(1, self.record)
    for value in self.payments { writer.message(2, value) }
  }
}

extension FundAdd.Entry: WireMessage {
  public mutating func read(from reader: inout WireReader) {
    if let value = reader.string(1) { self.name = value }
    while let value = reader.string(2, evenEmpty: true) { self.claims.append(value) }
    if let value = reader.sint64(3) { self.amountFen = value }
    if let value = reader.string(4) { self.replaces = value }
  }

  public func write(to writer: inout WireWriter) {
    writer.string(1, self.name)
    for value in self.claims { writer.string(2, value, evenEmpty: true) }
    writer.sint64(3, self.amountFen)
    writer.string(4, self.replaces)
  }
}

extension FundStop: WireMessage {
  public mutating func read(from reader: inout WireReader) {
    if let value = reader.string(1) { self.record = value }
    while let value = reader.string(2, evenEmpty: true) { self.payments.append(value) }
    if let value = reader.string(3) { self.reason = value }
    if let value = reader.string(4) { self.operator = value }
  }

  public func write(to writer: inout WireWriter) {
    writer.string(1, self.record)
    for value in self.payments { writer.string(2, value, evenEmpty: true) }
    writer.string(3, self.reason)
    writer.string(4, self.operator)
  }
}

extension FundResult: WireMessage {
  public mutating func read(from reader: inout WireReader) {
    if let value = reader.string(1) { self.payment = value }
    if let value = reader.enumeration(2, Swift.type(of: self.status)) { self.status = value }
    if let value = reader.sint64(3) { self.amountFen = value }
    if let value = reader.string(4) { self.entry = value }
    if let value = reader.string(5) { self.code = value }
    if let value = reader.uint64(6) { self.timeMs = value }
  }

  public func write(to writer: inout WireWriter) {
    writer.string(1, self.payment)
    writer.enumeration(2, self.status)
    writer.sint64(3, self.amountFen)
    writer.string(4, self.entry)
    writer.string(5, self.code)
    writer.uint64(6, self.timeMs)
  }
}

extension FundReport: WireMessage {
  public mutating func read(from reader: inout WireReader) {
    if let value = reader.string(1) { self.record = value }
    while let value = reader.message(2, FundResult.self) { self.results.append(value) }
  }

  public func write(to writer: inout WireWriter) {
    writer.string(1, self.record)
    for value in self.results { writer.message(2, value) }
  }
}

extension FundCorrect: WireMessage {
  public mutating func read(from reader: inout WireReader) {
    if let value = reader.string(1) { self.record = value }
    if let value = reader.message(2, FundResult.self) { self.result = value }
    if let value = reader.string(3) { self.reason = value }
    if let value = reader.string(4) { self.operator = value }
  }

  public func write(to writer: inout WireWriter) {
    writer.string(1, self.record)
    if self.hasResult { writer.message(2, self.result) }
    writer.string(3, self.reason)
    writer.string(4, self.operator)
  }
}

extension FundReconcile: WireMessage {
  public mutating func read(from reader: inout WireReader) {
    if let value = reader.string(1) { self.record = value }
    if let value = reader.uint32(2) { self.version = value }
    if let value = reader.string(3) { self.reason = value }
    if let value = reader.string(4) { self.operator = value }
    if let value = reader.message(5, FundTally.self) { self.paid = value }
    if let value = reader.message(6, FundTally.self) { self.unpaid = value }
  }

  public func write(to writer: inout WireWriter) {
    writer.string(1, self.record)
    writer.uint32(2, self.version)
    writer.string(3, self.reason)
    writer.string(4, self.operator)
    if self.hasPaid { writer.message(5, self.paid) }
    if self.hasUnpaid { writer.message(6, self.unpaid) }
  }
}

extension FundBudget: WireMessage {
  public mutating func read(from reader: inout WireReader) {
    if let value = reader.sint64(1) { self.totalFen = value }
    if let value = reader.packed(2, WireReader.sint64(of:)) { self.quarterFen = value }
    if let value = reader.sint64(3) { self.leastFen = value }
    if let value = reader.sint64(4) { self.mostFen = value }
  }

  public func write(to writer: inout WireWriter) {
    writer.sint64(1, self.totalFen)
    writer.packed(2, self.quarterFen, WireWriter.varint(of:))
    writer.sint64(3, self.leastFen)
    writer.sint64(4, self.mostFen)
  }
}

extension FundSetBudget: WireMessage {
  public mutating func read(from reader: inout WireReader) {
    if let value = reader.string(1) { self.budget = value }
    if let value = reader.message(2, FundBudget.self) { self.facts = value }
    if let value = reader.string(3) { self.reason = value }
    if let value = reader.string(4) { self.operator = value }
  }

  public func write(to writer: inout WireWriter) {
    writer.string(1, self.budget)
    if self.hasFacts { writer.message(2, self.facts) }
    writer.string(3, self.reason)
    writer.string(4, self.operator)
  }
}

extension FundBudgetState: WireMessage {
  public mutating func read(from reader: inout WireReader) {
    if let value = reader.message(1, RecordHead.self) { self.head = value }
    if let value = reader.message(2, FundBudget.self) { self.facts = value }
    if let value = reader.enumeration(3, Swift.type(of: self.status)) { self.status = value }
    if let value = reader.sint64(4) { self.reservedFen = value }
    if let value = reader.sint64(5) { self.paidFen = value }
  }

  public func write(to writer: inout WireWriter) {
    if self.hasHead { writer.message(1, self.head) }
    if self.hasFacts { writer.message(2, self.facts) }
    writer.enumeration(3, self.status)
    writer.sint64(4, self.reservedFen)
    writer.sint64(5, self.paidFen)
  }
}

extension FundSummary: WireMessage {
  public mutating func read(from reader: inout WireReader) {
    if let value = reader.string(1) { self.returned = value }
    if let value = reader.string(2) { self.ordered = value }
  }

  public func write(to writer: inout WireWriter) {
    writer.string(1, self.returned)
    writer.string(2, self.ordered)
  }
}

extension FundCustody: WireMessage {
  public mutating func read(from reader: inout WireReader) {
    if let value = reader.bool(1) { self.tied = value }
    while let value = reader.message(2, RecordReader.self) { self.bank.append(value) }
    if let value = reader.data(3) { self.stops = value }
    if let value = reader.uint64(4) { self.stopCount = value }
    if let value = reader.string(5) { self.packetKey = value }
    if let value = reader.uint64(10) { self.earlyFailures = value }
    if let value = reader.uint32(11) { self.round = value }
    if let value = reader.bool(12) { self.foundAtBank = value }
  }

  public func write(to writer: inout WireWriter) {
    writer.bool(1, self.tied)
    for value in self.bank { writer.message(2, value) }
    writer.data(3, self.stops)
    writer.uint64(4, self.stopCount)
    writer.string(5, self.packetKey)
    writer.uint64(10, self.earlyFailures)
    writer.uint32(11, self.round)
    writer.bool(12, self.foundAtBank)
  }
}

extension FundSetTerms: WireMessage {
  public mutating func read(from reader: inout WireReader) {
    if let value = reader.string(1) { self.record = value }
    if let value = reader.string(2) { self.account = value }
    while let value = reader.message(3, RecordAddReader.self) { self.bank.append(value) }
  }

  public func write(to writer: inout WireWriter) {
    writer.string(1, self.record)
    writer.string(2, self.account)
    for value in self.bank { writer.message(3, value) }
  }
}

extension FundFile: WireMessage {
  public mutating func read(from reader: inout WireReader) {
    if let value = reader.string(1) { self.record = value }
    if let value = reader.string(2) { self.account = value }
    if let value = reader.string(3) { self.format = value }
    if let value = reader.data(4) { self.commitment = value }
    if let value = reader.string(5) { self.reason = value }
    if let value = reader.string(6) { self.operator = value }
  }

  public func write(to writer: inout WireWriter) {
    writer.string(1, self.record)
    writer.string(2, self.account)
    writer.string(3, self.format)
    writer.data(4, self.commitment)
    writer.string(5, self.reason)
    writer.string(6, self.operator)
  }
}

extension FundOrder: WireMessage {
  public mutating func read(from reader: inout WireReader) {
    if let value = reader.message(1, FundFacts.self) { self.facts = value }
    if let value = reader.data(2) { self.table = value }
    if let value = reader.string(3) { self.account = value }
    if let value = reader.bool(4) { self.accountUnreviewed = value }
    if let value = reader.message(5, FundTally.self) { self.waiting = value }
    if let value = reader.uint64(6) { self.stopped = value }
    if let value = reader.data(7) { self.stops = value }
  }

  public func write(to writer: inout WireWriter) {
    if self.hasFacts { writer.message(1, self.facts) }
    writer.data(2, self.table)
    writer.string(3, self.account)
    writer.bool(4, self.accountUnreviewed)
    if self.hasWaiting { writer.message(5, self.waiting) }
    writer.uint64(6, self.stopped)
    writer.data(7, self.stops)
  }
}

extension FundOrderParcel: WireMessage {
  public mutating func read(from reader: inout WireReader) {
    if let value = reader.data(1) { self.table = value }
    if let value = reader.data(2) { self.blinding = value }
    if let value = reader.string(3) { self.format = value }
    if let value = reader.packed(4, WireReader.uint32(of:)) { self.rows = value }
    while let value = reader.string(5, evenEmpty: true) { self.stopped.append(value) }
  }

  public func write(to writer: inout WireWriter) {
    writer.data(1, self.table)
    writer.data(2, self.blinding)
    writer.string(3, self.format)
    writer.packed(4, self.rows, WireWriter.varint(of:))
    for value in self.stopped { writer.string(5, value, evenEmpty: true) }
  }
}

extension FundRegions: WireMessage {
  public mutating func read(from reader: inout WireReader) {
    while let value = reader.string(1, evenEmpty: true) { self.codes.append(value) }
  }

  public func write(to writer: inout WireWriter) {
    for value in self.codes { writer.string(1, value, evenEmpty: true) }
  }
}

extension FundComparison: WireMessage {
  public mutating func read(from reader: inout WireReader) {
    if let value = reader.uint32(1) { self.round = value }
    while let value = reader.string(2, evenEmpty: true) { self.banks.append(value) }
    while let value = reader.message(3, FundNeighbour.self) { self.neighbours.append(value) }
    while let value = reader.message(4, FundStatedOrder.self) { self.missing.append(value) }
    while let value = reader.string(5, evenEmpty: true) { self.invoices.append(value) }
  }

  public func write(to writer: inout WireWriter) {
    writer.uint32(1, self.round)
    for value in self.banks { writer.string(2, value, evenEmpty: true) }
    for value in self.neighbours { writer.message(3, value) }
    for value in self.missing { writer.message(4, value) }
    for value in self.invoices { writer.string(5, value, evenEmpty: true) }
  }
}

extension FundNeighbour: WireMessage {
  public mutating func read(from reader: inout WireReader) {
    if let value = reader.string(1) { self.channel = value }
    if let value = reader.uint64(2) { self.sent = value }
    if let value = reader.uint64(3) { self.received = value }
    if let value = reader.bool(4) { self.posts = value }
  }

  public func write(to writer: inout WireWriter) {
    writer.string(1, self.channel)
    writer.uint64(2, self.sent)
    writer.uint64(3, self.received)
    writer.bool(4, self.posts)
  }
}

extension FundStatedOrder: WireMessage {
  public mutating func read(from reader: inout WireReader) {
    if let value = reader.string(1) { self.number = value }
    if let value = reader.message(2, FundTally.self) { self.lines = value }
    if let value = reader.string(3) { self.batch = value }
    if let value = reader.string(4) { self.bank = value }
    if let value = reader.string(5) { self.member = value }
  }

  public func write(to writer: inout WireWriter) {
    writer.string(1, self.number)
    if self.hasLines { writer.message(2, self.lines) }
    writer.string(3, self.batch)
    writer.string(4, self.bank)
    writer.string(5, self.member)
  }
}

extension FundHold: WireMessage {
  public mutating func read(from reader: inout WireReader) {
    while let value = reader.string(1, evenEmpty: true) { self.banks.append(value) }
    while let value = reader.string(2, evenEmpty: true) { self.channels.append(value) }
    while let value = reader.string(3, evenEmpty: true) { self.invoices.append(value) }
  }

  public func write(to writer: inout WireWriter) {
    for value in self.banks { writer.string(1, value, evenEmpty: true) }
    for value in self.channels { writer.string(2, value, evenEmpty: true) }
    for value in self.invoices { writer.string(3, value, evenEmpty: true) }
  }
}

extension FundCompare: WireMessage {
  public mutating func read(from reader: inout WireReader) {
    while let value = reader.message(1, FundStatedOrder.self) { self.orders.append(value) }
    if let value = reader.bool(2) { self.complete = value }
  }

  public func write(to writer: inout WireWriter) {
    for value in self.orders { writer.message(1, value) }
    writer.bool(2, self.complete)
  }
}
