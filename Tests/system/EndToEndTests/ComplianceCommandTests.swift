import Foundation
import NetworkLayout
import Testing

extension EndToEnd {
  @Suite("Compliance reports")
  struct ComplianceReports {
    /// The deviations of every node.
    private static let always = ["modules", "links", "host_integrity", "storage"]

    private func report(on network: TestNetwork, _ options: String...) async throws -> JSON {
      let outcome = try await network.run(["compliance", "report", "--json"] + options)
      try #require(outcome.status == 0, "\(outcome)")
      return try outcome.json()
    }

    private func codes(_ report: JSON) -> [String?] {
      report["deviations"].all.map { $0["code"].text }
    }

    @Test("A report names national algorithms, and dates a replaced key by its decision")
    func national() async throws {
      try await TestNetwork.with(suite: "sm") { network in
        try await network.start()
        let key = "\(network.path)/new.key"
        try await Programs.succeed(
          "key", "create", "insurer", "--suite", "sm", "--out", key, "--passphrase-file",
          network.folder.passphrase.path)
        let steps =
          [["propose", "key", "--replace-member-key", "insurer", key, "--as", "finance-governor"]]
          + ["finance", "insurance", "insurer"].map {
            ["vote", "key", "yes", "--as", "\($0)-governor"]
          }
        // Dates have whole seconds.
        try await Task.sleep(for: .seconds(1))
        for step in steps { try #require(try await network.run(["governance"] + step).status == 0) }
        for _ in 0..<600 {
          let shown = try await network.yilian("governance", "show", "key", "--json")
          if try shown.json()["status"].text == "applied" { break }
        }

        let report = try await report(on: network)
        let cipher = report["mechanisms"].all.first { $0["algorithm"].text == "SM4-GCM" }
        #expect(cipher?["bits"].number == 128)
        #expect(report["libraries"]["OpenSSL"].text?.hasPrefix("3.") == true)
        let founded = report["keys"][0]["since"].text
        let newer = report["keys"].all.filter { $0["since"].text != founded }
        #expect(newer.map { $0["holder"].text } == ["insurer", "insurer"])
        #expect(codes(report) == ["validators", "api_plain", "not_examined"] + Self.always)
      }
    }

    @Test("A report finds another suite, an ending certificate and a readable passphrase")
    func deviations() async throws {
      try await TestNetwork.with { network in
        var configuration = try NodeConfiguration(home: network.home)
        (configuration.tlsCertificate, configuration.tlsKey) = ("api.pem", "api.key")
        try configuration.write(home: network.home)
        let home = network.home.path
        let made = try await Programs.run(
          URL(filePath: "/usr/bin/openssl"),
          [
            "req", "-x509", "-newkey", "rsa:2048", "-nodes", "-subj", "/CN=node", "-days", "10",
            "-addext", "subjectAltName=DNS:node.example", "-out", "\(home)/api.pem", "-keyout",
            "\(home)/api.key",
          ])
        try #require(made.status == 0, "\(made)")
        try #require(try await network.yilian("network", "start").status == 0)
        try FileManager.default.setAttributes(
          [.posixPermissions: 0o644], ofItemAtPath: network.folder.passphrase.path)

        let report = try await report(on: network, "--home", home)
        let certificate = report["home"]["certificate"]
        #expect(certificate["algorithm"].text == "RSA" && certificate["bits"].number == 2_048)
        #expect(certificate["daysLeft"].number == 9)
        #expect(
          codes(report)
            == ["suite", "validators", "api_tls", "certificate", "key_file", "file_mode"]
            + Self.always)
      }
    }
  }
}
