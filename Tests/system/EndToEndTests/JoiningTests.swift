import Foundation
import NetworkLayout
import Testing

extension EndToEnd {
  /// What a newcomer must not get through. `scripts/test-operations` has those who do join.
  @Suite("Joining")
  struct Joining {
    @Test("A newcomer gets no range, member or vote of another organisation, nor another suite")
    func hostileParts() async throws {
      try await TestNetwork.with { network in
        try await network.start()
        for (name, organisation, role, suite, reason) in [
          ("greedy", "greedy", "issuer", "intl", "finance-bureau and greedy both record invoice"),
          ("mole", "audit-office", "governor", "intl", "names audit-office, which is not its own"),
          ("audit-office", "audit-office", "governor", "intl", "governance."),
          ("foreign", "foreign", "governor", "nist", "is of suite nist, the chain's is intl"),
        ] {
          let path = "\(network.path)/\(name)"
          let participants = """
            {"organisations": [{"id": "\(name)", "name": "\(name)", "region": ""}],
             "members": [{"id": "new", "organisation": "\(organisation)", "roles": ["\(role)"],
                          "region": "", "indexKey": false}]}
            """
          try Files.write(Array(participants.utf8), to: URL(filePath: "\(path).in"))
          try await Programs.succeed(
            "found", "part", "--dir", path, "--participants", "\(path).in", "--out", "\(path).part",
            "--host", "127.0.0.1", "--suite", suite)
          let proposed = try await network.yilian(
            "governance", "propose", name, "--admit", "\(path).part", "--as", "finance-governor")
          #expect(proposed.status != 0 && proposed.error.contains(reason), "\(proposed)")
        }
        let joined = try await Programs.yilian(
          "found", "join", "\(network.path)/foreign.part", "--genesis", network.folder.genesis.path,
          "--dir", "\(network.path)/foreign")
        #expect(joined.status == 2 && joined.error.contains("is of suite nist"), "\(joined)")
      }
    }

    @Test("The public part of a key file registers a member's keys, unless it is damaged")
    func publicKeys() async throws {
      try await TestNetwork.with { network in
        try await network.start()
        let (key, file) = ("\(network.path)/new.key", URL(filePath: "\(network.path)/new.json"))
        try await Programs.succeed(
          "key", "create", "insurer", "--suite", "intl", "--out", key, "--passphrase-file",
          network.folder.passphrase.path)
        let shown = try await Programs.yilian("key", "show", key, "--json")
        let signingKey = try #require(try shown.json()["signingKey"].text)
        func propose(_ text: String) async throws -> Outcome {
          try Files.write(Array(text.utf8), to: file)
          return try await network.yilian(
            "governance", "propose", "new", "--replace-member-key", "insurer", file.path, "--as",
            "insurer-governor")
        }
        let cut = try await propose(
          shown.output.replacing(signingKey, with: signingKey.dropLast(2)))
        #expect(cut.status == 1 && cut.error.contains("does not hold two keys"), "\(cut)")
        let whole = try await propose(shown.output)
        #expect(whole.status == 0 && whole.output.contains(signingKey), "\(whole)")
      }
    }
  }
}
