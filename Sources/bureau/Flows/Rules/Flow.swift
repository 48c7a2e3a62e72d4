package import NetworkLayout

/// Work that a desk does by itself once its rules name it. Each step follows from the ledger's
/// proven state, so a restart, a restore or a second desk repeats nothing and loses nothing.
///
/// - Source: docs/guides/flows.md.
package struct Flow: Sendable {
  package static let all: [Flow] = ofRecords + ofSharing + ofApplications + ofPayments

  /// The roles without which a flow can do none of its work.
  static let roles: [String: [String]] = [
    "sync": ["reimburser", "sender"], "feedback": ["reimburser", "sender"],
    "applications": ["handler", "sender"], "releases": ["sender"],
    "postings": ["handler", "reimburser"], "batches": ["treasurer"],
    "results": ["treasurer", "sender"], "filings": ["handler"], "vouchers": ["sender"],
  ]

  /// Its entry in `rules.flows`.
  package let name: String
  /// The kinds of its jobs.
  let rules: [Rule]
  /// Turn events into jobs.
  let followers: @Sendable (FlowContext) -> [Follower]
}

/// A party on another chain that flows report to, by its name in `rules.partners`.
package enum Partner: String, CaseIterable {
  /// The finance bureau.
  case finance
  /// The national insurance platform.
  case national
  /// The trading platform for drugs and supplies (金融交易平台).
  case trading
  /// The settlement centre (结算中心).
  case centre
}

extension Rules {
  func runs(_ flow: String) -> Bool { flows?.contains(flow) ?? false }

  package subscript(partner: Partner) -> DeskConfiguration.Recipient? {
    partners?[partner.rawValue]
  }
}

// A follower has passed the event of each to-do, and never makes that job again. So the job must
// outlast a time in which its flow is off, or has no partner.
extension Rules {
  func checkRuns(_ flow: String) throws(Obstacle) {
    guard runs(flow) else { throw .turnedOff("flows", flow) }
  }
}

extension Obstacle {
  static func turnedOff(_ field: String, _ value: String) -> Obstacle {
    Obstacle(
      "desk.turned_off", status: 409, field: field, value: value,
      remedy: "the automation settings do not name it: add it again, or decline this entry")
  }

  var isTurnedOff: Bool { code == "desk.turned_off" }
}
