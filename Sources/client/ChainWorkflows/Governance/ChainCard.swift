package import Cryptography
internal import Foundation
package import LedgerClient
package import LedgerModel
internal import NetworkLayout
internal import SwiftProtobuf
internal import Wire
internal import Wording

/// The facts that other chains need to link to a chain: all of them public.
///
/// The signature shows only that the file is whole. Governors believe a card because they have
/// compared its fingerprint with its maker by another way.
package struct ChainCard: Codable {
  /// A router of the chain, with its public keys in hexadecimal digits.
  package struct Router: Codable, Hashable {
    package var name: String
    var signing: String
    var sealing: String
    /// Where other chains' routers reach it.
    package var host: String
    package var port: Int

    package init(_ keys: PublicIdentity, host: String, port: Int) {
      name = keys.name
      signing = keys.signing.encoded.hex
      sealing = keys.sealing.encoded.hex
      self.host = host
      self.port = port
    }
  }

  /// The names of one kind that begin with a prefix, as a register has them.
  struct Range: Codable {
    var kind: String
    var prefix: String
    var place: String
  }

  /// A chain with the ranges that it records.
  struct Chain: Codable {
    var name: String
    var id: String
    var ranges: [Range]
  }

  /// The genesis document, byte for byte.
  var document: String
  var chain: Chain
  /// The header from which on the chain can be believed, as a `ChainRecord` in hexadecimal digits.
  var anchor: String
  package var routers: [Router]
  /// For a hub: the chains that it passes records on for.
  var behind: [Chain]?
  /// The services whose identity checks count there, each as a `Provider` in hexadecimal digits.
  var providers: [String]
  /// `SUITE:KEY:SIGNATURE`, over the fingerprint's digest.
  var signature: String = ""

  /// The card of a chain that has yet to start.
  package init(_ genesis: Genesis, routers: [Router]) {
    document = String(decoding: genesis.document, as: UTF8.self)
    chain = Chain(genesis, genesis.registers)
    anchor = WireChainRecord(first: genesis).encoded.hex
    self.routers = routers.sorted { $0.name < $1.name }
    providers = []
  }

  /// The card of a running chain.
  package static func of(_ ledger: RemoteLedger, routers: [Router]) async throws -> ChainCard {
    var card = ChainCard(ledger.genesis, routers: routers)
    let registers = try await ledger.registers().registers
    card.chain = Chain(ledger.genesis, registers)
    card.anchor = try await ledger.anchor().encoded.hex
    card.providers = try await ledger.settings().providers.records.map(\.encoded.hex)
    guard registers.isHub else { return card }
    var behindHub: [Chain] = []
    let byChain = Dictionary(
      grouping: registers.records.filter { !$0.namesHub }, by: \.chain.octets.hex)
    for (id, ranges) in byChain.sorted(by: { $0.key < $1.key }) {
      guard let digest = Digest(hex: id), let trust = try await ledger.trustedChain(digest).record
      else { continue }
      behindHub.append(Chain(name: trust.name, id: id, ranges: ranges.map(Range.init)))
    }
    card.behind = behindHub
    return card
  }

  /// Reads a card, and refuses one with another fingerprint.
  package static func read(_ path: String, fingerprint: String) throws -> ChainCard {
    let card = try Files.decode(Self.self, from: URL(filePath: path))
    try card.check(in: path, fingerprint: fingerprint)
    return card
  }

  private func check(in path: String, fingerprint wanted: String) throws {
    guard isSigned(try statement()) else {
      throw Objection("\(path) differs from what its maker signed: ask for the file again")
    }
    // The right fingerprint is not shown: it must come from the card's maker.
    guard Self.digits(of: try fingerprint()) == Self.digits(of: wanted)
    else {
      throw Objection(
        "--id is '\(wanted)', and \(path) has another fingerprint: ask its maker for both again")
    }
    let genesis = try genesis()
    let trusted = try record().idOfHeaders
    guard genesis.lineageID.hex == chain.id, genesis.name == chain.name, chain.name.isFolderName,
      trusted == genesis.chainID.bytes
    else { throw Objection("\(path) describes another chain than its genesis document") }
  }

  package var name: String { chain.name }

  /// The first 128 bits of the card's digest, in groups that can be read out.
  package func fingerprint() throws -> String {
    try Array(digest().bytes.prefix(16)).chunks(of: 2).map(\.hex).joined(separator: "-")
  }

  package func write(to path: String, signedWith key: PrivateKey) throws {
    let suite = key.publicKey.suite
    var signed = self
    let statement = try statement()
    let signature = try suite.suite.sign(statement.span, with: key)
    signed.signature = "\(suite.name):\(key.publicKey.encoded.hex):\(signature.bytes.hex)"
    try Files.encode(signed, to: URL(filePath: path))
  }

  package func genesis() throws -> Genesis { try Genesis(document: Array(document.utf8)) }

  func record() throws -> WireChainRecord {
    try WireChainRecord(serializedBytes: [UInt8](hex: anchor) ?? [])
  }

  private func isSigned(_ statement: [UInt8]) -> Bool {
    let parts = signature.split(separator: ":").map(String.init)
    guard parts.count == 3, let suite = SuiteID(name: parts[0])?.suite,
      let key = try? suite.publicKey([UInt8](hex: parts[1]) ?? [], use: .signing),
      let signature = Signature([UInt8](hex: parts[2]) ?? [])
    else { return false }
    return suite.isValid(signature, of: statement.span, by: key)
  }

  private static func digits(of fingerprint: String) -> String {
    fingerprint.lowercased().replacing("-", with: "").replacing(" ", with: "")
  }

  /// The bytes that are signed. They are text, and so cannot pass for a statement of a chain.
  private func statement() throws -> [UInt8] { Array("yilian card \(try digest().hex)".utf8) }

  private func digest() throws -> Digest {
    var unsigned = self
    unsigned.signature = ""
    let encoder = JSONEncoder()
    encoder.outputFormatting = [.sortedKeys]
    let bytes = Array(try encoder.encode(unsigned))
    return SuiteID.sm.suite.hash(bytes.span)
  }
}

extension ChainCard.Chain {
  fileprivate init(_ genesis: Genesis, _ registers: Registers) {
    self.init(
      name: genesis.name, id: genesis.lineageID.hex,
      ranges: registers.recorded.map(ChainCard.Range.init))
  }

  /// The region code of the province whose claims it decides.
  var region: String? {
    ranges.first { $0.kind == "claim" && $0.prefix.count == 2 }.map { $0.prefix + "0000" }
  }

  /// The chain with its ranges of one kind only.
  func keeping(_ kind: String) -> Self {
    Self(name: name, id: id, ranges: ranges.filter { $0.kind == kind })
  }

  var linked: LinkedChain {
    var registers = Registers()
    for range in ranges {
      registers.set(
        WireRegister.with {
          $0.kind = range.kind
          $0.prefix = range.prefix
          $0.place = range.place
          $0.organisation = name
        })
    }
    return LinkedChain(id: Digest(hex: id) ?? .zero, ranges: registers)
  }
}

extension ChainCard.Range {
  fileprivate init(_ register: WireRegister) {
    self.init(kind: register.kind, prefix: register.prefix, place: register.place)
  }
}
