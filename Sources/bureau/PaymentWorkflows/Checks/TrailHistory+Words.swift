package import BuiltinContracts
internal import Cryptography
internal import Wire
package import Wording

extension TrailHistory.Entry {
  /// The act in words.
  package var words: Words {
    let count = events.count
    return switch act {
    case "put": "recorded"
    case "putBlue": "recorded"
    case "putPaper": "recorded"
    case "putRed": "recorded as a red invoice"
    case "putDetail": "further file added"
    case "reverse": "reversed by a red invoice"
    case "restore": "in force again"
    case "post": "reimbursed"
    case "unpost": "reimbursement revoked"
    case "reportPayment": "payment reported"
    case "recovery": "money asked back"
    case "lock": "locked"
    case "unlock": "unlocked"
    case "print": "printed"
    case "exchangePaper": "exchanged for paper"
    case "link": "compared with its counterpart"
    case "unsettle": "its settlement ended"
    case "claim": "used by a claim"
    case "unclaim": "freed by a claim"
    case "use": count == 1 ? "read once" : "read \(count) times"
    case "addReader": "reader added"
    case "removeReader": "reader removed"
    case "attribute": "linked to its person"
    case "send": "sent to another chain"
    case "share": "sent to another chain"
    case "pass": "sent to another chain"
    case "receive": from == nil ? "received" : "arrived from another chain"
    case "news": "status exchanged with another chain"
    case "adopt": "encrypted under this chain's keys"
    case "update": "updated"
    case "revoke": "revoked"
    case "annul": "annulled"
    case "submit": "submitted"
    case "accept": "accepted"
    case "assess": "assessed"
    case "namePayee": "payee entered"
    case "review": "reviewed"
    case "recheck": "reviewed"
    case "decide": "decided"
    case "approve": "approved"
    case "complete": "approved"
    case "annulReview": "approval annulled"
    case "return": "returned"
    case "refuse": "refused"
    case "withdraw": "withdrawn"
    case "confirm": "confirmed"
    case "generate": "generated"
    case "order": "ordered"
    case "stop": "stopped"
    case "paying": "put into a payment"
    case "paid": "paid"
    case "unpaid": "payment without effect"
    case "overpaid": "paid a second time"
    case "writeOff": "debt written off"
    case "check": "checked"
    case "transfer": "handed over"
    case "attach": "file attached"
    case "debt": "debt changed"
    case "checkDebt": "debt confirmed"
    case "checkYear": "year checked"
    case "confirmBasis": "basis confirmed"
    case "setTerms": "terms set"
    case "add": "payment added"
    case "write": "bank file written"
    case "report": "bank's result reported"
    case "correct": "bank's result corrected"
    case "hold": "held back"
    case "release": "let through"
    case "reconcile": "reconciled"
    case "setBudget": "budget set"
    case "setItems": "items set"
    case "backdate": "start moved back"
    case "propose": "change proposed"
    case "discard": "proposal discarded"
    case "issue": "statement issued"
    case "dispute": "disputed"
    case "uphold": "upheld"
    case "refund": "refunded"
    case "void": "voided"
    case "reserve": "funds' share reserved"
    case "supply": "missing facts supplied"
    case "stateFunds": "other funds' share recorded"
    case "matchPayer": "payer matched by phone"
    case "confirmPayer": "payer confirmed"
    case "confirmEvidence": "its origin's evidence checked"
    case "copy": "copy arrived"
    case "refuseShare": "refused by the other chain"
    case "reservePaper": "its paper claimed"
    case "reportPaper": "its paper's postings reported"
    case "uploadSettlement": "its settlement reported"
    default: "\(act)"
    }
  }

  /// Whether it stands for several acts of one sort, such as readings.
  package var isFolded: Bool { events.count > 1 && deliveries.isEmpty }

  /// Each reader once, in the order of their first events, with the number of their events.
  package var readers: [(name: String, count: Int)] {
    let counts = Dictionary(names.map { ($0, 1) }, uniquingKeysWith: +)
    var seen: Set<String> = []
    return names.filter { seen.insert($0).inserted }.map { ($0, counts[$0] ?? 0) }
  }
}

extension TrailHistory.Delivery {
  package var words: Words {
    switch outcome {
    case .sent: "sent over \(channel)"
    case .delivered: "delivered over \(channel)"
    case .refused: "refused over \(channel)"
    }
  }
}

extension Recorded {
  /// Says that the record is a copy, and of which chain; `nil` on the chain that recorded it.
  package var originWords: Words? {
    guard head.hasOrigin else { return nil }
    let chain = head.origin.chain.octets.prefix(4).hex
    let channel = head.origin.channel
    guard self is InvoiceState else {
      return "This is a copy from chain \(chain), over \(channel). Later changes may stand only "
        + "there."
    }
    return "This is a copy from chain \(chain), over \(channel). Later postings may stand only "
      + "there."
  }
}
