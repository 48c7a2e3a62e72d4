internal import Audit
internal import Cryptography
internal import Foundation
internal import LedgerModel
internal import Wire
internal import Wording
internal import Workflows

/// A verified export as it is shown: what it proves, and what it cannot.
struct AuditView: Encodable {
  struct Scope: Encodable {
    var records: [String]
    var tags: [String]
    var kinds: [String]
    var years: [UInt32]
    var member: String?
    var from: String?
    var until: String?
  }

  struct Incident: Encodable {
    var summary: String
    var discovered: String
    var measures: String
    /// Persons and units whose records are in the time line.
    var persons: Int
    /// Records in the time line that concern nobody yet.
    var unattributed: Int
  }

  /// How many of something each action has.
  struct Tally: Encodable {
    var name: String
    var counts: [String: Int]
  }

  let proven = true
  /// The digest that was signed.
  let export: String
  let chain: String
  let chainName: String
  let signer: String
  let organisation: String
  let purpose: String
  let state: ProvenState
  let scope: Scope
  let incident: Incident?
  let absent: [String]
  /// Entries by member.
  let members: [Tally]
  /// Different records by kind.
  let kinds: [Tally]
  /// The first entries, as many as the caller lists; `nil` while they are written separately.
  var entries: [AuditLine]?
  let entryCount: Int
  /// What the export does not show.
  let caveats: [Words]

  /// Verifies an export.
  /// - Parameters:
  ///   - next: Gives the next piece of the file, and an empty one at its end.
  ///   - most: So many entries are kept. The totals count all.
  init(reading next: @escaping () throws -> [UInt8], genesis: Genesis, listing most: Int) throws {
    var listed: [AuditLine] = []
    var count = 0
    var byMember: [String: [String: Int]] = [:]
    var byKind: [String: [String: Int]] = [:]
    var counted = DistinctTexts(genesis.suite)
    let findings = try AuditFindings(
      reading: next, genesis: genesis,
      lines: { portion in
        listed += portion.prefix(most - listed.count).map(\.line)
        count += portion.count
        for (entry, line) in portion {
          let action = line.action.rawValue
          byMember[line.member, default: [:]][action, default: 0] += 1
          guard let asset = entry.event?.asset, asset.isRestrictedRecord,
            counted.insert("\(action) \(asset)")
          else { continue }
          byKind[asset.namespace, default: [:]][action, default: 0] += 1
        }
      })
    (export, chain, chainName) = (findings.digest.hex, genesis.chainID.hex, genesis.name)
    (signer, organisation) = (findings.signer.id, findings.signer.organisation)
    (purpose, state) = (findings.purpose, ProvenState(findings.header))
    scope = Scope(findings.scope)
    incident = Incident(findings)
    absent = findings.absent.map(\.description)
    entries = listed
    entryCount = count
    members = Self.tallies(byMember)
    kinds = Self.tallies(byKind)
    caveats = Self.caveats(findings)
  }

  private static func tallies(_ counts: [String: [String: Int]]) -> [Tally] {
    counts.map { Tally(name: $0, counts: $1) }.sorted { $0.name < $1.name }
  }

  private static func caveats(_ findings: AuditFindings) -> [Words] {
    let (scope, height) = (findings.scope, findings.header.executed.height)
    var caveats: [Words] = [
      "The signer chose the state. Nothing after height \(height) is shown.",
      "A read is a declared access to sealed content. Queries of unsealed facts, copies made "
        + "afterwards and direct access to a node's disk leave no entry.",
      "Purposes, reasons and user names are what members declared.",
      "Reads and changes on other chains are recorded there.",
    ]
    if !scope.isOfLog {
      caveats.append("Refused calls are not in a record's trail. An export of a period shows them.")
      if !scope.member.isEmpty || scope.fromMs != 0 || scope.untilMs != 0 {
        caveats.append("The file holds the whole trails, with the entries that are not shown here.")
      }
    }
    if !scope.tags.isEmpty {
      caveats += [
        "Only the signer asserts that the tags are this person's. An index-key holder can "
          + "check it.",
        "Shown are the person's account and all records ever listed for these tags, kinds and "
          + "years. Records not yet linked to a person are in no list.",
      ]
      let left = AuditScope.listedKinds.filter { !scope.kinds.contains($0) }
      if !left.isEmpty {
        caveats.append("The export leaves out these kinds: \(left.joined(separator: ", ")).")
      }
    }
    if scope.isOfLog, !scope.member.isEmpty {
      caveats.append(
        "The file holds the period's log of all members, to prove that none of this "
          + "member's entries is missing.")
    }
    if findings.incident != nil {
      caveats.append(
        "The administrator adds the facts that the ledger cannot know: grade, cause, damage, and "
          + "evidence from hosts and networks.")
    }
    return caveats
  }
}

extension AuditView: ProofView {
  var summary: Words {
    "an audit export by \(signer) for \(purpose.quoted), with \(entryCount) entries; as of "
      + "\(state.time) on \(chainName.quoted)"
  }

  func show() { report.show() }
}

extension AuditView.Scope {
  fileprivate init(_ scope: AuditScope) {
    let isOfPerson = !scope.tags.isEmpty
    self.init(
      records: scope.records, tags: scope.tags.map(\.octets.hex),
      kinds: isOfPerson ? scope.kinds : [],
      years: isOfPerson ? [scope.fromYear, scope.untilYear] : [],
      member: scope.member.isEmpty ? nil : scope.member,
      from: scope.fromMs == 0 ? nil : isoTime(scope.fromMs),
      until: scope.untilMs == 0 ? nil : isoTime(scope.untilMs))
  }
}

extension AuditView.Incident {
  fileprivate init?(_ findings: AuditFindings) {
    guard let incident = findings.incident, let affected = findings.affected else { return nil }
    self.init(
      summary: incident.summary, discovered: isoTime(incident.discoveredMs),
      measures: incident.measures, persons: affected.persons, unattributed: affected.unattributed)
  }
}
