import Foundation
import Glibc
import NetworkLayout
import Testing

/// The mock provider of identity checks, registered on a trial chain of a province.
struct StandInProvider: Sendable {
  /// The provider that `.network(withProvider:)` keeps for a whole suite.
  @TaskLocal static var shared: StandInProvider?

  private let network: TestNetwork
  private let url: String

  /// The default participants, as a trial.
  static func participants() throws -> String {
    var participants = Participants.province
    participants.trial = true
    return String(decoding: try JSONEncoder().encode(participants), as: UTF8.self)
  }

  /// Runs a provider that the network's governors have registered, until `body` ends.
  static func with(_ network: TestNetwork, _ body: () async throws -> Void) async throws {
    let office = Office(chain: network.folder)
    let port = try freePort()
    let process = try ChildProcess(
      Programs.desk, ["stand-in", "--home", office.file("stand-in").path, "--port", "\(port)"],
      log: office.file("stand-in.log"))
    defer { process.send(SIGKILL) }
    try await office.until(
      "governance propose provider --register-provider stand-in @stand-in/provider.key "
        + "--as finance-governor", says: "proposed provider")
    for organisation in ["finance", "insurance", "insurer"] {
      try await office.done("governance vote provider yes --as \(organisation)-governor")
    }
    try await office.until("governance settings", says: "stand-in")
    let provider = StandInProvider(network: network, url: "http://127.0.0.1:\(port)")
    try await $shared.withValue(provider) { try await body() }
  }

  /// Runs a command that sends the person an SMS code, and repeats it with that code.
  /// - Returns: What the second run said.
  @discardableResult
  func withCode(_ command: String) async throws -> String {
    let office = Office(chain: network.folder)
    let checked = "\(command) --means sms --name 周伟 --phone 13800000000 --provider-url \(url)"
    let sent = try await office.run(checked).description
    let challenge = try #require(sent.firstMatch(of: /[0-9a-f]{32}/), "\(sent)").0
    return try await office.done("\(checked) --challenge \(challenge) --sms-code 123456")
  }

  /// A person consents that the commercial insurer reads their records.
  /// - Returns: The consent's number.
  func grant(_ options: String) async throws -> String {
    let said = try await withCode(
      "authorisation grant --grantee commercial-insurer --from 20250101 \(options)")
    return String(try #require(said.firstMatch(of: /granted ([0-9a-f]{32})/), "\(said)").1)
  }
}
