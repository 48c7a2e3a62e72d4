internal import BuiltinContracts
internal import Cryptography
internal import Documents
internal import ForeignChains
internal import Foundation
internal import LedgerModel
internal import NetworkLayout
internal import Wire
internal import Wording
internal import Workflows

/// An invoice as shown to people and programs.
struct InvoiceView: Encodable {
  struct Posting: Encodable {
    var unit: String
    var posting: String
    var yuan: String
    /// Whether money may move for it; absent for a unit of another chain, which knows that itself.
    var settled: Bool?
    /// Why it is not settled.
    var obstacle: Words?
    var payment: Payment?
  }

  struct Payment: Encodable {
    var time: String
    var yuan: String
    var transaction: String
  }

  var code: String
  var number: String
  var kind: String
  var amountYuan: String
  var issueDate: String
  var institution: String
  var region: String
  /// What was found of the file's signatures when it was recorded.
  var signed: Words
  var owner: String
  var submitter: String
  var redFlushed: Bool
  var related: String?
  var prints: UInt32
  var paper: String?
  var lockedBy: String?
  var lockPurpose: String?
  var lockExpires: String?
  /// What the pooled fund paid when the treatment was settled.
  var fundYuan: String?
  /// Set while the owner has yet to supply the fund's share.
  var lacksShare: Bool?
  var postedYuan: String
  /// What can still be posted.
  var remainingYuan: String
  /// Its settlement, and where the two differ.
  var settlement: String?
  var differs: [String]?
  var isSettlementEnded: Bool?
  /// Differences that a settler and a reviewer accepted.
  var accepted: [Words]?
  var postings: [Posting]
  var readers: [String]
  var proven: ProvenState
  /// The packet in which another chain shared it.
  var origin: String?
  /// For a copy that came through a hub: the chain ids of its origin and of the hub.
  var path: [String]?
  /// How old the news from its origin may be.
  var news: RouterReport.Origin?
  /// What its origin told last, for an invoice of another chain.
  var postedAtOriginYuan: String?
  var lockedAtOriginUntil: String?
  var sealed: SealedView?
  /// Of a foreign chain's invoice: the organisations that had checked it, and its signers.
  var verifiedBy: [String]?
  var provenBy: ForeignGrade?

  init(_ state: InvoiceState, at header: BlockHeader) {
    let facts = state.facts
    code = facts.code
    number = facts.number
    kind = state.isRed ? "red" : "blue"
    amountYuan = "\(Fen(rawValue: facts.amountFen))"
    issueDate = "\(facts.issueDate)"
    institution = facts.institution
    region = facts.region
    signed = facts.signed.words
    owner = state.head.owner
    submitter = state.head.contents.first?.sealer ?? ""
    redFlushed = state.status == .reversed
    related = state.relatedNumber.isEmpty ? nil : "\(state.relatedCode) \(state.relatedNumber)"
    prints = state.prints
    paper = state.hasPaper ? "\(state.paper.code) \(state.paper.number)" : nil
    if let hold = state.hold(atMs: header.timeMs) {
      lockedBy = hold.holder + Self.foreign(hold.chain.octets)
      lockPurpose = hold.purpose
      lockExpires = isoTime(hold.expiresMs)
    }
    if state.lacksShare { lacksShare = true }
    if state.fundFen > 0 { fundYuan = "\(Fen(rawValue: state.fundFen))" }
    postedYuan = "\(Fen(rawValue: state.postedFen))"
    remainingYuan = "\(Fen(rawValue: state.remainingFen))"
    if !state.link.settlement.isEmpty {
      settlement = state.link.settlement
      differs = state.link.labels
      isSettlementEnded = state.link.ended
      if !state.link.accepted.isEmpty { accepted = SettlementFacts.labels(of: state.link.accepted) }
    } else if state.hasCopyLink {
      settlement = state.copyLink.settlement
      differs = state.copyLink.labels
    }
    postings = state.postings.map { posting in
      let payment = posting.payment
      return Posting(
        unit: posting.unit + Self.foreign(posting.chain.octets), posting: posting.postingID,
        yuan: "\(Fen(rawValue: posting.amountFen))",
        settled: posting.chain.isEmpty ? state.isSettled(posting) : nil, obstacle: posting.obstacle,
        payment: posting.hasPayment
          ? Payment(
            time: isoTime(payment.timeMs), yuan: "\(Fen(rawValue: payment.amountFen))",
            transaction: payment.transaction) : nil)
    }
    readers = state.head.readers.map { $0.member + Self.foreign($0.chain.octets) }
    if state.head.hasOrigin {
      origin = "\(state.head.origin.channel):\(state.head.origin.sequence)"
      if !state.head.origin.through.isEmpty {
        path = [state.head.origin.chain.octets.hex, state.head.origin.through.octets.hex]
      }
      let use = state.use
      postedAtOriginYuan = "\(Fen(rawValue: use.postedFen))"
      if use.lockedUntilMs > header.timeMs {
        lockedAtOriginUntil = isoTime(use.lockedUntilMs)
      }
    }
    proven = ProvenState(header)
  }

  /// Whose members or units these are, if they are another chain's.
  private static func foreign(_ chain: [UInt8]) -> String {
    chain.isEmpty ? "" : "@\(chain.prefix(4).hex)"
  }

  func show() {
    let isRed = kind == "red"
    var rows: [[Words]] = [
      ["invoice", isRed ? "\(code) \(number) (red)" : "\(code) \(number) (blue)"],
      ["amount", "\(amountYuan) yuan"],
      ["issued", "\(issueDate) by \(institution), region \(region)"],
      ["signature", signed],
      ["owner", origin.map { "\(owner), shared in packet \($0)" } ?? "\(owner)"],
      ["red-flushed", redFlushed ? "yes, by \(related ?? "")" : "no"],
    ]
    if let origin = path?.first, let hub = path?.last {
      rows.append(["path", "from chain \(origin.prefix(8)) through the hub \(hub.prefix(8))"])
    }
    if isRed, let related { rows.append(["reverses", "\(related)"]) }
    rows.append(["printed", prints == 0 ? "no" : "\(prints) times"])
    if let paper { rows.append(["paper", "\(paper)"]) }
    if let lockedBy {
      let until = lockExpires ?? ""
      rows.append(["locked", "by \(lockedBy) for '\(lockPurpose ?? "")' until \(until)"])
    }
    if let fundYuan { rows.append(["paid by fund", "\(fundYuan) yuan"]) }
    if lacksShare == true {
      rows.append(["paid by fund", "unknown until the owner runs 'yilian invoice supply'"])
      rows.append(["posted", "\(postedYuan) yuan"])
    } else if redFlushed {
      rows.append(["posted", "\(postedYuan) yuan"])
    } else {
      rows.append(["posted", "\(postedYuan) yuan, \(remainingYuan) remain"])
    }
    if let settlement, let accepted, isSettlementEnded != true {
      rows.append(["settlement", "\(settlement) differs, which was accepted: \(accepted.listed)"])
    } else if let settlement {
      let differing = (differs ?? []).joined(separator: ", ")
      rows.append([
        "settlement",
        isSettlementEnded == true
          ? "\(settlement), which was revoked or refunded"
          : differing.isEmpty ? "\(settlement) agrees" : "\(settlement) differs: \(differing)",
      ])
    }
    if let news { rows.append(["news", news.words]) }
    if let postedAtOriginYuan {
      rows.append(["at its origin", "\(postedAtOriginYuan) yuan posted by all, as last reported"])
      if let lockedAtOriginUntil { rows.append(["", "locked until \(lockedAtOriginUntil)"]) }
    }
    for posting in postings {
      rows.append(["", "\(posting.yuan) yuan by \(posting.unit), \(posting.posting)"])
      if let settled = posting.settled {
        let cause: Words = posting.obstacle ?? "the invoice or its settlement was revoked"
        let status: Words = settled ? "settled" : "not settled: \(cause)"
        rows.append(["", "  \(status)"])
      }
      if let paid = posting.payment {
        let text: Words = "paid \(paid.yuan) yuan at \(paid.time), transaction \(paid.transaction)"
        rows.append(["", "  \(text)"])
      }
    }
    rows.append(["readers", readers.isEmpty ? "owner only" : "\(readers.joined(separator: ", "))"])
    rows.append(["proven", proven.words])
    if let provenBy {
      rows.append(["proven by", provenBy.words])
    } else if let verifiedBy {
      let names: Words = verifiedBy.isEmpty ? "nobody" : "\(verifiedBy.joined(separator: ", "))"
      rows.append(["evidence", "of a foreign chain, checked by \(names): --as MEMBER checks it"])
    }
    if let sealed {
      rows.append(["sealed content", "opened with this member's own key, commitment checked"])
      rows += sealed.rows.map { ["  \($0[0])", $0[1]] }
    }
    Terminal.print(table: rows)
  }
}

/// What a reader who holds a key sees.
struct SealedView: Encodable {
  struct Item: Encodable {
    var code: String?
    var name: String
    var yuan: String
  }

  var name: String
  var issuer: String
  var payer: String
  var payerIdentifier: String?
  var phone: String?
  var checkCode: String
  var items: [Item]
  var paid: [Item]
  /// Files beside the original, such as its print.
  var furtherFiles: Int

  /// Reads the original file that was sealed.
  init(_ file: [UInt8], _ parser: InvoiceParser, standard: [UInt8]?, furtherFiles: Int) throws {
    let invoice: Invoice
    switch try standard.map(InvoiceParser().read) ?? parser.read(file) {
    case .invoice(let read, _): invoice = read
    case .named(let named):
      guard let bare = named.bareInvoice else {
        throw Failure.refused("the sealed file is of the form \(named.form), which is not shown")
      }
      invoice = bare
    }
    self.furtherFiles = furtherFiles
    name = invoice.name
    issuer = invoice.issuer.name
    payer = invoice.payer.name
    payerIdentifier = invoice.payer.identifier
    phone = invoice.phone
    checkCode = invoice.checkCode
    items = invoice.items.map { Item(code: $0.code, name: $0.name, yuan: $0.amount.yuan) }
    paid = invoice.payment.map(Self.paid) ?? []
  }

  /// Who paid which part, as the invoice says.
  private static func paid(_ payment: Invoice.Payment) -> [Item] {
    let parts = [
      ("医保统筹基金支付", payment.pooledFund), ("个人账户支付", payment.account),
      ("个人现金支付", payment.cash), ("其他支付", payment.other),
    ]
    return (parts + payment.furtherFunds.map { ($0.name, $0.amount) })
      .filter { $0.1 != .zero }.map { Item(code: nil, name: $0.0, yuan: "\($0.1)") }
  }

  var rows: [[Words]] {
    var rows: [[Words]] = [
      ["name", "\(name)"],
      ["issuer", "\(issuer)"],
      ["payer", "\([payer, payerIdentifier].compactMap(\.self).joined(separator: ", "))"],
    ]
    if let phone { rows.append(["phone", "\(phone)"]) }
    rows.append(["check code", "\(checkCode)"])
    for item in items {
      rows.append(["item", "\(item.code.map { "\($0) " } ?? "")\(item.name) \(item.yuan) yuan"])
    }
    for part in paid { rows.append(["paid", "\(part.name) \(part.yuan) yuan"]) }
    if furtherFiles > 0 {
      rows.append(["further files", "\(furtherFiles): save them with --files"])
    }
    return rows
  }
}

extension InvoicePosting {
  /// Why it is not settled; `nil` if nothing is in the way.
  fileprivate var obstacle: Words? {
    if hasPassage { return "packet \(passage.channel):\(passage.sequence) is under way" }
    if transfer == .due { return "its origin has yet to get it: 'yilian invoice transfer'" }
    if transfer == .overpaid { return "overpaid: its origin refused it" }
    guard hasPlace else { return nil }
    switch place.status {
    case .acknowledged: return nil
    case .refused: return "\(place.name) refused it, and its origin has yet to free it"
    case .disputed: return "\(place.name) acknowledged it and now refuses it"
    case .waiting, .UNRECOGNIZED: return "waiting for \(place.name)"
    }
  }
}

extension InvoiceFacts.Signed {
  var words: Words {
    switch self {
    case .verified: "verified"
    case .notSigned: "not signed"
    case .notCheckable: "not checkable"
    case .notChecked, .UNRECOGNIZED: "not checked"
    }
  }
}
