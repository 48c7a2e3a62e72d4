internal import BuiltinContracts
internal import Cryptography
internal import Flows
internal import HTTPServer
internal import LedgerModel
internal import LightVerifier
internal import NetworkLayout
internal import Projection
internal import SwiftProtobuf
internal import Workflows

/// A kind of record at the desk. Routes, columns and pages follow from its contract.
struct Kind: Sendable {
  /// Every contract whose first assets have facts.
  static let all = (BuiltinContracts.all + further).compactMap { Kind($0)?.withDomain }

  let contract: Contract
  let assets: AssetKind
  /// The message that its values are.
  let message: String
  /// What it is searched by, and where a value has that.
  let columns: [(name: String, field: Schema.Field, path: [String])]
  var steps: [Step]
  /// What an operator needs to see it at all.
  var roles: [[String]] = []
  var importer: Importer?
  /// Whether there is a style for its layout files.
  var hasLayout = false
  /// The version that its steps name, if that is not the one in a record's head.
  var version: (@Sendable (ProvenValue) -> UInt64)?
  /// Those that no declaration gives.
  var furtherRoutes: [Route] = []

  init?(_ contract: Contract) {
    guard let assets = contract.assets.first, let message = assets.value?.protoMessageName,
      !contract.facts.isEmpty
    else { return nil }
    (self.contract, self.assets, self.message) = (contract, assets, message)
    steps = contract.methods.compactMap { Step($0, of: contract.name) }
    let top = Schema.fields(of: message)
    let head = top.first { $0.name == "head" }?.parts ?? []
    var columns = top.filter { $0.name == "status" }.map { ($0.name, $0, [$0.name]) }
    columns += head.filter { $0.name == "owner" }.map { ($0.name, $0, ["head", $0.name]) }
    // A further column would rebuild every stored projection, which opens all indexed texts again.
    let unsearched =
      contract.name == "claim" ? ["fund", "careRegion", "homeRegion"] : []
    for fact in contract.facts where !fact.isRepeated && !unsearched.contains(fact.name) {
      columns.append((fact.name, fact, ["facts", fact.name]))
      for part in fact.parts where fact.isMessage {
        columns.append((fact.name + part.name.capitalised, part, ["facts", fact.name, part.name]))
      }
    }
    self.columns = columns.filter { !$0.1.isRepeated && !$0.1.isMessage && $0.1.type != "bytes" }
  }

  static func of(_ asset: AssetID) -> Kind? { all.first { $0.assets.namespace == asset.namespace } }

  var name: String { contract.name }

  /// Its lists on the ledger.
  var lists: [AssetKind] {
    contract.assets.filter { $0.value == RecordTotals.self && $0.namespace.hasPrefix("\(name).") }
  }

  var routes: [Route] {
    (readingRoutes + [totalsRoute]
      + [importer?.route(of: self), importer?.templateRoute(of: self)].compactMap(\.self)
      + steps.map { $0.route(of: self) }
      + contentRoutes + furtherRoutes).map { route in
        var route = route
        route.roles += roles
        return route
      }
  }

  func asset(_ key: String) -> AssetID { AssetID(namespace: assets.namespace, key: key) }

  /// `nil` for a kind whose values have none.
  func head(of value: ProvenValue) -> RecordHead? {
    Schema.fields(of: message).contains { $0.name == "head" } ? Records.head(of: value.value) : nil
  }

  /// A record as every answer has it.
  func json(_ value: ProvenValue) -> JSON {
    var json: JSON = [
      "kind": .text(name), "key": .text(value.asset.key),
      "value": JSON(value.value[...], as: message),
    ]
    if let version { json["version"] = .number(version(value)) }
    let lacks = BuiltinContracts.record(value.value, in: assets.namespace)?.lackedContents ?? []
    if !lacks.isEmpty { json["lacks"] = .texts(lacks.map(\.hex)) }
    return json
  }

  var table: Projection.Table {
    .init(name: name, columns: columns.map { .init(name: $0.name, isInteger: $0.field.isInteger) })
  }

  func row(_ value: ProvenValue) -> Projection.Row {
    let json = JSON(value.value[...], as: message)
    var values: [String: Projection.Value] = [:]
    for column in columns {
      switch column.path.reduce(json, { $0[$1] ?? .null }) {
      case .text(let text): values[column.name] = .text(text)
      case .integer(let number): values[column.name] = .integer(number)
      case .flag(let flag): values[column.name] = .text("\(flag)")
      default: continue
      }
    }
    return .init(table: name, key: value.asset.key, position: value.leaf.position, values: values)
  }

  /// What the workbench makes its pages of.
  func declaration(for user: DeskOperator, of member: Member) -> JSON {
    let steps = steps.map { step -> JSON in
      let transition = step.method.transition
      return [
        "name": .text(step.method.name), "arguments": .text(step.method.arguments.protoMessageName),
        "fields": .texts(step.fields.map(\.name)), "roles": .texts(step.method.roles),
        "from": .texts((transition?.from ?? []).map(Schema.name(ofStatus:))),
        "to": .text(Schema.name(ofStatus: transition?.to ?? "")),
        "needsAnother": .flag(transition?.needsAnother ?? false),
        "permitted": .flag(step.isPermitted(to: user, at: member)),
      ]
    }
    return [
      "name": .text(name), "namespace": .text(assets.namespace), "value": .text(message),
      "hasTemplate": .flag(importer?.table != nil),
      "imports": .flag(
        importer.map { user.has([$0.roles]) && member.has(anyOf: $0.roles) } ?? false),
      "adoptable": .flag(Rules.adoptable.contains(name)),
      "indexable": .flag(Rules.indexable.contains(name)),
      "layout": .flag(hasLayout), "filters": .texts(columns.map(\.name)),
      "sums": .texts(lists.first?.sums ?? []), "steps": .list(steps),
    ]
  }
}

extension Step {
  /// Whether both the operator and the member have its roles.
  func isPermitted(to user: DeskOperator, at member: Member) -> Bool {
    user.has(roles) && member.has(anyOf: method.roles)
  }
}

extension Member {
  fileprivate func has(anyOf wanted: [String]) -> Bool {
    wanted.isEmpty || wanted.contains(where: roles.contains)
  }
}

extension String {
  /// With a capital first letter, and the others as they are.
  var capitalised: String { prefix(1).uppercased() + dropFirst() }
}
