internal import Cryptography
internal import LedgerModel
internal import Wire

// The steps of `RecordKind.put` for a bulk form: a sealed record with a number, whose name is new.

extension RecordDraftView {
  private static var regionDigits: Int { 6 }

  /// The parts of the name `REGION:NUMBER`.
  var region: Span<UInt8> {
    @_lifetime(copy self) get { name.extracting(first: Self.regionDigits) }
  }
  var number: Span<UInt8> {
    @_lifetime(copy self) get { name.extracting(droppingFirst: Self.regionDigits + 1) }
  }

  /// Whether it passes the checks of `put` that need no state.
  var isUsual: Bool {
    number.isElement(atMost: Records.Limit.numberBytes) && region.isRegionCode
      && name[Self.regionDigits] == UInt8(ascii: ":")
      && (operatorName.isEmpty || operatorName.isText) && subjects.isUsual
  }

  /// Appends the fields of the new record's head.
  /// - Parameter organisation: The caller's, under rules that keep persons.
  func writeHead(by member: String, of organisation: String?, to head: inout WireWriter) {
    if owner.isEmpty { head.string(RecordHeadField.owner, member) }
    head.span(RecordHeadField.owner, owner)
    for index in 0..<contentsCount { contents(index).write(sealedBy: member, to: &head) }
    head.uint32(RecordHeadField.version, 1)
    head.string(RecordHeadField.hands, member)
    guard let organisation, !operatorName.isEmpty, RecordPerson.staff(operatorName.text) != nil
    else { return }
    head.nested(RecordHeadField.persons) { person in
      person.span(RecordPersonField.staff, operatorName)
      person.string(RecordPersonField.organisation, organisation)
    }
  }

  /// Appends its fields as the trail keeps them: without the subjects.
  func writeDetails(to draft: inout WireWriter) {
    draft.span(RecordDraftField.name, name)
    draft.uint32(RecordDraftField.version, version)
    draft.span(RecordDraftField.owner, owner)
    for index in 0..<contentsCount { draft.span(RecordDraftField.contents, contents(index).bytes) }
    draft.span(RecordDraftField.operatorName, operatorName)
  }
}

extension BulkCall {
  /// Whether a draft's contents are attached, and sealed for its owner.
  /// - Parameter owner: The number of the owner's asset, which an empty owner does not use.
  func brings(_ draft: RecordDraftView, owner: Int, in table: borrowing AssetTable) -> Bool {
    guard draft.contentsCount == attachments.count,
      let keyID = draft.owner.isEmpty ? caller.ownKeyID : caller.keyID(ofMember: owner, in: table)
    else { return false }
    let recipient = draft.owner.isEmpty ? caller.member.id : draft.owner.text
    for index in 0..<draft.contentsCount
    where !accepts(draft.contents(index), as: index, owner: recipient.utf8Span.span, keyID: keyID) {
      return false
    }
    return true
  }
}
