package import BuiltinContracts
internal import Clocks
internal import Documents
internal import LedgerClient
internal import LedgerModel
package import LightVerifier
internal import Wording

// A settlement's kind of care, eligible amount and funds, from its message. Z12

extension RecordCare {
  /// The kind of a national code (医疗类别), or of an invoice's words for it.
  init(written text: String?) {
    let text = text ?? ""
    let codes: KeyValuePairs<String, RecordCare> = [
      "14": .chronic, "1": .outpatient, "2": .inpatient, "41": .pharmacy, "5": .maternity,
    ]
    let words: KeyValuePairs<String, RecordCare> = [
      "生育": .maternity, "住院": .inpatient, "慢": .chronic, "特病": .chronic, "门特": .chronic,
      "特殊病": .chronic, "购药": .pharmacy, "药店": .pharmacy, "门诊": .outpatient, "急诊": .outpatient,
    ]
    let isCode = text.utf8.count > 1 && UInt32(text) != nil
    self =
      (isCode ? codes.first { text.hasPrefix($0.key) } : words.first { text.contains($0.key) })?
      .value ?? .unstated
  }

  /// The kinds that a policy or a handler can name.
  package static var stated: [RecordCare] { allCases.filter { $0 != .unstated } }

  /// As tables name it, such as 住院.
  package var label: String {
    Schema.label(of: Schema.name(ofStatus: "\(self)"), in: "yilian.records.v1.Care")
  }

  /// The kind with this English name, or this name of tables.
  package init?(named name: String) {
    guard let care = Self.stated.first(where: { [$0.label, "\($0)"].contains(name.lowercased()) })
    else { return nil }
    self = care
  }
}

extension RecordFund {
  /// As tables name it, such as 统筹.
  package var label: String {
    Schema.label(of: Schema.name(ofStatus: "\(self)"), in: "yilian.records.v1.Fund")
  }

  /// As JSON names a fund beside the pooled one.
  var furtherName: String? { self == .pooled ? nil : Schema.name(ofStatus: "\(self)") }

  /// The fund that a person typed, in Chinese or English.
  package init(typed word: String) throws {
    self = try Self.allCases.first { $0.label == word } ?? choice(word, "fund", of: Self.allCases)
  }
}

extension SettlementParticulars {
  /// Funds that do not fit into the facts are left open.
  init(_ message: Settlement, _ facts: SettlementFacts) {
    self.init()
    care = RecordCare(written: message.treatment)
    careDate = min(message.end?.number ?? facts.date, facts.date)
    let shares = message.shares
    let rest = facts.totalFen &- (shares.uncovered?.rawValue ?? 0)
    eligibleFen = max(0, min(shares.eligible?.rawValue ?? rest, facts.totalFen))
    guard let further = message.furtherShares?.mapValues(\.rawValue) else { return }
    funds = SettlementFunds()
    (funds.seriousFen, funds.civilFen) = (further[.serious] ?? 0, further[.civil] ?? 0)
    (funds.aidFen, funds.otherFundsFen) = (further[.aid] ?? 0, further[.other] ?? 0)
    funds.familyFen = further[.account] ?? 0
    if !fits(facts) { clearFunds() }
  }
}

/// A settlement with the closed part of its value.
struct KeptSettlement: Sendable {
  let name: String
  let state: SettlementState
  let closed: RecordClosed
  var particulars: SettlementParticulars?

  init?(_ value: ProvenValue) {
    guard value.asset.namespace == Settlements.name,
      let state = SettlementState(stored: value.value)
    else { return nil }
    (name, self.state, closed) = (value.asset.key, state, value.closedPart ?? RecordClosed())
    particulars = closed.particulars(as: SettlementParticulars.self)
  }

  /// Whether it is known which funds paid its `other_fen`.
  var knowsFunds: Bool { state.facts.otherFen == 0 || particulars?.hasFunds == true }

  private var details: SettlementDetails { particulars?.details ?? SettlementDetails() }

  /// The counter's own figures; `nil` where the message states none.
  var deductedFen: Int64? { details.statesDeducted ? details.deductedFen : nil }
  var classBFen: Int64? { details.statesClassB ? details.classBFen : nil }
  var statedEligibleFen: Int64? { details.statesEligible ? particulars?.eligibleFen : nil }
  var isRetired: Bool? { details.retired == details.working ? nil : details.retired }

  /// The part of 大额 in the money for serious illness.
  var largeFen: Int64? { particulars?.hasDetails == true && knowsFunds ? details.largeFen : nil }

  /// The money of which nobody has said which fund paid it.
  var openFundsFen: Int64 {
    knowsFunds ? details.lines.filter { $0.payer == .unknown }.map(\.fen).sum : state.otherFundsFen
  }

  /// Its kind of care, or all that it may have.
  var possibleCare: [RecordCare] {
    if let care = particulars?.care, care != .unstated { return [care] }
    return switch details.clearedAs {
    case .inpatient: [.inpatient, .maternity]
    case .outpatient, .pharmacy: RecordCare.stated.filter { $0 != .inpatient }
    default: RecordCare.stated
    }
  }

  /// The refusal of an amount that depends on its open funds or kind of care.
  var openFault: LedgerClientFault {
    LedgerClientFault(BenefitCause.yearOpen, "record", "\(Settlements.asset(name))")
  }

  func fen(of fund: RecordFund) -> Int64 { Int64(clamping: fund.fen(in: state.amounts(closed))) }
}

extension Settlement {
  /// The message in a settlement's sealed file.
  init?(file: [UInt8]) {
    switch (try? FileReader().read(ByteSource(file)))?.content {
    case .settlement(let settlement): self = settlement
    case .settlementList(let list): self = list.settlement
    case .voucher(let voucher): self = voucher.settlement
    default: return nil
    }
  }
}

extension RemoteLedger {
  func settlements(named names: [String]) async throws -> [KeptSettlement] {
    try await allValues(of: names.map(Settlements.asset)).compactMap {
      $0.flatMap(KeptSettlement.init)
    }
  }
}

extension Session {
  /// The messages of those settlements that the member can open, each with all its files.
  func messages(of settlements: [KeptSettlement], for purpose: String) async throws
    -> [String: [Settlement]]
  {
    var found: [String: [Settlement]] = [:]
    let readable = settlements.filter {
      !$0.state.head.contents(readableBy: identity.member).isEmpty
    }
    for part in readable.chunks(of: AuthorisationContract.Limit.records) {
      let use = try await open(part.map { Settlements.asset($0.name) }, for: purpose, by: nil)
      for settlement in part {
        let files = try await ledger.files(
          of: Settlements.asset(settlement.name), under: use, by: identity, timeMs: clock.nowMs())
        found[settlement.name] = await onThread { files.compactMap(Settlement.init(file:)) }
      }
    }
    return found
  }

  /// The particulars that the sealed messages give, as far as the member can open them.
  func particulars(of settlements: [KeptSettlement], for purpose: String) async throws
    -> [String: SettlementParticulars]
  {
    let messages = try await messages(of: settlements, for: purpose)
    var found: [String: SettlementParticulars] = [:]
    for settlement in settlements {
      let facts = settlement.state.facts
      let all = (messages[settlement.name] ?? [])
        .filter { $0.shares.total?.rawValue == facts.totalFen }
        .map { SettlementParticulars($0, facts) }
      found[settlement.name] = all.first(where: \.hasFunds) ?? all.first
    }
    return found
  }

  /// Adds those of adopted copies: a packet brings only a settlement's facts and its message.
  package func supply(copiesAmong values: [ProvenValue]) async throws {
    try await supply(
      values.compactMap(KeptSettlement.init).filter {
        $0.state.head.hasOrigin && $0.state.head.packet == nil
      })
  }

  /// Adds the particulars that settlements lack, as far as the member may.
  /// - Returns: The names of those that have changed.
  @discardableResult
  func supply(_ settlements: [KeptSettlement]) async throws -> Set<String> {
    let open = settlements.filter { $0.state.isInForce && $0.particulars == nil }
    let own = try await suppliable(among: open)
    return try await supply(particulars(of: own, for: "settlement supply"))
  }

  /// Gives stays that were settled early in a year their invoices' days of discharge, which may lie
  /// in the year before.
  /// - Returns: The names of those that have changed.
  func supplyDays(of settlements: [KeptSettlement], for purpose: String) async throws -> Set<String>
  {
    let stays = try await suppliable(
      among: settlements.filter { settlement in
        let (state, known) = (settlement.state, settlement.particulars)
        return state.isInForce && !state.paidInvoice.isEmpty && known?.care == .inpatient
          && known?.careDate == state.facts.date && state.facts.date % 10_000 <= Self.lateStayDay
      })
    let readable = try await visible(stays.map { InvoiceRelease.asset($0.state.paidInvoice) })
      .values.filter {
        Records.head(of: $0.value)?.contents(readableBy: identity.member).isEmpty == false
      }
    var found: [String: SettlementParticulars] = [:]
    for part in readable.map(\.asset).chunks(of: AuthorisationContract.Limit.records) {
      let use = try await open(part, for: purpose, by: nil)
      for invoice in part {
        let files = try await ledger.invoiceFiles(
          of: invoice, under: use, by: identity, timeMs: clock.nowMs())
        guard let day = await onThread({ InvoiceVisit(of: files.original).discharged }) else {
          continue
        }
        for stay in stays where stay.state.paidInvoice == invoice.key && day < stay.careDate {
          found[stay.name] = stay.particulars
          found[stay.name]?.careDate = day
        }
      }
    }
    return try await supply(found)
  }

  /// As mmdd: the last day of a year on which a stay of the year before is looked for.
  private static let lateStayDay: UInt32 = 630

  private func suppliable(among settlements: [KeptSettlement]) async throws -> [KeptSettlement] {
    guard !settlements.isEmpty, try await ledger.standing().settings.has(.benefits) else {
      return []
    }
    let settles = try await member().roles.contains(SettlementContract.settler)
    var seen: Set<String> = []
    return settlements.filter { settlement in
      let head = settlement.state.head
      guard seen.insert(settlement.name).inserted else { return false }
      return head.hasOrigin
        ? head.owner == identity.member
        : settles && (head.hands + [head.owner]).contains(identity.member)
    }
  }

  private func supply(_ found: [String: SettlementParticulars]) async throws -> Set<String> {
    var changed: Set<String> = []
    for part in found.sorted(by: { $0.key < $1.key }).chunks(of: Self.reservationsAtOnce) {
      let calls = part.flatMap { name, particulars in
        SettlementMethods.supply { ($0.record, $0.particulars) = (name, particulars) }.calls
      }
      let outcomes = try await ledger.submit(calls, by: identity).map(ReceiptOutcome.init)
      changed.formUnion(zip(part, outcomes).filter(\.1.done).map(\.0.key))
    }
    return changed
  }
}

extension Settlements {
  /// The number of sums in a list that follow from the facts alone.
  package static var factSums: Int { SettlementContract.factSums.count }
}
