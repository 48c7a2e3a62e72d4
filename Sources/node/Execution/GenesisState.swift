internal import BuiltinContracts
internal import Cryptography
public import LedgerModel
internal import Wire

extension BlockExecutor {
  /// The state that the genesis document describes, as the result of block 0.
  ///
  /// Every organisation and member becomes an asset with one event, and so do the validators, the
  /// roster of organisations and the settings.
  /// - Source: docs/spec/06-registry.md, rule G3.
  public static func genesisState(_ genesis: Genesis) -> BlockResult {
    let suite = genesis.suite
    var assets = WorkingAssets(
      suite: suite, block: BlockPlace(height: 0, timeMs: genesis.timeMs), logSize: 0)
    let organisations = genesis.organisations.map { organisation in
      var record = organisation
      record.members = genesis.members.filter { $0.organisation == record.id }.map(\.id)
      return (Registry.organisation(record.id), record.encoded)
    }
    let members = genesis.members.map { (Member.asset($0.id), $0.wire.encoded) }
    let roster = Roster(
      active: genesis.organisations.filter { !$0.suspended }.map(\.id),
      suspended: genesis.organisations.filter(\.suspended).map(\.id))
    let registers =
      genesis.registers.records.isEmpty
      ? [] : [(Registers.asset, genesis.registers.wire.encoded)]
    let index =
      BlindIndexKey.first(of: genesis.members).map { [(BlindIndexKey.asset, $0.encoded)] } ?? []
    let current = [
      (
        Registry.validators,
        ValidatorSetRecord(
          epoch: 0, validators: genesis.validators, observers: genesis.observers
        ).wire.encoded
      ),
      (Roster.asset, roster.wire.encoded), (ChainSettings.asset, genesis.settings.wire.encoded),
    ]
    for (asset, value) in organisations + members + registers + index + current {
      assets.apply(
        PendingEvent(
          asset: asset, operation: "genesis", value: value, details: [], actor: "genesis"),
        transactionID: genesis.chainID, callIndex: 0)
    }
    return assets.result()
  }
}
