import BuiltinContracts
import Foundation
import LedgerModel
import TestLedger
import Testing

/// Competing reimbursements from 31 provinces, against the Ministry of Finance's platform.
struct CountryTests {
  /// In one country; more are spread over several, each with a seed of its own.
  private static let applications = 2_000
  private static let wanted =
    ProcessInfo.processInfo.environment["YILIAN_REIMBURSEMENTS"].flatMap { Int($0) } ?? applications

  @Test("However the platform fails, nothing is paid twice, and comparisons repair what it lost")
  func faulty() throws {
    var counts: [String: Int] = [:]
    for seed in 1...UInt64(max(1, Self.wanted / Self.applications)) {
      var country = try Country(seed: seed, faults: .all)
      try country.run(applications: Self.applications)

      #expect(country.paidFen.values.allSatisfy { $0 <= Province.amountFen }, "seed \(seed)")
      #expect(country.paidWithoutConsent == 0, "seed \(seed)")
      counts["disputed"] = try counts["disputed", default: 0] + Self.checkAtRest(country, seed)
      counts.merge(country.counts, uniquingKeysWith: +)
    }
    // Otherwise this would not say much.
    for what in [
      "payments", "lost at the origin", "freed at the origin", "revocations", "timeouts",
      "gateway.late", "platform.locked", "platform.error", "outsiders", "repairs", "disputed",
    ] {
      #expect(counts[what, default: 0] >= 3, "\(what): \(counts)")
    }
    if Self.wanted > Self.applications { print(counts.sorted { $0.key < $1.key }) }
  }

  @Test("With a platform that keeps its word, outsiders and funds together never pay twice")
  func honest() throws {
    var country = try Country(seed: 1, faults: Country.Faults(outsiders: 90))
    try country.run(applications: 400)

    #expect(Self.overpaid(country) == 0)
    #expect(try Self.checkAtRest(country, 1) == 0)
    for what in ["payments", "outsiders", "platform.locked", "repairs"] {
      #expect(country.counts[what, default: 0] >= 10, "\(what): \(country.counts)")
    }
  }

  @Test("Funds that do not wait until a posting is settled do pay twice")
  func impatient() throws {
    var country = try Country(seed: 1, faults: Country.Faults(outsiders: 90)) { _, _ in true }
    try country.run(applications: 400)

    #expect(country.paidWithoutConsent > 0)
    #expect(Self.overpaid(country) > 0)
  }

  /// Invoices for which funds and outsiders together paid more than the amount.
  private static func overpaid(_ country: Country) -> Int {
    country.paidFen.count { bill, fen in
      let outsiders = country.platform.bills[country.bills[bill].facts.asset.key]?.outsidersFen
      return fen + (outsiders ?? 0) > Province.amountFen
    }
  }

  /// In the end each posting is paid, its origin has exactly these, and the platform has all that
  /// it does not dispute.
  /// - Returns: How many it disputes.
  private static func checkAtRest(_ country: Country, _ seed: UInt64) throws -> Int {
    #expect(country.counts["unfinished"] == 0, "seed \(seed)")
    var disputed = 0
    for (index, (facts, origin, holders)) in country.bills.enumerated() {
      let paid = country.paidFen[index, default: 0]
      var locks = try #require(country.platform.bills[facts.asset.key]).locks
      var own: Int64 = 0
      for province in holders {
        let invoice = try province.invoice(facts.asset)
        #expect(invoice.revoked.isEmpty, "seed \(seed), bill \(index)")
        for posting in invoice.postings where posting.chain.isEmpty {
          own += posting.amountFen
          let lock = locks.removeValue(
            forKey: .init(chain: province.code, unit: posting.unit, posting: posting.postingID))
          if posting.place.status == .disputed {
            disputed += 1
          } else {
            #expect(lock?.payment == posting.payment, "seed \(seed), bill \(index)")
          }
        }
      }
      #expect(locks.isEmpty, "seed \(seed), bill \(index)")
      #expect(own == paid, "seed \(seed), bill \(index)")
      #expect(try origin.invoice(facts.asset).postedFen == paid, "seed \(seed), bill \(index)")
    }
    return disputed
  }
}
