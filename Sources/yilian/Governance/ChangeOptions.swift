internal import ArgumentParser
internal import Cryptography
internal import Foundation
internal import LedgerModel
internal import NetworkLayout
internal import SwiftProtobuf
internal import Wire
internal import Wording
internal import Workflows

/// What a proposal changes. They take effect in the order in which they stand here; --changes gives
/// any other.
struct ChangeOptions: ParsableArguments {
  @Option(
    parsing: .upToNextOption,
    help: "NAME KEY: a new validator; KEY is a key file or hexadecimal digits.")
  var addValidator: [String] = []
  @Option(help: "NAME of a validator.")
  var removeValidator: [String] = []
  @Option(parsing: .upToNextOption, help: "NAME KEY: a validator's new key.")
  var replaceValidatorKey: [String] = []
  @Option(parsing: .upToNextOption, help: "NAME KEY: a node that follows without a vote.")
  var addObserver: [String] = []
  @Option(help: "NAME of an observer.")
  var removeObserver: [String] = []
  @Option(help: "ID of a new organisation.")
  var addOrganisation: String?
  @Option(help: "The new organisation's name (its id without this).")
  var organisationName: String?
  @Option(help: "The new organisation's region: six digits, or nothing for everywhere.")
  var region = ""
  @Option(help: "ORGANISATION whose members may no longer act.")
  var suspendOrganisation: [String] = []
  @Option(help: "ORGANISATION whose members may act again.")
  var reinstateOrganisation: [String] = []
  @Option(help: "MEMBER who may no longer act.")
  var suspendMember: [String] = []
  @Option(help: "MEMBER who may act again.")
  var reinstateMember: [String] = []
  @Option(parsing: .upToNextOption, help: "MEMBER ROLE...: the member's new roles.")
  var setRoles: [String] = []
  @Option(
    help: """
      NAME=VALUE of a setting, e.g. heartbeat_ms=5000. A stricter rule that an older chain has \
      off is turned on by its name, e.g. payees=on.
      """)
  var set: [String] = []
  @Option(
    parsing: .upToNextOption,
    help: """
      ORGANISATION LEVELS [REGISTRAR...]: the fewest approvals before its consent, and all other \
      organisations whose registered consents it accepts.
      """)
  var setCustodian: [String] = []
  @Option(
    parsing: .upToNextOption,
    help: """
      NAME KEY: a service whose signed identity checks count, or its new key. KEY is a key file, \
      or SUITE:HEX such as sm:04AB….
      """)
  var registerProvider: [String] = []
  @Flag(help: "With --register-provider: its face checks are live, and count as the patient's act.")
  var liveFace: Bool = false
  @Option(help: "NAME of a provider whose identity checks stop counting.")
  var withdrawProvider: [String] = []
  @Option(help: "The protocol VERSION: the next after the one in force.")
  var rulesVersion: UInt64?
  @Option(
    parsing: .upToNextOption,
    help: """
      NAME FILE PREFIX ISSUER: a certificate whose signatures are trusted on e-invoices whose \
      CODE:NUMBER begins with PREFIX. ISSUER is the code of the issuer, or 'any' for a supervisor.
      """)
  var trustCertificate: [String] = []
  @Option(help: "NAME of a certificate that is no longer trusted.")
  var distrustCertificate: [String] = []
  @Option(
    parsing: .upToNextOption,
    help: "PREFIX ORGANISATION: it records the invoices whose CODE:NUMBER begins with PREFIX.")
  var giveInvoices: [String] = []
  @Option(
    parsing: .upToNextOption,
    help: """
      PREFIX PLACE: postings of these invoices are settled only once this external system has \
      acknowledged them. PLACE 'none' ends that.
      """)
  var setPlace: [String] = []
  @Option(
    parsing: .upToNextOption,
    help: """
      KIND PREFIX ORGANISATION: it is responsible for the names of this kind that begin with \
      PREFIX.
      """)
  var give: [String] = []
  @Option(
    parsing: .upToNextOption,
    help: "ORGANISATION SUCCESSOR: the successor acts for an organisation that cannot.")
  var succeed: [String] = []
  @Option(help: "RECORD to annul because it is wrong, e.g. invoice/CODE:NUMBER.")
  var annul: [String] = []
  @Option(help: "FILE.json: {\"changes\": [...]} in protobuf JSON, for every other change.")
  var changes: String?

  /// - Parameter registers: As they are now.
  /// - Throws: `Failure` for what cannot be understood.
  func read(_ suite: any CryptoSuite, _ registers: Registers) throws -> [WireChange] {
    var kinds: [WireChange.OneOf_Kind] = []
    kinds += removeObserver.map { .removeObserver($0) }
    kinds += removeValidator.map { .removeValidator($0) }
    kinds += try Self.nodes(replaceValidatorKey, "--replace-validator-key", suite)
      .map { .replaceValidatorKey($0) }
    kinds += try Self.nodes(addValidator, "--add-validator", suite).map { .addValidator($0) }
    kinds += try Self.nodes(addObserver, "--add-observer", suite).map { .addObserver($0) }
    if let addOrganisation {
      kinds.append(
        .addOrganisation(addOrganisation, name: organisationName ?? addOrganisation, region: region)
      )
    }
    kinds += suspendOrganisation.map { .suspendOrganisation($0) }
    kinds += reinstateOrganisation.map { .reinstateOrganisation($0) }
    kinds += suspendMember.map { .suspendMember($0) }
    kinds += reinstateMember.map { .reinstateMember($0) }
    if let member = setRoles.first {
      kinds.append(.setRoles(of: member, Array(setRoles.dropFirst())))
    }
    if !set.isEmpty || rulesVersion != nil || !setCustodian.isEmpty {
      kinds.append(
        .setSettings(try .changing(set, rulesVersion: rulesVersion, custodian: setCustodian)))
    }
    guard !liveFace || !registerProvider.isEmpty else {
      throw Failure.usage("--live-face describes a provider: give --register-provider")
    }
    let providers =
      try withdrawProvider.map { name in WireProvider.with { $0.name = name } }
      + Self.pairs(registerProvider, "--register-provider").map { name, key in
        var provider = try WireProvider(name, key: key)
        provider.liveFace = liveFace
        return provider
      }
    if !providers.isEmpty { kinds.append(.setSettings(.with { $0.providers = providers })) }
    kinds += distrustCertificate.map { .distrustCertificate($0) }
    kinds += try certificates()
    kinds += try Self.pairs(giveInvoices, "--give-invoices").map {
      .give(RecordKinds.invoice, $0, to: $1)
    }
    kinds += try Self.pairs(succeed, "--succeed").map { .give(Registers.organisation, $0, to: $1) }
    guard give.count.isMultiple(of: 3) else {
      throw Failure.usage("--give needs a kind, a prefix and an organisation")
    }
    kinds += give.chunks(of: 3).map { .give($0[0], $0[1], to: $0[2]) }
    let systems = try Self.pairs(setPlace, "--set-place").map { ($0, $1 == "none" ? "" : $1) }
    kinds = try registers.naming(systems, in: kinds)
    kinds += annul.map { .annulRecord($0) }
    return try kinds.map(WireChange.init) + others()
  }

  private static func nodes(
    _ words: [String], _ option: String, _ suite: any CryptoSuite
  ) throws -> [WireValidatorRecord] {
    guard words.count.isMultiple(of: 2) else {
      throw Failure.usage("\(option) needs a name and a key: \(words.joined(separator: " "))")
    }
    return try words.chunks(of: 2).map { .init($0[0], key: try signingKey($0[1], suite)) }
  }

  private static func pairs(_ words: [String], _ option: String) throws -> [(String, String)] {
    guard words.count.isMultiple(of: 2) else {
      throw Failure.usage("\(option) needs two values: \(words.joined(separator: " "))")
    }
    return words.chunks(of: 2).map { ($0[0], $0[1]) }
  }

  /// A public key, from a key file or in hexadecimal digits.
  private static func signingKey(_ text: String, _ suite: any CryptoSuite) throws -> [UInt8] {
    let bytes: [UInt8]
    if FileManager.default.fileExists(atPath: text) {
      bytes = try PublicIdentity(file: URL(filePath: text)).signing.encoded
    } else if let digits = [UInt8](hex: text) {
      bytes = digits
    } else {
      throw Failure.usage("'\(text)' is neither a key file nor a key in hexadecimal digits")
    }
    do {
      return try suite.publicKey(bytes, use: .signing).encoded
    } catch {
      throw Failure.usage("'\(text)' is not a signing key of suite \(suite.id.name)")
    }
  }

  private func certificates() throws -> [WireChange.OneOf_Kind] {
    guard trustCertificate.count.isMultiple(of: 4) else {
      throw Failure.usage(
        "--trust-certificate needs a name, a file, how invoices begin, and their issuer or 'any'")
    }
    return try trustCertificate.chunks(of: 4).map { words in
      let found = try CertificateFile.read(words[1])
      guard found.count == 1 else {
        throw Failure.usage("\(words[1]) has \(found.count) certificates: use one")
      }
      return .trust(words[0], found[0], prefix: words[2], issuer: words[3] == "any" ? "" : words[3])
    }
  }

  private func others() throws -> [WireChange] {
    guard let changes else { return [] }
    let bytes = try Files.read(URL(filePath: changes))
    do {
      return try WirePropose(jsonUTF8Bytes: bytes).changes
    } catch {
      let fault = WirePropose.fault(ofJSON: bytes)
      throw Failure.usage("\(changes) is not {\"changes\": [...]} in protobuf JSON: \(fault)")
    }
  }
}
