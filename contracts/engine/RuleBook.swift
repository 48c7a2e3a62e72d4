/// The contracts of every version of the rules that a program knows.
///
/// A chain's settings name the version that holds. Some chain may have blocks of each version, and
/// every node must execute them again as they were: a version never changes, a new one is added.
///
/// - Source: docs/spec/08-contracts.md, rule X8.
public struct RuleBook: Sendable {
  /// Contracts by name; version 1 first.
  private var versions: [[String: Contract]]

  /// Every version that the methods of these contracts declare or branch on.
  public init(_ contracts: [Contract]) {
    let newest = contracts.flatMap { [$0.newestChange] + $0.methods.map(\.rules) }.max() ?? 1
    versions = (1...newest).map { version in
      Dictionary(uniqueKeysWithValues: contracts.map { ($0.name, $0.form(in: version)) })
    }
  }

  /// The newest version.
  public var newest: UInt64 { UInt64(versions.count) }

  /// With one more version, which differs from the newest in these contracts' methods only.
  public func then(_ changes: Contract...) -> RuleBook {
    var (next, contracts) = (self, versions[versions.count - 1])
    for change in changes {
      let kept = contracts[change.name]?.methods.filter { change.method($0.name) == nil }
      contracts[change.name] = Contract(change.name, methods: (kept ?? []) + change.methods)
    }
    next.versions.append(contracts)
    return next
  }

  /// For tests: the same rules with one change switched off, in every version that has it.
  package func without(_ change: RuleChange) -> RuleBook {
    var book = self
    book.versions = versions.map { contracts in
      contracts.mapValues { contract in
        let before = self.contracts(ofVersion: change.since - 1)[contract.name]
        return contract.with(
          methods: contract.methods.map { $0.without(change, formerly: before?.method($0.name)) })
      }
    }
    return book
  }

  /// The contracts of a version from 1 to `newest`, by their names.
  public func contracts(ofVersion version: UInt64) -> [String: Contract] {
    precondition(1...newest ~= version, "a program executes blocks only under rules that it has")
    return versions[Int(version) - 1]
  }

  /// Every form that a method has had, oldest first.
  public func methods(_ name: String, of contract: String) -> [Method] {
    versions.compactMap { $0[contract]?.method(name) }
  }
}
