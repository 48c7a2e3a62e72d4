package import SwiftProtobuf

/// By whom a foreign chain's record is proven.
public struct ForeignGrade: Hashable, Sendable, Encodable {
  /// The check that keeps a lying node from forging a record.
  public enum Basis: String, Sendable, Encodable {
    /// Fabric: peers signed the record as the committed state.
    case endorsed
    /// FISCO BCOS: sealers signed the block, and the record's author signed the record.
    case author
    /// FISCO BCOS: sealers signed the block. The gateway says that several nodes read it alike.
    case nodes
    /// The record's author signed it. Only its owner sees the evidence, which has other records.
    case signature
    /// The owner has confirmed evidence that only the owner sees, because it has other records.
    case owner
  }

  /// The chain and its contract.
  public let chain: String
  public let basis: Basis
  /// Each peer with its organisation, the start of each sealer's key, or the owner's organisation.
  public let signers: [String]
  /// The block that wrote the record.
  public let block: UInt64
  /// The name in the author's certificate.
  public package(set) var author: String?

  package init(chain: String, basis: Basis, signers: [String], block: UInt64) {
    self.chain = chain
    self.basis = basis
    self.signers = signers
    self.block = block
  }
}

/// A record whose evidence holds under a trust root.
package struct ProvenEvent: Sendable {
  /// The rule of the mapping that it is for.
  package let rule: TrustRoot.Collected
  package let fields: ForeignValue
  /// Higher for a later state of the same record.
  package let version: UInt64
  /// The time of its block or its query, in seconds since 1970.
  package let time: Int
  package let grade: ForeignGrade

  /// Whether it meets the condition of its rule.
  package var isRecord: Bool {
    get throws(ForeignFault) {
      for (template, value) in (rule.when ?? [:]).sorted(by: { $0.key < $1.key })
      where try ForeignValue.text(template).filled(from: fields).argument != value.argument {
        return false
      }
      return true
    }
  }

  /// Blocks below 2³¹, and 2³² places in each.
  static func version(block: UInt64, place: UInt64) throws(ForeignFault) -> UInt64 {
    guard block <= Int32.max, place <= UInt32.max else {
      throw ForeignFault(.malformed, "the record is at place \(place) of block \(block)")
    }
    return block << 32 | place
  }
}

extension ProvenEvent {
  /// For a preview of a mapping: nothing proves it.
  package init(supposing fields: ForeignValue, for rule: TrustRoot.Collected, in block: UInt64) {
    let grade = ForeignGrade(chain: "", basis: .endorsed, signers: [], block: block)
    self.init(rule: rule, fields: fields, version: block &<< 32, time: 0, grade: grade)
  }
}

extension TrustRoot {
  /// Whether a joint decision leaves a transaction out.
  package func passesOver(_ id: String) -> Bool {
    (passOver ?? []).contains { $0.withoutHexMark.lowercased() == id }
  }

  /// Whether the records of a type are ordered by versions of their own. An event of FISCO BCOS may
  /// repeat an old state, while a query of Fabric always gives the newest.
  package func mapsVersions(of type: String) -> Bool {
    fisco != nil
      && (collect ?? []).filter { $0.type == type }.allSatisfy { rule in
        let template = ForeignValue.list([rule.body ?? .null, rule.state ?? .null]).json
        return [#""version":"#, #""position":"#].contains { template.contains(Array($0.utf8)) }
      }
  }

  /// An attachment's size, less what sealing adds.
  package static let evidenceBytes: Int = 2 * 1_024 * 1_024 - 1_024
}

extension Message {
  /// Reads a message of another chain, which has fields that ours leaves out.
  package init(foreign bytes: [UInt8]) throws(ForeignFault) {
    var options = BinaryDecodingOptions()
    options.discardUnknownFields = true
    options.messageDepthLimit = 32
    do { try self.init(serializedBytes: bytes, options: options) } catch {
      throw ForeignFault(.malformed, "\(bytes.count) bytes are not a \(Self.protoMessageName)")
    }
  }
}
