import Documents
import Foundation
import NetworkLayout
import Testing

extension EndToEnd {
  /// Records that real routers forward by themselves, in the networks of the folder `genesis`.
  @Suite("Forwarding")
  struct Forwarding {
    private static let fixtures = Samples.invoices.deletingLastPathComponent()

    private func with(_ manifest: String, _ body: (TwoChains) async throws -> Void) async throws {
      let file = Self.fixtures.appending(path: "../../genesis/\(manifest).json")
      try await TwoChains.with(starting: true, manifest: file, body)
    }

    @Test(
      "Policies, settlements and archives reach who should have them, and nothing is sent twice")
    func provinces() async throws {
      try await with("two-provinces") { chains in
        try await policy(chains)
        try await settlements(chains)
        try await archive(chains)
        try await filing(chains)

        let list = "packet list hainan-beijing --limit 1000 --json"
        let before = try await chains.done("beijing", list).json()["sent"].all.count
        _ = try await chains.yilian("network", "stop")
        try FileManager.default.removeItem(
          at: chains.folder.home(ofRouter: "beijing-router").appending(path: "forwarding"))
        _ = try await chains.yilian("network", "start")
        try await changePolicy(chains, by: "withdraw 110000:P")
        try await chains.until("hainan", "publication lookup 110000:P C1", says: "withdrawn")
        #expect(try await chains.done("beijing", list).json()["sent"].all.count == before + 1)

        let ended = try await chains.done("hainan", "channel open hainan-government --forward none")
        let lines = ended.output.split(separator: "\n").filter { $0.hasPrefix("ends ") }
        #expect(lines.count == 1 && lines[0].contains("档案归集"), "\(ended)")
      }
    }

    /// Beijing's handler changes the policy, and a reviewer approves that.
    private func changePolicy(_ chains: TwoChains, by command: String) async throws {
      let office = Office(chain: chains.folder.chain("beijing"))
      try await office.done("publication \(command) \(Office.handler)")
      try await office.done(
        office.seen("publication", "approve", "110000:P", by: "insurance-review"))
    }

    private func policy(_ chains: TwoChains) async throws {
      let folder = chains.folder.url
      for (adoptions, version) in zip(1..., ["first", "second"]) {
        try Data(version.utf8).write(to: folder.appending(path: "policy"))
        try await changePolicy(
          chains,
          by: "publish 110000:P --sort policy --title 待遇 --from 20250101 --file "
            + "\(folder.path)/policy")
        try await chains.until(
          "hainan", "publication trail 110000:P --events", says: " adopt ", times: adoptions)
        try await chains.done("hainan", "publication show 110000:P --files \(folder.path)/got")
        let got = try FileManager.default.contentsOfDirectory(
          at: folder.appending(path: "got"), includingPropertiesForKeys: nil)
        #expect(try got.map { try Files.read($0) } == [Array(version.utf8)])
      }
      // With three long terms each, 64 codes are too much for one packet.
      let name = String(repeating: "药", count: 66)
      let lines = (1...3).flatMap { month in
        (1...64).map { code in
          #"{"code": "C\#(code)", "term": {"fromDate": 20250\#(month)01, "#
            + #""charge": {"name": "\#(name)", "firstSelfPaidBp": \#(month)00}}}"#
        }
      }
      try Data(lines.joined(separator: "\n").utf8).write(to: folder.appending(path: "codes.jsonl"))
      try await changePolicy(chains, by: "items 110000:P \(folder.path)/codes.jsonl")
      try await chains.until("hainan", "publication lookup 110000:P C64", says: "3.00 %")
      try await chains.until(
        "hainan", "publication items 110000:P \(folder.path)/codes.jsonl \(Office.handler)",
        says: "other_register")
    }

    private func settlements(_ chains: TwoChains) async throws {
      let (visitor, local) = ("460000:4600202511112222333345", "460000:4600202509065721519345")
      try await chains.done("hainan", "settlement import \(Self.fixtures.path)/settlements")
      try await chains.until("beijing", "settlement show \(visitor) --as insurance", says: "opened")
      try await chains.until("beijing", "settlement show \(local)", says: "absence is proven")
      // Somebody who may not ask for packets reads the file that came in one.
      try await chains.done("beijing", "settlement add-reader \(visitor) --reader insurance-review")
      try await chains.done("beijing", "settlement show \(visitor) --as insurance-review")
      try await chains.done("beijing", "settlement adopt \(visitor) --person P1")
      let year = "settlement list --person P1 --year 2025"
      try await chains.until("beijing", year, says: "1 in force")

      try await chains.done("hainan", "settlement revoke \(visitor) --rehearse")
      try await chains.done("hainan", "settlement refund \(visitor)")
      try await chains.until(
        "hainan", "settlement revoke \(visitor) --rehearse", says: "record.wrong_status")
      try await chains.until("beijing", year, says: "0 in force")

      let ungrounded = try await chains.run(
        "hainan", "settlement forward \(local) --channel hainan-beijing --to insurance")
      #expect(ungrounded.error.contains("message.no_ground"), "\(ungrounded)")
    }

    /// The government's chain does not take archives at first.
    private func archive(_ chains: TwoChains) async throws {
      let (folder, open) = (chains.folder.url, "channel open hainan-government --types")
      try await chains.done("government", "\(open) notice")
      let line = """
        {"name": "460000:A1", "facts": {"date": 20250301, "institution": "局"}, "person": "P2", \
        "files": ["policy", "codes.jsonl"]}
        """
      try Data(line.utf8).write(to: folder.appending(path: "archive.jsonl"))
      try await chains.done("hainan", "archive import \(folder.path)/archive.jsonl")
      try await chains.until(
        "hainan", "archive trail 460000:A1 --events", says: "compensate archive.put")

      try await chains.done("government", "\(open) archive.put archive.revoke")
      try await chains.until("government", "archive show 460000:A1", says: "not adopted yet")
      try await chains.done("government", "archive adopt 460000:A1 --as archives")
      try await chains.done(
        "government", "archive show 460000:A1 --as archives --files \(folder.path)/files")
      #expect(
        try FileManager.default.contentsOfDirectory(atPath: folder.path + "/files").count == 2)

      try Data("third".utf8).write(to: folder.appending(path: "policy"))
      try await chains.done("hainan", "archive import \(folder.path)/archive.jsonl --update")
      try await chains.until("government", "archive show 460000:A1", says: "filed, version 2")
      try await chains.done(
        "hainan", "archive revoke 460000:A1 \(Office.staff("insurance-review"))")
      try await chains.until("government", "archive show 460000:A1", says: "revoked, version 3")
    }

    /// The person got an account with the archive.
    private func filing(_ chains: TwoChains) async throws {
      try await chains.done("hainan", "account tag --person P2 --phone 13800000000")
      try await chains.done(
        "hainan",
        "account set filing F1 --person 13800000000 --place 460100 --from 20250101 "
          + Office.handler)
      let sent = try await chains.done(
        "hainan",
        "account share filing F1 --person P2 --channel hainan-beijing --to insurance --json")
      let packet = try #require(try sent.json()["packet"].text)
      let file = chains.folder.url.appending(path: "filing.json")
      try await chains.until(
        "beijing", "packet open \(packet) --as insurance --out \(file.path)", says: "wrote")
      #expect(try String(contentsOf: file, encoding: .utf8).contains(#""person":"P2""#))
    }

    @Test("What one chain posts of an invoice shows on a third without anybody's doing")
    func invoiceStatus() async throws {
      try await with("three-chains") { chains in
        let invoice = "46060225 7766385917"
        try await chains.done("finance", "invoice import \(Samples.invoices.path)")
        for (chain, channel) in [
          ("national", "finance-national"), ("province", "province-finance"),
        ] {
          try await chains.done(
            "finance", "invoice share \(invoice) --as finance --channel \(channel) --to insurance")
          try await chains.until(chain, "invoice show \(invoice)", says: "292.90")
        }
        try await chains.done(
          "national",
          "invoice post \(invoice) --as insurance --channel finance-national --to finance "
            + "--amount 12.34 --posting N1")
        try await chains.until("province", "invoice show \(invoice)", says: "12.34")
      }
    }
  }
}

extension TwoChains {
  func run(_ chain: String, _ command: String) async throws -> Outcome {
    try await Programs.run(
      Programs.yilian,
      command.split(separator: " ").map(String.init) + ["--dir", folder.chain(chain).url.path])
  }

  /// Runs a command that must succeed.
  @discardableResult
  func done(_ chain: String, _ command: String) async throws -> Outcome {
    let outcome = try await run(chain, command)
    try #require(outcome.status == 0, "\(command): \(outcome)")
    return outcome
  }

  /// Repeats a command until it says something.
  func until(_ chain: String, _ command: String, says text: String, times: Int = 1) async throws {
    let end = ContinuousClock.now + .seconds(120)
    while true {
      let outcome = try await run(chain, command)
      if (outcome.output + outcome.error).ranges(of: text).count >= times { return }
      try #require(ContinuousClock.now < end, "\(command) never said '\(text)': \(outcome)")
      try await Task.sleep(for: .milliseconds(300))
    }
  }
}
