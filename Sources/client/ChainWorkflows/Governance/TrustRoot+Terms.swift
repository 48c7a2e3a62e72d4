internal import BuiltinContracts
internal import Cryptography
package import ForeignChains
package import Foundation
package import LedgerClient
internal import LedgerModel
internal import NetworkLayout
internal import SwiftProtobuf
package import Wire
package import Wording

// A foreign chain's trust root: its file, the registers that it needs, and its words for voters.
extension TrustRoot {
  /// Reads the file that governors agree on. Its certificates may be paths beside it.
  package init(file: URL) throws {
    self = try Files.decode(TrustRoot.self, from: file)
    try replaceCertificates { entry in
      guard (try? [entry].certificates("")) == nil else { return [entry] }
      let path = URL(filePath: entry, relativeTo: file.deletingLastPathComponent())
      let bytes = try Files.read(path)
      guard let read = try? SignerCertificates.read(bytes) else {
        throw Objection.usage("\(path.path) is not a certificate: name a file in PEM or DER")
      }
      return read.map { Data($0).base64EncodedString() }
    }
    do { try check() } catch { throw Objection.usage("\(file.path): \(error.description)") }
    if let type = messageTypes.first(where: { !RelayContract.messageTypeNames.contains($0) }) {
      throw Objection.usage(
        "\(file.path): '\(type)' is not a type of message: see docs/spec/20-relay.md")
    }
  }
}

extension RemoteLedger {
  /// The registers that are missing for this chain to take a foreign chain's ranges.
  package func registers(for root: TrustRoot, over terms: WireChannelRecord) async throws
    -> [WireRegister]
  {
    guard try await standing().settings.rulesVersion > 1 else {
      throw Objection(
        "a foreign chain needs protocol version 2: see docs/operating/upgrading.md")
    }
    guard try await value(of: Member.asset(root.recipient)).fact != nil else {
      throw Objection.usage("recipient is '\(root.recipient)': name a member of this chain")
    }
    let ownRegisters = try await registers().registers
    return try (root.ranges ?? []).compactMap { range in
      let known = ownRegisters.register(range.kind, for: range.prefix)
      guard known?.chain != terms.remoteChain else { return nil }
      let isFree = known.map { $0.prefix.isEmpty && $0.chain.isEmpty } ?? true
      guard isFree else {
        throw Objection(
          "ranges has \(range.kind) \(range.prefix)…, which a register gives to another chain "
            + "or to this one: see 'yilian register list'")
      }
      return WireRegister.with {
        $0.kind = range.kind
        $0.prefix = range.prefix
        $0.chain = terms.remoteChain
      }
    }
  }
}

extension WireChannelRecord {
  /// Whom its trust root trusts, for those who vote on it; `nil` if it has none.
  package var trustWords: Words? {
    guard !trustRoot.isEmpty else { return nil }
    let digest = sha256(trustRoot.octets).hex
    guard let root = try? TrustRoot(decoding: trustRoot.octets) else {
      return "a trust root that this version cannot read, SHA-256 \(digest)"
    }
    guard let fisco = root.fisco else {
      return "\(root.name), endorsed by \(root.fabric?.policy ?? ""); trust root SHA-256 \(digest)"
    }
    return
      "\(root.name), sealed by a quorum of \(fisco.sealers.count); trust root SHA-256 \(digest)"
  }
}

extension ForeignGrade {
  /// By whom the record is proven.
  package var words: Words {
    let all = signers.joined(separator: ", ")
    return switch basis {
    case .endorsed: "\(chain), block \(block): endorsed by \(all)"
    case .author: "\(chain), block \(block): signed by \(author ?? ""), and sealed by \(all)"
    case .nodes:
      """
      \(chain), block \(block): sealed by \(all). That it is an event rests on restricted \
      deployment, and on the gateway's report that several nodes agree
      """
    case .signature:
      """
      \(chain): signed by \(author ?? ""). Only the owner sees the evidence of block \(block), \
      because it holds other records
      """
    case .owner:
      """
      \(chain): confirmed by \(all), which owns the invoice. Only the owner sees the evidence of \
      block \(block), because it holds other records
      """
    }
  }
}
