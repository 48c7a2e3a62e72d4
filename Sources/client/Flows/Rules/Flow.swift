package import NetworkLayout

/// Work that a desk does by itself once its rules name it. Each step follows from the ledger's
/// proven state, so a restart, a restore or a second desk repeats nothing and loses nothing.
///
/// - Source: docs/guides/flows.md.
package struct Flow: Sendable {
  package static let all: [Flow] = ofRecords + ofSharing + ofApplications + ofPayments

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
