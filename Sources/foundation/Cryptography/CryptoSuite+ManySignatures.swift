internal import SM2Curve

/// The claim that a key has signed a digest, such as a transaction's id.
package struct SignatureClaim: Sendable {
  /// So many claims take SM2 about the time of two.
  package static var groupCount: Int { SignatureLanes.width }

  let signature: Signature
  let message: Digest
  let key: PublicKey

  package init(_ signature: Signature, of message: Digest, by key: PublicKey) {
    (self.signature, self.message, self.key) = (signature, message, key)
  }
}

extension CryptoSuite {
  /// As `isValid(_:of:by:)` for each of at most `SignatureClaim.groupCount` claims.
  package func areValid(_ claims: [SignatureClaim]) -> [Bool] {
    let usesLanes = claims.count > 1 && (self as? SMSuite)?.usesTables == true
    let accepted = usesLanes ? SM2Verifier.shared.acceptInLanes(claims) : nil
    return claims.enumerated().map { index, claim in
      accepted?[index] == true
        || isValid(claim.signature, of: claim.message.bytes.span, by: claim.key)
    }
  }
}
