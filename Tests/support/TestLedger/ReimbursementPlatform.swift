package import BuiltinContracts
internal import SwiftProtobuf
internal import Wire

/// A copy of the Ministry of Finance's platform for cross-province reimbursement, as
/// docs/spec/22-gateways.md describes it. It is honest until a test makes it forget.
package struct ReimbursementPlatform: Sendable {
  package enum Answer: Equatable, Sendable {
    case done([UInt8] = [])
    case refused(String)
  }

  /// A posting, as chains and units name it.
  package struct Name: Hashable, Sendable {
    package let chain: String
    package let unit: String
    package let posting: String

    package init(chain: String, unit: String, posting: String) {
      (self.chain, self.unit, self.posting) = (chain, unit, posting)
    }
  }

  /// An amount that is locked until it is paid, or until the lock expires.
  package struct Lock: Sendable {
    package let amountFen: Int64
    package let expiresMs: UInt64
    package let payment: InvoicePayment?
  }

  package struct Bill: Sendable {
    package let facts: InvoiceFacts
    package var isReversed = false
    package var postedAtOriginFen: Int64 = 0
    package var locks: [Name: Lock] = [:]
    /// What was reimbursed by units that have no chain.
    package var outsidersFen: Int64 = 0

    fileprivate func usedFen(atMs now: UInt64, except name: Name? = nil) -> Int64 {
      locks.filter { $0.key != name && ($0.value.payment != nil || now < $0.value.expiresMs) }
        .reduce(outsidersFen) { $0 + $1.value.amountFen }
    }
  }

  package static let dayMs: UInt64 = 86_400_000
  private static let lockMs = 2 * dayMs

  /// By `CODE:NUMBER`.
  package private(set) var bills: [String: Bill] = [:]

  package init() {}

  package mutating func collect(_ facts: InvoiceFacts) {
    bills["\(facts.code):\(facts.number)"] = Bill(facts: facts)
  }

  /// Loses all locks and payments that chains reported of a bill.
  package mutating func forget(_ bill: String) { bills[bill]?.locks = [:] }

  /// A unit without a chain reimburses an amount, if the platform has that much left.
  @discardableResult
  package mutating func payOutsider(_ name: String, _ fen: Int64, atMs now: UInt64) -> Bool {
    guard let bill = bills[name], bill.usedFen(atMs: now) + fen <= bill.facts.amountFen else {
      return false
    }
    bills[name]?.outsidersFen += fen
    return true
  }

  /// Answers a document of a chain.
  package mutating func take(
    _ type: String, _ body: [UInt8], told: [UInt8] = [], from chain: String, atMs now: UInt64
  ) throws -> Answer {
    switch type {
    case "invoice.share":
      collect(try InvoiceShare(serializedBytes: body).facts)
    case "invoice.status":
      let status = try InvoiceUpdate(serializedBytes: body)
      let (key, use) = ("\(status.code):\(status.number)", try InvoiceUse(serializedBytes: told))
      bills[key]?.isReversed = !use.redNumber.isEmpty
      bills[key]?.postedAtOriginFen = use.postedFen
    case "invoice.check":
      return .done(answer(try InvoiceCheck(serializedBytes: body), atMs: now).encoded)
    case "invoice.post", "invoice.feedback":
      return lock(try InvoiceRemotePost(serializedBytes: body), for: chain, atMs: now)
    case "invoice.unpost":
      let unpost = try InvoiceRemoteUnpost(serializedBytes: body)
      let name = Name(chain: chain, unit: unpost.unit, posting: unpost.postingID)
      bills["\(unpost.code):\(unpost.number)"]?.locks[name] = nil
    case "invoice.compare":
      let entries = try InvoiceComparison(serializedBytes: body).entries
      var bits = [UInt8](repeating: 0, count: (entries.count + 7) / 8)
      for (index, entry) in entries.enumerated() where holds(entry, of: chain, atMs: now) {
        bits[index / 8] |= 1 << (index % 8)
      }
      return .done(bits)
    default: return .refused("platform.unknown_type")
    }
    return .done()
  }

  private mutating func lock(
    _ post: InvoiceRemotePost, for chain: String, atMs now: UInt64
  ) -> Answer {
    let key = "\(post.code):\(post.number)"
    let name = Name(chain: chain, unit: post.unit, posting: post.postingID)
    guard let bill = bills[key], !bill.isReversed else { return .refused("platform.unusable") }
    guard bill.usedFen(atMs: now, except: name) + post.amountFen <= bill.facts.amountFen else {
      return .refused("platform.locked")
    }
    bills[key]?.locks[name] = Lock(
      amountFen: post.amountFen, expiresMs: now + Self.lockMs,
      payment: post.hasPayment ? post.payment : nil)
    return .done()
  }

  private func holds(_ entry: InvoiceComparedPosting, of chain: String, atMs now: UInt64) -> Bool {
    let name = Name(chain: chain, unit: entry.unit, posting: entry.postingID)
    guard let lock = bills["\(entry.code):\(entry.number)"]?.locks[name] else {
      return entry.amountFen == 0
    }
    guard lock.amountFen == entry.amountFen else { return false }
    // A lock that may expire before the next comparison counts as lost, so it is renewed in time.
    return entry.hasPayment
      ? lock.payment == entry.payment
      : lock.payment == nil && now + Self.dayMs * 3 / 2 < lock.expiresMs
  }

  private func answer(_ check: InvoiceCheck, atMs now: UInt64) -> InvoiceCheckAnswer {
    var answer = InvoiceCheckAnswer()
    guard let bill = bills["\(check.code):\(check.number)"] else { return answer }
    guard bill.facts.amountFen == check.amountFen, bill.facts.issueDate == check.issueDate else {
      answer.verdict = .differs
      return answer
    }
    (answer.verdict, answer.reversed) = (.authentic, bill.isReversed)
    answer.postedFen = bill.usedFen(atMs: now)
    return answer
  }
}
