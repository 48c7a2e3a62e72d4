internal import Wording
internal import Workflows

extension Inventory {
  var report: Report {
    Report(
      heading: "Cryptographic inventory",
      footnote: "An inventory of \(node) at \(time); it is not an assessment.",
      sections: [
        Report.Section(heading: "Node", rows: facts),
        Report.Section(
          heading: "Algorithms", heads: ["USED FOR", "ALGORITHM", "BITS", "MODULE"],
          rows: mechanisms.map { [$0.usedFor, "\($0.algorithm)", "\($0.bits)", "\($0.module)"] },
          figures: 2..<3),
        Report.Section(heading: "Modules on the machine that made this report", rows: modules),
        Report.Section(
          heading: "Keys, proven", heads: ["HOLDER", "KEY", "SINCE", "DAYS", "STATUS"],
          rows: keys.map(\.row), figures: 3..<4),
        Report.Section(
          heading: "Deviations", heads: ["DEVIATION", "CLAUSE", "FINDING"],
          rows: deviations.map { ["\($0.code)", "\($0.clause)", $0.finding] }),
      ])
  }

  private var facts: [[Words]] {
    var rows: [[Words]] = [
      ["node", "\(node), \(url), \(version)"], ["chain", "\(chain)"], ["suite", "\(suite)"],
      ["validators", "\(validators), of which \(faultsTolerated) may be faulty"],
      ["rules", rules], ["safeguards", safeguards], ["proven", state.words],
    ]
    if let home { rows.append(["API listens on", "\(home.apiHost)"]) }
    if let it = home?.certificate {
      rows.append([
        "API certificate", "\(it.algorithm), \(it.bits) bits, \(it.validFrom) to \(it.validUntil)",
      ])
    }
    return rows
  }

  private var rules: Words { "version \(rulesVersion)" }

  private var safeguards: Words {
    guard !safeguardsOff.isEmpty else { return "all are on" }
    return "off: \(safeguardsOff.joined(separator: ", ")); run 'yilian chain upgrade'"
  }

  private var modules: [[Words]] {
    libraries.sorted { $0.key < $1.key }.map { ["\($0)", "\($1)"] } + [
      ["TLS of the API", "BoringSSL in swift-nio-ssl: TLS 1.2 and 1.3, no SM2, SM3 or SM4"],
      ["random numbers", "those of the Linux kernel, through libsodium and OpenSSL"],
    ]
  }
}

extension Inventory.Key {
  fileprivate var row: [Words] {
    let kindInWords: Words =
      switch kind {
      case .node: "node's signing key"
      case .signing: "member's signing key"
      case .sealing: "member's sealing key"
      case .index: "index key"
      }
    return ["\(holder)", kindInWords, "\(since)", "\(ageDays)", isActive ? "active" : "not active"]
  }
}
