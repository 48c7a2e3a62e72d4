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
  /// Declares that invoices are opened, and returns that use.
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
  /// For each bill, the names of the settlements that pay it.
  private var paying: [[String]] = []
  private let session: Session
  private let purpose: String

  /// - Parameters:
  ///   - settlements: The settlements that the claim names.
  ///   - opens: Also opens the settlements whose facts leave the funds' sum open.
  init(
    _ names: [String], settledBy settlements: [String], for purpose: String, opens: Bool,
    in session: Session
  ) async throws {
    self.session = session
    self.purpose = purpose
    let recorded = try await session.ledger.invoices(of: .with { $0.facts.invoices = names })
    let settled = try await session.settlements(paying: recorded, among: settlements)
    counted = try await session.countingFunds(
      recorded, paidBy: settled, openingFor: opens ? purpose : nil)
    paying = settled.map { $0.map(\.name) }
    bills = recorded.map { VisitGrants.Bill(stored: ClaimBill(), invoice: $0) }
  }

  /// Opens the files that the member may read.
  /// - Parameter isNeeded: Opens all, and throws for one that cannot be read.
  mutating func open(by opening: Opening, _ parser: InvoiceParser, isNeeded: Bool) async throws {
    let identity = session.identity
    let indices = bills.indices.filter {
      isNeeded || !bills[$0].invoice.head.contents(readableBy: identity.member).isEmpty
    }
    for part in indices.chunks(of: ClaimContract.Limit.records) {
      let assets = part.map { bills[$0].invoice.asset }
      let use = try await opening(assets)
      var opened: [InvoiceFiles] = []
      try await session.invoiceFiles(of: assets, under: use) { opened.append($1) }
      let typed = zip(part, opened).filter { index, _ in bills[index].invoice.hasTyped }
        .map { (asset: bills[$0].invoice.asset, file: $1.original) }
      _ = try await session.each(of: typed) { try await $0.check(typed: $1.file, of: $1.asset) }
      for (index, sealed) in zip(part, opened) {
        let asset = bills[index].invoice.asset
        let read = await onThread {
          Result {
            (
              invoice: try sealed.invoice(readBy: parser),
              visit: InvoiceVisit(of: sealed.original, readBy: parser)
            )
          }
        }
        guard let file = isNeeded ? try read.get() : try? read.get() else { continue }
        files[asset.key] = file
        if bills[index].invoice.hasTyped {
          typedParts[asset.key] = PaperInvoice.parts(in: sealed.original)
        }
        // A link has the settlement's own word on the other funds.
        if isNeeded || !bills[index].invoice.hasLink {
          counted[index].count(fundsOf: file.invoice)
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
  ///
  /// It is the settlement's eligible amount, plus what the invoice bills beyond the settlement.
  /// Otherwise it is the invoice's amount less its 自费.
  func statedEligible(of bill: VisitGrants.Bill) -> (fen: Int64, isSettled: Bool)? {
    let amount = bill.invoice.facts.amountFen
    if let total = bill.settlement?.state.facts.totalFen, let fen = bill.settlement?.eligibleFen,
      fen < min(amount, total)
    {
      return (fen + max(0, amount - total), true)
    }
    guard let payment = files[bill.invoice.asset.key]?.invoice.payment,
      let selfFundedFen = payment.selfFunded?.rawValue, selfFundedFen > 0
    else { return nil }
    // A hospital that settles nothing calls everything 自费.
    let isSettled = payment.settlementID != nil || payment.pooledFund > .zero
    return isSettled || selfFundedFen < amount ? (max(0, amount - selfFundedFen), isSettled) : nil
  }

  /// Whether every invoice's file is at hand.
  var isOpen: Bool { files.count == bills.count }

  func isOpen(_ bill: VisitGrants.Bill) -> Bool { files[bill.invoice.asset.key] != nil }

  /// The least that a claim can get of an invoice; 0 if its file, which may state funds, is closed.
  func certainRoomFen(at index: Int, for claim: String) -> Int64 {
    var room = counted[index]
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
    for index in bills.indices {
      let invoice = bills[index].invoice
      let name = invoice.asset.key
      let candidates = kept.filter { paying[index].contains($0.name) }
      let settlement = candidates.max { $0.state.fundsFen < $1.state.fundsFen }
      var bill = known.first { $0.invoice == name } ?? ClaimBill()
      if let file = files[name] {
        bill.setDay(of: file.invoice, file.visit, settlement)
        bills[index].isRetired = file.visit.isRetired
        let meant = careCode(of: bills[index]).flatMap { meanings[$0] }
        bill.care = RecordCare(written: meant ?? file.invoice.medicalType)
        bill.takeFunds(of: file.invoice)
      } else if bill.invoice.isEmpty || bill.source == .issue {
        bill.setDay(of: settlement, else: invoice.facts.issueDate)
      }
      bill.invoice = name
      bill.settlement = settlement?.name ?? ""
      bill.care = settlement?.care(billedAs: bill.care) ?? bill.care
      if settlement != nil { bill.otherFundsFen = 0 }
      bill.stated = typedParts[name] ?? bill.stated
      // A typed paper has one sum of the funds, which includes 大病 and 救助.
      let otherLayersFen = invoice.hasTyped ? bill.stated.seriousFen + bill.stated.aidFen : 0
      bill.stated.pooledFen = max(bill.stated.pooledFen, counted[index].pooledFen - otherLayersFen)
      if settlement != nil || bill.stated.fen == 0 { bill.clearStated() }
      bills[index].stored = bill
      bills[index].settlement = settlement
      let settled = settlement.map { $0.meantInsurance ?? $0.state.facts.insurance }
      insurances += [files[name]?.visit.insurance, settled].compactMap(\.self)
      if invoice.hasTyped, invoice.head.contents.count < 2 {
        notes.append(LedgerClientFault(BenefitCause.noScan, "invoice", name))
      }
    }
    try apply(stated, known: known, to: files.mapValues(\.visit), today: session.today.number)
    for (index, bill) in bills.map(\.stored).enumerated() where files[bill.invoice] != nil {
      bills[index].stored.visit = visit(of: bill, before: index) ?? (isOpen ? "" : bill.visit)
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
    let unexplained = zip(bills, counted).first { bill, room in
      let stated = bill.stored.stated.fen + bill.stored.otherFundsFen
      return bill.settlement == nil && files[bill.stored.invoice] != nil && room.fundFen > stated
    }
    return unexplained.map { bill, _ in bill.stored.invoice }
  }

  /// The lines of an invoice's own breakdown, or else of its settlement's fee details.
  func charges(of bill: VisitGrants.Bill) async throws -> [HospitalCharge] {
    let name = bill.stored.invoice
    let total = bill.invoice.facts.amountFen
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
  private func visit(of bill: ClaimBill, before index: Int) -> String? {
    let name = bills[index].invoice.asset.key
    let institution = bills[index].invoice.facts.institution
    return bills.prefix(index).first { other in
      guard other.invoice.facts.institution == institution, let visit = files[name]?.visit else {
        return false
      }
      // A typed paper has no number of its stay.
      if other.invoice.hasTyped || bills[index].invoice.hasTyped,
        bill.isOfOneStay(with: other.stored)
      {
        return true
      }
      return files[other.stored.invoice].flatMap { visit.isSame(as: $0.visit) } ?? false
    }?.visit
  }
}

extension ClaimBill {
  /// Takes the first known of these as the day of care: the discharge, the visit, the settlement's
  /// day, the invoice's day of issue.
  mutating func setDay(of file: Invoice, _ visit: InvoiceVisit, _ settlement: KeptSettlement?) {
    if let day = visit.discharged ?? visit.day {
      careDate = day
      source = visit.discharged == nil ? .visit : .discharge
    } else if settlement == nil, let day = file.payment?.settlementDate {
      careDate = day.number
      source = .settlement
    } else {
      setDay(of: settlement, else: file.issueDate.number)
    }
  }

  fileprivate mutating func takeFunds(of file: Invoice) {
    stated = ClaimAmounts([0, file.namedFen(of: .serious, .large), file.namedFen(of: .aid)])
    otherFundsFen = file.namedFen(of: .civil, .other)
  }

  fileprivate mutating func setDay(of settlement: KeptSettlement?, else issued: UInt32) {
    careDate = settlement?.careDate ?? issued
    source = settlement == nil ? .issue : .settlement
  }
}

extension Invoice {
  fileprivate func namedFen(of funds: Documents.Fund?...) -> Int64 {
    (payment?.furtherFunds ?? []).filter { funds.contains(Documents.Fund(name: $0.name)) }
      .map { max(0, $0.amount.rawValue) }.sum
  }
}
