internal import CSodium

/// The secret number k of one signature or one wrapped key.
enum SM2Nonce {
  static let byteCount = 32
  /// A nonce is unfit once in 2³²; four in a row mean that the machine errs.
  private static let attemptCountMax = 4
  /// Bytes of stack to wipe: twice what the arithmetic takes in lanes.
  private static let stackByteCount = 16_384

  /// Gives `attempt` new nonces until it has a result.
  ///
  /// Each is the digest of fresh randomness, `secret` and `context`. So a restored snapshot of a
  /// machine, whose randomness repeats, still does not use one nonce for two messages.
  static func draw<Result>(
    secret: SecretBytes, context: [UInt8],
    randomness: () -> SecretBytes = { SecretBytes(randomByteCount: 32, in: .ordinary) },
    attempt: (SecretBytes) -> Result?
  ) throws(CryptographyFault) -> Result {
    try draw(secrets: [secret], context: context, randomness: randomness, attempt: attempt)
  }

  /// The same with one nonce for each secret, joined. Each has its own 32 bytes of `randomness`.
  static func draw<Result>(
    secrets: [SecretBytes], context: [UInt8], randomness: () -> SecretBytes,
    attempt: (SecretBytes) -> Result?
  ) throws(CryptographyFault) -> Result {
    for _ in 0..<attemptCountMax {
      let result = wipingStack { attempt(nonces(secrets, context, randomness())) }
      if let result { return result }
    }
    throw .libraryFailure(operation: "the self-check of SM2")
  }

  private static func nonces(
    _ secrets: [SecretBytes], _ context: [UInt8], _ randomness: SecretBytes
  ) -> SecretBytes {
    SecretBytes(count: secrets.count * byteCount, in: .ordinary) { start in
      for (index, secret) in secrets.enumerated() {
        let nonce = randomness.withBytes { random in
          secret.withBytes { secret in
            let own = random.extracting(droppingFirst: index * byteCount)
            return HashFunction.sm3.hash(
              secret: own.extracting(first: byteCount), secret, context.span)
          }
        }
        nonce.write(
          to: UnsafeMutableRawBufferPointer(start: start + index * byteCount, count: byteCount))
      }
    }
  }

  /// Runs `body`, then wipes the stack that it used: Swift cannot wipe single values there.
  static func wipingStack<Result>(_ body: () -> Result) -> Result {
    @inline(never) func inDeeperFrame() -> Result { body() }
    defer { sodium_stackzero(stackByteCount) }
    return inDeeperFrame()
  }
}
