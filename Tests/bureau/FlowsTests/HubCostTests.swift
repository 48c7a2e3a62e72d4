import Foundation
import NetworkLayout
import Testing

@testable import MemoryNation

/// The requests of a hub's desk and lanes, while two of its provinces work.
@Suite(.judged) struct HubCostTests {
  /// The region codes of the provinces beside Beijing and Hainan.
  private static let others = [12...15, 21...23, 31...37, 41...45, 50...54, 61...65].joined()

  @Test("A packet costs the hub no more with 8 or 31 provinces than with 2")
  func provinces() async throws {
    let two = try await requestsForPacket(provinces: 2)
    let all = ProcessInfo.processInfo.environment["YILIAN_ALL_PROVINCES"] != nil
    for count in all ? [8, 31] : [8] {
      #expect(try await requestsForPacket(provinces: count) <= 1.2 * two)
    }
  }

  private func requestsForPacket(provinces count: Int) async throws -> Double {
    let nation = try await Nation { manifest in
      for code in Self.others.prefix(count - 2) { try manifest.addProvince(code) }
    }
    try await nation.publish()
    try await nation.settle()
    let lines = [nation.router(of: "national").line, nation.desk("national/insurance").line]
    func counts() -> (requests: Int, packets: Int) {
      (
        lines.reduce(0) { $0 + $1.requests.value.count },
        nation["national"].names(in: "relay.received").count
      )
    }
    var before = counts()
    for number in 1...4 {
      // The first reservation has the hub name its way to each province, once.
      if number == 2 { before = counts() }
      let (settled, claimed) = (Visit(number, isSettled: true), Visit(10 + number))
      for visit in [settled, claimed] { try await nation.record(invoice: visit.invoiceFile()) }
      try await nation.record(settlement: settled.settlementFile(insuredIn: "beijing"))
      try await nation.send(claimed.application(in: "beijing"))
      try await nation.settle()
    }
    let (requests, packets) = (
      counts().requests - before.requests, counts().packets - before.packets
    )
    #expect(nation["beijing"].names(in: "claim").count == 4)
    #expect(nation["beijing"].names(in: "settlement").count == 4)
    print("\(count) provinces: \(requests) requests at the hub for \(packets) packets")
    return Double(requests) / Double(packets)
  }
}

extension ChainsManifest {
  /// A twin of Beijing behind the hub. It has no desk.
  fileprivate mutating func addProvince(_ code: Int) throws {
    let name = "province-\(code)"
    func twin<Part: Codable>(_ part: Part?) throws -> Part {
      let text = String(decoding: try JSONEncoder().encode(#require(part)), as: UTF8.self)
        .replacing("beijing", with: name).replacing("\"11", with: "\"\(code)")
      return try JSONDecoder().decode(Part.self, from: Data(text.utf8))
    }
    var chain = try twin(chains.first { $0.name == "beijing" })
    for place in try #require(chain.participants).members.indices {
      chain.participants?.members[place].flows = nil
    }
    chains.append(chain)
    routers.append(try twin(routers.first { $0.chain == "beijing" }))
    channels.append(try twin(channels.first { $0.id == "beijing-national" }))
    let router = try #require(routers.firstIndex { $0.chain == "national" })
    let share = try twin(routers[router].shares?.first { $0.channel == "beijing-national" })
    routers[router].shares?.append(share)
    let hub = try #require(chains.firstIndex { $0.name == "national" })
    let partner = try twin(chains[hub].participants?.members[0].partners?["link-beijing"])
    chains[hub].participants?.members[0].partners?["link-\(name)"] = partner
  }
}
