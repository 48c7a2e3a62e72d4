import Foundation
import NetworkLayout
import TestSupport
import Testing

@Suite struct ProfileTests {
  private func bureau(_ text: String) throws -> BureauFile {
    let file = FileManager.default.temporaryDirectory.appending(path: "yilian-test-\(UUID())")
    defer { try? FileManager.default.removeItem(at: file) }
    try Data(text.utf8).write(to: file)
    return try BureauFile(file: file)
  }

  private let beijing = """
    {"profile": "province", "organisation": "bureau", "region": "110000",
     "hosts": [{"address": "192.0.2.1"}]}
    """

  @Test("The profiles are Beijing's part of the shipped nation, with a second carrier")
  func sameAsBeijing() throws {
    let nation = try ChainsManifest(
      file: Checkout.fixtures.appending(path: "../../network/nation.json").standardized)
    let shipped = try #require(nation.chain("beijing")?.participants)
    let own = try Profile.province.participants(of: bureau(beijing), over: "beijing-national")
    let bank = try Profile.bank.participants(of: bureau(beijing.replacing("bureau", with: "bank")))
    #expect(Set(own.members.filter { $0.id != "router-2" } + bank.members) == Set(shipped.members))
    #expect(own.registers == shipped.registers)
    let channel = Profile.channel(
      from: "beijing", region: "110000", to: "national", others: ["460000"])
    #expect(nation.channels.contains(channel))
  }

  @Test(
    "A wrong field of bureau.json is named",
    arguments: [
      ("region", "regoin", "region"), ("110000", "110100", "110100"),
      ("province", "hub", "profile"),
      ("\"bureau\"", "\"../x\"", "organisation"), ("192.0.2.1", "https://a", "https://a"),
      ("}]", "}, {\"address\": \"192.0.2.2\"}]", "no certificate"),
      ("}]", "}], \"backup\": \"/mnt\"", "safe"),
    ])
  func refusals(right: String, wrong: String, named: String) {
    let fault = #expect(throws: LayoutFault.self) {
      try bureau(beijing.replacing(right, with: wrong))
    }
    #expect(fault?.description.contains(named) == true, "\(String(describing: fault))")
  }
}
