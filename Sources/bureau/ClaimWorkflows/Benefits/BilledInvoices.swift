internal import BuiltinContracts
internal import ChainWorkflows
internal import Clocks
internal import Cryptography
internal import Documents
internal import LedgerClient
internal import LedgerModel
internal import LightVerifier
internal import RecordWorkflows
internal import SwiftProtobuf
internal import Wire

/// The invoices of a calculation, with what their files and settlements say of their visits.
struct BilledInvoices: Sendable {
  /// Gives the use under which invoices are opened.
  typealias Opening = @Sendable ([AssetID]) async throws -> AssetID

  var bills: [VisitGrants.Bill] = []
  var notes: [LedgerClientFault] = []
  /// The invoices' rooms, with the shares of all funds that this member can learn of.
  private(set) var counted: [InvoiceRoom] = []
  /// The basic insurances that the papers state.
  private(set) var insurances: [String] = []
  private var files: [String: (invoice: Invoice, visit: InvoiceVisit)] = [:]
  /// The parts of 大病 and 救助 in a paper's sum of the funds.
  private var typedParts: [String: ClaimAmounts] = [:]
  private var paying: [[String]] = []
  private let session: Session
  private let purpose: String

  /// - Parameters:
  ///   - settlements: Those that the claim names.
  ///   - opens: Also opens the settlements whose facts leave the funds' sum open.
  init(
    _ names: [String], settledBy settlements: [String], for purpose: String, opens: Bool,
    in session: Session
  ) async throws {
    (self.session, self.purpose) = (session, purpose)
    let recorded = try await session.ledger.invoices(of: .with { $0.facts.invoices = names })
    let found = try await session.settlements(paying: recorded, among: settlements)
    counted = try await session.countingFunds(
      recorded, paidBy: found, openingFor: opens ? purpose : nil)
    paying = found.map { $0.map(\.name) }
    bills = recorded.map { VisitGrants.Bill(stored: ClaimBill(), invoice: $0) }
  }

  /// Opens the files that the member may read.
  /// - Parameter isNeeded: Opens all, and throws for one that cannot be read.
  mutating func open(by opening: Opening, _ parser: InvoiceParser, isNeeded: Bool) async throws {
    let (ledger, identity) = (session.ledger, session.identity)
    let places = bills.indices.filter {
      isNeeded || !bills[$0].invoice.head.contents(readableBy: identity.member).isEmpty
    }
    for part in places.chunks(of: ClaimContract.Limit.records) {
      let use = try await opening(part.map { bills[$0].invoice.asset })
      for place in part {
        let asset = bills[place].invoice.asset
        let sealed = try await ledger.invoiceFiles(
          of: asset, under: use, by: identity, timeMs: session.clock.nowMs())
        if bills[place].invoice.hasTyped {
          try await session.check(typed: sealed.original, of: asset)
        }
        let read = await onThread {
          Result {
            (try sealed.invoice(readBy: parser), InvoiceVisit(of: sealed.original, readBy: parser))
          }
        }
        guard let file = isNeeded ? try read.get() : try? read.get() else { continue }
        files[asset.key] = file
        if bills[place].invoice.hasTyped {
          typedParts[asset.key] = PaperInvoice.parts(in: sealed.original)
        }
        // A link has the settlement's own word on the other funds.
        if isNeeded || !bills[place].invoice.hasLink {
          counted[place].count(fundsOf: file.0)
        }
      }
    }
  }

  /// The payer that an invoice's file names; `nil` if the file is closed, or is a unit's.
  func payer(of invoice: String) -> PersonClues? {
    files[invoice].flatMap { PersonClues($0.invoice) }
  }

  /// The visit that a bill's file states; `nil` if the file is closed.
  func statedVisit(of bill: VisitGrants.Bill) -> InvoiceVisit? {
    files[bill.invoice.asset.key]?.visit
  }

  /// The eligible amount that a bill's papers state, if they exclude anything (CL25).
  func statedEligible(of bill: VisitGrants.Bill) -> (fen: Int64, isSettled: Bool)? {
    let amount = bill.invoice.facts.amountFen
    if let total = bill.settlement?.state.facts.totalFen, let fen = bill.settlement?.eligibleFen,
      fen < min(amount, total)
    {
      return (fen + max(0, amount - total), true)
    }
    guard let payment = files[bill.invoice.asset.key]?.invoice.payment,
      let own = payment.selfFunded?.rawValue, own > 0
    else { return nil }
    // A hospital that settles nothing calls everything 自费.
    let isSettled = payment.settlementID != nil || payment.pooledFund > .zero
    return isSettled || own < amount ? (max(0, amount - own), isSettled) : nil
  }

  /// Whether every invoice's file is at hand.
  var isOpen: Bool { files.count == bills.count }

  func isOpen(_ bill: VisitGrants.Bill) -> Bool { files[bill.invoice.asset.key] != nil }

  /// The least that a claim can get of an invoice; 0 if its file, which may state funds, is closed.
  func certainRoomFen(at place: Int, for claim: String) -> Int64 {
    var room = counted[place]
    guard let file = files[room.invoice.asset.key] else { return 0 }
    room.count(fundsOf: file.invoice)
    return room.fen(for: [claim])
  }

  /// Gives each bill its visit, day and kind of care.
  /// - Parameters:
  ///   - known: Earlier results, which stand in for files that are not open.
  ///   - supplies: Has the ledger keep the settlements' particulars.
  mutating func describe(known: [ClaimBill], stated: Statements, supplies: Bool) async throws {
    let assets = Set(paying.joined()).sorted().map(Settlements.asset)
    var kept = try await session.visible(assets).values.compactMap(KeptSettlement.init)
    if supplies, try await !session.supply(kept).isEmpty {
      kept = try await session.visible(assets).values.compactMap(KeptSettlement.init)
    }
    kept = try await session.ledger.applyingMeanings(to: kept)
    if supplies, !files.isEmpty { kept = try await session.inspect(kept, for: purpose) }
    let meanings = try await session.ledger.meanings(of: bills.compactMap(careCode))
    for place in bills.indices {
      let (invoice, name) = (bills[place].invoice, bills[place].invoice.asset.key)
      let own = kept.filter { paying[place].contains($0.name) }
      let settlement = own.max { $0.state.fundsFen < $1.state.fundsFen }
      var bill = known.first { $0.invoice == name } ?? ClaimBill()
      if let file = files[name] {
        bill.setDay(of: file.invoice, file.visit, settlement)
        bills[place].isRetired = file.visit.isRetired
        let meant = careCode(of: bills[place]).flatMap { meanings[$0] }
        bill.care = RecordCare(written: meant ?? file.invoice.medicalType)
        bill.takeFunds(of: file.invoice)
      } else if bill.invoice.isEmpty || bill.source == .issue {
        bill.setDay(of: settlement, else: invoice.facts.issueDate)
      }
      (bill.invoice, bill.settlement) = (name, settlement?.name ?? "")
      bill.care = settlement?.care(billedAs: bill.care) ?? bill.care
      if settlement != nil { bill.otherFundsFen = 0 }
      bill.stated = typedParts[name] ?? bill.stated
      let within = invoice.hasTyped ? bill.stated.seriousFen + bill.stated.aidFen : 0
      bill.stated.pooledFen = max(bill.stated.pooledFen, counted[place].pooledFen - within)
      if settlement != nil || bill.stated.fen == 0 { bill.clearStated() }
      (bills[place].stored, bills[place].settlement) = (bill, settlement)
      let settled = settlement.map { $0.meantInsurance ?? $0.state.facts.insurance }
      insurances += [files[name]?.visit.insurance, settled].compactMap(\.self)
      if invoice.hasTyped, invoice.head.contents.count < 2 {
        notes.append(LedgerClientFault(BenefitCause.noScan, "invoice", name))
      }
    }
    try apply(stated, known: known, to: files.mapValues(\.visit), today: session.today.number)
    for (place, bill) in bills.map(\.stored).enumerated() where files[bill.invoice] != nil {
      bills[place].stored.visit = visit(of: bill, before: place) ?? (isOpen ? "" : bill.visit)
    }
  }

  private func careCode(of bill: VisitGrants.Bill) -> OwnCode? {
    guard let text = files[bill.invoice.asset.key]?.invoice.medicalType, UInt64(text) != nil,
      Settlement.nationalTreatment(text) == nil
    else { return nil }
    return OwnCode(.care, text, of: bill.invoice.facts.region)
  }

  /// An invoice on which other funds paid, if neither a settlement nor its file says which.
  var withUnknownFunds: String? {
    zip(bills, counted).first { bill, room in
      let stated = bill.stored.stated.fen + bill.stored.otherFundsFen
      return bill.settlement == nil && files[bill.stored.invoice] != nil && room.fundFen > stated
    }?.0.stored.invoice
  }

  /// The lines of an invoice's own breakdown, or else of its settlement's fee details.
  func charges(of bill: VisitGrants.Bill) async throws -> [HospitalCharge] {
    let (name, total) = (bill.stored.invoice, bill.invoice.facts.amountFen)
    guard let invoice = files[name]?.invoice else { return [] }
    guard let item = invoice.itemsWithoutLines.first else {
      return try BillLine.charges(of: invoice.billLines, making: total, in: name)
    }
    let messages = try await session.messages(
      of: [bill.settlement].compactMap(\.self), for: purpose)
    guard
      let details = messages.values.joined().first(where: { $0.feeTotal.fen?.rawValue == total })
    else { throw LedgerClientFault(BenefitCause.noBreakdown, name, item.name) }
    return try BillLine.charges(of: details.billLines, making: total, in: name)
  }

  /// The first of the earlier invoices that bill the same visit.
  private func visit(of bill: ClaimBill, before place: Int) -> String? {
    let (own, institution) = (
      bills[place].invoice.asset.key, bills[place].invoice.facts.institution
    )
    return bills.prefix(place).first { other in
      guard other.invoice.facts.institution == institution, let visit = files[own]?.visit else {
        return false
      }
      // A typed paper has no number of its stay.
      if other.invoice.hasTyped || bills[place].invoice.hasTyped,
        bill.isOfOneStay(with: other.stored)
      {
        return true
      }
      return files[other.stored.invoice].flatMap { visit.isSame(as: $0.visit) } ?? false
    }?.visit
  }
}

extension ClaimBill {
  mutating func setDay(of file: Invoice, _ visit: InvoiceVisit, _ settlement: KeptSettlement?) {
    if let day = visit.discharged ?? visit.day {
      (careDate, source) = (day, visit.discharged == nil ? .visit : .discharge)
    } else if settlement == nil, let day = file.payment?.settlementDate {
      (careDate, source) = (day.number, .settlement)
    } else {
      setDay(of: settlement, else: file.issueDate.number)
    }
  }

  fileprivate mutating func takeFunds(of file: Invoice) {
    stated = ClaimAmounts([0, file.namedFen(of: .serious, .large), file.namedFen(of: .aid)])
    otherFundsFen = file.namedFen(of: .civil, .other)
  }

  fileprivate mutating func setDay(of settlement: KeptSettlement?, else issued: UInt32) {
    (careDate, source) = settlement.map { ($0.careDate, .settlement) } ?? (issued, .issue)
  }
}

extension Invoice {
  fileprivate func namedFen(of funds: Documents.Fund?...) -> Int64 {
    (payment?.furtherFunds ?? []).filter { funds.contains(Documents.Fund(name: $0.name)) }
      .map { max(0, $0.amount.rawValue) }.sum
  }
}
