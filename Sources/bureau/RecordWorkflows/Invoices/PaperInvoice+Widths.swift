internal import BuiltinContracts

// Keyboards write （东院） or (东院). The ledger has only a digest of the other person's entry, so the
// possible spellings are tried. Names stay as typed, since settlements are paired by them.
extension PaperInvoice {
  /// The texts of an invoice in which a sign may have a width of its own.
  private enum TextKind { case institution, holder, lines }

  /// Most choices of a width that are tried: each one doubles the number of spellings.
  private static let choicesMax: Int = 8

  /// The invoice as typed, then with each sign narrow or wide in each of its kinds of text.
  var spellings: some Sequence<PaperInvoice> {
    let texts: [(kind: TextKind, text: String)] = [
      (.institution, facts.institutionName), (.holder, holder),
      (.lines, lines.map(\.name).joined()),
    ]
    let choices: [(kind: TextKind, sign: UInt32)] = texts.flatMap { kind, text in
      Set(text.unicodeScalars.compactMap(\.widthGroup)).sorted().map { (kind, $0) }
    }
    let tried = choices.prefix(Self.choicesMax)
    // Each bit of `wide` is one choice, and -1 stands for the invoice as typed.
    return (-1..<(1 << tried.count)).lazy.map { [self] (wide: Int) -> PaperInvoice in
      guard wide >= 0 else { return self }
      func spelt(_ text: String, _ kind: TextKind) -> String {
        let scalars = text.unicodeScalars.map { scalar in
          let bit = tried.firstIndex { $0.kind == kind && $0.sign == scalar.widthGroup }
          return bit.map { scalar.inWidth(isWide: wide >> $0 & 1 == 1) } ?? scalar
        }
        return String(String.UnicodeScalarView(scalars))
      }
      var other = self
      other.facts.institutionName = spelt(facts.institutionName, .institution)
      other.holder = spelt(holder, .holder)
      other.lines = lines.map { line in
        let name = spelt(line.name, .lines)
        return Line(
          code: line.code == line.name ? name : line.code, name: name, quantity: line.quantity,
          amount: line.amount)
      }
      return other
    }
  }
}

extension Unicode.Scalar {
  private static let wideOffset: UInt32 = 0xFEE0

  private var narrow: UInt32 {
    value == 0x3000 ? 0x20 : 0xFF01...0xFF5E ~= value ? value - Self.wideOffset : value
  }

  /// The same for both widths of a sign, and for all letters and digits; `nil` with only one width.
  fileprivate var widthGroup: UInt32? {
    guard 0x20...0x7E ~= narrow else { return nil }
    return properties.isAlphabetic || properties.numericType != nil ? .max : narrow
  }

  fileprivate func inWidth(isWide: Bool) -> Unicode.Scalar {
    let wide: UInt32 = narrow == 0x20 ? 0x3000 : narrow + Self.wideOffset
    return Unicode.Scalar(isWide ? wide : narrow) ?? self
  }
}
