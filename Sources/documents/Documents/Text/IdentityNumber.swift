/// The number of a person's document: an identity card, a passport or any other.
package enum IdentityNumber {
  /// Why a text identifies nobody.
  package enum Flaw: Sendable {
    case missing, masked, cut, signs

    package var words: String {
      switch self {
      case .missing: "a filler, and no number"
      case .masked: "a masked number"
      case .cut: "a number that has lost digits"
      case .signs: "a number with symbols in it"
      }
    }
  }

  /// Refuses a text that identifies nobody: no black list or yearly limit would know it. The fault
  /// does not repeat the text.
  package static func check(_ text: String, at place: @autoclosure () -> String)
    throws(DocumentFault)
  {
    guard let flaw = flaw(of: text) else { return }
    throw DocumentFault(
      code: "person.not_identified", place: place(), value: "",
      description: "\(place()) identifies nobody: it is \(flaw.words).",
      remedy: "Give the whole number as the person's document has it; in a spreadsheet, as text.")
  }

  /// - Returns: `nil` for what can be the number of a document.
  package static func flaw(of text: String) -> Flaw? {
    // Nearly every text is the plain number of an identity card, which needs no allocation.
    let (plain, birthday) = (text.utf8, text.utf8.dropFirst(6).prefix(8))
    if plain.count == 18, plain.dropLast().allSatisfy({ $0.isDigit }),
      let last = plain.last, last.isDigit || last == UInt8(ascii: "X"),
      birthday.contains(where: { $0 != birthday.first }), !text.hasSuffix("000")
    {
      return nil
    }
    let number = text.withoutWideLetters.uppercased().unicodeScalars.filter {
      !$0.properties.isWhitespace && ![.control, .format].contains($0.properties.generalCategory)
    }
    let letters = Array(number.filter { $0.properties.isAlphabetic || "0"..."9" ~= $0 })
    let bytes = letters.map { $0.isASCII ? UInt8($0.value) : 0 }
    guard bytes.contains(where: \.isDigit),
      Set(letters.count > 9 ? letters.dropLast() : letters).count > 1
    else { return .missing }
    if CodeText.isShortened(String(number)) { return .cut }
    if isMasked(Array(number), bytes) { return .masked }
    let runs = number.split { !("0"..."9" ~= $0) && $0 != "X" }
    if runs.contains(where: { $0.count == 18 }),
      runs.count > 1 || number.first.map({ "0"..."9" ~= $0 }) != true
    {
      return letters.count < number.count || number.first?.properties.isAlphabetic == true
        ? .signs : nil
    }
    guard bytes.dropLast().allSatisfy(\.isDigit) else { return nil }
    if [15, 18].contains(bytes.count), letters.count < number.count { return .signs }
    // The last digits alone.
    if bytes.count < 7 { return bytes.allSatisfy(\.isDigit) ? .cut : nil }
    return isCut(bytes.map { Int($0) - 0x30 }) ? .cut : nil
  }

  /// The last character of an identity card's number, from its first 17 digits (GB 11643).
  package static func checkDigit(of digits: [Int]) -> String {
    let weights = [7, 9, 10, 5, 8, 4, 2, 1, 6, 3, 7, 9, 10, 5, 8, 4, 2]
    let rest = zip(digits, weights).reduce(0) { $0 + $1.0 * $1.1 } % 11
    return ["1", "0", "X", "9", "8", "7", "6", "5", "4", "3", "2"][rest]
  }

  /// - Parameter bytes: Its letters and digits; 0 for those beyond ASCII.
  private static func isMasked(_ number: [Unicode.Scalar], _ bytes: [UInt8]) -> Bool {
    let isSign = { (scalar: Unicode.Scalar) in
      !scalar.properties.isAlphabetic && !("0"..."9" ~= scalar)
    }
    // Documents have single signs between their parts, as in A123456(7).
    if number.contains(where: { isSign($0) && !"()-/._:〔〕".unicodeScalars.contains($0) }) {
      return number.dropFirst().dropLast().contains(where: isSign) || bytes.count < 15
    }
    // One run of letters or signs stands for digits: 460106xx9865, but not AAA123456.
    let runs = number.split { "0"..."9" ~= $0 }
    if runs.count == 1, case let run = runs[0], run.count > 1 {
      let isRepeated = Set(run).count == 1
      if 3..<18 ~= run.startIndex ? isRepeated || run.count > 5 : isRepeated && run.count > 3 {
        return true
      }
    }
    guard [15, 18].contains(bytes.count), bytes.allSatisfy({ $0.isDigit || "XO".utf8.contains($0) })
    else {
      return false
    }
    // A letter for a digit, or one digit for the whole day of birth.
    return !bytes.dropLast().allSatisfy(\.isDigit)
      || bytes.count == 18 && Set(bytes[6..<14]).count == 1 && Set(bytes[2..<14]).count > 1
  }

  /// Whether it begins as the number of an identity card does, and lacks its end.
  private static func isCut(_ digits: [Int]) -> Bool {
    func hasBirthday(in digits: [Int], years: Range<Int>, century: Int) -> Bool {
      let parts = [
        years, years.upperBound..<(years.upperBound + 2),
        (years.upperBound + 2)..<(years.upperBound + 4),
      ]
      .map { digits[$0].reduce(0) { $0 * 10 + $1 } }
      return 1_900...2_099 ~= century + parts[0]
        && CalendarDate(year: century + parts[0], month: parts[1], day: parts[2]) != nil
    }
    // A phone number has 11 digits, and leads to an account.
    if 12...13 ~= digits.count {
      return digits[0] != 0
        && hasBirthday(in: digits.prefix(12) + [0, 1], years: 6..<10, century: 0)
    }
    guard 14...18 ~= digits.count, hasBirthday(in: digits, years: 6..<10, century: 0) else {
      return false
    }
    switch digits.count {
    // A spreadsheet keeps 15 digits. Some issued numbers have a wrong check digit.
    case 18: return digits.suffix(3) == [0, 0, 0] && checkDigit(of: digits) != "0"
    case 15: return !hasBirthday(in: digits, years: 6..<8, century: 1_900)
    default: return true
    }
  }
}

extension String {
  /// `nil` for a text that identifies nobody.
  package var ifIdentifying: String? { IdentityNumber.flaw(of: self) == nil ? self : nil }
}
