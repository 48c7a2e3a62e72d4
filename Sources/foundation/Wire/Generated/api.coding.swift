// DO NOT EDIT. Written by scripts/generate from yilian/v1/api.proto.
// swift-format-ignore-file

internal import SwiftProtobuf

extension WireSubmitResponse: WireMessage {
  public mutating func read(from reader: inout WireReader) {
    if let value = reader.data(1) { self.transactionID = value }
    if let value = reader.uint64(2) { self.height = value }
    while let value = reader.message(3, WireReceipt.self) { self.receipts.append(value) }
    if let value = reader.bool(4) { self.repeatedSubmission = value }
  }

  public func write(to writer: inout WireWriter) {
    writer.data(1, self.transactionID)
    writer.uint64(2, self.height)
    for value in self.receipts { writer.message(3, value) }
    writer.bool(4, self.repeatedSubmission)
  }
}

extension WireSubmissions: WireMessage {
  public mutating func read(from reader: inout WireReader) {
    while let value = reader.message(1, WireSignedTransaction.self) { self.transactions.append(value) }
  }

  public func write(to writer: inout WireWriter) {
    for value in self.transactions { writer.message(1, value) }
  }
}

extension WireSubmissionsResponse: WireMessage {
  public mutating func read(from reader: inout WireReader) {
    while let value = reader.message(1, WireSubmissionAnswer.self) { self.answers.append(value) }
  }

  public func write(to writer: inout WireWriter) {
    for value in self.answers { writer.message(1, value) }
  }
}

extension WireSubmissionAnswer: WireMessage {
  public mutating func read(from reader: inout WireReader) {
    if case .none = self.outcome, let value = reader.message(1, WireSubmitResponse.self) { self.executed = value }
    if case .none = self.outcome, let value = reader.message(2, WireProblem.self) { self.problem = value }
  }

  public func write(to writer: inout WireWriter) {
    if case .executed(let value)? = self.outcome { writer.message(1, value) }
    if case .problem(let value)? = self.outcome { writer.message(2, value) }
  }
}

extension WireReceiptsResponse: WireMessage {
  public mutating func read(from reader: inout WireReader) {
    if let value = reader.data(1) { self.transactionID = value }
    if let value = reader.uint64(2) { self.height = value }
    if let value = reader.message(3, WireProofBundle.self) { self.bundle = value }
  }

  public func write(to writer: inout WireWriter) {
    writer.data(1, self.transactionID)
    writer.uint64(2, self.height)
    if self.hasBundle { writer.message(3, self.bundle) }
  }
}

extension WireStatusResponse: WireMessage {
  public mutating func read(from reader: inout WireReader) {
    if let value = reader.string(1) { self.name = value }
    if let value = reader.data(2) { self.chainID = value }
    if let value = reader.string(3) { self.suite = value }
    if let value = reader.string(4) { self.node = value }
    if let value = reader.uint64(5) { self.height = value }
    if let value = reader.uint64(6) { self.executedHeight = value }
    if let value = reader.uint64(7) { self.provenHeight = value }
    if let value = reader.uint64(8) { self.timeMs = value }
    if let value = reader.uint64(9) { self.view = value }
    if let value = reader.uint64(10) { self.logSize = value }
    if let value = reader.uint64(11) { self.poolTransactions = value }
    if let value = reader.uint64(12) { self.poolBytes = value }
    if let value = reader.uint32(13) { self.validators = value }
    if let value = reader.uint32(14) { self.faultsTolerated = value }
    if let value = reader.uint64(15) { self.residentBytes = value }
    if let value = reader.uint64(16) { self.cpuMs = value }
    if let value = reader.uint64(17) { self.diskBytes = value }
    if let value = reader.string(18) { self.version = value }
    if let value = reader.string(19) { self.why = value }
    if let value = reader.message(20, WireStageTimes.self) { self.stages = value }
    if let value = reader.uint64(21) { self.epoch = value }
    if let value = reader.uint64(22) { self.viewAgeMs = value }
    if let value = reader.uint32(23) { self.quorum = value }
    if let value = reader.uint32(24) { self.reachable = value }
    if let value = reader.uint64(25) { self.batches = value }
    if let value = reader.uint64(26) { self.batchBytes = value }
    if let value = reader.bool(27) { self.isValidator = value }
    while let value = reader.message(28, WirePeerState.self) { self.peers.append(value) }
    if let value = reader.uint64(29) { self.rulesVersion = value }
    if let value = reader.uint64(30) { self.rulesKnown = value }
    if let value = reader.uint64(31) { self.diskFreeBytes = value }
    if let value = reader.uint64(32) { self.heldFrom = value }
    if let value = reader.uint64(33) { self.archivedTo = value }
    if let value = reader.uint64(34) { self.openFiles = value }
    if let value = reader.uint64(35) { self.openFilesMax = value }
  }

  public func write(to writer: inout WireWriter) {
    writer.string(1, self.name)
    writer.data(2, self.chainID)
    writer.string(3, self.suite)
    writer.string(4, self.node)
    writer.uint64(5, self.height)
    writer.uint64(6, self.executedHeight)
    writer.uint64(7, self.provenHeight)
    writer.uint64(8, self.timeMs)
    writer.uint64(9, self.view)
    writer.uint64(10, self.logSize)
    writer.uint64(11, self.poolTransactions)
    writer.uint64(12, self.poolBytes)
    writer.uint32(13, self.validators)
    writer.uint32(14, self.faultsTolerated)
    writer.uint64(15, self.residentBytes)
    writer.uint64(16, self.cpuMs)
    writer.uint64(17, self.diskBytes)
    writer.string(18, self.version)
    writer.string(19, self.why)
    if self.hasStages { writer.message(20, self.stages) }
    writer.uint64(21, self.epoch)
    writer.uint64(22, self.viewAgeMs)
    writer.uint32(23, self.quorum)
    writer.uint32(24, self.reachable)
    writer.uint64(25, self.batches)
    writer.uint64(26, self.batchBytes)
    writer.bool(27, self.isValidator)
    for value in self.peers { writer.message(28, value) }
    writer.uint64(29, self.rulesVersion)
    writer.uint64(30, self.rulesKnown)
    writer.uint64(31, self.diskFreeBytes)
    writer.uint64(32, self.heldFrom)
    writer.uint64(33, self.archivedTo)
    writer.uint64(34, self.openFiles)
    writer.uint64(35, self.openFilesMax)
  }
}

extension WirePeerState: WireMessage {
  public mutating func read(from reader: inout WireReader) {
    if let value = reader.string(1) { self.name = value }
    if let value = reader.data(2) { self.key = value }
    if let value = reader.bool(3) { self.isLinked = value }
    if let value = reader.uint64(4) { self.height = value }
    if let value = reader.uint64(5) { self.view = value }
    if let value = reader.uint64(6) { self.heardMsAgo = value }
    if let value = reader.sint64(7) { self.clockAheadMs = value }
    if let value = reader.uint64(8) { self.votedView = value }
    if let value = reader.string(9) { self.version = value }
    if let value = reader.uint64(10) { self.rulesKnown = value }
  }

  public func write(to writer: inout WireWriter) {
    writer.string(1, self.name)
    writer.data(2, self.key)
    writer.bool(3, self.isLinked)
    writer.uint64(4, self.height)
    writer.uint64(5, self.view)
    writer.uint64(6, self.heardMsAgo)
    writer.sint64(7, self.clockAheadMs)
    writer.uint64(8, self.votedView)
    writer.string(9, self.version)
    writer.uint64(10, self.rulesKnown)
  }
}

extension WireStageTimes: WireMessage {
  public mutating func read(from reader: inout WireReader) {
    if let value = reader.uint64(1) { self.records = value }
    if let value = reader.uint64(2) { self.transactions = value }
    if let value = reader.uint64(3) { self.blocks = value }
    if let value = reader.uint64(4) { self.decodeNs = value }
    if let value = reader.uint64(5) { self.verifyNs = value }
    if let value = reader.uint64(6) { self.journalNs = value }
    if let value = reader.uint64(7) { self.executeNs = value }
    if let value = reader.uint64(8) { self.merkleNs = value }
    if let value = reader.uint64(9) { self.storeNs = value }
    if let value = reader.uint64(10) { self.signNs = value }
  }

  public func write(to writer: inout WireWriter) {
    writer.uint64(1, self.records)
    writer.uint64(2, self.transactions)
    writer.uint64(3, self.blocks)
    writer.uint64(4, self.decodeNs)
    writer.uint64(5, self.verifyNs)
    writer.uint64(6, self.journalNs)
    writer.uint64(7, self.executeNs)
    writer.uint64(8, self.merkleNs)
    writer.uint64(9, self.storeNs)
    writer.uint64(10, self.signNs)
  }
}

extension WireHeadersResponse: WireMessage {
  public mutating func read(from reader: inout WireReader) {
    while let value = reader.message(1, WireProvenHeader.self) { self.headers.append(value) }
  }

  public func write(to writer: inout WireWriter) {
    for value in self.headers { writer.message(1, value) }
  }
}

extension WireEpochsResponse: WireMessage {
  public mutating func read(from reader: inout WireReader) {
    while let value = reader.message(1, WireEpochLink.self) { self.links.append(value) }
  }

  public func write(to writer: inout WireWriter) {
    for value in self.links { writer.message(1, value) }
  }
}

extension WireSignedQuery: WireMessage {
  public mutating func read(from reader: inout WireReader) {
    if let value = reader.data(1) { self.body = value }
    if let value = reader.data(2) { self.signature = value }
  }

  public func write(to writer: inout WireWriter) {
    writer.data(1, self.body)
    writer.data(2, self.signature)
  }
}

extension WireQueryBody: WireMessage {
  public mutating func read(from reader: inout WireReader) {
    if let value = reader.data(1) { self.chainID = value }
    if let value = reader.string(2) { self.member = value }
    if let value = reader.uint64(3) { self.timeMs = value }
    if let value = reader.string(4) { self.namespace = value }
    if let value = reader.string(5) { self.key = value }
    if let value = reader.data(6) { self.attachment = value }
    if let value = reader.string(7) { self.target = value }
    if let value = reader.data(8) { self.content = value }
    if let value = reader.message(9, WireAssetName.self) { self.use = value }
    while let value = reader.message(10, WireContentName.self) { self.contents.append(value) }
  }

  public func write(to writer: inout WireWriter) {
    writer.data(1, self.chainID)
    writer.string(2, self.member)
    writer.uint64(3, self.timeMs)
    writer.string(4, self.namespace)
    writer.string(5, self.key)
    writer.data(6, self.attachment)
    writer.string(7, self.target)
    writer.data(8, self.content)
    if self.hasUse { writer.message(9, self.use) }
    for value in self.contents { writer.message(10, value) }
  }
}

extension WireContentName: WireMessage {
  public mutating func read(from reader: inout WireReader) {
    if let value = reader.string(1) { self.namespace = value }
    if let value = reader.string(2) { self.key = value }
    if let value = reader.data(3) { self.attachment = value }
  }

  public func write(to writer: inout WireWriter) {
    writer.string(1, self.namespace)
    writer.string(2, self.key)
    writer.data(3, self.attachment)
  }
}

extension WireSealedResponse: WireMessage {
  public mutating func read(from reader: inout WireReader) {
    if let value = reader.message(1, WireProofBundle.self) { self.bundle = value }
    if let value = reader.data(2) { self.ciphertext = value }
  }

  public func write(to writer: inout WireWriter) {
    if self.hasBundle { writer.message(1, self.bundle) }
    writer.data(2, self.ciphertext)
  }
}

extension WireContentsResponse: WireMessage {
  public mutating func read(from reader: inout WireReader) {
    if let value = reader.message(1, WireProofBundle.self) { self.bundle = value }
    while let value = reader.message(2, WireContentAnswer.self) { self.answers.append(value) }
  }

  public func write(to writer: inout WireWriter) {
    if self.hasBundle { writer.message(1, self.bundle) }
    for value in self.answers { writer.message(2, value) }
  }
}

extension WireContentAnswer: WireMessage {
  public mutating func read(from reader: inout WireReader) {
    if let value = reader.data(1) { self.ciphertext = value }
    if let value = reader.uint32(2) { self.items = value }
    if let value = reader.message(3, WireProblem.self) { self.problem = value }
  }

  public func write(to writer: inout WireWriter) {
    writer.data(1, self.ciphertext)
    writer.uint32(2, self.items)
    if self.hasProblem { writer.message(3, self.problem) }
  }
}

extension WireAssetsRequest: WireMessage {
  public mutating func read(from reader: inout WireReader) {
    while let value = reader.message(1, WireAssetName.self) { self.assets.append(value) }
    if let value = reader.uint64(2) { self.atLeast = value }
  }

  public func write(to writer: inout WireWriter) {
    for value in self.assets { writer.message(1, value) }
    writer.uint64(2, self.atLeast)
  }
}

extension WireAssetName: WireMessage {
  public mutating func read(from reader: inout WireReader) {
    if let value = reader.string(1) { self.namespace = value }
    if let value = reader.string(2) { self.key = value }
  }

  public func write(to writer: inout WireWriter) {
    writer.string(1, self.namespace)
    writer.string(2, self.key)
  }
}

extension WirePacketsQueryBody: WireMessage {
  public mutating func read(from reader: inout WireReader) {
    if let value = reader.data(1) { self.chainID = value }
    if let value = reader.string(2) { self.member = value }
    if let value = reader.uint64(3) { self.timeMs = value }
    if let value = reader.string(4) { self.channel = value }
    if let value = reader.bool(5) { self.received = value }
    if let value = reader.packed(6, WireReader.uint64(of:)) { self.sequences = value }
  }

  public func write(to writer: inout WireWriter) {
    writer.data(1, self.chainID)
    writer.string(2, self.member)
    writer.uint64(3, self.timeMs)
    writer.string(4, self.channel)
    writer.bool(5, self.received)
    writer.packed(6, self.sequences, WireWriter.varint(of:))
  }
}

extension WirePacketContents: WireMessage {
  public mutating func read(from reader: inout WireReader) {
    while let value = reader.message(1, WirePacketContent.self) { self.contents.append(value) }
  }

  public func write(to writer: inout WireWriter) {
    for value in self.contents { writer.message(1, value) }
  }
}

extension WirePacketContent: WireMessage {
  public mutating func read(from reader: inout WireReader) {
    if let value = reader.uint64(1) { self.sequence = value }
    if let value = reader.data(2) { self.ciphertext = value }
  }

  public func write(to writer: inout WireWriter) {
    writer.uint64(1, self.sequence)
    writer.data(2, self.ciphertext)
  }
}

extension WireFeedItem: WireMessage {
  public mutating func read(from reader: inout WireReader) {
    if let value = reader.uint64(1) { self.position = value }
    if let value = reader.enumeration(2, Swift.type(of: self.kind)) { self.kind = value }
    if let value = reader.data(3) { self.record = value }
  }

  public func write(to writer: inout WireWriter) {
    writer.uint64(1, self.position)
    writer.enumeration(2, self.kind)
    writer.data(3, self.record)
  }
}

extension WireLogPageRequest: WireMessage {
  public mutating func read(from reader: inout WireReader) {
    if let value = reader.uint64(1) { self.from = value }
    while let value = reader.string(2, evenEmpty: true) { self.namespaces.append(value) }
    if let value = reader.uint32(3) { self.limit = value }
    if let value = reader.uint32(4) { self.waitMs = value }
    if let value = reader.uint64(5) { self.knownSize = value }
    if let value = reader.uint64(6) { self.knownHeight = value }
  }

  public func write(to writer: inout WireWriter) {
    writer.uint64(1, self.from)
    for value in self.namespaces { writer.string(2, value, evenEmpty: true) }
    writer.uint32(3, self.limit)
    writer.uint32(4, self.waitMs)
    writer.uint64(5, self.knownSize)
    writer.uint64(6, self.knownHeight)
  }
}

extension WireLogPage: WireMessage {
  public mutating func read(from reader: inout WireReader) {
    while let value = reader.message(1, WireFeedItem.self) { self.events.append(value) }
    if let value = reader.uint64(2) { self.next = value }
    if let value = reader.message(3, WireProvenHeader.self) { self.header = value }
    while let value = reader.data(4, evenEmpty: true) { self.path.append(value) }
  }

  public func write(to writer: inout WireWriter) {
    for value in self.events { writer.message(1, value) }
    writer.uint64(2, self.next)
    if self.hasHeader { writer.message(3, self.header) }
    for value in self.path { writer.data(4, value, evenEmpty: true) }
  }
}

extension WireProblem: WireMessage {
  public mutating func read(from reader: inout WireReader) {
    if let value = reader.string(1) { self.code = value }
    if let value = reader.uint32(2) { self.status = value }
    if let value = reader.string(3) { self.field = value }
    if let value = reader.string(4) { self.value = value }
    if let value = reader.string(5) { self.remedy = value }
  }

  public func write(to writer: inout WireWriter) {
    writer.string(1, self.code)
    writer.uint32(2, self.status)
    writer.string(3, self.field)
    writer.string(4, self.value)
    writer.string(5, self.remedy)
  }
}
