internal import BuiltinContracts
internal import ChainWorkflows
internal import ClaimWorkflows
internal import LedgerClient
internal import LedgerModel
internal import RecordWorkflows
internal import Wire
internal import Wording

/// Why the visitors' shares of a month between provinces wait: the home province might pay one that
/// the province of care should have held back.
///
/// - Source: docs/spec/35-claims.md, rule CL30.
struct CareWait: Sendable {
  /// The way to another province's chain.
  struct Way: Sendable {
    /// The chain's name, with the hub on the way there.
    let chain: String
    let channel: WireChannelRecord
  }

  private enum Cause { case ownChain, channel, unproven }

  /// A province of care that holds shares back assesses its claim with this number as the version.
  /// No other field of a forwarded record shows the protocol version of its chain.
  static let holdingVersion: UInt32 = UInt32(RuleChange.oneMonth.since)

  private let cause: Cause
  private let province: String
  private let way: Way

  /// - Parameters:
  ///   - others: The other province's claims of the month that count.
  ///   - way: `nil` if that province is on no other Yilian chain.
  init?(_ row: MonthRow, beside others: [ClaimState], over way: Way?, _ settings: ChainSettings) {
    guard let way else { return nil }
    self.way = way
    province = row.institution
    let isAtHome = row.month.facts.isAtHome
    let approvedFen = others.filter(\.isGranted).map(\.facts.askedFen).sum
    // The province of care only records the arrival of money that the home has approved.
    if !isAtHome, approvedFen + row.ownSideFen >= 0, approvedFen > 0 { return nil }
    if !way.channel.carriesHolds {
      cause = .channel
    } else if isAtHome {
      let isHolding = others.contains { $0.facts.assessment.version >= Self.holdingVersion }
      guard !isHolding, approvedFen + row.ownSideFen > 0 else { return nil }
      cause = .unproven
    } else {
      guard !settings.has(.oneMonth) else { return nil }
      cause = .ownChain
    }
  }

  /// The name of the other province's chain.
  var chain: String { way.chain }

  var words: Words {
    switch cause {
    case .ownChain:
      "this chain cannot hold back a visitor's share for \(province): its governors run 'yilian "
        + "chain upgrade'"
    case .channel:
      "channel \(way.channel.id) to \(province) on chain \(way.chain) lacks settlement.hold or "
        + "claim.between, so no visitor's share can be held back: run 'yilian chain upgrade' at "
        + "both ends"
    case .unproven:
      "\(province) on chain \(way.chain) has not shown that it holds back unreserved shares: that "
        + "chain must run 'month clear' and 'month approve' for this month, after 'yilian chain "
        + "upgrade' if it is older"
    }
  }
}

extension WireChannelRecord {
  fileprivate var carriesHolds: Bool {
    ["settlement.hold", "claim.between"].allSatisfy(messageTypes.contains)
  }
}

extension MonthRow {
  /// Notes whether its shares wait, and whether this side can show that it holds shares back.
  mutating func compare(with others: [ClaimState], over way: CareWait.Way?, _ rules: ChainSettings)
  {
    careWait = CareWait(self, beside: others, over: way, rules)
    holdsShares =
      !month.facts.isAtHome && rules.has(.oneMonth) && way?.channel.carriesHolds == true
      && unreservedShareWait == nil
  }
}

extension ClaimState {
  /// Whether it moves visitors' shares from their home to the province of care.
  var clearsShares: Bool {
    facts.business == .between && (facts.isAtHome ? coveredFen > 0 : coveredFen < 0)
  }
}

extension RemoteLedger {
  /// The ways to the Yilian chains that record these provinces' settlements, by region code.
  func ways(toProvinces provinces: Set<String>, _ registers: Registers) async throws
    -> [String: CareWait.Way]
  {
    let ranges = provinces.compactMap { province in
      [Settlements.name, Claims.name].compactMap { registers.register($0, for: "\(province):") }
        .first { !$0.chain.isEmpty }.map { (province: province, register: $0) }
    }
    guard !ranges.isEmpty else { return [:] }
    let channels =
      if ranges.allSatisfy(\.register.namesHub) {
        try await read(WireChannelRecord.self, ranges.map { Channel.asset($0.register.through) })
          .map(\.value)
      } else {
        try await channelsToChains()
      }
    let names = try await names(ofChains: ranges.map(\.register.chain.octets), registers)
    var ways: [String: CareWait.Way] = [:]
    for (province, register) in ranges {
      let leading = channels.filter { $0.remoteChain.octets == register.source }
      let holding = leading.first(where: \.carriesHolds)
      guard let chain = names[register.chain.octets], let channel = holding ?? leading.first
      else { continue }
      ways[province] = CareWait.Way(chain: chain, channel: channel)
    }
    return ways
  }
}
