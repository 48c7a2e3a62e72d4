internal import BuiltinContracts

/// The SMS of the stand-in provider, none of which is sent.
package enum StandInSMS {
  package static let code: String = "123456"

  /// A code fits only the person and the phone that it was asked for.
  package static func challenge(_ number: String, _ phone: String) -> String {
    String(AccountSignedCheck.person(number, salt: phone).prefix(32))
  }
}
