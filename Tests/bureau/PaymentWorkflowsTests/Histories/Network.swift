import BuiltinContracts
import ChainWorkflows
import Cryptography
import Foundation
import LedgerClient
import LedgerModel
import LedgerStore
import NetworkLayout
import RecordWorkflows
import SwiftProtobuf
import TestLedger
import Wire

@testable import MemoryNation

/// The chains of a finance platform, of a province and of its bank. No two have a member's id in
/// common.
struct Network: Sendable {
  static let invoices = "finance-province"
  static let payments = "province-bank"
  /// The only ground of the channels: invoices go to this member of the province.
  static let ground = (recipient: "insurance", purpose: "reimbursement")

  let finance: MemoryChain
  let province: MemoryChain
  let bank: MemoryChain

  var chains: [MemoryChain] { [finance, province, bank] }

  var ways: [Way] {
    [(Self.invoices, finance), (Self.payments, bank)].flatMap { channel, other in
      [
        Way(channel: channel, source: province, destination: other),
        Way(channel: channel, source: other, destination: province),
      ]
    }
  }

  func chain(of member: String) -> MemoryChain {
    chains.first { $0.sealingKeys[member] != nil } ?? province
  }

  subscript(member: String) -> Session { chain(of: member)[member] }

  func roles(of member: String) -> [String] {
    chain(of: member).ledger.genesis.members.first { $0.id == member }?.roles ?? []
  }

  func copy(rules: RuleBook) throws -> Network {
    try Network(
      finance: finance.copy(rules: rules), province: province.copy(rules: rules),
      bank: bank.copy(rules: rules))
  }
}

extension Network {
  /// Founds the chains and opens their channels.
  init(rules: UInt64) throws {
    func found(
      _ name: String, beside others: Participants? = nil,
      _ members: [(id: String, organisation: String, roles: [String])],
      invoices: (code: String, organisation: String)? = nil
    ) throws -> MemoryChain {
      var all = others ?? Participants(organisations: [], members: [])
      for member in members + [("\(name)-router", members[0].organisation, ["router"])] {
        try all.add(member.id, of: member.organisation, roles: member.roles)
      }
      if let invoices {
        let register = ["prefix": invoices.code, "organisation": invoices.organisation]
        all.registers = try (all.registers ?? []) + [decoded(register)]
      }
      return try MemoryChain(
        name, of: all, rules: rules,
        bounds: .tiny)
    }
    finance = try found(
      "finance",
      [
        ("platform", "finance-platform", ["issuer", "sender"]),
        ("mutual", "mutual-insurer", ["reimburser"]),
      ], invoices: (Treatment.financeCode, "finance-platform"))
    province = try found(
      "province", beside: MemoryChain.fund(), [("insurer", "insurer", ["reimburser", "sender"])],
      invoices: (Treatment.provinceCode, "finance-bureau"))
    bank = try found(
      "bank", [("teller", "branch", ["sender"]), ("examiner", "head-office", ["auditor"])])
    let registers = [
      (chain: province, kind: InvoiceContract.name, prefix: Treatment.financeCode, origin: finance),
      (chain: bank, kind: Settlements.name, prefix: "46", origin: province),
    ]
    for chain in chains {
      let own = registers.filter { $0.chain === chain }.map { register in
        WireChange.with {
          $0.setRegister.kind = register.kind
          $0.setRegister.prefix = register.prefix
          $0.setRegister.chain = register.origin.ledger.genesis.chainID.bytes.data
        }
      }
      try chain.decide(ways.filter { $0.source === chain }.flatMap(opening) + own)
    }
  }

  private func opening(_ way: Way) throws -> [WireChange] {
    var trust = WireChainRecord(first: way.destination.ledger.genesis)
    trust.revision = 1
    trust.trustingMs = 604_800_000
    var terms = WireChannelRecord()
    terms.id = way.channel
    terms.localChain = way.source.ledger.genesis.chainID.bytes.data
    terms.remoteChain = trust.chainID
    terms.messageTypes =
      way.channel == Self.payments
      ? ["payment.order", "payment.result", "settlement.share"]
      : ["invoice.share", "invoice.status", "invoice.post", "invoice.unpost", "settlement.upload"]
    terms.window = 64
    terms.maxTimeoutMs = 86_400_000
    terms.mechanism = "intl"
    terms.carriers = [way.source.router]
    terms.remoteRouters = [try way.destination.routerRecord()]
    if way.source === finance {
      terms.grounds = [
        WireGround.with {
          $0.kind = InvoiceContract.name
          $0.recipient = Self.ground.recipient
          $0.purpose = Self.ground.purpose
        }
      ]
    }
    return [WireChange.with { $0.trustChain = trust }, WireChange.with { $0.setChannel = terms }]
  }
}
