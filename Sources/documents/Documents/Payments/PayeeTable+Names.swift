extension PayeeTable {
  /// Refuses a name, bank or city that no format can hold, or that reviewers would not see as it
  /// is written.
  ///
  /// Reading a table does not ask this: one that is sealed in a batch must open.
  public func checkNames() throws(DocumentFault) {
    let cells = try BankCells()
    for payee in payees {
      let place = "payment \(payee.payment)"
      for text in [payee.name, payee.bank, payee.city].compactMap(\.self) {
        if let scalar = text.unicodeScalars.first(where: { $0.breaksFiles || $0.misleads }) {
          throw .unwritable(scalar, in: text, place: place)
        }
        _ = try cells.written(text, place: place)
      }
    }
  }
}

extension Unicode.Scalar {
  /// Whether it is invisible, reorders the text, or stands for a character that was lost.
  /// Variation selectors choose the form of a rare name's character.
  fileprivate var misleads: Bool {
    properties.generalCategory == .format || self == "\u{FFFD}"
      || properties.isDefaultIgnorableCodePoint && !properties.isVariationSelector
  }
}
