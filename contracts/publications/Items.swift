public import LedgerModel
internal import Wire

// P4. What each code of a publication means: one asset for each, with one term for each day.

extension PublicationContract {
  /// Bounds, each far above what a catalogue has.
  public enum Limit {
    /// Codes that one call sets.
    public static let items = 64
    /// Several years of prices.
    public static let terms = 16
    public static let tiers = 16
    /// Rows of a policy's table for one insurance.
    public static let rows = 256
    /// The deductibles of one row, and its groups.
    package static let listed: Int = 16
    /// Rows of national pages about one code.
    public static let sources = 64
    /// Approved proposals of one publication: one a day for 44 years.
    static let approvals: Int = 16_384
  }

  /// The namespace of codes.
  public static let items = "public.publication.item"
  /// The type of packets that forward codes.
  public static let itemsMessage = "catalogue.items"
  /// How many codes of another chain's publication are here.
  package static let received = "public.publication.received"

  /// The publication of this name.
  package static func asset(_ name: String) -> AssetID { publications.asset(name) }

  /// What a code of a publication means: its absence proves that the publication has no such code.
  /// - Parameter publication: `PLACE:NUMBER`.
  public static func item(_ code: String, of publication: String) -> AssetID {
    AssetID(namespace: items, key: "\(publication):\(code)")
  }

  /// Sets terms of up to 64 codes. What the ledger has already changes nothing.
  static let setItems = Method(
    "setItems", roles: [publisher], arguments: PublicationSetItems.self,
    touches: { call in [publications.asset(call.record)] },
    // Looked up only when the call's turn comes: a block has room for so many (X9).
    derives: { call, _ in
      call.items.count <= Limit.items ? call.items.map { item($0.code, of: call.record) } : []
    },
    perform: { (call, scope) throws(Refusal) in
      guard 1...Limit.items ~= call.items.count else {
        throw Refusal(Records.malformed, field: "items", value: "\(call.items.count)")
      }
      try scope.checkRegister(name, call.record, field: "record")
      var (asset, publication) = try scope.record(call.record, of: publications)
      guard publication.status != .withdrawn else {
        throw Refusal(Records.wrongStatus, field: "status", value: "\(publication.status)")
      }
      try publication.checkChangeable()
      if scope.needsApproval { scope.openProposal(of: &publication, named: call.record) }
      var (codes, change) = (Set<String>(), PublicationChange())
      (change.record, change.operator) = (call.record, call.operator)
      for (index, item) in call.items.enumerated() {
        let field = "items[\(index)]"
        try item.code.checkElement("\(field).code", atMost: Records.Limit.numberBytes)
        guard codes.insert(item.code).inserted else {
          throw Refusal(Records.malformed, field: "\(field).code", value: "\(item.code) twice")
        }
        try scope.set(item, field, in: publication, noting: &change)
      }
      guard !change.codes.isEmpty else {
        throw Refusal(Records.duplicate, field: "items", value: call.record)
      }
      guard !publication.hasProposal else { return try scope.propose(change, to: publication) }
      // Who approves it has seen its codes, and set none.
      if publication.status == .proposed { publication.head.pass(through: scope.caller.id) }
      if scope.has(.approvedPublications) {
        try scope.write(publication, of: publications, at: asset, "setItems", details: change)
      } else if publication.status == .proposed {
        try scope.write(
          publication, of: publications, at: asset, "setItems", details: RecordListed(call.record))
      }
    })
}

extension CallScope {
  /// Changes one code, in the open proposal if there is one.
  fileprivate mutating func set(
    _ item: PublicationItem, _ field: String, in publication: PublicationState,
    noting change: inout PublicationChange
  ) throws(Refusal) {
    let asset = PublicationContract.item(item.code, of: change.record)
    let number = publication.openProposal
    var before = value(of: asset, as: PublicationItemState.self) ?? PublicationItemState()
    (before.publication, before.code) = (change.record, item.code)
    guard let after = try before.changed(by: item, field, in: publication, proposal: number) else {
      return
    }
    change.codes.append(item.code)
    let old = before.approved(in: publication)
    // Without a proposal, nothing tells an added code from one of the first import.
    if number != nil || !old.terms.isEmpty,
      let period = after.approved(in: publication, with: number).periods(differingFrom: old).first
    {
      change.fromDate = [change.fromDate, period.from].firstStatedDay
    }
    guard let number else { return try append(to: asset, "setItems", value: after, details: item) }
    var proposed = PublicationProposedItem()
    (proposed.number, proposed.item) = (number, item)
    try append(to: asset, PublicationContract.proposing, value: after, details: proposed)
  }
}

extension PublicationItemState {
  /// What the code means on a day.
  public func term(on day: UInt32) -> PublicationTerm? {
    terms.last { $0.fromDate <= day && ($0.untilDate == 0 || day <= $0.untilDate) }
  }

  /// Refuses terms that `set` would not have made.
  func checkTerms(_ field: String, rules: UInt64) throws(Refusal) {
    // A foreign chain's versions name a block and a place in it.
    let highest = rules > 1 ? UInt64.max / 2 : UInt64(Records.Limit.version)
    let areInOrder = zip(terms, terms.dropFirst()).allSatisfy {
      $0.untilDate != 0 && $0.untilDate < $1.fromDate
    }
    guard areInOrder, terms.count <= PublicationContract.Limit.terms,
      version <= highest
    else { throw Refusal(Records.malformed, field: field, value: "\(terms.count) terms") }
    for term in terms { try term.check(field) }
  }

  mutating func set(_ item: PublicationItem, _ field: String) throws(Refusal) {
    if item.hasSources {
      try item.sources.check("\(field).sources")
      sources = item.sources
      guard item.hasTerm || item.endedDate != 0 else { return }
    }
    guard item.hasTerm else {
      try item.endedDate.checkDate("\(field).ended_date")
      end(on: item.endedDate)
      return
    }
    let term = item.term
    try term.check("\(field).term")
    terms.removeAll { $0.fromDate == term.fromDate }
    let place = terms.firstIndex { $0.fromDate > term.fromDate } ?? terms.count
    if place < terms.count, term.untilDate == 0 || term.untilDate >= terms[place].fromDate {
      throw Refusal(
        PublicationContract.overlaps, field: "\(field).term.until_date",
        value: "\(term.untilDate), the next begins on \(terms[place].fromDate)")
    }
    if place > 0 { terms[place - 1].end(before: term.fromDate) }
    terms.insert(term, at: place)
    guard terms.count <= PublicationContract.Limit.terms else {
      throw Refusal(.tooLarge, field: "\(field).term", value: "\(terms.count) terms")
    }
  }

  /// The term of this day is the last one.
  private mutating func end(on day: UInt32) {
    terms.removeAll { $0.fromDate > day }
    guard let last = terms.indices.last else { return }
    if terms[last].untilDate == 0 || terms[last].untilDate > day { terms[last].untilDate = day }
  }
}

extension PublicationTerm {
  /// The term before one that begins on this day.
  fileprivate mutating func end(before day: UInt32) {
    if untilDate == 0 || untilDate >= day { untilDate = day.dayBefore }
  }

  fileprivate func check(_ field: String) throws(Refusal) {
    try fromDate.checkPeriod(until: untilDate, field)
    switch what {
    case .charge(let charge):
      try charge.name.checkText("\(field).charge.name")
      try charge.firstSelfPaidBp.checkShare("\(field).charge.first_self_paid_bp")
      try charge.limit.checkAmount("\(field).charge.limit")
    case .benefit(let benefit): try benefit.check("\(field).benefit")
    case .scheme(let scheme): try scheme.check("\(field).scheme")
    case .mapping(let mapping):
      try mapping.code.checkElement("\(field).mapping.code", atMost: Records.Limit.numberBytes)
    case .threshold(let threshold):
      try threshold.least.checkAmount("\(field).threshold.least")
      try threshold.most.checkAmount("\(field).threshold.most")
    case nil: throw Refusal(Records.malformed, field: field, value: "nothing")
    }
  }
}

extension PublicationTerm {
  var isScheme: Bool { if case .scheme = what { true } else { false } }

  package var needsFourthRules: Bool { scheme.rows.contains(where: \.needsFourthRules) }
}

extension PublicationSources {
  fileprivate func check(_ field: String) throws(Refusal) {
    guard rows.count <= PublicationContract.Limit.sources else {
      throw Refusal(.tooLarge, field: field, value: "\(rows.count) rows")
    }
    for row in rows {
      guard PublicationSource.Property.allCases.contains(row.property) else {
        throw Refusal(
          Records.malformed, field: "\(field).property", value: "\(row.property.rawValue)")
      }
      try row.fromDate.checkPeriod(until: row.untilDate, field)
      try row.value.checkAmount("\(field).value")
      try row.classBBp.checkShare("\(field).class_b_bp")
      for word in [row.id, row.sort, row.region, row.group] where !word.isEmpty {
        try word.checkText(field)
      }
    }
  }
}

extension PublicationScheme {
  fileprivate func check(_ field: String) throws(Refusal) {
    guard 1...PublicationContract.Limit.rows ~= rows.count else {
      throw Refusal(Records.malformed, field: "\(field).rows", value: "\(rows.count)")
    }
    for (index, row) in rows.enumerated() {
      try row.check("\(field).rows[\(index)]")
    }
  }
}

extension PublicationBenefit {
  /// Tiers rise, so that each part of an amount is in one.
  func check(_ field: String) throws(Refusal) {
    try deductibleFen.checkAmount("\(field).deductible_fen")
    try capFen.checkAmount("\(field).cap_fen")
    guard 1...PublicationContract.Limit.tiers ~= tiers.count,
      zip(tiers, tiers.dropFirst()).allSatisfy({ $0.aboveFen < $1.aboveFen })
    else { throw Refusal(Records.malformed, field: "\(field).tiers", value: "\(tiers.count)") }
    for tier in tiers {
      try tier.aboveFen.checkAmount("\(field).tiers.above_fen")
      try tier.ratioBp.checkShare("\(field).tiers.ratio_bp")
    }
  }
}

extension UInt32 {
  /// A share in 0.01 %, at most the whole.
  func checkShare(_ field: String) throws(Refusal) {
    guard self <= 10_000 else { throw Refusal(Records.malformed, field: field, value: "\(self)") }
  }
}
