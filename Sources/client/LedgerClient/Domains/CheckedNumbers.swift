package import BuiltinContracts
package import Cryptography
internal import LedgerModel
internal import LightVerifier
internal import Wire

// U16. Neither a provider nor a contract has the index key, so only a keeper can tell whether the
// identity number that was checked is that of the account.

extension BlindIndex {
  /// The salt and the identity number of an outcome, for the holders of this index key.
  package func sealed(
    _ number: String, _ salt: String, of check: AccountSignedCheck
  ) throws(CryptographyFault) -> [UInt8] {
    let nonce = randomBytes(suite.nonceByteCount)
    let text = Array("\(salt):\(number)".utf8)
    let signed = check.signedText
    return try nonce
      + suite.seal(text.span, key: key(of: check), nonce: nonce, authenticating: signed.span)
  }

  /// The identity number that the provider checked, if the outcome names its holder's account.
  fileprivate func holder(in recorded: AccountRecordCheck) -> String? {
    let nonce = Array(recorded.sealed.prefix(suite.nonceByteCount))
    let sealed = Array(recorded.sealed.dropFirst(suite.nonceByteCount))
    let signed = recorded.check.signedText
    guard
      let text = try? suite.open(
        sealed.span, key: key(of: recorded.check), nonce: nonce, authenticating: signed.span
      ).copyBytes(), let colon = text.firstIndex(of: UInt8(ascii: ":"))
    else { return nil }
    let salt = String(decoding: text[..<colon], as: UTF8.self)
    let number = String(decoding: text[(colon + 1)...], as: UTF8.self)
    return AccountSignedCheck.person(number, salt: salt) == recorded.check.person
      && person(number).hex == recorded.check.account ? number : nil
  }

  private func key(of check: AccountSignedCheck) -> SecretBytes {
    let derived = tag(.blindPerson, [0x20] + check.digest.bytes).bytes
    return SecretBytes(copying: Array(derived.suffix(suite.symmetricKeyByteCount)))
  }
}

extension AccountSignedCheck {
  /// Only a provider writes an id that begins so: `consent:` in hexadecimal.
  private static let shownMark: String = "636f6e73656e743a"

  /// Whether the provider says that its SMS showed the grantee and the purpose.
  package var showedConsent: Bool { id.hasPrefix(Self.shownMark) }

  package mutating func markConsentShown() {
    id = Self.shownMark + id.dropFirst(Self.shownMark.count)
  }
}

extension RemoteLedger {
  /// Whether a consent rests on a provider's check of somebody else than its grantor. A member
  /// without the index key cannot tell, and relies on the registrar. Nobody relies on a registrar
  /// that gains by the consent, and its SMS must have shown that.
  func restsOnOtherCheck(
    _ consent: String, as identity: Identity
  ) async throws(LedgerClientFault) -> Bool {
    guard !consent.isEmpty else { return false }
    let (state, answer) = try await message(
      AuthorisationState.self, of: AuthorisationContract.asset(consent))
    guard let state, !state.check.isEmpty else { return false }
    let standing = try await standing()
    let (registrar, grantee) = (state.registrar, state.facts.grantee)
    let isDoubted =
      standing.registers.speaks(registrar, for: grantee)
      || standing.registers.speaks(grantee, for: registrar)
    guard try await member(identity.member).isKeeper else { return isDoubted }
    let asset = AccountContract.asset(ofCheck: state.check)
    guard let recorded = try await message(AccountRecordCheck.self, of: asset).message else {
      return true
    }
    if isDoubted, recorded.check.means == .sms, !recorded.check.showedConsent { return true }
    let indexes = try await blindIndexes(for: identity)
    guard let number = indexes.compactMap({ $0.holder(in: recorded) }).first,
      let grantor = answer.fact?.subjects
    else { return true }
    let tags = indexes.map { $0.person(number).bytes }
    return grantor.subjects.contains { !tags.contains($0.tag.octets) }
  }
}
