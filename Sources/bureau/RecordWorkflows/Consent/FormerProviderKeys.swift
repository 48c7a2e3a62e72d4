internal import BuiltinContracts
internal import LedgerClient
internal import LedgerModel
internal import LightVerifier
internal import Wire

// Finds the key that verifies a provider's check, also after that key was replaced.
extension RemoteLedger {
  /// Chains decide on a provider's new key one after the other, each within a vote's usual time.
  private static let overlapMs: UInt64 = 7 * 86_400_000

  /// The providers by which a check is judged: those of today, or the provider with the key that it
  /// had when it signed. A withdrawal ends all keys before it.
  func providers(for check: AccountSignedCheck, among settings: ChainSettings)
    async throws(LedgerClientFault) -> Providers
  {
    func signs(_ providers: Providers) -> Bool {
      (try? check.checkSignature(among: providers)) != nil
    }
    guard !signs(settings.providers), settings.providers[check.provider] != nil else {
      return settings.providers
    }
    for (record, replacedMs) in try await formerKeys(ofProvider: check.provider)
    where check.timeMs <= replacedMs + Self.overlapMs {
      var wire = settings.wire
      wire.providers = [record]
      if let former = try? ChainSettings(wire).providers, signs(former) { return former }
    }
    return settings.providers
  }

  private func formerKeys(ofProvider name: String) async throws(LedgerClientFault)
    -> [(record: WireProvider, replacedMs: UInt64)]
  {
    var current = genesis.settings.providers[name]
    var formers: [(record: WireProvider, replacedMs: UInt64)] = []
    let events = try await trail(of: ChainSettings.asset).fact?.events ?? []
    for event in events {
      let applied = try? WireAppliedChange(strict: event.details, limit: event.details.count)
      for record in applied?.change.setSettings.providers ?? [] where record.name == name {
        if let current { formers.append((current, event.timeMs)) }
        current = record.signingKey.isEmpty ? nil : record
        if current == nil { formers = [] }
      }
    }
    return formers
  }
}
