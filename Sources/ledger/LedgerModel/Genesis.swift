public import Cryptography
internal import Foundation
internal import SwiftProtobuf
public import Wire

/// The first state of a chain, from which everything else is proven.
///
/// - Source: docs/spec/06-registry.md, rules G1 to G4.
public struct Genesis: Sendable {
  public var name: String { content.name }
  public var suiteID: SuiteID { content.suiteID }
  public var timeMs: UInt64 { content.timeMs }
  public var validators: ValidatorSet { content.validators }
  public var observers: ObserverSet { content.observers }
  public var organisations: [WireOrganisationRecord] { content.organisations }
  public var members: [Member] { content.members }
  public var settings: ChainSettings { content.settings }
  public var registers: Registers { content.registers }
  /// The chain that this one continues. Its organisations, members, settings and registers are then
  /// those with which the first chain of the line was founded.
  public var predecessor: Predecessor? { content.predecessor }
  /// Whether the programs of commit 4ac7929 can read the document.
  public var mayBeLegacy: Bool { content.mayBeLegacy }
  /// Hash of the document's bytes; every signed message covers it.
  public var chainID: Digest { content.chainID }
  /// The document as received.
  public var document: [UInt8] { content.document }
  private let content: GenesisContent

  public var suite: any CryptoSuite { suiteID.suite }

  /// Reads a genesis document: the protobuf JSON form of `Genesis`, hashed byte for byte.
  public init(document: [UInt8]) throws(ModelFault) {
    try self.init(document: document, admitsLegacy: false)
  }

  /// - Parameter admitsLegacy: Whether to pass over the settings and index keys that only commit
  ///   4ac7929 accepted. That serves to verify its chain, not to run it.
  public init(document: [UInt8], admitsLegacy: Bool) throws(ModelFault) {
    content = try GenesisContent(document, admitsLegacy: admitsLegacy)
  }

  /// Writes a document that `init(document:)` reads.
  public static func document(_ wire: WireGenesis) -> [UInt8] {
    do {
      var options = JSONEncodingOptions()
      options.preserveProtoFieldNames = true
      let compact: [UInt8] = try wire.jsonUTF8Bytes(options: options)
      let object = try JSONSerialization.jsonObject(with: Data(compact))
      return [UInt8](
        try JSONSerialization.data(withJSONObject: object, options: [.prettyPrinted, .sortedKeys]))
        + [0x0a]
    } catch {
      preconditionFailure("a Genesis message always has a JSON form: \(error)")
    }
  }
}

/// A class, because every client and connection carries a genesis: a copy counts one reference.
private final class GenesisContent: Sendable {
  let name: String
  let suiteID: SuiteID
  let timeMs: UInt64
  let validators: ValidatorSet
  let observers: ObserverSet
  let organisations: [WireOrganisationRecord]
  let members: [Member]
  let settings: ChainSettings
  let registers: Registers
  let predecessor: Predecessor?
  let mayBeLegacy: Bool
  let chainID: Digest
  let document: [UInt8]

  init(_ document: [UInt8], admitsLegacy: Bool) throws(ModelFault) {
    guard document.count <= Limits.genesisBytes else {
      throw .wire(
        .tooLarge(message: "Genesis", bytes: document.count, limit: Limits.genesisBytes))
    }
    let wire: WireGenesis
    do {
      wire = try WireGenesis(jsonUTF8Bytes: document)
    } catch {
      throw .invalid(
        field: "genesis", value: "\(document.count) bytes",
        remedy: "it is not a genesis document (\(error)): use the file that the chain was made from"
      )
    }
    guard wire.format == (wire.hasPredecessor ? 2 : 1) else {
      throw .invalid(
        field: "genesis.format", value: "\(wire.format)",
        remedy: "this version reads format 1, and format 2 with a predecessor")
    }
    predecessor = wire.hasPredecessor ? try Predecessor(wire.predecessor) : nil
    mayBeLegacy = wire.format == 1 && wire.registers.isEmpty && wire.settings.rulesVersion == 0
    let isLenient = mayBeLegacy && admitsLegacy
    guard let suiteID = SuiteID(name: wire.suite) else {
      throw .invalid(field: "genesis.suite", value: wire.suite, remedy: "use sm, intl or nist")
    }
    let suite = suiteID.suite
    self.suiteID = suiteID
    self.document = document
    chainID = suite.hash(.genesis, document)
    name = try wire.name.checkedName(field: "genesis.name")
    timeMs = wire.timeMs
    var validators: [Validator] = []
    for validator in wire.validators {
      let name = try validator.name.checkedName(field: "genesis.validators.name")
      validators.append(
        Validator(
          name: name,
          publicKey: try suite.key(
            validator.signingKey.octets, use: .signing, field: "genesis.validators.\(name)")))
    }
    do {
      self.validators = try ValidatorSet(validators)
    } catch {
      throw .invalid(
        field: "genesis.validators", value: "\(validators.count)",
        remedy: "name 1 to 31 validators, each once: \(error)")
    }
    observers = try ObserverSet(
      wire.observers, beside: self.validators, suite: suite, field: "genesis.observers")
    var names: Set<String> = []
    for organisation in wire.organisations {
      let id = try organisation.id.checkedName(field: "genesis.organisations.id")
      guard names.insert(id).inserted else {
        throw .invalid(
          field: "genesis.organisations", value: id, remedy: "name each organisation once")
      }
    }
    guard names.count <= Roster.organisationsMax else {
      throw .invalid(
        field: "genesis.organisations", value: "\(names.count)",
        remedy: "name at most \(Roster.organisationsMax)")
    }
    organisations = wire.organisations
    var members: [Member] = []
    for member in wire.members {
      let member = try Member(member)
      guard !members.contains(where: { $0.id == member.id }) else {
        throw .invalid(field: "genesis.members", value: member.id, remedy: "name each member once")
      }
      guard wire.organisations.contains(where: { $0.id == member.organisation }) else {
        throw .invalid(
          field: "genesis.members.\(member.id).organisation", value: member.organisation,
          remedy: "name an organisation of this document")
      }
      _ = try suite.key(
        member.signingKey, use: .signing, field: "genesis.members.\(member.id).signing_key")
      _ = try suite.key(
        member.sealingKey, use: .sealing, field: "genesis.members.\(member.id).sealing_key")
      members.append(member)
    }
    let keepers = members.count { !$0.wrappedIndexKey.isEmpty }
    guard keepers <= BlindIndexKey.keepersMax || isLenient || wire.hasPredecessor,
      members.allSatisfy({ $0.indexGeneration == 0 })
    else {
      throw .invalid(
        field: "genesis.members.wrapped_index_key", value: "\(keepers) members",
        remedy: "give the first index key, of generation 0, to at most "
          + "\(BlindIndexKey.keepersMax) members")
    }
    self.members = members
    registers = try Registers(genesis: wire.registers) { names.contains($0) }
    settings = wire.hasSettings && !isLenient ? try ChainSettings(wire.settings) : .standard
  }
}

extension CryptoSuite {
  fileprivate func key(
    _ bytes: [UInt8], use: KeyUse, field: String
  ) throws(ModelFault) -> PublicKey {
    do {
      return try publicKey(bytes, use: use)
    } catch {
      throw .invalid(
        field: field, value: bytes.prefix(40).hex,
        remedy: "it is not a public key of suite \(id.name)")
    }
  }
}
