internal import ArgumentParser
internal import BuiltinContracts
internal import LedgerClient
internal import LedgerModel
internal import Wording
internal import Workflows

/// The person who takes a step that has no reason.
struct StaffOption: ParsableArguments {
  @Option(
    name: .customLong("operator"),
    help: "The user, as staff:NUMBER. Steps that need different people need different numbers.")
  var person: String?
}

/// Why something is done, and by whom at the member.
struct ReasonOptions: ParsableArguments {
  @Option(help: "The reason, for the record's history. It is kept for ever: name no person.")
  var reason: String?
  @Option(
    name: .customLong("operator"),
    help: """
      The user who decided: staff:NUMBER or a counter, not a person's name. Steps that need \
      different people need different staff numbers.
      """)
  var person: String?

  var value: Decision { Decision(reason: reason, by: person) }
}

/// What every step says beside its record.
struct StepOptions: ParsableArguments {
  @OptionGroup var why: ReasonOptions
  @Option(help: .basedOn) var basedOn: UInt32?

  var value: Decision { Decision(reason: why.reason, by: why.person, basedOn: basedOn) }
}

extension ArgumentHelp {
  static var basedOn: ArgumentHelp {
    """
    The version that you checked, as 'show' prints it. A review, approval or confirmation needs \
    it, or else asks in a terminal.
    """
  }

  static var total: ArgumentHelp {
    """
    The sum of the claims that you checked, in yuan. A review, approval or confirmation needs it, \
    or else asks in a terminal.
    """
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
        "'\(step)' is not a step: use \(Kind.steps.map(\.name).joined(separator: ", ")).")
    }
  }

  func run() async throws {
    try await Self.take(step, with: name, decision.value, connection, options)
  }

  static func take(
    _ step: String, with name: RecordName<Kind>, _ decision: Decision,
    _ connection: ConnectionOptions, _ options: CallOptions
  ) async throws {
    guard let method = Kind.contract.method(step) else { return }
    try await connection.act(as: Kind.recorder) { session in
      let name = try await name.filed(on: session.ledger)
      let (record, header) = try await session.ledger.existingRecord(name.asset)
      let status = type(of: record).inWords(method.transition?.to ?? "")
      func finish() async throws {
        guard !options.rehearse else { return }
        try await Kind.finish(step, with: name.record, decision, in: session)
      }
      // Who repeats a command after a lost answer is done.
      if session.hasTaken(method, with: record) {
        try await finish()
        guard !options.json else {
          return try Terminal.json(RecordView(name.record, record, at: header))
        }
        return Terminal.print(
          "on the ledger already, proven at height \(header.executed.height): "
            + "\(name.record) is \(status)")
      }
      let plan = try await options.plan(in: session) {
        try await Kind.checked(step, with: name.record, record, decision, in: $0)
      }
      let result = try await Kind.result(of: step, with: name.record, record, on: session.ledger)
      try await options.run(plan, in: session, done: result ?? "\(name.record) is \(status)")
      try await finish()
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
    try await options.run(connection, done: "annulled \(name.record)") {
      try await $0.annul($0.ledger.filed(name.asset))
    }
  }
}

/// Lets a member read what is sealed in a record.
struct AddRecordReader<Kind: RecordDomain>: AsyncParsableCommand {
  static var configuration: CommandConfiguration {
    CommandConfiguration(
      commandName: "add-reader", abstract: "Lets another member read the encrypted content.")
  }

  @OptionGroup var name: RecordName<Kind>
  @OptionGroup var connection: ConnectionOptions
  @Option(help: "The member who may read.")
  var reader: String
  @OptionGroup var options: CallOptions

  func run() async throws {
    try await options.run(connection, as: Kind.recorder, done: "\(reader) may read \(name.record)")
    {
      try await Kind.addReader(reader, to: $0.ledger.filed(name.asset), in: $0)
    }
  }
}

/// Ends a member's right to read what is sealed in a record.
struct RemoveRecordReader<Kind: RecordDomain>: AsyncParsableCommand {
  static var configuration: CommandConfiguration {
    CommandConfiguration(
      commandName: "remove-reader",
      abstract: "Revokes a member's right to read the encrypted content.")
  }

  @OptionGroup var name: RecordName<Kind>
  @OptionGroup var connection: ConnectionOptions
  @Option(help: "The member who may no longer read.")
  var reader: String
  @OptionGroup var options: CallOptions

  func run() async throws {
    let done: Words = "\(reader) may no longer read \(name.record)"
    try await options.run(connection, as: Kind.recorder, done: done) {
      try await $0.removeReader(reader, from: $0.ledger.filed(name.asset))
    }
  }
}

/// Says whom a record concerns, if who recorded it could not (归户).
struct AttributeRecord<Kind: RecordDomain>: AsyncParsableCommand {
  static var configuration: CommandConfiguration {
    CommandConfiguration(
      commandName: "attribute",
      abstract: "Links a record to a person or unit, for submitters without the index key.",
      discussion: """
        The acting member has the chain's index key and may read the record. A wrong person is \
        corrected by a member other than the one who named them.
        """)
  }

  @OptionGroup var name: RecordName<Kind>
  @OptionGroup var connection: ConnectionOptions
  @OptionGroup var owner: OwnerOptions
  @OptionGroup var staff: StaffOption
  @OptionGroup var options: CallOptions

  func run() async throws {
    let done: Words = "linked \(name.record) to its payer"
    try await options.run(connection, as: Kind.recorder, done: done) {
      try await $0.naming(
        staff.person, in: $0.attribute($0.ledger.filed(name.asset), to: owner.value))
    }
  }
}

extension StepRecord: StepCommand {
  static var stepNames: [String] { Kind.steps.map(\.name) }
}
