internal import Documents
internal import LedgerModel
internal import Wording
internal import Workflows

extension TrailView {
  /// A table with one row for each act. A row has the number of the event whose time it has.
  func rows(of history: [TrailHistory.Entry]) -> [[Words]] {
    let heads: [Words] = ["#", "TIME", "ACT", "YUAN", "BY", "DETAILS"]
    return [heads]
      + history.map { entry in
        let number = (entry.isFolded ? entry.events.last : entry.events.first).map { "\($0)" } ?? ""
        let yuan = entry.fen.map { "\(Fen(rawValue: $0))" } ?? ""
        return [
          "\(number)", "\(isoTime(entry.timeMs))", entry.words, "\(yuan)", actor(of: entry),
          "\(details(of: entry).map(\.description).joined(separator: "; "))",
        ]
      }
  }

  /// A router only delivers what somebody did on another chain.
  private func actor(of entry: TrailHistory.Entry) -> Words {
    if entry.act == "use" { return "\(Self.readers(of: entry))" }
    guard let channel = entry.from else {
      let details = entry.events.first.flatMap(event)?.details
      let person = details?.entries.first { $0.key == "operator" }?.value.words
      return person.map { "\(entry.actor) (\($0))" } ?? "\(entry.actor)"
    }
    guard let unit = entry.unit, !unit.isEmpty else { return "the chain behind \(channel)" }
    return "\(unit), over \(channel)"
  }

  private static func readers(of entry: TrailHistory.Entry) -> String {
    let readers = entry.readers
    return readers.map { $0.count > 1 && readers.count > 1 ? "\($0.name) (\($0.count))" : $0.name }
      .joined(separator: ", ")
  }

  private func details(of entry: TrailHistory.Entry) -> [Words] {
    var details: [Words] = entry.isUndone ? ["WITHOUT EFFECT"] : []
    if let reference = entry.reference { details.append("\(reference.quoted)") }
    if entry.act != "use", !entry.names.isEmpty { details.append("\(Self.readers(of: entry))") }
    let first = entry.events.first.flatMap(event)
    if let outcome = first?.outcome { details.append("\(outcome)") }
    let isPlainPacket = entry.act == "send" || entry.act == "receive"
    if isPlainPacket, let type = first?.message { details.append("\(type)") }
    return details + entry.deliveries.map(\.words)
  }

  private func event(_ sequence: UInt64) -> Event? {
    events.first.map { events[Int(sequence - $0.sequence)] }
  }
}

extension TrailView.Event {
  /// Whether its details tell a reader no more than its row in the history does.
  var hasOnlyItsOperator: Bool {
    (details?.entries ?? []).allSatisfy { $0.key == "operator" || $0.key == "commitment" }
  }
}
