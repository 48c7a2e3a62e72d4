internal import Audit
internal import Documents
internal import ForeignChains
internal import Foundation
internal import LedgerModel
internal import NetworkLayout
internal import Wire
internal import Wording
internal import Workflows

/// A proof as it was handed over. Its kind follows from its bytes, and never from its name.
/// - Source: docs/guides/checking.md.
struct ProofFile {
  enum Kind: String, Encodable {
    case bundle
    case certificate
    case packet
    case evidence
    case audit
  }

  enum Content {
    case bundle(WireProofBundle)
    case packet(WirePacketProof)
    /// A foreign chain's evidence, with the proof of its packet.
    case evidence
    case audit
  }

  let name: String
  let bytes: [UInt8]
  let kind: Kind
  let content: Content

  /// Reads a file of the disk, if it is not too large for a proof.
  static func bytes(at path: String) throws -> [UInt8] {
    do {
      return try Files.read(URL(filePath: path), atMost: Limits.proofFileBytes)
    } catch .tooLarge {
      throw Failure.refused(
        "NOT PROVEN: \(path) is larger than 1 GiB: only an audit export can be, which "
          + "'yilian audit verify' checks")
    }
  }

  init(name: String, _ bytes: [UInt8]) throws {
    self.name = name
    self.bytes = bytes
    if bytes.starts(with: "%PDF-".utf8) {
      guard let attached = try FileForm.attachment(named: "proof.bundle", in: bytes) else {
        throw Failure.refused(
          "NOT PROVEN: \(name) carries no proof: use the certificate as it was issued")
      }
      kind = .certificate
      content = .bundle(try Self.bundle(attached, in: name))
    } else if let packet = try? WirePacketProof(strict: bytes, limit: Limits.bundleBytes),
      packet.sequence > 0
    {
      kind = .packet
      content = .packet(packet)
    } else if (try? ForeignSavedProof(strict: bytes, limit: Limits.proofFileBytes))?.format == 1 {
      kind = .evidence
      content = .evidence
    } else if (try? AuditExport(strict: bytes, limit: Limits.proofFileBytes))?.body.isEmpty == false
    {
      kind = .audit
      content = .audit
    } else {
      kind = .bundle
      content = .bundle(try Self.bundle(bytes, in: name))
    }
  }

  private static func bundle(_ bytes: [UInt8], in name: String) throws -> WireProofBundle {
    do {
      return try WireProofBundle(strict: bytes, limit: Limits.proofFileBytes, counts: .bundle)
    } catch {
      throw Failure.refused("NOT PROVEN: \(name): \(ModelFault.wire(error))")
    }
  }

  /// The lines with which files are compared; `nil` if there are none.
  /// - Parameter path: Of such lines beside the proof.
  func digests(orAt path: String?) throws -> String? {
    var lines = try path.map { try Files.read(URL(filePath: $0), atMost: Files.dataBytesMax) }
    for name in ["digests.txt", "blindings.txt"] where lines == nil && kind == .certificate {
      lines = try FileForm.attachment(named: name, in: bytes)
    }
    return lines.map { String(decoding: $0, as: UTF8.self) }
  }
}

/// The facts that a proof of any kind proves, as they are shown.
protocol ProofView: Encodable {
  /// The gist, for a list of files.
  var summary: Words { get }
  /// Bad news about what is proven.
  var warnings: [Words] { get }

  func show()
}

extension ProofView {
  var warnings: [Words] { [] }
}
