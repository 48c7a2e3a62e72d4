extension ContentReader {
  /// Reads a message that has only the fee lines of one settlement: the reply to 5204.
  mutating func feeDetails(_ envelope: MessageEnvelope) throws(DocumentFault) -> Settlement {
    var details = Settlement()
    details.isFeeDetails = true
    details.feeLines = try feeLines()
    let numbers = Set(details.feeLines.compactMap(\.settlement))
    guard numbers.count < 2 else { throw .severalMessages(numbers.count, "setl_id") }
    // A file with request and reply may name the settlement in the request only.
    let asked = document.first("setl_id").flatMap { CodeText.read(document.text(of: $0)) }
    details.id = numbers.first ?? asked.flatMap { $0.isNothing ? nil : $0 }
    details.visit = details.feeLines.lazy.compactMap(\.visit).first
    details.add(envelope)
    return details
  }

  /// Adds the fee lines that a settlement's message has. A fault in them refuses no settlement.
  mutating func addFeeLines(to settlement: inout Settlement) {
    var reader = self
    do {
      settlement.feeLines = try reader.feeLines()
      self = reader
    } catch {
      settlement.feeFault = error
    }
    if !settlement.feeLines.isEmpty, let total = settlement.shares.total,
      settlement.feeTotal != DecimalNumber(total)
    {
      settlement.feeFault = .amountsDiffer(
        place: "medfee_sumamt", stated: total, sum: settlement.feeTotal,
        of: "all \(FeeLine.marks[0])")
    }
    if let fault = settlement.feeFault { note(fault.place, fault.value, fault.description) }
  }

  /// Request and reply each tell a part of a line, in lists of different names.
  private mutating func feeLines() throws(DocumentFault) -> [FeeLine] {
    let marks = Set(FeeLine.marks.map(FieldName.folded))
    let marked = document.nodes.indices.filter {
      marks.contains(FieldName.folded(document.name(of: $0)))
    }.compactMap { document.nodes[$0].parent }
    // A line without an amount is refused, and not passed over.
    let lists = Set(marked.map(list(of:)))
    var lines: [FeeLine] = []
    var known: [String: (place: Int, list: ListName)] = [:]
    for node in document.nodes.indices
    where !lists.isEmpty && document.nodes[node].hasElements && lists.contains(list(of: node)) {
      let line: FeeLine = try read(at: node)
      if let first = line.serial.flatMap({ known[$0] }), first.list != list(of: node) {
        try fill(&lines[first.place], from: node)
        continue
      }
      if let serial = line.serial { known[serial] = (lines.count, list(of: node)) }
      lines.append(line)
    }
    return lines
  }

  private struct ListName: Hashable {
    let parent: Int?
    let name: String
  }

  private func list(of node: Int) -> ListName {
    ListName(parent: document.nodes[node].parent, name: document.name(of: node))
  }
}
