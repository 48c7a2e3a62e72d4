// DO NOT EDIT. Written by scripts/generate from publications.proto.
// swift-format-ignore-file

internal import SwiftProtobuf
public import Wire

extension PublicationFacts: WireMessage {
  public mutating func read(from reader: inout WireReader) {
    if let value = reader.enumeration(1, Swift.type(of: self.sort)) { self.sort = value }
    if let value = reader.string(2) { self.title = value }
    if let value = reader.string(3) { self.document = value }
    if let value = reader.uint32(4) { self.published = value }
    if let value = reader.uint32(5) { self.fromDate = value }
    if let value = reader.uint32(6) { self.untilDate = value }
  }

  public func write(to writer: inout WireWriter) {
    writer.enumeration(1, self.sort)
    writer.string(2, self.title)
    writer.string(3, self.document)
    writer.uint32(4, self.published)
    writer.uint32(5, self.fromDate)
    writer.uint32(6, self.untilDate)
  }
}

extension PublicationPut: WireMessage {
  public mutating func read(from reader: inout WireReader) {
    if let value = reader.message(1, RecordDraft.self) { self.draft = value }
    if let value = reader.message(2, PublicationFacts.self) { self.facts = value }
  }

  public func write(to writer: inout WireWriter) {
    if self.hasDraft { writer.message(1, self.draft) }
    if self.hasFacts { writer.message(2, self.facts) }
  }
}

extension PublicationState: WireMessage {
  public mutating func read(from reader: inout WireReader) {
    if let value = reader.message(1, RecordHead.self) { self.head = value }
    if let value = reader.message(2, PublicationFacts.self) { self.facts = value }
    if let value = reader.enumeration(3, Swift.type(of: self.status)) { self.status = value }
    if let value = reader.message(4, PublicationProposal.self) { self.proposal = value }
    if let value = reader.packed(5, WireReader.uint64(of:)) { self.approvals = value }
    if let value = reader.uint64(6) { self.backdatedMs = value }
  }

  public func write(to writer: inout WireWriter) {
    if self.hasHead { writer.message(1, self.head) }
    if self.hasFacts { writer.message(2, self.facts) }
    writer.enumeration(3, self.status)
    if self.hasProposal { writer.message(4, self.proposal) }
    writer.packed(5, self.approvals, WireWriter.varint(of:))
    writer.uint64(6, self.backdatedMs)
  }
}

extension PublicationProposal: WireMessage {
  public mutating func read(from reader: inout WireReader) {
    if let value = reader.uint64(1) { self.number = value }
    if let value = reader.uint32(2) { self.version = value }
    if let value = reader.message(3, PublicationFacts.self) { self.facts = value }
    if let value = reader.string(4) { self.owner = value }
    while let value = reader.message(5, RecordContent.self) { self.contents.append(value) }
    if let value = reader.bool(6) { self.withdraws = value }
    if let value = reader.uint32(7) { self.fromDate = value }
  }

  public func write(to writer: inout WireWriter) {
    writer.uint64(1, self.number)
    writer.uint32(2, self.version)
    if self.hasFacts { writer.message(3, self.facts) }
    writer.string(4, self.owner)
    for value in self.contents { writer.message(5, value) }
    writer.bool(6, self.withdraws)
    writer.uint32(7, self.fromDate)
  }
}

extension PublicationChange: WireMessage {
  public mutating func read(from reader: inout WireReader) {
    if let value = reader.string(1) { self.record = value }
    while let value = reader.string(2, evenEmpty: true) { self.codes.append(value) }
    if let value = reader.message(3, PublicationFacts.self) { self.facts = value }
    if let value = reader.bool(4) { self.withdraws = value }
    if let value = reader.uint32(5) { self.fromDate = value }
    if let value = reader.string(6) { self.reason = value }
    if let value = reader.string(7) { self.operator = value }
  }

  public func write(to writer: inout WireWriter) {
    writer.string(1, self.record)
    for value in self.codes { writer.string(2, value, evenEmpty: true) }
    if self.hasFacts { writer.message(3, self.facts) }
    writer.bool(4, self.withdraws)
    writer.uint32(5, self.fromDate)
    writer.string(6, self.reason)
    writer.string(7, self.operator)
  }
}

extension PublicationTerm: WireMessage {
  public mutating func read(from reader: inout WireReader) {
    if let value = reader.uint32(1) { self.fromDate = value }
    if let value = reader.uint32(2) { self.untilDate = value }
    if case .none = self.what, let value = reader.message(3, PublicationCharge.self) { self.charge = value }
    if case .none = self.what, let value = reader.message(4, PublicationBenefit.self) { self.benefit = value }
    if case .none = self.what, let value = reader.message(5, PublicationMapping.self) { self.mapping = value }
    if case .none = self.what, let value = reader.message(6, PublicationThreshold.self) { self.threshold = value }
    if case .none = self.what, let value = reader.message(7, PublicationScheme.self) { self.scheme = value }
  }

  public func write(to writer: inout WireWriter) {
    writer.uint32(1, self.fromDate)
    writer.uint32(2, self.untilDate)
    if case .charge(let value)? = self.what { writer.message(3, value) }
    if case .benefit(let value)? = self.what { writer.message(4, value) }
    if case .mapping(let value)? = self.what { writer.message(5, value) }
    if case .threshold(let value)? = self.what { writer.message(6, value) }
    if case .scheme(let value)? = self.what { writer.message(7, value) }
  }
}

extension PublicationCharge: WireMessage {
  public mutating func read(from reader: inout WireReader) {
    if let value = reader.string(1) { self.name = value }
    if let value = reader.enumeration(2, Swift.type(of: self.grade)) { self.grade = value }
    if let value = reader.uint32(3) { self.firstSelfPaidBp = value }
    if let value = reader.sint64(4) { self.limit = value }
  }

  public func write(to writer: inout WireWriter) {
    writer.string(1, self.name)
    writer.enumeration(2, self.grade)
    writer.uint32(3, self.firstSelfPaidBp)
    writer.sint64(4, self.limit)
  }
}

extension PublicationBenefit: WireMessage {
  public mutating func read(from reader: inout WireReader) {
    if let value = reader.sint64(1) { self.deductibleFen = value }
    while let value = reader.message(2, PublicationTier.self) { self.tiers.append(value) }
    if let value = reader.sint64(3) { self.capFen = value }
  }

  public func write(to writer: inout WireWriter) {
    writer.sint64(1, self.deductibleFen)
    for value in self.tiers { writer.message(2, value) }
    writer.sint64(3, self.capFen)
  }
}

extension PublicationScheme: WireMessage {
  public mutating func read(from reader: inout WireReader) {
    while let value = reader.message(1, PublicationRow.self) { self.rows.append(value) }
  }

  public func write(to writer: inout WireWriter) {
    for value in self.rows { writer.message(1, value) }
  }
}

extension PublicationRow: WireMessage {
  public mutating func read(from reader: inout WireReader) {
    if let value = reader.enumeration(1, Swift.type(of: self.fund)) { self.fund = value }
    if let value = reader.packed(2, WireReader.enumeration(of:)) { self.care = value }
    if let value = reader.string(3) { self.grade = value }
    if let value = reader.string(4) { self.group = value }
    if let value = reader.enumeration(5, Swift.type(of: self.place)) { self.place = value }
    if let value = reader.bool(6) { self.yearly = value }
    if let value = reader.message(7, PublicationBenefit.self) { self.benefit = value }
    if let value = reader.message(8, PublicationAgain.self) { self.again = value }
    if let value = reader.bool(9) { self.further = value }
    if let value = reader.packed(10, WireReader.sint64(of:)) { self.laterDeductiblesFen = value }
    if let value = reader.sint64(11) { self.deductibleCapFen = value }
    if let value = reader.packed(12, WireReader.enumeration(of:)) { self.deductibleCare = value }
    if let value = reader.packed(13, WireReader.enumeration(of:)) { self.capCare = value }
    if let value = reader.bool(14) { self.yearlyBands = value }
    if let value = reader.enumeration(15, Swift.type(of: self.period)) { self.period = value }
    if let value = reader.sint64(16) { self.periodCapFen = value }
    if let value = reader.bool(17) { self.withClassB = value }
    if let value = reader.bool(18) { self.withoutDeductible = value }
    if let value = reader.uint32(19) { self.firstSelfPaidBp = value }
    if let value = reader.enumeration(20, Swift.type(of: self.reach)) { self.reach = value }
    while let value = reader.string(21, evenEmpty: true) { self.furtherGroups.append(value) }
  }

  public func write(to writer: inout WireWriter) {
    writer.enumeration(1, self.fund)
    writer.packed(2, self.care, WireWriter.varint(of:))
    writer.string(3, self.grade)
    writer.string(4, self.group)
    writer.enumeration(5, self.place)
    writer.bool(6, self.yearly)
    if self.hasBenefit { writer.message(7, self.benefit) }
    if self.hasAgain { writer.message(8, self.again) }
    writer.bool(9, self.further)
    writer.packed(10, self.laterDeductiblesFen, WireWriter.varint(of:))
    writer.sint64(11, self.deductibleCapFen)
    writer.packed(12, self.deductibleCare, WireWriter.varint(of:))
    writer.packed(13, self.capCare, WireWriter.varint(of:))
    writer.bool(14, self.yearlyBands)
    writer.enumeration(15, self.period)
    writer.sint64(16, self.periodCapFen)
    writer.bool(17, self.withClassB)
    writer.bool(18, self.withoutDeductible)
    writer.uint32(19, self.firstSelfPaidBp)
    writer.enumeration(20, self.reach)
    for value in self.furtherGroups { writer.string(21, value, evenEmpty: true) }
  }
}

extension PublicationAgain: WireMessage {
  public mutating func read(from reader: inout WireReader) {
    if let value = reader.sint64(1) { self.deductibleFen = value }
  }

  public func write(to writer: inout WireWriter) {
    writer.sint64(1, self.deductibleFen)
  }
}

extension PublicationTier: WireMessage {
  public mutating func read(from reader: inout WireReader) {
    if let value = reader.sint64(1) { self.aboveFen = value }
    if let value = reader.uint32(2) { self.ratioBp = value }
  }

  public func write(to writer: inout WireWriter) {
    writer.sint64(1, self.aboveFen)
    writer.uint32(2, self.ratioBp)
  }
}

extension PublicationMapping: WireMessage {
  public mutating func read(from reader: inout WireReader) {
    if let value = reader.string(1) { self.code = value }
  }

  public func write(to writer: inout WireWriter) {
    writer.string(1, self.code)
  }
}

extension PublicationThreshold: WireMessage {
  public mutating func read(from reader: inout WireReader) {
    if let value = reader.sint64(1) { self.least = value }
    if let value = reader.sint64(2) { self.most = value }
  }

  public func write(to writer: inout WireWriter) {
    writer.sint64(1, self.least)
    writer.sint64(2, self.most)
  }
}

extension PublicationSetItems: WireMessage {
  public mutating func read(from reader: inout WireReader) {
    if let value = reader.string(1) { self.record = value }
    while let value = reader.message(2, PublicationItem.self) { self.items.append(value) }
    if let value = reader.string(3) { self.operator = value }
  }

  public func write(to writer: inout WireWriter) {
    writer.string(1, self.record)
    for value in self.items { writer.message(2, value) }
    writer.string(3, self.operator)
  }
}

extension PublicationItem: WireMessage {
  public mutating func read(from reader: inout WireReader) {
    if let value = reader.string(1) { self.code = value }
    if let value = reader.message(2, PublicationTerm.self) { self.term = value }
    if let value = reader.uint32(3) { self.endedDate = value }
    if let value = reader.message(4, PublicationSources.self) { self.sources = value }
  }

  public func write(to writer: inout WireWriter) {
    writer.string(1, self.code)
    if self.hasTerm { writer.message(2, self.term) }
    writer.uint32(3, self.endedDate)
    if self.hasSources { writer.message(4, self.sources) }
  }
}

extension PublicationSources: WireMessage {
  public mutating func read(from reader: inout WireReader) {
    while let value = reader.message(1, PublicationSource.self) { self.rows.append(value) }
  }

  public func write(to writer: inout WireWriter) {
    for value in self.rows { writer.message(1, value) }
  }
}

extension PublicationSource: WireMessage {
  public mutating func read(from reader: inout WireReader) {
    if let value = reader.enumeration(1, Swift.type(of: self.property)) { self.property = value }
    if let value = reader.sint64(2) { self.value = value }
    if let value = reader.uint32(3) { self.fromDate = value }
    if let value = reader.uint32(4) { self.untilDate = value }
    if let value = reader.bool(5) { self.withdrawn = value }
    if let value = reader.uint64(6) { self.updated = value }
    if let value = reader.string(7) { self.id = value }
    if let value = reader.string(8) { self.sort = value }
    if let value = reader.string(9) { self.region = value }
    if let value = reader.string(10) { self.group = value }
    if let value = reader.uint32(11) { self.classBBp = value }
  }

  public func write(to writer: inout WireWriter) {
    writer.enumeration(1, self.property)
    writer.sint64(2, self.value)
    writer.uint32(3, self.fromDate)
    writer.uint32(4, self.untilDate)
    writer.bool(5, self.withdrawn)
    writer.uint64(6, self.updated)
    writer.string(7, self.id)
    writer.string(8, self.sort)
    writer.string(9, self.region)
    writer.string(10, self.group)
    writer.uint32(11, self.classBBp)
  }
}

extension PublicationItemState: WireMessage {
  public mutating func read(from reader: inout WireReader) {
    if let value = reader.string(1) { self.publication = value }
    if let value = reader.string(2) { self.code = value }
    while let value = reader.message(3, PublicationTerm.self) { self.terms.append(value) }
    if let value = reader.uint64(4) { self.version = value }
    if let value = reader.message(5, PublicationSources.self) { self.sources = value }
    if let value = reader.message(6, PublicationProposedTerms.self) { self.proposal = value }
  }

  public func write(to writer: inout WireWriter) {
    writer.string(1, self.publication)
    writer.string(2, self.code)
    for value in self.terms { writer.message(3, value) }
    writer.uint64(4, self.version)
    if self.hasSources { writer.message(5, self.sources) }
    if self.hasProposal { writer.message(6, self.proposal) }
  }
}

extension PublicationProposedTerms: WireMessage {
  public mutating func read(from reader: inout WireReader) {
    if let value = reader.uint64(1) { self.number = value }
    while let value = reader.message(2, PublicationTerm.self) { self.terms.append(value) }
    if let value = reader.message(3, PublicationSources.self) { self.sources = value }
  }

  public func write(to writer: inout WireWriter) {
    writer.uint64(1, self.number)
    for value in self.terms { writer.message(2, value) }
    if self.hasSources { writer.message(3, self.sources) }
  }
}

extension PublicationProposedItem: WireMessage {
  public mutating func read(from reader: inout WireReader) {
    if let value = reader.uint64(1) { self.number = value }
    if let value = reader.message(2, PublicationItem.self) { self.item = value }
  }

  public func write(to writer: inout WireWriter) {
    writer.uint64(1, self.number)
    if self.hasItem { writer.message(2, self.item) }
  }
}

extension PublicationForwardedItems: WireMessage {
  public mutating func read(from reader: inout WireReader) {
    if let value = reader.string(1) { self.record = value }
    while let value = reader.string(2, evenEmpty: true) { self.codes.append(value) }
    if let value = reader.uint64(3) { self.position = value }
  }

  public func write(to writer: inout WireWriter) {
    writer.string(1, self.record)
    for value in self.codes { writer.string(2, value, evenEmpty: true) }
    writer.uint64(3, self.position)
  }
}

extension PublicationToldItems: WireMessage {
  public mutating func read(from reader: inout WireReader) {
    while let value = reader.message(1, PublicationItemState.self) { self.items.append(value) }
  }

  public func write(to writer: inout WireWriter) {
    for value in self.items { writer.message(1, value) }
  }
}
