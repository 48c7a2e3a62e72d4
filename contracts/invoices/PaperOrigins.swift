package import LedgerModel
internal import Wire

// I44. A paper's code need not be in the range of the chain that knows its hospital's e-invoices
// and shares. So its postings are reported to each such chain, and the strictest status holds.

extension Registers {
  /// A chain that keeps an entry of a bill, and the neighbour on the way there.
  package typealias BillWay = (chain: [UInt8], neighbour: [UInt8])

  /// The register of the chain that compares an institution's papers and shares; `nil` if that is
  /// this chain. A province that has no range of invoices compares them where it pays claims.
  func origin(ofInstitution code: String, in region: String) -> WireRegister? {
    let province = Self.province(ofInstitution: code, in: region)
    if let range = origin(ofProvince: province) { return range }
    let ranges = [InvoiceContract.name, ClaimContract.name].compactMap { kind in
      register(kind, for: province)
        ?? records.first { $0.kind == kind && $0.prefix.utf8.starts(with: province.utf8) }
    }
    return ranges.first.flatMap { $0.chain.isEmpty ? nil : $0 }
  }

  /// The way to a chain that records invoices.
  func way(toOrigin chain: [UInt8]) -> BillWay? {
    records.first { $0.kind == InvoiceContract.name && $0.chain.octets == chain }
      .map { (chain, $0.source) }
  }

  /// The other chains that keep an entry of a paper. The chain of its number comes first.
  func origins(ofPaper facts: InvoiceFacts, _ entry: InvoicePaperState) -> [BillWay] {
    let hospital = origin(ofInstitution: facts.institution, in: facts.region)
    let askers = entry.askers + entry.origins.flatMap(\.status.askers)
    let ways: [BillWay?] =
      [reserver(ofPaper: facts.name), hospital.map { ($0.chain.octets, $0.source) }]
      + askers.map { way(toOrigin: $0.octets) }
    var seen = Set<[UInt8]>()
    return ways.compactMap(\.self).filter { seen.insert($0.chain).inserted }
  }
}

extension InvoicePaperState {
  /// This chain's exchange with one origin of the bill.
  package subscript(origin chain: [UInt8]) -> InvoiceBillOrigin {
    get { origins.first { $0.chain.octets == chain } ?? InvoiceBillOrigin() }
    set {
      origins = origins.filter { $0.chain.octets != chain } + [newValue]
      origins[origins.count - 1].chain = chain.data
    }
  }

  /// Whether any origin has taken a report of this chain.
  package var hasReported: Bool { origins.contains(where: \.hasReported) }

  /// The strictest of the origins' statuses and this chain's own; `nil` if there is none.
  func strictestStatus(beside own: InvoiceBillStatus? = nil) -> InvoiceBillStatus? {
    let all = [own].compactMap(\.self) + origins.filter(\.hasStatus).map(\.status)
    guard var strictest = all.first(where: { !$0.redNumber.isEmpty }) ?? all.first else {
      return nil
    }
    strictest.askers = []
    for status in all {
      strictest.version = max(strictest.version, status.version)
      strictest.fundFen = max(strictest.fundFen, status.fundFen)
      strictest.limitFen = min(strictest.limitFen, status.limitFen)
      strictest.paidElsewhere = strictest.paidElsewhere || status.paidElsewhere
    }
    return strictest
  }
}

extension InvoiceState {
  /// The reports that origins lack, without their recipients, in the order in which they are sent.
  /// The chain of the number settles new postings, so it is asked last.
  /// - Parameter isRepaid: Money has come back for a claim on this copy (CL22).
  package func dueReports(after entry: InvoicePaperState, _ registers: Registers, isRepaid: Bool)
    -> [(report: InvoiceBillReport, neighbour: [UInt8])]
  {
    guard !entry.hasPassage, !postings.contains(where: \.hasPassage) else { return [] }
    let giver = registers.reserver(ofPaper: facts.name)?.chain
    var due: [(report: InvoiceBillReport, neighbour: [UInt8])] = []
    for way in registers.origins(ofPaper: facts, entry) {
      let origin = entry[origin: way.chain]
      let known = origin.reported.postings + origin.reported.asked
      var report = report(beside: known)
      (report.origin, report.round) = (way.chain.data, entry.round + 1)
      report.after = origin.reported.round
      let differs = !report.asked.isEmpty || report.postings != known
      let hasLost = !known.allSatisfy(postings.map(\.reported).contains)
      let isDue =
        if way.chain != giver {
          !origin.isOlder && (hasTyped ? differs : hasLost)
        } else if !head.hasOrigin {
          typed.reserved && typed.reports && (differs || !origin.hasReported)
        } else {
          // A copy has `invoice.post`. It reports only for the paper that it has replaced, for a
          // repayment, and for money that has left although the origin refused it.
          hasLost || hasBill && entry.round > 0 && !origin.hasReported
            || isRepaid && postedShare.fen == 0 && differs
            || postings.contains {
              $0.transfer == .overpaid && $0.isOwed && !known.contains($0.reported)
            }
        }
      if isDue { due.append((report, way.neighbour)) }
    }
    if let first = due.first?.report, first.origin.octets == giver, !first.asked.isEmpty {
      due.append(due.removeFirst())
    }
    return due
  }

  private func report(beside known: [InvoicePosting]) -> InvoiceBillReport {
    var report = InvoiceBillReport()
    report.facts = facts
    for posting in postings where head.hasOrigin || posting.chain.isEmpty {
      let isTaken = hasTyped && known.contains(posting.reported)
      if posting.transfer == .none || !posting.claim.isEmpty || isTaken {
        report.postings.append(posting.reported)
      } else if hasTyped {
        report.asked.append(posting.reported)
      }
    }
    return report
  }
}

extension CallScope {
  /// The chain of a paper's number notes an origin of invoices to which it has just refused that
  /// number. That origin may have the paper's e-invoice.
  mutating func noteAsker(_ packet: RelayPacket) throws(Refusal) {
    guard has(.billEntries), let body = packet.paperReservation,
      body.origin == packet.destinationChain, hasFailed(packet, with: InvoiceContract.paperTaken),
      case (let asset, let chain) = (
        InvoiceContract.paper(body.name), packet.asFirstSent.sourceChain
      ),
      standing.registers.way(toOrigin: chain.octets) != nil,
      var entry = value(of: asset, as: InvoicePaperState.self), !entry.askers.contains(chain)
    else { return }
    entry.askers.append(chain)
    try append(to: asset, "receive", value: entry, details: packet.step)
  }
}
