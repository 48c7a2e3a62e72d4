internal import BuiltinContracts
internal import SwiftProtobuf

/// A matter (事项) of a station: a desk's operation, with the kind of entry or claim that it handles.
///
/// - Source: docs/spec/41-desk.md, "Stations".
package struct StationMatter: Hashable, Sendable, CustomStringConvertible {
  /// How the persons whom an operation concerns are found.
  package enum Subject: Sendable {
    /// It concerns no person.
    case nobody
    /// It cannot filter by persons, and so needs the scope 全部.
    case everybody
    /// It lists accounts, and only those within the scope.
    case residents
    /// The request names a person or unit.
    case owner
    /// The request names a person who need not be enrolled yet.
    case newcomer
    /// It reads the account or record that its key names.
    case record(kind: String)
    /// It changes the account that its key names, but no entry.
    case account
    /// Its key is that of a person's list.
    case list
    /// A step with an entry of the account that its key names.
    case entry
    /// A step with the claim that its key names.
    case claim
    /// The request is an application for a claim.
    case application
    /// Its workflow checks each row or file.
    case rows
  }

  /// All operations that a station can be given. A route that is not named here is closed to it.
  package static let subjects: [String: Subject] = {
    var all: [String: Subject] = [:]
    func offer(_ subject: Subject, _ prefix: String, _ endings: String...) {
      for ending in endings { all[prefix + ending] = subject }
    }
    offer(.nobody, "publication", "Search", "Show", "Trail", "Open", "Rows", "Figures")
    offer(.nobody, "", "accountTemplate", "claimTemplate", "tablePreview")
    offer(.everybody, "", "report", "reportRows", "changes")
    offer(.owner, "", "findPerson", "personYear", "sendSmsCode", "checkPerson", "claimPayer")
    offer(.newcomer, "", "openAccount")
    for kind in ["account", "archive", "claim", "invoice", "settlement"] {
      offer(.everybody, kind, "Search", "Export", "Totals")
      offer(.record(kind: kind), kind, "Show", "Trail", "Open", "Certificate")
      if kind != "account" { offer(.list, kind, "ListPerson") }
    }
    offer(.residents, "account", "Search", "Export", "ExportNames")
    for kind in ["archive", "invoice", "settlement"] {
      offer(.record(kind: kind), kind, "Layout", "Preview")
    }
    offer(.account, "account", "Name", "CheckIdentity", "AddTag", "EndTag")
    offer(.entry, "account", "SetStanding", "ConfirmStanding", "EndStanding")
    offer(.claim, "claim", "Accept", "Assess", "Grant", "Papers", "Pass", "Review", "Return")
    offer(.claim, "claim", "Withdraw")
    offer(.application, "claim", "Calculate", "Make")
    offer(.rows, "", "accountImport", "confirmEntries", "moveEnrolments", "claimImport")
    offer(.rows, "", "archiveImport", "fileScans")
    return all
  }()

  /// The name of the route.
  let operation: String
  /// The number of the entry's kind or the claim's business, if the operation has kinds.
  var kind: Int?

  /// The kinds of entry or claim among which its operation distinguishes.
  var kinds: [Schema.Field] {
    switch (Self.subjects[operation], operation) {
    case (.entry?, _), (_, "accountImport"), (_, "confirmEntries"):
      Schema.fields(of: "\(AccountStanding.protoMessageName).Kind")
    case (.claim?, _), (.application?, _), (_, "claimImport"):
      Schema.fields(of: "\(ClaimFacts.protoMessageName).Business")
    default: []
    }
  }

  /// The matter as a table of rights spells it.
  package var description: String {
    kinds.first { $0.number == kind }.map { "\(operation)/\($0.label)" } ?? operation
  }
}
