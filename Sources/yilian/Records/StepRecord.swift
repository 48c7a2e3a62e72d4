internal import ArgumentParser
internal import BuiltinContracts
internal import Cryptography
internal import LedgerClient
internal import LedgerModel
internal import SwiftProtobuf
internal import Wire
internal import Wording
internal import Workflows

/// Why something is done, and by whom at the member.
struct ReasonOptions: ParsableArguments {
  @Option(help: "The reason, for the record's trail. It is kept for ever: name nobody.")
  var reason: String?
  @Option(
    name: .customLong("operator"),
    help: "Who decided: a staff number or a desk, not a person's name.")
  var person: String?
}

/// What every step says beside its record.
struct StepOptions: ParsableArguments {
  @OptionGroup var why: ReasonOptions
  @Option(help: "The version that the decision is based on. (default: the newest)")
  var basedOn: UInt32?

  func step(_ record: String, _ head: RecordHead) -> RecordStep {
    RecordStep.with {
      ($0.record, $0.version) = (record, basedOn ?? head.version)
      ($0.reason, $0.operator) = (why.reason ?? "", why.person ?? "")
    }
  }
}

/// Takes a step that a kind declares, such as `yilian settlement revoke 460100:S1`.
struct StepRecord<Kind: RecordDomain>: AsyncParsableCommand {
  static var configuration: CommandConfiguration {
    let steps = Kind.steps.map { method in
      let from = method.transition?.from.joined(separator: ", ") ?? ""
      return "  \(method.name)  \(from) → \(method.transition?.to ?? "")"
    }
    return CommandConfiguration(
      commandName: "step",
      abstract: "Takes a step with a record: the word 'step' can be left out.",
      discussion: (["STEP is one of:"] + steps).joined(separator: "\n"))
  }

  @Argument(help: "The step.")
  var step: String
  @OptionGroup var name: RecordName<Kind>
  @OptionGroup var connection: ConnectionOptions
  @OptionGroup var decision: StepOptions
  @OptionGroup var options: CallOptions

  func validate() throws {
    guard Kind.steps.contains(where: { $0.name == step }) else {
      throw ValidationError(
        "'\(step)' is no step: use \(Kind.steps.map(\.name).joined(separator: ", ")).")
    }
  }

  func run() async throws {
    try await withLedger(connection) { ledger in
      let identity = try connection.identity(default: Kind.recorder)
      let (record, header) = try await ledger.existingRecord(name.asset)
      let call = decision.step(name.record, record.head)
      let status = type(of: record).inWords(Kind.contract.method(step)?.transition?.to ?? "")
      // Who repeats a command after a lost answer is done.
      if record.statusInWords == status, record.head.hands.last == identity.member {
        guard !options.json else {
          return try Terminal.json(RecordView(name.record, record, at: header))
        }
        return Terminal.print(
          "on the ledger already, proven at height \(header.executed.height): "
            + "\(name.record) is \(status)")
      }
      try await options.run(
        ledger.prepare(Kind.name, step, call), by: identity, on: ledger,
        done: "\(name.record) is \(status)")
    }
  }
}

/// Carries out the joint decision that a record is wrong.
struct AnnulRecord<Kind: RecordDomain>: AsyncParsableCommand {
  static var configuration: CommandConfiguration {
    CommandConfiguration(
      commandName: "annul", abstract: "Annuls a wrong record, as a governor.",
      discussion: "The organisations decide first: 'yilian governance propose --annul KIND/NAME'.")
  }

  @OptionGroup var name: RecordName<Kind>
  @OptionGroup var connection: ConnectionOptions
  @OptionGroup var options: CallOptions

  func run() async throws {
    try await withLedger(connection) { ledger in
      try await options.run(
        ledger.prepare(Kind.name, Annulment.method, RecordAnnul.with { $0.record = name.record }),
        by: connection.identity(), on: ledger, done: "annulled \(name.record)")
    }
  }
}

/// Lets a member read what is sealed in a record.
struct AddRecordReader<Kind: RecordDomain>: AsyncParsableCommand {
  static var configuration: CommandConfiguration {
    CommandConfiguration(
      commandName: "add-reader", abstract: "Lets another member read the sealed content.")
  }

  @OptionGroup var name: RecordName<Kind>
  @OptionGroup var connection: ConnectionOptions
  @Option(help: "The member who may read.")
  var reader: String
  @OptionGroup var options: CallOptions

  func run() async throws {
    try await withLedger(connection) { ledger in
      let identity = try connection.identity(default: Kind.recorder)
      let call = try await ledger.prepareReader(reader, of: name.asset, by: identity)
      try await options.run(
        call, by: identity, on: ledger, done: "\(reader) may read \(name.record)")
    }
  }
}

/// Ends a member's right to read what is sealed in a record.
struct RemoveRecordReader<Kind: RecordDomain>: AsyncParsableCommand {
  static var configuration: CommandConfiguration {
    CommandConfiguration(
      commandName: "remove-reader",
      abstract: "Revokes a member's right to read the sealed content.")
  }

  @OptionGroup var name: RecordName<Kind>
  @OptionGroup var connection: ConnectionOptions
  @Option(help: "The member who may no longer read.")
  var reader: String
  @OptionGroup var options: CallOptions

  func run() async throws {
    try await withLedger(connection) { ledger in
      var call = RecordRemoveReader()
      call.record = name.record
      call.member = reader
      try await options.run(
        ledger.prepare(Kind.name, "removeReader", call),
        by: connection.identity(default: Kind.recorder), on: ledger,
        done: "\(reader) may no longer read \(name.record)")
    }
  }
}

/// Says whom a record concerns, if who recorded it could not (归户).
struct AttributeRecord<Kind: RecordDomain>: AsyncParsableCommand {
  static var configuration: CommandConfiguration {
    CommandConfiguration(
      commandName: "attribute",
      abstract: "Says whom a record concerns, if who recorded it could not.",
      discussion: """
        The member who acts has the chain's index key and may read the record. A wrong person is \
        corrected by another member than the one who named them.
        """)
  }

  @OptionGroup var name: RecordName<Kind>
  @OptionGroup var connection: ConnectionOptions
  @OptionGroup var owner: AccountOwner
  @OptionGroup var options: CallOptions

  func run() async throws {
    try await withLedger(connection) { ledger in
      let identity = try connection.identity(default: Kind.recorder)
      let tag = try await owner.tags(for: identity, on: ledger).first ?? .zero
      let call = RecordAttribute.with {
        $0.record = name.record
        $0.subjects.subjects = [
          RecordSubject.with {
            ($0.part, $0.tag) = (owner.unit == nil ? .person : .unit, tag.bytes.data)
          }
        ]
      }
      try await options.run(
        ledger.prepare(Kind.name, "attribute", call), by: identity, on: ledger,
        done: "named whom \(name.record) concerns")
    }
  }
}
