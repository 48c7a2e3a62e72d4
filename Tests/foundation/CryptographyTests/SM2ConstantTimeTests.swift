import Foundation
import SM2Curve
import TestSupport
import Testing

@testable import Cryptography

/// Three looks for leaks. Each must also find a leak that is there on purpose.
@Suite(.serialized) struct SM2ConstantTimeTests {
  private static let timingCount =
    ProcessInfo.processInfo.environment["YILIAN_SM2_TIMINGS"].flatMap { Int($0) } ?? 0
  private let probe = URL(filePath: "/proc/self/exe").resolvingSymlinksInPath()
    .deletingLastPathComponent().appending(path: "sm2-probe").path

  #if arch(x86_64)
    @Test("The machine code for secrets has no branch, unlike that for public values")
    func machineCode() throws {
      let script = Checkout.root.appending(path: "scripts/check-constant-time").path
      let sound = try run(script, probe)
      #expect(sound.status == 0, "\(sound.output)")
      for function in ["leakByBranch", "JacobianPointV1poi"] {
        let leaky = try run(script, probe, function)
        #expect(leaky.status == 1 && leaky.output.contains("branch:"), "\(leaky.output)")
      }
    }
  #endif

  @Test(
    "Valgrind sees no branch or address that depends on a secret, unless one is added",
    arguments: [("none", 0), ("branch", 99), ("lookup", 99)])
  func dataFlow(leak: String, status: Int32) throws {
    let found = try run("valgrind", "--quiet", "--error-exitcode=99", probe, leak)
    #expect(found.status == status, "\(found.output)")
  }

  @Test("Fixed and random secrets take the same time", .enabled(if: timingCount > 0))
  func timing() throws {
    let key = try SMSuite().generateSigningKey()
    let (signer, digest) = (SM2Signer(key), randomBytes(32))
    let signing = difference { _ = signer.sign(digest: digest, nonce: $0) }
    let wrapping = difference { _ = SM2Wrapper.wrap($0, to: .generator, nonce: $0) }
    let leaking = difference {
      _ = CombTable.smallGenerator.isValid(
        digest + $0.copyBytes(), ofDigest: digest, generator: .smallGenerator)
    }
    print("Welch's t: signing \(signing), wrapping \(wrapping), verifying \(leaking)")
    #expect(signing < 4.5 && wrapping < 4.5 && leaking > 4.5)
  }

  /// Welch's |t| between the times for the secret 1 and for random ones, in random order.
  private func difference(_ work: (SecretBytes) -> Void) -> Double {
    let one = [UInt8](repeating: 0, count: 31) + [1]
    let kinds = (0..<Self.timingCount).map { _ in Int.random(in: 0...1) }
    let secrets = kinds.map { SecretBytes(copying: [one, randomBytes(32)][$0], in: .ordinary) }
    let times = secrets.map { secret in ContinuousClock().measure { work(secret) } / .seconds(1) }
    // The slower half tells of other programs.
    let median = times.sorted()[times.count / 2]
    let groups = (0...1).map { kind in
      let kept = zip(kinds, times).filter { $0 == kind && $1 <= median }.map(\.1)
      let count = Double(kept.count)
      let mean = kept.reduce(0, +) / count
      let squares = kept.map { pow($0 - mean, 2) }.reduce(0, +)
      return (mean: mean, variance: squares / (count - 1) / count)
    }
    return abs(groups[0].mean - groups[1].mean) / sqrt(groups[0].variance + groups[1].variance)
  }

  private func run(_ command: String...) throws -> (status: Int32, output: String) {
    let (process, pipe) = (Process(), Pipe())
    process.executableURL = URL(filePath: "/usr/bin/env")
    process.arguments = command
    process.standardOutput = pipe
    process.standardError = pipe
    try process.run()
    let output = pipe.fileHandleForReading.readDataToEndOfFile()
    process.waitUntilExit()
    return (process.terminationStatus, String(decoding: output, as: UTF8.self))
  }
}
