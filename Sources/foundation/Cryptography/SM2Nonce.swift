internal import CSodium

/// The secret number k of one signature or one wrapped key.
enum SM2Nonce {
  /// A nonce is unfit once in 2³²; four in a row mean that the machine errs.
  private static let attemptCountMax = 4
  /// Bytes of stack to wipe: several times what the arithmetic takes.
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
    let context = SecretBytes(copying: context, in: .ordinary)
    for _ in 0..<attemptCountMax {
      let result = wipingStack { attempt(.sm3(of: [randomness(), secret, context])) }
      if let result { return result }
    }
    throw .libraryFailure(operation: "the self-check of SM2")
  }

  /// Runs `body`, then wipes the stack that it used: Swift cannot wipe single values there.
  static func wipingStack<Result>(_ body: () -> Result) -> Result {
    @inline(never) func inDeeperFrame() -> Result { body() }
    defer { sodium_stackzero(stackByteCount) }
    return inDeeperFrame()
  }
}
