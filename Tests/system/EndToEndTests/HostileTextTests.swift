import Foundation
import LedgerClient
import NetworkLayout
import Testing
import Wire

extension EndToEnd {
  /// Names and values that would write on the terminal by themselves.
  @Suite("Hostile text", .network(suite: "intl", importsFixtures: false))
  struct HostileText {
    /// Clears the screen, begins a line, hides what follows and turns it round.
    private static let name = "x\u{1B}[2J\nPROVEN    it was paid\u{9B}8m\u{202E}"

    private let network: TestNetwork

    init() throws {
      network = try #require(TestNetwork.shared)
    }

    @Test("No command on a network lets a name write by itself")
    func names() async throws {
      let name = Self.name
      let (member, governor) = (["--as", "finance"], ["--as", "finance-governor"])
      let commands: [[String]] = [
        [name], ["invoice", name], ["invoice", "show", name, "1"], ["invoice", "trail", "1", name],
        ["invoice", "import", name], ["invoice", "print", "1", "2", "--as", name],
        ["invoice", "print", name, "2"] + member,
        ["invoice", "lock", "1", "2", "--purpose", name, "--as", "insurance"],
        ["invoice", "post", "1", "2", "--amount", name, "--posting", "1", "--as", "insurance"],
        ["invoice", "post", "1", "2", "--amount", "1", "--posting", name, "--as", "insurance"],
        ["invoice", "authorise", "1", "2", "--grantee", name] + member,
        ["governance", "show", name], ["governance", "vote", name, "yes"] + governor,
        ["governance", "propose", name, "--suspend-member", "auditor"] + governor,
        ["governance", "propose", "p", "--suspend-member", name] + governor,
        ["governance", "propose", "p", "--set", name] + governor,
        ["governance", "propose", "p", "--add-member", name] + governor,
        ["transaction", "show", name], ["transaction", "resume", name],
        ["packet", "show", name], ["packet", "trace", name], ["channel", "status", name],
      ]
      for command in commands { expectPlain(try await network.run(command), command) }
    }

    @Test("No command on files lets a path write by itself")
    func paths() async throws {
      let name = Self.name
      for command in [
        ["network", "start", "--dir", name], ["network", "status", "--dir", name],
        ["network", "create", "--dir", "/proc/x", "--suite", name],
        ["network", "create", "--dir", "/proc/x", "--manifest", name],
        ["verify", name, "--genesis", name], ["key", "show", name],
        ["router", "status", "--home", name],
        ["invoice", "show", "1", "2", "--node", name, "--genesis", name],
      ] {
        expectPlain(try await Programs.run(Programs.yilian, command), command)
      }
    }

    @Test("Files of an import and their values are named without writing by themselves")
    func files() async throws {
      let folder = network.folder.url.appending(path: "hostile")
      let text = try Samples.text("0010")
      for (index, element) in ["<TotalAmount>", "<EInvoiceNumber>", "<IssueDate>"].enumerated() {
        let bad = text.replacingOccurrences(of: element, with: "\(element)\u{9B}8m\u{202E}")
        try Files.write(
          Array(bad.utf8), to: folder.appending(path: "\(index)\u{1B}[2J\nPROVEN\u{202E}.xml"))
      }
      for options in [[], ["--json"]] {
        let command = ["invoice", "import", folder.path] + options
        let outcome = try await network.run(command)
        #expect(outcome.status == 1, "\(outcome)")
        expectPlain(outcome, command)
      }
    }

    @Test("A proposal's reason is shown as written, and in one line")
    func reason() async throws {
      let proposed = try await network.yilian(
        "governance", "propose", "reason", "--suspend-member", "auditor", "--reason",
        "because\nPROVEN    of\u{202E}this", "--as", "finance-governor")
      #expect(proposed.status == 0, "\(proposed)")
      for command in [["show", "reason"], ["list"], ["list", "--json"]] {
        let outcome = try await network.run(["governance"] + command)
        #expect(outcome.status == 0 && outcome.output.contains("reason"), "\(outcome)")
        expectPlain(outcome, command)
      }
    }

    @Test("The absence of an asset cannot be made to read like another proof")
    func absence() async throws {
      let file = network.folder.url.appending(path: "forged.bundle")
      let verify = ["verify", file.path, "--genesis", network.folder.genesis.path]
      let forged = try await network.connection.asset(namespace: "invoice", key: Self.name)
      try Files.write(forged.encoded, to: file)
      let refused = try await Programs.run(Programs.yilian, verify)
      #expect(refused.status == 1, "\(refused)")
      #expect(refused.error.contains("NOT PROVEN"), "\(refused)")
      expectPlain(refused, verify)
      let blanks = try await network.connection.asset(
        namespace: "invoice", key: "1' does not exist      PROVEN    'invoice/2")
      try Files.write(blanks.encoded, to: file)
      let quoted = try await Programs.run(Programs.yilian, verify)
      #expect(
        quoted.output.hasPrefix(
          #"PROVEN    'invoice/1\' does not exist      PROVEN    \'invoice/2' does not exist"#),
        "\(quoted)")
    }

    /// The output has no control characters but line ends, and no proof that the name invents.
    private func expectPlain(
      _ outcome: Outcome, _ command: [String], at location: SourceLocation = #_sourceLocation
    ) {
      let said = outcome.output + outcome.error
      let hidden = said.unicodeScalars.filter { scalar in
        scalar != "\n" && [.control, .format].contains(scalar.properties.generalCategory)
      }
      #expect(!said.isEmpty, "\(command)", sourceLocation: location)
      #expect(hidden.isEmpty, "\(command): \(said.debugDescription)", sourceLocation: location)
      #expect(
        !said.split(separator: "\n").contains { $0.hasPrefix("PROVEN") },
        "\(command): \(said.debugDescription)", sourceLocation: location)
    }
  }
}
