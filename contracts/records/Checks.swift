internal import Cryptography
internal import LedgerModel
internal import Wire

// Checks of arguments that records of all kinds have.

extension Records {
  /// Whether a text can be the number in a record's name.
  public static func isNumber(_ text: String) -> Bool { text.isElement(atMost: Limit.numberBytes) }
}

extension String {
  /// Text that people see: 1 to 200 bytes without control characters (C0, DEL, C1).
  func checkText(
    _ field: String, atMost bytes: Int = Records.Limit.textBytes
  ) throws(Refusal) {
    let isPlain = unicodeScalars.allSatisfy { $0.value >= 0x20 && !(0x7F...0x9F ~= $0.value) }
    guard isPlain, 1...bytes ~= utf8.count else {
      throw Refusal(Records.malformed, field: field, value: "\(utf8.count) bytes")
    }
  }

  /// A code, number or id: 1 to 63 letters, digits, `-`, `_` or `.`.
  func checkElement(
    _ field: String, atMost bytes: Int = Records.Limit.elementBytes
  ) throws(Refusal) {
    guard isElement(atMost: bytes) else {
      throw Refusal(Records.malformed, field: field, value: self)
    }
  }

  fileprivate func isElement(atMost bytes: Int) -> Bool {
    1...bytes ~= utf8.count && utf8.allSatisfy(\.isOfElement)
  }

  /// `PLACE:NUMBER`.
  func checkRecordName(_ field: String) throws(Refusal) {
    let parts = utf8.split(separator: 0x3a, maxSplits: 1, omittingEmptySubsequences: false)
    guard parts.count == 2, parts[1].count <= Records.Limit.numberBytes else {
      throw Refusal(Records.malformed, field: field, value: self)
    }
    try String(decoding: parts[0], as: UTF8.self).checkPlace(field)
    try String(decoding: parts[1], as: UTF8.self).checkElement(field)
  }

  /// A posting's id: a unit's own voucher number, or the name of its claim.
  func checkPostingID() throws(Refusal) {
    try namesClaim ? checkRecordName("posting_id") : checkElement("posting_id")
  }

  /// Whether a posting's id is the name of a claim.
  var namesClaim: Bool { utf8.contains(0x3a) }

  /// The place with which a record's name begins.
  var place: String { String(decoding: utf8.prefix(6), as: UTF8.self) }

  /// The tag of a person or unit.
  func checkTag(_ field: String) throws(Refusal) { try checkHex(field, bytes: Digest.byteCount) }

  /// Bytes in hexadecimal digits of lower case.
  func checkHex(_ field: String, bytes: Int) throws(Refusal) {
    let isDigit = { (byte: UInt8) in 0x30...0x39 ~= byte || 0x61...0x66 ~= byte }
    guard utf8.count == 2 * bytes, utf8.allSatisfy(isDigit) else {
      throw Refusal(Records.malformed, field: field, value: self)
    }
  }

  /// The six digits of an administrative division.
  func checkPlace(_ field: String) throws(Refusal) {
    guard utf8.count == 6, utf8.allSatisfy({ 0x30...0x39 ~= $0 }) else {
      throw Refusal(Records.malformed, field: field, value: self)
    }
  }
}

extension UInt8 {
  /// Whether a code, number or id may have this byte.
  var isOfElement: Bool {
    switch self {
    case UInt8(ascii: "0")...UInt8(ascii: "9"), UInt8(ascii: "A")...UInt8(ascii: "Z"),
      UInt8(ascii: "a")...UInt8(ascii: "z"), UInt8(ascii: "-"), UInt8(ascii: "_"),
      UInt8(ascii: "."):
      true
    default: false
    }
  }
}

extension UInt32 {
  /// A day of the calendar as yyyymmdd, from year 1900 on.
  func checkDate(_ field: String) throws(Refusal) {
    guard isCalendarDate else {
      throw Refusal(Records.malformed, field: field, value: "\(self)")
    }
  }

  /// A month of the calendar as yyyymm.
  func checkMonth(_ field: String) throws(Refusal) {
    guard self < 1_000_000, (self * 100 + 1).isCalendarDate else {
      throw Refusal(Records.malformed, field: field, value: "\(self)")
    }
  }

  /// Days of the calendar, the last one not before the first; 0 is no last one.
  func checkPeriod(until end: UInt32, _ field: String) throws(Refusal) {
    try checkDate("\(field).from_date")
    guard end != 0 else { return }
    try end.checkDate("\(field).until_date")
    guard end >= self else {
      throw Refusal(Records.period, field: "\(field).until_date", value: "\(end)")
    }
  }

  /// The day of a block's time where the chain's people live, in UTC+8.
  init(dayAtMs time: UInt64) {
    // The calendar repeats every 400 years, which begin here with a March, so that a leap day is
    // the last day of its year.
    let sinceMarch = (time / 1_000 + 8 * 3_600) / 86_400 + 719_468
    let (era, day) = (sinceMarch / 146_097, sinceMarch % 146_097)
    let year = (day - day / 1_460 + day / 36_524 - day / 146_096) / 365
    let dayOfYear = day - (365 * year + year / 4 - year / 100)
    let month = (5 * dayOfYear + 2) / 153
    let dayOfMonth = dayOfYear - (153 * month + 2) / 5 + 1
    let isNextYear: UInt64 = month >= 10 ? 1 : 0
    self = UInt32(
      clamping: (era * 400 + year + isNextYear) * 10_000
        + (month + 3 - 12 * isNextYear) * 100 + dayOfMonth)
  }

  /// The day before, for a day of the calendar.
  var dayBefore: UInt32 {
    let (year, month, day) = (self / 10_000, self / 100 % 100, self % 100)
    if day > 1 { return self - 1 }
    return month == 1
      ? (year - 1) * 10_000 + 1_231
      : year * 10_000 + (month - 1) * 100 + Self.days(of: month - 1, in: year)
  }

  var isCalendarDate: Bool {
    let (year, month, day) = (self / 10_000, self / 100 % 100, self % 100)
    guard 1_900...9_999 ~= year, 1...12 ~= month else { return false }
    return 1...Self.days(of: month, in: year) ~= day
  }

  private static func days(of month: UInt32, in year: UInt32) -> UInt32 {
    let isLeap = year.isMultiple(of: 4) && !year.isMultiple(of: 100) || year.isMultiple(of: 400)
    return [31, isLeap ? 29 : 28, 31, 30, 31, 30, 31, 31, 30, 31, 30, 31][Int(month) - 1]
  }
}

extension RecordSubjects {
  /// Whether there are no more than a record can have, each with a tag of the right size.
  var isBounded: Bool {
    subjects.count <= RecordSubject.Part.allCases.count
      && subjects.allSatisfy { $0.tag.count == Digest.byteCount }
  }

  /// J4. Tags have 32 bytes, and each part is named once.
  func check(_ field: String) throws(Refusal) {
    guard subjects.count <= RecordSubject.Part.allCases.count else {
      throw Refusal(Records.malformed, field: field, value: "\(subjects.count) subjects")
    }
    guard by.isEmpty else { throw Refusal(Records.malformed, field: "\(field).by", value: by) }
    for (index, subject) in subjects.enumerated() {
      if case .UNRECOGNIZED(let number) = subject.part {
        throw Refusal(Records.malformed, field: "\(field).part", value: "\(number)")
      }
      guard !subjects[..<index].contains(where: { $0.part == subject.part }) else {
        throw Refusal(Records.malformed, field: "\(field).part", value: "\(subject.part) twice")
      }
      guard subject.tag.count == Digest.byteCount else {
        throw Refusal(
          Records.malformed, field: "\(field).tag", value: "\(subject.tag.count) bytes")
      }
    }
    guard elements.isEmpty || elements.count == Digest.byteCount else {
      throw Refusal(
        Records.malformed, field: "\(field).elements", value: "\(elements.count) bytes")
    }
  }
}

extension Int64 {
  /// Fen: no amount of the field comes near ten billion yuan, and sums cannot overflow.
  var isAmount: Bool { magnitude <= Records.Limit.amountFen.magnitude }

  func checkAmount(_ field: String) throws(Refusal) {
    guard isAmount else {
      throw Refusal(Records.malformed, field: field, value: "\(self)")
    }
  }

  /// Adds to a sum that grows with every call, and so has no bound of its own.
  mutating func add(_ fen: Int64, of asset: AssetID) throws(Refusal) {
    let (sum, overflow) = addingReportingOverflow(fen)
    guard !overflow else { throw Refusal(.tooLarge, field: "\(asset)", value: "\(self)") }
    self = sum
  }
}

extension [String] {
  /// At most so many names, each once.
  func checkNames(_ field: String, in counts: ClosedRange<Int>) throws(Refusal) {
    guard counts ~= count else {
      throw Refusal(
        Records.malformed, field: field,
        value: "\(count), not \(counts.lowerBound) to \(counts.upperBound)")
    }
    var seen: Set<String> = []
    if let name = first(where: { !seen.insert($0).inserted }) {
      throw Refusal(Records.malformed, field: field, value: "\(name) twice")
    }
  }
}

extension AssetValue? {
  /// Whom the record concerns, if there is one.
  var subjects: RecordSubjects {
    RecordClosed(stored: self?.closed)?.named ?? RecordSubjects()
  }
}

extension CallScope {
  /// Contents travel with the call, in their order, and open with keys wrapped to their owner.
  func check(_ contents: [RecordContent], owner: Member, field: String) throws(Refusal) {
    try checkCount(of: contents, field: field)
    for (index, content) in contents.enumerated() {
      let field = "\(field)[\(index)]"
      try check(content, is: attachments[index], field: field)
      try check(content.ownerKey, recipient: owner, field: "\(field).owner_key")
    }
  }

  /// Documents for everybody travel with the call, in their order, as they are.
  func checkOpen(_ contents: [RecordContent], field: String) throws(Refusal) {
    try checkCount(of: contents, field: field)
    for (index, content) in contents.enumerated() {
      var plain = RecordContent()
      plain.attachment = attachments[index].bytes.data
      plain.schema = content.schema
      guard content == plain else {
        throw Refusal(
          Records.content, field: "\(field)[\(index)]",
          value: content.attachment.octets.prefix(40).hex)
      }
    }
  }

  private func checkCount(of contents: [RecordContent], field: String) throws(Refusal) {
    guard contents.count == attachments.count else {
      throw Refusal(
        Records.content, field: field, value: "\(contents.count), \(attachments.count) attached")
    }
  }

  /// The content travels with the call and opens with a key wrapped to its owner.
  func check(_ content: RecordContent, owner: Member, field: String) throws(Refusal) {
    try checkAttached(content, field: field)
    try check(content.ownerKey, recipient: owner, field: "\(field).owner_key")
  }

  /// The part of it that needs no owner.
  func checkAttached(_ content: RecordContent, field: String) throws(Refusal) {
    try check(content, is: attachments.count == 1 ? attachments[0] : nil, field: field)
  }

  private func check(
    _ content: RecordContent, is attachment: Digest?, field: String
  ) throws(Refusal) {
    guard let attachment, content.attachment.octets == attachment.bytes else {
      throw Refusal(
        Records.content, field: "\(field).attachment",
        value: content.attachment.octets.prefix(40).hex)
    }
    guard content.commitment.count == Digest.byteCount else {
      throw Refusal(
        Records.content, field: "\(field).commitment", value: "\(content.commitment.count) bytes")
    }
    guard content.sealer.isEmpty else {
      throw Refusal(Records.content, field: "\(field).sealer", value: content.sealer)
    }
  }

  /// A wrapped key names its recipient's registered sealing key and has the right size.
  ///
  /// Whether it opens the content only the recipient can tell: a wrong one is found when reading.
  func check(_ key: RecordWrappedKey, recipient: Member, field: String) throws(Refusal) {
    try check(
      key, recipient: recipient.id,
      keyID: Member.keyID(of: recipient.sealingKey, suite: suite), field: field)
  }

  func check(
    _ key: RecordWrappedKey, recipient: String, keyID: [UInt8], field: String
  ) throws(Refusal) {
    guard key.recipient == recipient else {
      throw Refusal(Records.wrappedKey, field: "\(field).recipient", value: key.recipient)
    }
    guard key.keyID.octets == keyID else {
      throw Refusal(
        Records.wrappedKey, field: "\(field).key_id", value: key.keyID.octets.prefix(40).hex)
    }
    let expected = suite.symmetricKeyByteCount + suite.wrapOverheadByteCount
    guard key.wrapped.count == expected else {
      throw Refusal(
        Records.wrappedKey, field: "\(field).wrapped",
        value: "\(key.wrapped.count) bytes, \(suite.id.name) has \(expected)")
    }
  }

  /// The caller acts for a region that contains the record's.
  func checkRegion(_ place: String, field: String) throws(Refusal) {
    guard caller.region.contains(place) else {
      throw Refusal(
        .outsideRegion, field: field, value: "\(place), \(caller.id) has \(caller.region.code)")
    }
  }
}

extension CallScope {
  /// Refuses a chain whose members have all the readers' places that they may have in a record.
  /// - Parameter chain: Empty for this one.
  func checkRoom(forReaderOf chain: [UInt8], in head: RecordHead) throws(Refusal) {
    let count = head.readers.count { rules == 1 || $0.chain.octets == chain }
    guard count < Records.Limit.readers else {
      throw Refusal(.tooLarge, field: "readers", value: "\(count)")
    }
  }
}
