internal import ArgumentParser
internal import BuiltinContracts
internal import LedgerModel
internal import SwiftProtobuf
internal import Wording
internal import Workflows

struct ContractCommand: ParsableCommand {
  static let configuration = CommandConfiguration(
    commandName: "contract", abstract: "Shows the contracts' declarations.",
    subcommands: [ShowContract.self])
}

/// Prints the declaration of a contract; it needs no node.
struct ShowContract: ParsableCommand {
  static let configuration = CommandConfiguration(
    commandName: "show",
    abstract: "Shows the methods, roles, steps, facts, packets and refusals of a contract.")

  @Argument(help: "The contract. (default: a line for each)")
  var name: String?
  @Flag(help: .json) var json = false

  func run() throws {
    let all = BuiltinContracts.all.map(ContractView.init)
    guard let name else {
      guard !json else { return try Terminal.json(all) }
      return Terminal.print(
        table: all.map { ["\($0.name)", "\($0.methods.map(\.name).joined(separator: ", "))"] })
    }
    _ = try choice(name, "NAME", of: all.map(\.name))
    for contract in all where contract.name == name {
      if json { try Terminal.json(contract) } else { contract.show() }
    }
  }
}

private struct ContractView: Encodable {
  struct Step: Encodable {
    var name: String
    var roles: [String]
    var arguments: String
    var from: [String]?
    var to: String?
    var needsAnother: Bool
  }

  struct Fact: Encodable {
    var name: String
    var type: String
    var label: String
  }

  var name: String
  var methods: [Step]
  var facts: [Fact]
  var namespaces: [String]
  var packets: [String]
  /// The remedy for each code.
  var refusals: [String: String]

  init(_ contract: Contract) {
    name = contract.name
    methods = contract.methods.map {
      Step(
        name: $0.name, roles: $0.roles, arguments: $0.arguments.protoMessageName,
        from: $0.transition?.from, to: $0.transition?.to,
        needsAnother: $0.transition?.needsAnother ?? false)
    }
    facts = contract.facts.map { field in
      let parts = Schema.fields(of: field.type).map(\.name).joined(separator: ", ")
      return Fact(name: field.name, type: parts.isEmpty ? field.type : parts, label: field.label)
    }
    namespaces = contract.assets.map(\.namespace)
    packets = contract.messageNames
    let codes = contract.codes + (facts.isEmpty ? [] : Records.codes)
    refusals = Dictionary(codes.map { ($0.name, $0.remedy) }) { first, _ in first }
  }

  func show() {
    var steps: [[Words]] = [["METHOD", "ROLES", "STATUS"]]
    for method in methods {
      let change = method.to.map { "\((method.from ?? []).joined(separator: ", ")) → \($0)" } ?? ""
      steps.append([
        "\(method.name)", "\(method.roles.isEmpty ? "-" : method.roles.joined(separator: ", "))",
        method.needsAnother ? "\(change), by another member" : "\(change)",
      ])
    }
    let heads: [[Words]] = [
      ["FACT", "NAME", "TYPE"], ["NAMESPACE"], ["PACKET"], ["CODE", "REMEDY"],
    ]
    let tables: [[[Words]]] = [
      facts.map { ["\($0.name)", "\($0.label)", "\($0.type)"] }, namespaces.map { ["\($0)"] },
      packets.map { ["\($0)"] }, refusals.sorted(by: <).map { ["\($0)", Words(finished: $1)] },
    ]
    Terminal.print(table: steps)
    for (head, rows) in zip(heads, tables) where !rows.isEmpty {
      Terminal.print("")
      Terminal.print(table: [head] + rows)
    }
  }
}
