import Cryptography
import NetworkLayout
import Workflows

/// Routers' reports in which every other chain's news has one age.
struct SameNews: OriginNews {
  let ageMs: UInt64?

  func origin(_ chain: [UInt8], through hub: [UInt8]) -> RouterReport.Origin {
    RouterReport.Origin(chain: chain.hex, name: "", ageMs: ageMs)
  }
}
