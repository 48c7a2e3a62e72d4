internal import LedgerClient
package import Wording

extension String {
  /// A note about this identity number's wrong check digit; `nil` if the digit is right.
  /// Some issued numbers have a wrong one, so none is refused. The note leaves the number out.
  package var checkDigitNote: Words? {
    guard BlindIndex.hasWrongCheckDigit(self) else { return nil }
    return "the identity number has a wrong check digit: compare it with the person's document"
  }
}
