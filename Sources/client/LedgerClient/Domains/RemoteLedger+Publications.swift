public import BuiltinContracts
public import Documents
public import LedgerModel
internal import LightVerifier
internal import Wire

extension RemoteLedger {
  /// What codes of a publication mean on a day: one term for each, or proof that it has none.
  /// - Parameter codes: As files write them.
  public func terms(
    of codes: [String], in publication: String, on day: CalendarDate
  ) async throws(LedgerClientFault) -> (terms: [PublicationTerm?], header: BlockHeader?) {
    let found = try await self.codes(codes.map(RecordNumber.of), of: publication)
    return (found.approved.map { $0?.term(on: day.number) }, found.header)
  }
}

extension PublicationItem {
  /// What an entry of a national catalogue (1301 to 1319) says of its code.
  /// - Parameters:
  ///   - day: From when on, if the entry does not say.
  ///   - classB: The share of class B that the person pays first, in 0.01 %, if the entry has none.
  /// - Returns: `nil` for an entry that names nothing.
  public init?(_ entry: CatalogueEntry, from day: CalendarDate, classB: UInt32) {
    guard let code = entry.ownCode ?? entry.code else { return nil }
    self.init()
    self.code = RecordNumber.of(code)
    guard entry.isValid ?? true else {
      endedDate = (entry.updated?.date ?? entry.until ?? day).number
      return
    }
    term.fromDate = (entry.from ?? day).number
    term.untilDate = entry.until.map { max($0.number, term.fromDate) } ?? 0
    if entry.ownCode != nil, let meaning = entry.code ?? entry.insuranceCode {
      term.mapping.code = RecordNumber.of(meaning)
      return
    }
    term.charge.name = (entry.name ?? entry.registeredName ?? entry.genericName ?? code).asFact
    term.charge.grade = PublicationCharge.Grade(entry.grade.flatMap(ChargeClass.init)?.grade)
    let stated = entry.statedShare.map { UInt32(clamping: $0.millionths / 100) }
    if term.charge.grade != .none {
      term.charge.firstSelfPaidBp = min(10_000, stated ?? (term.charge.grade == .b ? classB : 0))
    }
    if let limit = entry.priceLimit { term.charge.limit = Int64(clamping: limit.millionths / 100) }
  }
}

extension PublicationCharge.Grade {
  package init(_ grade: ChargeClass.Grade?) {
    switch grade {
    case .a: self = .a
    case .b: self = .b
    case .c, nil: self = .none
    }
  }
}
