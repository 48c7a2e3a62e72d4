internal import ArgumentParser
internal import Foundation
internal import LedgerClient
internal import NetworkLayout
internal import Wording
internal import Workflows

/// The provider that checks a person, and the evidence that the person presents.
struct ProviderOptions: ParsableArguments {
  @Option(help: "For a provider: the person's name.")
  var name: String?
  @Option(help: "For a provider, by 'carrier' or 'sms': the phone number.")
  var phone: String?
  @Option(help: "For a provider, by sms: the challenge that was printed when the code was sent.")
  var challenge: String?
  @Option(help: "For a provider, by sms: the code that the person received.")
  var smsCode: String?
  @Option(help: "For a provider, by face or idCard: a JPEG or PNG file. It is not recorded.")
  var picture: String?
  @Option(
    help: """
      The identity provider's address. (default: the one that the member's API server in --dir \
      uses)
      """)
  var providerUrl: String?
  @Option(help: "File with the provider's token (with --provider-url).")
  var providerTokenFile: String?
  @Option(help: "PEM file that proves the provider over HTTPS (with --provider-url).")
  var providerCertificate: String?

  /// Whether one of these options is given.
  var isGiven: Bool {
    [name, phone, challenge, smsCode, picture, providerUrl].contains { $0 != nil }
  }

  func validate() throws {
    guard providerUrl != nil || providerTokenFile == nil && providerCertificate == nil else {
      throw ValidationError("The provider's token and certificate need --provider-url.")
    }
  }

  func evidence(by means: String, of owner: OwnerOptions) throws -> CheckEvidence {
    guard let person = owner.person, let name else {
      throw Failure.usage("a provider checks a person: give --person and --name")
    }
    return CheckEvidence(
      means: means, number: person, name: name, phone: phone, challenge: challenge, code: smsCode,
      picture: try picture.map(Self.read))
  }

  /// Runs work with the provider, and closes its connections afterwards.
  func use<Value>(
    _ connection: ConnectionOptions, _ session: Session,
    _ work: (IdentityProvider) async throws -> Value
  ) async throws -> Value {
    let provider = try provider(connection, of: session.identity.member)
    do {
      let value = try await work(provider)
      await provider.close()
      return value
    } catch {
      await provider.close()
      throw error
    }
  }

  private func provider(_ connection: ConnectionOptions, of member: String) throws
    -> IdentityProvider
  {
    if let providerUrl {
      var access = ProviderAccess(url: providerUrl)
      access.tokenFile = providerTokenFile
      access.certificate = providerCertificate
      return try IdentityProvider(access, home: URL.currentDirectory())
    }
    guard let home = connection.dir.map({ NetworkFolder($0).home(of: "desk-\(member)") }),
      FileManager.default.fileExists(atPath: home.path),
      let access = try DeskConfiguration(home: home).provider
    else { throw Failure.usage("no desk of \(member) names a provider: give --provider-url") }
    return try IdentityProvider(access, home: home)
  }

  private static func read(_ path: String) throws -> Data {
    guard let file = FileHandle(forReadingAtPath: path),
      let bytes = try? file.read(upToCount: CheckEvidence.pictureBytes + 1)
    else { throw Failure.usage("--picture is '\(path)': name a JPEG or PNG file") }
    return bytes
  }
}
