internal import Cryptography
internal import Foundation
internal import Synchronization

/// How many signatures of the suite this machine checks, with all its cores and nothing else to do.
struct BareVerify {
  let suite: any CryptoSuite

  /// Checks a second as nodes make them, and for SM2 also by OpenSSL; over two seconds in all.
  func rates() async throws -> (usual: Double, openSSL: Double?) {
    guard suite.id == .sm else { return (try await rate(seconds: 2), nil) }
    SM2Verification.tables.adopt()
    let openSSL = BareVerify(suite: SMSuite(verification: .openSSL))
    return (try await rate(seconds: 1), try await openSSL.rate(seconds: 1))
  }

  private func rate(seconds: Double) async throws -> Double {
    let key = try suite.generateSigningKey()
    let message = randomBytes(32)
    let signature = try suite.sign(message.span, with: key)
    let (suite, publicKey) = (self.suite, key.publicKey)
    let total = Atomic<Int>(0)
    let elapsed = await Workers.run { _ in
      let end = ContinuousClock.now + .seconds(seconds)
      var count = 0
      while ContinuousClock.now < end {
        for _ in 0..<16 where suite.isValid(signature, of: message.span, by: publicKey) {
          count += 1
        }
      }
      total.add(count, ordering: .relaxed)
    }
    return Double(total.load(ordering: .relaxed)) / elapsed
  }
}

/// Runs work on as many threads as there are cores, off the cooperative pool.
enum Workers {
  static let count = ProcessInfo.processInfo.activeProcessorCount

  /// - Returns: Seconds until the last one was done.
  static func run(_ body: @escaping @Sendable (_ worker: Int) -> Void) async -> Double {
    await withCheckedContinuation { continuation in
      DispatchQueue.global().async {
        let start = ContinuousClock.now
        DispatchQueue.concurrentPerform(iterations: count, execute: body)
        continuation.resume(returning: (ContinuousClock.now - start).seconds)
      }
    }
  }
}

extension Duration {
  var seconds: Double {
    Double(components.seconds) + Double(components.attoseconds) / 1e18
  }
}
