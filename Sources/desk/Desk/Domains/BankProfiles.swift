internal import Documents
internal import HTTPServer
internal import LedgerClient
internal import LedgerModel
internal import Logging
internal import NetworkLayout
internal import Projection
internal import Workflows

// The bank profiles that a manager has stored. The posts of a bureau share them.
extension Desk {
  static let bankProfileRoutes: [Route] = [
    Route(
      method: "GET", path: "/v1/bankProfiles", name: "bankProfiles",
      summary: "The formats of bank files with their elements, and each bank's stored profile.",
      roles: [["manager", "treasurer", "handler"]], answer: profilesAnswer
    ) { desk, _ in try await desk.bankProfiles() },
    Route(
      method: "POST", path: "/v1/bankProfiles/{key}", name: "storeBankProfile",
      summary: "Stores the profile of a bank's organisation. Without `profile` it removes that.",
      roles: .only(.manager), body: .fields(["profile": .shape([:])]), answer: profilesAnswer
    ) { try await $0.storeProfile($1) },
  ]

  private static let profilesAnswer: JSON = .shape([
    "formats": .array(.shape(["name": .string, "elements": .array(.shape([:]))])),
    "profiles": .shape([:]),
  ])

  private static let formats: [JSON] = BankOrder.Format.allCases.map { format in
    let elements = format.profileElements.map { name, isNeeded, choices -> JSON in
      ["name": .text(name), "needed": .flag(isNeeded), "choices": .texts(choices)]
    }
    return ["name": .text("\(format)"), "elements": .list(elements)]
  }

  /// - Throws: If the stored text is no profile: an order without it would mean something else.
  func storedProfile(ofBank bank: String) async throws -> BankProfile? {
    try await logins.state.read { try $0.row(.bankProfiles, bank) }
      .map { try BankProfile(Array($0.value.utf8)) }
  }

  private func banks() async throws -> [String] {
    Set(try await ledger.members().filter { $0.roles.contains("bank") }.map(\.organisation))
      .sorted()
  }

  private func bankProfiles() async throws -> WebResponse {
    var profiles: JSON = [:]
    for bank in try await banks() {
      profiles[bank] = try await storedProfile(ofBank: bank).flatMap {
        JSON.read(Array($0.text.utf8))
      }
    }
    return WebResponse(["formats": .list(Self.formats), "profiles": profiles])
  }

  private func storeProfile(_ call: Call) async throws -> WebResponse {
    let known = try await banks()
    guard known.contains(call.key) else {
      throw Problem.invalid("key", .text(call.key), oneOf: known)
    }
    let profile = try call.fields["profile"].map { given in
      guard case .object = given else {
        throw Problem.invalid("profile", given, remedy: "give a JSON object")
      }
      return try BankProfile(given.encoded)
    }
    try await logins.state.changingRights { [store = logins.state.store] in
      try store.write { try $0.set(.bankProfiles, call.key, to: profile?.text ?? "") }
    }
    logger.notice(
      "bank profile changed", metadata: ["operator": "\(call.user.name)", "bank": "\(call.key)"])
    return try await bankProfiles()
  }
}
