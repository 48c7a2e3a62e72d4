package import BuiltinContracts
package import ChainWorkflows
internal import LedgerClient
internal import LedgerModel
internal import SwiftProtobuf
internal import Wire

/// An invoice's code (票据代码) and number (票据号码).
package typealias InvoiceNumber = (code: String, number: String)

/// A step of reimbursing an invoice. It can take effect on two chains at once.
package enum InvoiceAct: Sendable {
  case lock(purpose: String, expiresMs: UInt64)
  case unlock
  case post(fen: Int64, posting: String)
  case unpost(posting: String)
}

/// Arguments and messages that name an invoice.
protocol AboutInvoice: Message {
  var code: String { get set }
  var number: String { get set }
}

extension AboutInvoice {
  init(_ invoice: InvoiceNumber, _ fill: (inout Self) -> Void = { _ in }) {
    self.init()
    code = invoice.code
    number = invoice.number
    fill(&self)
  }
}

extension InvoiceLock: AboutInvoice {}
extension InvoiceUnlock: AboutInvoice {}
extension InvoicePost: AboutInvoice {}
extension InvoiceUnpost: AboutInvoice {}
extension InvoicePrint: AboutInvoice {}
extension InvoiceExchangePaper: AboutInvoice {}
extension InvoiceReportPayment: AboutInvoice {}
extension InvoiceCheck: AboutInvoice {}
extension InvoiceRemoteLock: AboutInvoice {}
extension InvoiceRemoteUnlock: AboutInvoice {}
extension InvoiceRemotePost: AboutInvoice {}
extension InvoiceRemoteUnpost: AboutInvoice {}

extension Session {
  /// The plan of one step with an invoice.
  /// - Parameter crossing: With it, the step takes effect on both chains or on neither.
  package func act(
    _ act: InvoiceAct, on invoice: InvoiceNumber, over crossing: Crossing?
  ) async throws -> Plan {
    let asset = InvoiceContract.asset(code: invoice.code, number: invoice.number)
    if case .post(_, let posting) = act { try await requireUpgraded(toPost: posting, on: asset) }
    if let crossing { return try await cross(act, invoice, crossing) }
    switch act {
    case .lock(let purpose, let expiresMs):
      return InvoiceMethods.lock(invoice) {
        $0.purpose = purpose
        $0.expiresMs = expiresMs
      }
    case .unlock: return InvoiceMethods.unlock(invoice)
    case .post(let fen, let posting):
      var plan = InvoiceMethods.post(invoice) {
        $0.amountFen = fen
        $0.postingID = posting
      }
      plan.trail = asset
      return plan
    case .unpost(let posting): return InvoiceMethods.unpost(invoice) { $0.postingID = posting }
    }
  }

  /// Refuses a new posting to an external system if the invoice has no room for it. From version 3
  /// on, the contract makes this check.
  private func checkRoomAtOrigin(for post: InvoiceRemotePost, over channel: String) async throws {
    guard try await !ledger.standing().settings.has(.lateFacts),
      try await ledger.terms(channel).terms?.leadsToPlace == true,
      let invoice = try await ledger.invoice(code: post.code, number: post.number).state,
      !invoice.postings.contains(where: { ($0.postingID, $0.unit) == (post.postingID, post.unit) })
    else { return }
    do throws(Refusal) { try invoice.checkRoomAtOrigin(for: post.amountFen) } catch {
      throw LedgerClientFault.foreseen(error.code.name, error.field, error.value)
    }
  }

  /// Checks that a unit ends only its own lock or posting on a foreign chain. From version 3 on,
  /// the contract makes this check.
  private func checkOwnEnd(
    on invoice: InvoiceNumber, over channel: String, _ check: (InvoiceState) throws -> Void
  ) async throws {
    guard try await !ledger.standing().settings.has(.ownEnds),
      try await ledger.terms(channel).terms?.trustRoot.isEmpty == false,
      let state = try await ledger.invoice(code: invoice.code, number: invoice.number).state
    else { return }
    do { try check(state) } catch let refusal as Refusal {
      throw LedgerClientFault.foreseen(refusal.code.name, refusal.field, refusal.value)
    }
  }

  private func cross(_ act: InvoiceAct, _ invoice: InvoiceNumber, _ crossing: Crossing) async throws
    -> Plan
  {
    let unit = try await member().organisation
    switch act {
    case .lock(let purpose, let expiresMs):
      let body = InvoiceRemoteLock(invoice) {
        $0.purpose = purpose
        $0.expiresMs = expiresMs
      }
      return try await packet("invoice.lock", body, over: crossing)
    case .unlock:
      // An unlocking names its lock, so that it cannot end a later one.
      let hold = try await ledger.invoice(code: invoice.code, number: invoice.number).state?.hold
      let body = InvoiceRemoteUnlock(invoice) { $0.expiresMs = hold?.expiresMs ?? 0 }
      try await checkOwnEnd(on: invoice, over: crossing.channel) {
        try $0.checkLocked(by: unit, untilMs: body.expiresMs)
      }
      return try await packet("invoice.unlock", body, over: crossing)
    case .post(let fen, let posting):
      let body = InvoiceRemotePost(invoice) {
        $0.amountFen = fen
        $0.postingID = posting
        $0.unit = unit
      }
      try await checkRoomAtOrigin(for: body, over: crossing.channel)
      return try await packet("invoice.post", body, over: crossing)
    case .unpost(let posting):
      let body = InvoiceRemoteUnpost(invoice) {
        $0.postingID = posting
        $0.unit = unit
      }
      try await checkOwnEnd(on: invoice, over: crossing.channel) {
        try $0.checkMayHavePosted(posting, by: unit)
      }
      return try await packet("invoice.unpost", body, over: crossing)
    }
  }

  /// The member of the other chain who sent a copy over this channel; `nil` if it came another way,
  /// or if the member who acts may not see its packet.
  package func sender(of origin: RecordOrigin, over channel: String) async throws -> String? {
    guard origin.channel == channel else { return nil }
    let asset = RelayContract.received(channel, origin.sequence)
    do {
      return try await ledger.message(RelayReceivedPacket.self, of: asset).message?.packet.sender
    } catch  where error.isNotPermitted { return nil }
  }

  package func recordPrint(of invoice: InvoiceNumber) -> Plan { InvoiceMethods.print(invoice) }

  package func exchange(_ invoice: InvoiceNumber, forPaper paper: InvoiceNumber) -> Plan {
    var plan = InvoiceMethods.exchangePaper(invoice) {
      $0.paperCode = paper.code
      $0.paperNumber = paper.number
    }
    plan.repetition = ("invoice.already_exchanged", "\(paper.code):\(paper.number)")
    return plan
  }

  /// Records the payment for a posting.
  package func reportPayment(
    of invoice: InvoiceNumber, posting: String, fen: Int64, timeMs: UInt64, transaction: String
  ) -> Plan {
    InvoiceMethods.reportPayment(invoice) {
      $0.postingID = posting
      $0.payment.timeMs = timeMs
      $0.payment.amountFen = fen
      $0.payment.transaction = transaction
    }
  }
}

extension MethodHandle where Arguments: AboutInvoice {
  fileprivate func callAsFunction(
    _ invoice: InvoiceNumber, _ fill: (inout Arguments) -> Void = { _ in }
  ) -> Plan {
    Plan(contract, name, Arguments(invoice, fill))
  }
}
