public import LedgerModel
internal import Wire

/// The contracts that every chain runs: each is one line here, and one folder beside this file.
public enum BuiltinContracts {
  /// In their newest form, in the order of the documentation.
  public static let all: [Contract] = [
    GovernanceContract.contract, RelayContract.contract, AccountContract.contract,
    AuthorisationContract.contract, InvoiceContract.contract, SettlementContract.contract,
    PublicationContract.contract, StatementContract.contract, ArchiveContract.contract,
    ClaimContract.contract, FundContract.contract,
  ].map { $0.branching(upTo: RuleChange.newest) }

  /// The role whose members speak for names of each kind of register.
  public static let recorders = all.flatMap(\.registers)

  /// Every version, as the methods and `RuleChange` declare them.
  public static let rules = RuleBook(all)

  /// The refusal code of this name, with its remedy, for whoever shows receipts to people.
  public static func code(_ name: String) -> Refusal.Code? {
    Refusal.Code(ledger: name)
      ?? (Records.codes + all.flatMap(\.codes)).first { $0.name == name }
  }

  /// What is kept in a namespace, and who may ask for it; `nil` if no contract declares it.
  public static func assets(in namespace: String) -> AssetKind? {
    kinds[namespace]
      ?? (AssetID(namespace: namespace, key: "").isPublic ? .open(namespace) : nil)
  }

  /// The record whose value this is; `nil` if none is kept in the namespace.
  public static func record(_ value: [UInt8], in namespace: String) -> (any Recorded)? {
    let type = assets(in: namespace)?.value as? any Recorded.Type
    return try? type?.init(strict: value, limit: Limits.valueBytes)
  }

  private static let kinds = Dictionary(
    uniqueKeysWithValues: all.flatMap(\.assets).map { ($0.namespace, $0) })
}
