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
  /// As `CallScope.check(_:owner:field:)`.
  /// - Parameter name: The number of the owner's asset.
  func accepts(
    _ content: RecordContentView, owner: Span<UInt8>, named name: Int,
    in table: borrowing AssetTable
  ) -> Bool {
    guard let attachment, let keyID = caller.keyID(ofMember: name, in: table) else { return false }
    let key = content.ownerKey
    return Digest(span: content.attachment) == attachment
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
  mutating func write(_ subjects: RecordSubjectsView, by member: String) -> Range<Int> {
    write { closed in
      closed.bytes.append(span: subjects.bytes)
      if subjects.subjectsCount > 0 { closed.string(RecordSubjectsField.by, member) }
    }
  }

  /// The value of a list with one sum, after one more record; `nil` if the sum overflows.
  mutating func writeTotals(of list: Int, adding fen: Int64) -> Range<Int>? {
    var before: (records: UInt64, fen: Int64) = (0, 0)
    if self[list] != nil {
      guard let totals = copy(of: list).decoded(as: RecordTotals.self), totals.fen.count == 1 else {
        return nil
      }
      before = (totals.records, totals.fen[0])
    }
    let (sum, overflow) = before.fen.addingReportingOverflow(fen)
    guard !overflow else { return nil }
    return write { totals in
      totals.uint64(RecordTotalsField.records, before.records + 1)
      totals.nested(RecordTotalsField.fen) { $0.append(varint: WireWriter.varint(of: sum)) }
    }
  }
}
