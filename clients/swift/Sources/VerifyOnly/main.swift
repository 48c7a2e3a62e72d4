// Verifies a proof file. It builds neither the HTTP stack nor the contracts.

import Foundation
import LedgerModel
import LightVerifier
import Wire

guard CommandLine.arguments.count == 3 else {
  print("usage: VerifyOnly GENESIS BUNDLE")
  exit(2)
}
do {
  let files = try CommandLine.arguments.dropFirst().map {
    [UInt8](try Data(contentsOf: URL(filePath: $0)))
  }
  let bundle = try WireProofBundle(strict: files[1], limit: Limits.bundleBytes, counts: .bundle)
  for fact in try LightVerifier(genesis: Genesis(document: files[0])).verify(bundle).facts {
    if case .value(let value) = fact { print("proven", value.asset) }
    if case .trail(let trail) = fact { print("proven", trail.current.asset) }
  }
} catch {
  print("NOT PROVEN:", error)
  exit(1)
}
