internal import Documents
internal import Layout
internal import Workflows

/// Words a history for a certificate, whose reader knows neither members nor operations.
struct CertifiedNames: Sendable {
  let kind: String
  /// The name of each member's organisation.
  let units: [String: String]
  let organisations: [String: String]

  /// - Parameter notes: What events changed or found, by their sequences.
  func act(_ entry: TrailHistory.Entry, _ notes: [UInt64: String]) -> ProofCertificate.Act {
    var act = Glossary.chinese(entry.act, of: kind)
    if entry.isFolded { act += " \(entry.events.count) 次" }
    if let note = entry.events.first.flatMap({ notes[$0] }) { act += "：\(note)" }
    if entry.isUndone { act += "（对方未收，不生效）" }
    let yuan = entry.fen.map { "\(Fen(rawValue: $0))" } ?? ""
    return (entry.timeMs, act, yuan, actor(of: entry), entry.height)
  }

  private func actor(of entry: TrailHistory.Entry) -> String {
    if entry.act == "use" {
      let names = entry.readers.map { units[$0.name] ?? $0.name }
      return Set(names).sorted().joined(separator: "、")
    }
    let unit = entry.unit ?? ""
    // Another chain's organisation may have the id of one of this chain.
    if let channel = entry.from { return "他链 \(unit.isEmpty ? "" : unit + " ")（经 \(channel)）" }
    return units[entry.actor] ?? organisations[unit] ?? entry.actor
  }
}
