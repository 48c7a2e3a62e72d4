extension PayeeTable {
  /// Refuses a name that no format can hold, or that reviewers would not see as it is written.
  ///
  /// Reading a table does not ask this: one that is sealed in a batch must open.
  public func checkNames() throws(DocumentFault) {
    let cells = try BankCells()
    for payee in payees {
      let place = "payment \(payee.payment)"
      if let scalar = payee.name.unicodeScalars.first(where: { $0.breaksFiles || $0.misleads }) {
        throw .unwritable(scalar, in: payee.name, place: place)
      }
      _ = try cells.written(payee.name, place: place)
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
