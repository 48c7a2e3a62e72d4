internal import SM2Curve

/// Signs with one SM2 key, by the generator's table and in constant time.
struct SM2Signer: Sendable {
  private let secret: SecretBytes
  /// 1 / (1 + d), which is as secret as d.
  private let inverse: SecretBytes
  private let identityDigest: [UInt8]

  init(_ key: PrivateKey) {
    secret = key.secret
    identityDigest = SM2Verifier.identityDigest(of: key.publicKey)
    inverse = SM2Nonce.wipingStack {
      SecretBytes(zeroCount: PrivateKey.secretByteCount, in: .guarded) { inverse in
        key.secret.withBytes { SecretComb.invert(secret: $0, into: &inverse) }
      }
    }
  }

  /// Signs `message` with a new nonce.
  func sign(_ message: Span<UInt8>) throws(CryptographyFault) -> Signature {
    let digest = HashFunction.sm3.hash(prefix: identityDigest, message).bytes
    return try SM2Nonce.draw(secret: secret, context: digest) { sign(digest: digest, nonce: $0) }
  }

  /// The signature with this nonce, unless it is unfit. A nonce used twice gives away the key.
  func sign(digest: [UInt8], nonce: SecretBytes) -> Signature? {
    let signature = SecretBytes.written(count: Signature.byteCount) { signature in
      secret.withBytes { secret in
        inverse.withBytes { inverse in
          nonce.withBytes {
            SecretComb.generator.sign(
              digest: digest.span, secret: secret, inverse: inverse, nonce: $0, into: &signature)
          }
        }
      }
    }
    return signature.flatMap { Signature($0.copyBytes()) }
  }
}
