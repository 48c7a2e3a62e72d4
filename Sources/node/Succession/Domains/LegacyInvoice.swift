internal import BuiltinContracts
internal import SwiftProtobuf
internal import Wire

// Invoices in the schemas of commit 4ac7929, whose field numbers today's schemas use otherwise.

/// Today's facts as far as they go, and the two tags that were public then.
struct LegacyFacts {
  var facts: InvoiceFacts = InvoiceFacts()
  let payerTag: [UInt8]
  let elementsTag: [UInt8]

  init(_ reader: inout WireReader) {
    facts.code = reader.string(1) ?? ""
    facts.number = reader.string(2) ?? ""
    facts.amountFen = reader.sint64(3) ?? 0
    facts.issueDate = reader.uint32(4) ?? 0
    facts.institution = reader.string(5) ?? ""
    facts.region = reader.string(6) ?? ""
    // A tag now begins with its key's generation, and has as many bytes as before.
    payerTag = [0] + (reader.bytes(7) ?? []).dropLast()
    elementsTag = [0] + (reader.bytes(8) ?? []).dropLast()
  }
}

/// An invoice's value as today's state. Its lock lacks the holder's unit.
struct LegacyInvoice {
  var state: InvoiceState = InvoiceState()
  let facts: LegacyFacts
  let submitter: String

  init?(_ reader: inout WireReader) {
    guard let facts = reader.nested(1, { LegacyFacts(&$0) }) else { return nil }
    self.facts = facts
    state.head.owner = reader.string(2) ?? ""
    submitter = reader.string(3) ?? ""
    state.relatedCode = reader.string(4) ?? ""
    state.relatedNumber = reader.string(5) ?? ""
    state.status = reader.bool(6) == true ? .reversed : .recorded
    state.prints = reader.uint32(7) ?? 0
    if let paper = reader.message(8, InvoicePaper.self) { state.paper = paper }
    if let hold = reader.message(9, InvoiceHold.self) { state.hold = hold }
    state.postings = reader.messages(10)
    state.head.contents = reader.messages(11) + reader.messages(12)
    while let grant = reader.nested(13, Self.grant) { state.head.readers.append(grant) }
    if let origin = reader.message(14, RecordOrigin.self) { state.head.origin = origin }
    for index in state.head.contents.indices { state.head.contents[index].sealer = submitter }
    (state.facts, state.lacksShare) = (facts.facts, true)
  }

  /// A copy has none: its tags were made with the other chain's key.
  var subjects: RecordSubjects {
    guard !state.head.hasOrigin else { return RecordSubjects() }
    return RecordSubjects.with {
      $0.subjects = [RecordSubject.with { $0.tag = facts.payerTag.data }]
      ($0.elements, $0.by) = (facts.elementsTag.data, submitter)
    }
  }

  private static func grant(_ reader: inout WireReader) -> RecordReader? {
    var grant = RecordReader()
    grant.by = reader.string(1) ?? ""
    grant.member = reader.string(2) ?? ""
    grant.sinceMs = reader.uint64(3) ?? 0
    grant.keys = reader.messages(4)
    grant.chain = (reader.bytes(5) ?? []).data
    return grant
  }
}

extension WireReader {
  /// Reads all bytes as one message.
  static func read<Value>(_ bytes: [UInt8], _ read: (inout Self) -> Value?) throws -> Value {
    var reader = WireReader(bytes)
    guard let value = read(&reader), reader.isAtEnd else {
      throw SuccessionFault.notProven("a value of \(bytes.count) bytes is not in the legacy format")
    }
    return value
  }

  /// The code and the number with which the arguments of a legacy method begin.
  mutating func invoiceName() -> String { "\(string(1) ?? ""):\(string(2) ?? "")" }

  mutating func messages<Element: WireMessage>(_ number: Int) -> [Element] {
    var elements: [Element] = []
    while let element = message(number, Element.self) { elements.append(element) }
    return elements
  }
}
