internal import ArgumentParser
internal import BuiltinContracts
internal import Documents
internal import LedgerClient
internal import LedgerModel
internal import Workflows

/// A kind of record that the command line imports.
protocol ImportedDomain: RecordDomain {
  associatedtype Options: ImportOptions = NoImportOptions where Options.Reading == Reading
  static var showCommand: any ParsableCommand.Type { get }
}

/// The flags of an import that say what files leave out.
protocol ImportOptions: ParsableArguments {
  associatedtype Reading: RecordReading
  var reading: Reading { get }
  func choices() throws -> TableChoices
}

extension ImportOptions {
  func choices() throws -> TableChoices { TableChoices() }
}

struct NoImportOptions: ImportOptions {
  var reading: LinesOnly { LinesOnly() }
}

extension ImportedDomain {
  static var showCommand: any ParsableCommand.Type { ShowRecord<Self>.self }

  /// The commands that follow from the contract's declaration.
  static var commands: [any ParsableCommand.Type] {
    let isListed = BuiltinContracts.assets(in: Records.list(of: name, tag: [], year: 0).namespace)
    let byMethod: [(method: String, command: any ParsableCommand.Type)] = [
      ("addReader", AddRecordReader<Self>.self), ("removeReader", RemoveRecordReader<Self>.self),
      ("attribute", AttributeRecord<Self>.self), (Annulment.method, AnnulRecord<Self>.self),
      ("adopt", ForwardRecord<Self>.self), ("adopt", AdoptRecord<Self>.self),
    ]
    var commands: [any ParsableCommand.Type] = [
      ImportRecords<Self>.self, showCommand, ShowRecordTrail<Self>.self,
      StepRecord<Self>.self,
    ]
    if table != nil { commands.append(WriteTemplate<Self>.self) }
    if isListed != nil { commands.append(ListRecords<Self>.self) }
    return commands + byMethod.filter { contract.method($0.method) != nil }.map { $0.command }
  }
}

/// The argument that names a record.
struct RecordName<Kind: RecordDomain>: ParsableArguments {
  @Argument(help: "The record's name: REGION:NUMBER.")
  var record: String

  var asset: AssetID { Kind.asset(record) }

  mutating func validate() throws {
    record = Kind.key(printedAs: record)
    guard record.contains(":") || Kind.isNamedByTag else {
      throw ValidationError("'\(record)' lacks its region code: write REGION:NUMBER.")
    }
  }

  /// The name under which the ledger has the record.
  func filed(on ledger: RemoteLedger) async throws -> Self {
    var name = self
    name.record = try await ledger.filed(asset).key
    return name
  }
}
