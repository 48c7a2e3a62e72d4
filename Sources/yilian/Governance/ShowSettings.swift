internal import ArgumentParser
internal import LedgerClient
internal import LedgerModel
internal import Wire
internal import Wording
internal import Workflows

/// Shows the chain's settings, as proven now.
struct ShowSettings: LedgerCommand {
  static let configuration: CommandConfiguration = CommandConfiguration(
    commandName: "settings",
    abstract: "Shows the settings, safeguards, custodians and providers, proven.")

  @OptionGroup var connection: ConnectionOptions

  @Flag(help: .json) var json: Bool = false

  struct View: Encodable {
    struct Custodian: Encodable {
      let organisation: String
      let levels: UInt32
      let registrars: [String]
    }

    /// By the names that proposals use.
    let settings: [String: UInt64]
    let safeguards: [String: Bool]
    let custodians: [Custodian]
    /// The key of each, by its name.
    let providers: [String: String]
    /// The providers whose face checks are live; absent if there is none.
    let liveFace: [String]?
    let trial: Bool
  }

  func run(on ledger: RemoteLedger) async throws {
    let settings = try await ledger.settings()
    let numbers = settings.wire.numbers
    let known = Safeguard.all(in: max(2, settings.rulesVersion))
    let states = known.map { ($0.rawValue, settings.safeguards.contains($0)) }
    let custodians = settings.safeguards.custodians
    let providers = settings.providers.records.map { ($0.name, $0.keyText) }
    let live = settings.providers.records.filter(\.liveFace).map(\.name)
    if json {
      return try Terminal.json(
        View(
          settings: Dictionary(uniqueKeysWithValues: numbers),
          safeguards: Dictionary(uniqueKeysWithValues: states),
          custodians: custodians.map {
            View.Custodian(
              organisation: $0.organisation, levels: max(1, $0.levels), registrars: $0.registrars)
          }, providers: Dictionary(uniqueKeysWithValues: providers),
          liveFace: live.isEmpty ? nil : live, trial: settings.providers.isTrial))
    }
    var rows: [[Words]] = [["SETTING", "VALUE"]]
    rows += numbers.map { ["\($0)", "\($1)"] }
    rows += states.map { name, isOn in
      let state = isOn ? "on" : "off"
      return ["\(name)", "\(state)"]
    }
    rows += custodians.map { ["custodian \($0.organisation)", $0.words] }
    rows += providers.map { ["provider \($0)", "\($1)"] }
    rows += live.map { ["provider \($0)", "its face checks are live"] }
    if settings.providers.isTrial { rows.append(["trial", "a mock provider counts"]) }
    Terminal.print(table: rows)
  }
}
