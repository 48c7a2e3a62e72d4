internal import Cryptography
internal import LedgerModel
internal import Wire

// Steps of bulk forms for records of any kind. The plain twins are in Checks and RecordKind.

extension Span<UInt8> {
  /// As `String.checkElement`.
  func isElement(atMost bytes: Int = Records.Limit.elementBytes) -> Bool {
    for index in indices where !self[index].isOfElement { return false }
    return 1...bytes ~= count
  }

  /// As `String.checkPlace`.
  var isRegionCode: Bool {
    for index in indices where !(0x30...0x39 ~= self[index]) { return false }
    return count == 6
  }

  /// As `String.checkText`, for UTF-8, in which a C1 control character is 0xC2 and its own value.
  var isText: Bool {
    for index in indices {
      let byte = self[index]
      if byte < 0x20 || byte == 0x7f || byte == 0xc2 && self[index + 1] <= 0x9f { return false }
    }
    return 1...Records.Limit.textBytes ~= count
  }
}

extension RecordSubjectsView {
  /// Whether they pass `RecordSubjects.check`, and name one person or unit at most.
  var isUsual: Bool {
    guard by.isEmpty, elements.isEmpty || elements.count == Digest.byteCount else { return false }
    return subjectsCount == 0 || subjectsCount == 1 && subjects(0).tag.count == Digest.byteCount
  }
}

extension BulkCall {
  /// As `CallScope.check(_:owner:field:)`, for the content that one of its attachments is.
  /// - Parameter keyID: The id of the owner's sealing key.
  func accepts(
    _ content: RecordContentView, as attachment: Int, owner: Span<UInt8>, keyID: [UInt8]
  ) -> Bool {
    let key = content.ownerKey
    return Digest(span: content.attachment) == attachments[attachments.startIndex + attachment]
      && content.commitment.count == Digest.byteCount && content.sealer.isEmpty
      && key.recipient.hasBytes(of: owner) && key.keyID.hasBytes(of: keyID.span)
      && key.wrapped.count == caller.wrappedKeyBytes
  }

  /// Whether the caller acts for a region, and speaks for the name of a record of this kind.
  func mayRecord(_ name: Span<UInt8>, of kind: String, in region: Span<UInt8>) -> Bool {
    caller.passes(.region, region) { region, scope in
      try region.checkPlace("region")
      try scope.checkRegion(region, field: "region")
    }
      && caller.passes(.register, name.extracting(first: caller.longestPrefix)) { prefix, scope in
        try scope.checkRegister(kind, prefix, field: "name")
      }
  }
}

extension AssetTable {
  /// As `Records.list`, for a year of four digits.
  mutating func nameList(in namespace: Namespace, tag: Span<UInt8>, year: UInt32) {
    name(in: namespace) { key in
      key.append(hexOf: tag)
      key.append(UInt8(ascii: ":"))
      key += String(year).utf8
    }
  }

  /// The closed part of a record whose subjects this member names.
  mutating func write(
    _ subjects: RecordSubjectsView, by member: String, particulars: Span<UInt8> = Span()
  ) -> Range<Int> {
    write { closed in
      closed.bytes.append(span: subjects.bytes)
      if subjects.subjectsCount > 0 { closed.string(RecordSubjectsField.by, member) }
      closed.span(RecordClosedField.particulars, particulars)
    }
  }

  /// The value of a list after one more record; `nil` if a sum overflows.
  mutating func writeTotals<let sums: Int>(
    of list: Int, adding fen: InlineArray<sums, Int64>
  ) -> Range<Int>? {
    var fen = fen
    guard let records = addTotals(of: list, to: &fen) else { return nil }
    return write { totals in
      totals.uint64(RecordTotalsField.records, records + 1)
      totals.nested(RecordTotalsField.fen) { list in
        for index in fen.indices { list.append(varint: WireWriter.varint(of: fen[index])) }
      }
    }
  }

  /// - Returns: The number of the list's records; `nil` if it has more sums, or one overflows.
  private func addTotals<let sums: Int>(
    of list: Int, to fen: inout InlineArray<sums, Int64>
  ) -> UInt64? {
    guard let value = self[list]?.open else { return 0 }
    let all = values.bytes
    let bytes = all.span.extracting(value)
    var cursor = FieldCursor()
    let records = cursor.number(RecordTotalsField.records, upTo: .max, in: bytes)
    var rest = cursor.bytes(RecordTotalsField.fen, in: bytes)
    for index in fen.indices where !rest.isEmpty {
      guard let next = bytes.varint(at: rest.lowerBound, before: rest.upperBound),
        let (sum, overflow) = WireReader.sint64(of: next.value)?.addingReportingOverflow(
          fen[index]),
        !overflow
      else { return nil }
      (fen[index], rest) = (sum, next.end..<rest.upperBound)
    }
    return rest.isEmpty ? records : nil
  }
}

extension RecordContentView {
  /// Appends the content to a record's head, as `RecordContent.sealed(by:)` gives it.
  func write(sealedBy member: String, to head: inout WireWriter) {
    head.nested(RecordHeadField.contents) { sealed in
      sealed.bytes.append(span: bytes)
      sealed.string(RecordContentField.sealer, member)
    }
  }
}

extension [UInt8] {
  mutating func append(_ first: Span<UInt8>, colon second: Span<UInt8>) {
    append(span: first)
    append(UInt8(ascii: ":"))
    append(span: second)
  }
}

extension Namespace {
  static let members: Namespace = Namespace(Member.namespace)
}
