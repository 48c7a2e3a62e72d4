internal import BuiltinContracts

/// The SMS of the stand-in provider, none of which is sent.
package enum StandInSMS {
  package static let code: String = "123456"

  /// A code fits only the person and the phone that it was asked for.
  /// The stand-in remembers nothing, so the challenge ends with the digest of the payee, if any.
  package static func challenge(_ number: String, _ phone: String, showing payee: ShownPayee? = nil)
    -> String
  {
    String(AccountSignedCheck.person(number, salt: phone).prefix(32)) + (payee?.digest ?? "")
  }

  /// The code of an SMS that showed a consent fits only that one.
  package static func challenge(_ number: String, _ phone: String, for consent: ShownConsent)
    -> String
  {
    challenge(number, [phone, consent.grantee, consent.purpose].joined(separator: "\n"))
  }
}
