package import LedgerModel
internal import Wire

// I36. A posting leaves room for the money that other records of its treatment have taken.

extension InvoiceContract {
  static let sameTreatment: Refusal.Code = Refusal.Code(
    "invoice.same_treatment",
    "the named record may have paid a part of this treatment: post at most the rest. Else have "
      + "that settlement linked, released or revoked, or that invoice's posting revoked")

  /// The assets that a posting on an invoice reads.
  fileprivate static func kin(of post: InvoicePost, _ state: AssetLookup) -> [AssetID] {
    let asset = post.asset
    guard let invoice = InvoiceState(at: asset, state), let tag = state(asset).subjects.personTag
    else { return [] }
    let (reversed, unpaired) = (InvoiceKin.reversed(of: tag), invoice.unpairedLists(of: tag))
    let earlier = InvoiceKin(reversed, state).invoices.map { invoices.asset($0.record) }
    let papers = earlier.compactMap { InvoiceState(at: $0, state) }
    let settlements =
      unpaired.flatMap { InvoiceKin($0, state).settlements }
      + papers.map(\.link.settlement).filter { !$0.isEmpty }
    let ids = earlier.isEmpty ? [] : [post.postingID] + (papers + [invoice]).flatMap(\.unheldIDs)
    let claims = ids.filter(\.namesClaim).map(\.claimAsset)
    return [reversed] + claims + unpaired + invoice.alikeLists + earlier
      + settlements.map(SettlementContract.settlements.asset)
  }
}

extension Method {
  /// A method by which units post on invoices.
  func postingWithKin<Call: Sendable>(
    _ type: Call.Type, posts: @escaping @Sendable (Call) -> [InvoicePost]
  ) -> Method {
    amended(
      in: RuleChange.allFunds.since, type,
      derives: { call, state in
        posts(call).flatMap {
          InvoiceContract.kin(of: $0, state) + [InvoiceContract.paper($0.asset.key)]
        }
      },
      perform: { (call, scope, post) throws(Refusal) in
        try post(&scope)
        guard scope.pending.contains(where: { $0.asset.namespace == InvoiceContract.name }) else {
          return
        }
        for asset in posts(call).map(\.asset) {
          scope.listPosted(asset)
          scope.noteClaim(on: asset)
        }
      })
  }
}

extension InvoicePost: NamesInvoice {}

extension String {
  fileprivate var claimAsset: AssetID { ClaimContract.asset(ClaimContract.claim(ofPosting: self)) }
}

extension RelayPacket {
  /// The invoice and id of its posting, if it makes one.
  var posts: [InvoicePost] {
    if messageType == PostMessage.name, let body = PostMessage.body(of: self) {
      var post = InvoicePost()
      (post.code, post.number, post.postingID) = (body.code, body.number, body.postingID)
      return [post]
    }
    guard messageType == MemberCallMessage.name, let call = MemberCallMessage.body(of: self),
      call.contract == InvoiceContract.name, call.method == "post"
    else { return [] }
    return InvoicePost(stored: call.arguments.octets).map { [$0] } ?? []
  }
}

extension InvoiceState {
  /// Whether it is in force, and neither states nor has a settlement.
  package var lacksSettlement: Bool {
    status == .recorded && !isRed && !hasLink && !hasUpload && facts.settled.id.isEmpty
      && facts.settled.pooledFen == 0
  }

  fileprivate var settlementDays: ClosedRange<UInt32> { TreatmentDays.near(facts.issueDate) }

  package func unpairedLists(of tag: String) -> [AssetID] {
    guard lacksSettlement, case let days = settlementDays else { return [] }
    return (days.lowerBound / 10_000...days.upperBound / 10_000).map {
      InvoiceKin.unpaired(of: tag, totalFen: facts.amountFen, year: $0)
    }
  }

  var alikeLists: [AssetID] {
    guard lacksSettlement, !head.hasOrigin,
      (try? facts.institution.checkElement("institution")) != nil
    else { return [] }
    return TreatmentDays.months(of: settlementDays).map(alikeList)
  }

  func alikeList(of month: UInt32) -> AssetID {
    InvoiceKin.alike(at: facts.institution, totalFen: facts.amountFen, month: month)
  }

  /// The ids of this chain's postings that no approved claim holds. Further ones count as plain.
  fileprivate var unheldIDs: [String] {
    postings.filter { $0.chain.isEmpty && $0.claim.isEmpty && $0.postingID.namesClaim }
      .prefix(InvoiceKin.invoicesMax).map(\.postingID)
  }
}

extension [InvoicePosting] {
  var fen: Int64 { reduce(0) { $0 + $1.amountFen } }
}

/// Money that another record of a treatment has taken.
private struct Taken {
  let record: AssetID
  /// Only the largest share counts, and the largest claim: claims set each other off.
  var shareFen: Int64 = 0
  var claimedFen: Int64 = 0
  var postedFen: Int64 = 0
}

extension CallScope {
  /// Refuses a new posting for which the treatment's other records leave no room.
  func checkTreatment(
    of invoice: InvoiceState, posting id: String, _ amount: Int64, for unit: Party
  ) throws(Refusal) {
    guard has(.allFunds),
      let tag = declared(InvoiceContract.invoices.asset(invoice.facts.name)).subjects.personTag
    else { return }
    let agency = isOfClaim(id, of: unit, on: invoice) ? unit : nil
    let taken =
      unpairedShares(of: invoice, tag)
      + InvoiceKin(InvoiceKin.reversed(of: tag), declared).invoices.compactMap {
        self.taken(by: $0, from: invoice, claimedBy: agency)
      }
    guard let cause = taken.first(where: { $0.shareFen + $0.claimedFen + $0.postedFen > 0 }) else {
      return
    }
    let share = taken.map(\.shareFen).reduce(invoice.fundFen, max)
    let own = claimPostings(on: invoice).fen
    let claimed = taken.map(\.claimedFen).reduce(own, max)
    let posted = taken.map(\.postedFen).reduce(invoice.postedFen - own, +)
    let left = max(0, invoice.facts.amountFen - share - claimed - posted)
    guard amount > left else { return }
    throw Refusal(
      InvoiceContract.sameTreatment, field: "\(cause.record)",
      value: "\(amount), \(left) remain of \(invoice.facts.amountFen)")
  }

  /// Another chain vouches for its own claims.
  private func isOfClaim(_ id: String, of unit: Party, on invoice: InvoiceState) -> Bool {
    guard id.namesClaim, unit.chain.isEmpty else { return id.namesClaim }
    guard let facts = ClaimState(own: declared(id.claimAsset)?.value)?.facts else { return false }
    return facts.invoices.contains(invoice.facts.name)
      && standing.registers.speaks(unit.id, for: facts.agency)
  }

  private func claimPostings(on invoice: InvoiceState) -> [InvoicePosting] {
    invoice.postings.filter {
      !$0.claim.isEmpty || isOfClaim($0.postingID, of: $0.party, on: invoice)
    }
  }

  /// The claims on a reversed invoice stay posted after their set-off. Once its replacement has a
  /// claim, they hold up no further visit of the same price.
  fileprivate mutating func noteClaim(on asset: AssetID) {
    guard let invoice = InvoiceState(at: asset, declared), let newest = invoice.postings.last,
      isOfClaim(newest.postingID, of: newest.party, on: invoice),
      let list = declared(asset).subjects.personTag.map(InvoiceKin.reversed),
      case var kin = InvoiceKin(list, declared),
      let place = kin.invoices.firstIndex(where: {
        taken(by: $0, from: invoice, claimedBy: nil)?.claimedFen ?? 0 > 0
      })
    else { return }
    kin.invoices[place].claimedAgain = true
    try? append(to: list, "claim", value: kin, details: RecordListed(asset.key))
  }

  private func unpairedShares(of invoice: InvoiceState, _ tag: String) -> [Taken] {
    guard invoice.lacksSettlement else { return [] }
    let (days, kind) = (invoice.settlementDays, SettlementContract.settlements)
    let own = invoice.unpairedLists(of: tag).flatMap { InvoiceKin($0, declared).settlements }
      .compactMap { name -> Taken? in
        guard let state = settlement(name, paying: "", or: invoice), days ~= state.facts.date,
          state.facts.totalFen == invoice.facts.amountFen,
          subjects(of: kind.asset(name)).personTag == tag
        else { return nil }
        return Taken(record: kind.asset(name), shareFen: state.fundsFen)
      }
    return own + reservedShares(like: invoice, in: invoice.alikeLists + roundedLists(of: invoice))
  }

  /// I43. A paper that this chain typed may state a rounded total too.
  private func roundedLists(of invoice: InvoiceState) -> [AssetID] {
    has(.billEntries) && invoice.hasTyped ? invoice.ownShareLists : []
  }

  /// I41. Refuses postings on another chain's paper for which an unpaired share leaves no room.
  func checkUnpaired(of paper: InvoiceState, in lists: [AssetID], posting amount: Int64)
    throws(Refusal)
  {
    for share in reservedShares(like: paper, in: lists)
    where share.shareFen + paper.postedFen + amount > paper.facts.amountFen {
      throw Refusal(InvoiceContract.sameTreatment, field: "\(share.record)", value: "\(amount)")
    }
  }

  /// Other chains' shares without an invoice.
  private func reservedShares(like invoice: InvoiceState, in lists: [AssetID]) -> [Taken] {
    let (days, kind) = (invoice.settlementDays, SettlementContract.settlements)
    let spelling = InvoiceContract.tenDigitSpelling(of: invoice.facts.name)
    let reserved = lists.map { InvoiceKin($0, declared) }
      .flatMap(\.shares).filter { day in
        days ~= day.date && day.count > day.released.count { $0 == spelling }
      }
    return reserved.map { Taken(record: kind.asset($0.record), shareFen: $0.fen) }
  }

  /// - Parameter agency: The unit whose claim is posted; `nil` for a plain posting. A claim's
  ///   reviewers compare the files' visits, and it sets its own chain's earlier claims off.
  private func taken(
    by entry: InvoiceKin.Entry, from invoice: InvoiceState, claimedBy agency: Party?
  ) -> Taken? {
    var taken = Taken(record: InvoiceContract.invoices.asset(entry.record))
    guard let first = InvoiceState(at: taken.record, declared), first.status == .reversed,
      first.facts.institution.utf8.elementsEqual(invoice.facts.institution.utf8)
    else { return nil }
    let (old, new) = (first.facts, invoice.facts)
    let follows = TreatmentDays.around(entry.date, after: TreatmentDays.toIssue) ~= new.issueDate
    let isSoon =
      TreatmentDays.around(old.issueDate, after: TreatmentDays.toCorrect) ~= new.issueDate
    let isSame =
      old.amountFen == new.amountFen && (follows || isSoon)
      || !old.settled.id.isEmpty && old.settled.id == new.settled.id
    guard isSame || follows && agency == nil else { return nil }
    if invoice.lacksSettlement {
      let linked = settlement(first.link.settlement, paying: entry.record, or: invoice)
      taken.shareFen = max(
        linked?.fundsFen ?? 0, first.upload.pooledFen + first.upload.otherFundsFen)
    }
    let claims = claimPostings(on: first)
    taken.postedFen = first.postedFen - claims.fen
    guard isSame, !entry.claimedAgain else { return taken }
    if agency == nil {
      taken.claimedFen = claims.fen
    } else if claims.contains(where: { chain(of: $0) != agency?.chain }) {
      // I11. Claims of two chains are two reimbursements, also if both fit into the amount.
      taken.claimedFen = new.amountFen
    }
    return taken
  }

  /// A settlement in force that has the named invoice, and is not released from another.
  private func settlement(_ name: String, paying paid: String, or other: InvoiceState)
    -> SettlementState?
  {
    guard declares(SettlementContract.settlements.asset(name)), let state = settlementInForce(name),
      state.paidInvoice == paid, !state.isReleased(from: other.facts.name)
    else { return nil }
    return state
  }

  /// Lets a later share of another chain find a posted invoice. This chain's own settlements are
  /// compared by their person before their month is approved.
  fileprivate mutating func listPosted(_ asset: AssetID) {
    guard let invoice = InvoiceState(at: asset, declared), let newest = invoice.postings.last,
      invoice.lacksSettlement
    else { return }
    let settler = standing.registers.register(
      SettlementContract.name, for: "\(invoice.facts.region):")
    guard settler?.chain.isEmpty != true || !newest.chain.isEmpty else { return }
    let day = invoice.facts.issueDate
    for list in [invoice.alikeList(of: day / 100)] + roundedLists(of: invoice) {
      add(invoice: asset.key, of: day, to: list)
    }
  }
}
