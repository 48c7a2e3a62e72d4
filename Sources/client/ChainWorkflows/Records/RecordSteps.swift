package import BuiltinContracts
internal import Clocks
package import Cryptography
internal import Foundation
internal import LedgerClient
package import LedgerModel
internal import SwiftProtobuf
internal import Wire

/// The reason for a step, and its author at the member.
package struct Decision: Sendable {
  package var reason: String
  package let person: String?
  package var basedOn: UInt32?
  /// The sum that the person has checked, for a step with many claims.
  package var totalFen: Int64?
  /// Whether the figures are compared already, so that the steps need no version from the person.
  package var isChecked: Bool = false
  /// Whether the last reviewer accepts the differences that may be overridden (CL24).
  package var despiteDifferences: Bool = false
  /// The institutions for which the reviewer also accepts the objections that need a name (CL24).
  package var institutions: Set<String> = []
  /// Whether the treasurer orders a batch although a payee is suspended.
  package var despiteSuspensions: Bool = false
  /// Whether a batch goes on although the origin of one of its invoices is cut off.
  package var despiteSilence: Bool = false

  /// - Parameters:
  ///   - person: A staff number or a desk.
  ///   - basedOn: The record's version that the decision is based on. Without it a step takes the
  ///     newest, and an `Approval` asks first.
  package init(reason: String? = nil, by person: String? = nil, basedOn: UInt32? = nil) {
    self.reason = reason ?? ""
    self.person = person
    self.basedOn = basedOn
  }

  package func explain(_ call: inout some Explained) {
    call.reason = reason
    call.operator = person ?? ""
  }

  /// - Parameter isTaken: The record has the status that the step gives. A step that names the
  ///   version before is then the same call, repeated after a lost answer.
  package func fill(
    _ call: inout some StepArguments, _ record: String, _ head: RecordHead, isTaken: Bool = false
  ) {
    explain(&call)
    call.record = record
    call.version = basedOn ?? head.version - (isTaken ? min(1, head.version) : 0)
  }
}

/// Arguments that carry a reason and its author.
package protocol Explained {
  var reason: String { get set }
  var `operator`: String { get set }
}

/// Arguments of a step with one version of a record.
package protocol StepArguments: Explained {
  var record: String { get set }
  var version: UInt32 { get set }
}

extension RecordStep: StepArguments {}

extension AssetID {
  /// The contract that keeps it. A public record's namespace is not its contract's name.
  package var contract: String {
    BuiltinContracts.all.first { $0.assets.contains { $0.namespace == namespace } }?.name
      ?? namespace
  }
}

extension Method {
  /// The status that it gives a record; `nil` if it leaves the status as it is.
  package var newStatus: String? { transition.flatMap { $0.from == [$0.to] ? nil : $0.to } }

  /// The fields of its arguments that name their record; several are the parts of its key.
  package var naming: [String]? {
    let names = Set(Schema.fields(of: arguments.protoMessageName).map(\.name))
    return [["record"], ["name"], ["code", "number"]].first(where: names.isSuperset)
  }
}

extension Session {
  /// Calls any method that names a record, by its declaration alone.
  /// - Parameter given: Its arguments, without the record's name, the operator and the version.
  package func call(
    _ method: Method, of contract: String, on asset: AssetID, given: [UInt8], _ decision: Decision
  ) async throws -> Plan {
    let naming = method.naming ?? []
    let parts = asset.key.split(
      separator: ":", maxSplits: max(0, naming.count - 1), omittingEmptySubsequences: false)
    var fields = Dictionary(uniqueKeysWithValues: zip(naming, parts.map(String.init)))
    let names = Schema.fields(of: method.arguments.protoMessageName).map(\.name)
    if names.contains("operator"), !(method.arguments is any LateOperator.Type) {
      fields["operator"] = decision.person
    }
    var version = decision.basedOn
    if names.contains("version") {
      if version == nil { version = try await ledger.record(asset).record?.head.version }
      fields["version"] = "\(version ?? 0)"
    }
    var arguments = try method.arguments.init(jsonUTF8Data: JSONEncoder().encode(fields))
    try arguments.merge(serializedBytes: given)
    var plan = Plan(contract, method.name, arguments)
    // The contract refuses a step with a record that is not there.
    plan.approval = version.flatMap { Approval(method.name, of: asset, version: $0, decision) }
    return plan
  }

  /// Takes a step that needs nothing but a reason.
  package func step(
    _ method: String, with record: AssetID, _ head: RecordHead, _ decision: Decision,
    isTaken: Bool = false
  ) -> Plan {
    let call = RecordStep.with { decision.fill(&$0, record.key, head, isTaken: isTaken) }
    var plan = Plan(record.contract, method, call)
    if !isTaken { plan.approval = Approval(method, of: record, version: call.version, decision) }
    return plan
  }

  /// Whether the member's own step gave the record the status that this method gives.
  package func hasTaken(_ method: Method, with record: any Recorded) -> Bool {
    record.statusName == method.newStatus && record.head.hands.last == identity.member
      && record.proposedContents == nil
  }

  /// Lets a member read a record's sealed contents.
  package func addReader(_ member: String, to record: AssetID) async throws -> Plan {
    Plan(try await ledger.prepareReader(member, of: record, by: identity, isDryRun: dryRun != nil))
  }

  package func removeReader(_ member: String, from record: AssetID) -> Plan {
    var call = RecordRemoveReader()
    call.record = record.key
    call.member = member
    return Plan(record.contract, "removeReader", call)
  }

  /// Carries out the joint decision that a record is wrong.
  package func annul(_ record: AssetID) -> Plan {
    Plan(record.contract, Annulment.method, RecordAnnul.with { $0.record = record.key })
  }

  /// The main file of a record that was opened.
  package func content(of record: AssetID, under use: AssetID) async throws -> [UInt8] {
    try await ledger.content(of: record, under: use, by: identity, timeMs: clock.nowMs()).content
  }
}

extension RecordSubjects {
  package init(_ tag: Digest, part: RecordSubject.Part = .person) {
    self.init()
    subjects = [RecordSubject()]
    subjects[0].part = part
    subjects[0].tag = tag.bytes.data
  }
}
