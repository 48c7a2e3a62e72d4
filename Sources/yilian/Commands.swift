internal import ArgumentParser
internal import LedgerClient
internal import Workflows

/// A command that needs a chain, and no member who acts.
protocol LedgerCommand: AsyncParsableCommand {
  var connection: ConnectionOptions { get }
  func run(on ledger: RemoteLedger) async throws
}

extension LedgerCommand {
  // Runs once, so the commands share one copy of it.
  @_semantics("optimize.sil.specialize.generic.never") @inline(never)
  func run() async throws { try await withLedger(connection, run(on:)) }
}

/// A command that runs workflows as a member.
protocol SessionCommand: AsyncParsableCommand {
  var connection: ConnectionOptions { get }
  /// The member of a network's folder who acts if none is named.
  var defaultMember: String? { get }
  func run(in session: Session) async throws
}

extension SessionCommand {
  var defaultMember: String? { nil }

  @_semantics("optimize.sil.specialize.generic.never") @inline(never)
  func run() async throws { try await connection.act(as: defaultMember, run(in:)) }
}

/// A command about one record. By default, the member who records its kind acts.
protocol RecordCommand: SessionCommand {
  associatedtype Kind: RecordDomain
  var name: RecordName<Kind> { get set }
}

extension RecordCommand {
  var defaultMember: String? { Kind.recorder }

  @_semantics("optimize.sil.specialize.generic.never") @inline(never)
  func run() async throws {
    try await connection.act(as: defaultMember) { session in
      var command = self
      command.name = try await name.filed(on: session.ledger)
      try await command.run(in: session)
    }
  }
}
