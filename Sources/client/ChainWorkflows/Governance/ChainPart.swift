internal import BuiltinContracts
package import Cryptography
internal import Foundation
internal import LedgerClient
internal import LedgerModel
package import NetworkLayout
internal import SwiftProtobuf
package import Wire
internal import Wording

/// What one founder brings to a chain that several found together: all of it public.
///
/// Each founder signs its own part, and anyone puts the parts together. The same parts give the
/// same genesis document, so that founders only compare the chain's id.
package struct ChainPart: Codable {
  package struct Node: Codable, Hashable {
    package var name: String
    package var key: String
    /// Where the other founders' nodes reach it.
    package var host: String
    package var port: Int
    /// It is an observer unless the chain has three nodes: with two validators, the loss of either
    /// would stop the chain.
    package var isSpare: Bool?

    package init(name: String, key: String, host: String, port: Int) {
      self.name = name
      self.key = key
      self.host = host
      self.port = port
    }
  }

  package struct Keys: Codable, Hashable {
    package var signing: String
    package var sealing: String
    /// The founder's index key, wrapped to this member.
    package var indexKey: String?

    package init(signing: String, sealing: String) {
      self.signing = signing
      self.sealing = sealing
    }
  }

  package var suite: String
  package var timeMs: UInt64
  package var participants: Participants
  /// Of the participants' members, by their ids.
  package var keys: [String: Keys]
  package var nodes: [Node]
  /// The newest version of the rules that its founder's programs know, or the one that it named.
  package var rulesVersion: UInt64?
  /// Whether its founder named a version below the newest. Only then `rulesVersion` counts.
  var namesOlderRules: Bool?
  /// Those of a founder who goes live from `bureau.json`.
  package var routers: [ChainCard.Router]?
  /// Of all the rest, by the key of the first node, in hexadecimal digits.
  var signature = ""

  /// Reads a part and checks who signed it.
  package init(file path: String) throws {
    self = try Files.decode(Self.self, from: URL(filePath: path))
    guard let suiteID = SuiteID(name: suite), let node = nodes.first,
      let key = [UInt8](hex: node.key),
      let signature = [UInt8](hex: signature).flatMap({ Signature($0) }),
      let publicKey = try? suiteID.suite.publicKey(key, use: .signing),
      suiteID.suite.isValid(
        signature, of: try digest(suiteID.suite).bytes.span, by: publicKey)
    else {
      throw Objection(
        "\(path) differs from what its founder signed: ask for the file again")
    }
  }

  /// Reads a part for a chain that exists.
  package init(file path: String, of chainSuite: SuiteID) throws {
    try self.init(file: path)
    guard suite == chainSuite.name else {
      throw Objection.usage("\(path) is of suite \(suite), the chain's is \(chainSuite.name)")
    }
  }

  package init(
    suite: String, timeMs: UInt64, participants: Participants, keys: [String: Keys],
    nodes: [Node], routers: [ChainCard.Router]? = nil, rules: StartingRules,
    signedWith key: PrivateKey
  ) throws {
    self.suite = suite
    self.timeMs = timeMs
    self.participants = participants
    self.keys = keys
    self.nodes = nodes
    self.routers = routers
    rulesVersion = rules.version
    namesOlderRules = rules.isOlder ? true : nil
    guard let suite = SuiteID(name: suite)?.suite else { return }
    signature = try suite.sign(try digest(suite).bytes.span, with: key).bytes.hex
  }

  /// Of everything but the signature, in a form that does not depend on how the file is written.
  private func digest(_ suite: any CryptoSuite) throws -> Digest {
    var unsigned = self
    unsigned.signature = ""
    let encoder = JSONEncoder()
    encoder.outputFormatting = [.sortedKeys]
    return suite.hash(.genesis, Array(try encoder.encode(unsigned)))
  }
}

extension ChainPart {
  /// A founder speaks for its own organisations only: else it would vote for another's.
  private func checkOrganisations() throws {
    let own = participants.organisations.map(\.id)
    let named =
      participants.members.map(\.organisation)
      + participants.startingRegisters.map(\.organisation)
      + (participants.custodians ?? []).map(\.organisation)
    if let other = named.first(where: { !own.contains($0) }) {
      throw Objection(
        "the part of \(own.joined(separator: ", ")) names \(other), which is not its own: each "
          + "founder brings its own members and ranges of invoices")
    }
  }

  /// The rules of these parts, the same in whatever order they are given.
  /// - Parameter version: Without this, the lowest that a founder named, or else the newest.
  package static func rules(_ parts: [ChainPart], version: UInt64?) throws -> StartingRules {
    let named = parts.filter { $0.namesOlderRules == true }.compactMap(\.rulesVersion)
    return try StartingRules(
      version: version ?? named.min(),
      participants: parts.sorted { $0.signature < $1.signature }.map(\.participants))
  }

  /// The genesis document of these parts, the same in whatever order they are given.
  package static func genesis(
    _ parts: [ChainPart], name: String, rules: StartingRules
  ) throws -> [UInt8] {
    guard let suite = parts.first?.suite else {
      throw Objection.usage("name the parts of all founders")
    }
    guard parts.allSatisfy({ $0.suite == suite }) else {
      throw Objection(
        "the parts are of suites \(Set(parts.map(\.suite)).sorted().joined(separator: ", ")): "
          + "founders must agree on one")
    }
    let sorted = parts.sorted { $0.signature < $1.signature }
    var genesis = WireGenesis()
    genesis.format = 1
    genesis.name = name
    genesis.suite = suite
    genesis.timeMs = parts.map(\.timeMs).max() ?? 0
    let nodeCount = parts.flatMap(\.nodes).count
    let hasOneIndexKey = parts.count { $0.keys.values.contains { $0.indexKey != nil } } == 1
    for part in sorted {
      try part.checkOrganisations()
      genesis.organisations += part.participants.organisations.map(\.wire)
      for range in part.participants.startingRegisters.map(\.wire) {
        try Self.check(range, isNotIn: genesis.registers)
        genesis.registers.append(range)
      }
      for (node, record) in zip(part.nodes, part.nodeRecords) {
        if node.isSpare == true, nodeCount < 3 {
          genesis.observers.append(record)
        } else {
          genesis.validators.append(record)
        }
      }
      for member in part.participants.members {
        var record = try part.record(member)
        if hasOneIndexKey, let wrapped = part.keys[member.id]?.indexKey {
          record.wrappedIndexKey = ([UInt8](hex: wrapped) ?? []).data
        }
        genesis.members.append(record)
      }
    }
    // Nothing could mend that later: every change needs a decision.
    let voters = Set(genesis.members.filter { $0.roles.contains("governor") }.map(\.organisation))
    guard 3 * voters.count > 2 * genesis.organisations.count else {
      throw Objection(
        "only \(voters.count) of \(genesis.organisations.count) organisations have a member with "
          + "the role governor, and a decision needs more than two thirds: make their parts again")
    }
    try rules.write(to: &genesis)
    let document = Genesis.document(genesis)
    _ = try Genesis(document: document)
    return document
  }

  /// What a chain that runs decides to take this part in. Its nodes become observers: validators
  /// that have still to catch up would weaken the quorum.
  /// - Parameters:
  ///   - registers: Those of the chain.
  ///   - index: For the members who are to have the index key.
  func admission(beside registers: [WireRegister], index: BlindIndex?) throws -> [WireChange] {
    try checkOrganisations()
    var kinds: [WireChange.OneOf_Kind] = participants.organisations.map {
      .addOrganisation($0.wire)
    }
    for member in participants.members {
      var record = try record(member)
      if member.indexKey, let index { try record.receive(index) }
      kinds.append(.addMember(record))
    }
    for range in participants.startingRegisters.map(\.wire) {
      try Self.check(range, isNotIn: registers)
      kinds.append(.setRegister(range))
    }
    kinds += nodeRecords.map { .addObserver($0) }
    if let custodians = participants.custodians, !custodians.isEmpty {
      kinds.append(.setSettings(.with { $0.custodians = custodians.map(\.wire) }))
    }
    return kinds.map(WireChange.init)
  }

  private static func check(_ range: WireRegister, isNotIn registers: [WireRegister]) throws {
    guard let other = registers.first(where: { $0.kind == range.kind && $0.prefix == range.prefix })
    else { return }
    throw Objection(
      "\(other.organisation) and \(range.organisation) both record \(range.kind) "
        + "'\(range.prefix)…': give each a range under registers in its file of "
        + "participants, with kind, prefix and organisation, and make the parts again")
  }

  private var nodeRecords: [WireValidatorRecord] {
    nodes.map { WireValidatorRecord($0.name, key: [UInt8](hex: $0.key) ?? []) }
  }

  private func record(_ member: Participants.Member) throws -> WireMemberRecord {
    guard let keys = keys[member.id] else {
      throw Objection(
        "the part with member \(member.id) lacks its keys: ask its founder for a new one")
    }
    return member.record(
      signing: [UInt8](hex: keys.signing) ?? [], sealing: [UInt8](hex: keys.sealing) ?? [])
  }
}

extension Participants {
  /// Who records what from the start.
  package var startingRegisters: [Register] { registers(recorders: BuiltinContracts.recorders) }
}

extension Participants.Organisation {
  package var wire: WireOrganisationRecord {
    WireOrganisationRecord.with { ($0.id, $0.name, $0.region) = (id, name, region) }
  }
}

extension Participants.Register {
  package var wire: WireRegister {
    WireRegister.with {
      ($0.kind, $0.prefix, $0.organisation) = (
        kind ?? Participants.Register.usualKind, prefix, organisation
      )
      $0.place = place ?? ""
    }
  }
}

extension Participants.Member {
  /// Without the index key.
  package func record(signing: [UInt8], sealing: [UInt8]) -> WireMemberRecord {
    WireMemberRecord.with {
      $0.id = id
      $0.organisation = organisation
      $0.roles = roles
      $0.region = region
      $0.signingKey = signing.data
      $0.sealingKey = sealing.data
    }
  }
}
