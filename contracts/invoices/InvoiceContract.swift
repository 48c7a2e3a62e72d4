internal import Cryptography
public import LedgerModel

/// Medical fiscal e-invoices: recorded once, reversed once, reimbursed never above their amount.
///
/// Rules I1 to I44 are in docs/spec/07-invoices.md; README.md lists methods, roles and limits.
public enum InvoiceContract {
  /// What calls name.
  public static let name = "invoice"

  /// Records invoices: finance gateways and hospitals.
  public static let issuer = "issuer"
  /// Locks and posts invoices: insurance funds, insurers, employers.
  public static let reimburser = "reimburser"

  /// Bounds, each far above what an invoice meets in its life.
  public enum Limit {
    /// Postings of all units together, in version 1 of the rules.
    public static let postings = 256
    /// Postings of one unit.
    public static let postingsOfUnit = 256
    /// Postings of all units of one other chain.
    public static let ofOtherChain = 512
    /// Revoked postings that wait to be reported to their place; the comparison finds older ones.
    public static let revoked = 64
    /// Postings that one packet compares: a bit for each fits the answer.
    public static let compared = 8 * RelayContract.Limit.resultBytes
    /// Times that its origin shares it anew with one chain.
    public static let repeats: UInt32 = 64
    /// Invoices that one request asks for: a few minutes of carrying.
    public static let requested: UInt32 = 10_000
    /// Times that one organisation prints, locks and posts an invoice: ten pages of its history.
    public static let turns: UInt32 = 10_000
    /// Longest lock, in milliseconds: a week, in which a reimbursement is decided.
    public static let lockMs: UInt64 = 7 * 24 * 3_600_000
    /// How long an organisation may lock one invoice in all, in milliseconds: 30 days.
    public static let lockedMs: UInt64 = 30 * 24 * 3_600_000
  }

  /// In force are blue invoices that this chain recorded: what another one recorded counts there.
  static let invoices = RecordKind<InvoiceState>(
    name: name, askers: [reimburser], date: { $0.facts.issueDate },
    isInForce: { $0.status == .recorded && !$0.isRed && !$0.head.hasOrigin },
    sums: [RecordSum("amountFen") { $0.amountFen }],
    fixesSubjects: { $0.postings.first { !$0.claim.isEmpty }.map { ("claim", $0.claim) } })

  public static let contract = Contract(
    name,
    methods: [
      reservingPutBlue.replacingPrintout.joiningBills,
      namingPutRed.listingUnderNewKey.listingReversed.reachingClaims.joiningBills
        .listingOwedElsewhere, putDetail,
      print, exchangePaper.notingPaper.joiningBills, lock, unlock, enterPaper,
      putPaper.joiningBills,
      post.postingCompared.postingWithKin(InvoicePost.self) { [$0] }.joiningBills,
      unpost.joiningBills, annul.reachingClaims.joiningBills,
      ask, reply, reportPayment, matchPayer, confirmPayer, confirmEvidence, supply,
      stateFunds.joiningBills,
    ] + invoices.common.map { $0.name == "attribute" ? $0.comparingClaimants : $0 },
    codes: codes + relayedCodes + [notMatched, notVerified, shareUnknown, sameTreatment]
      + [notPaper, paperDiffers, paperTaken, paperWaits],
    assets: invoices.assets + messageAssets + [questions, names, papers] + matchAssets
      + InvoiceKin.assets,
    registers: [(name, issuer)],
    messages: [
      ShareMessage.self, RefuseMessage.self, StatusMessage.self, RequestMessage.self,
      CheckMessage.self, LockMessage.self, UnlockMessage.self, PostMessage.self, UnpostMessage.self,
      AuthoriseMessage.self, RevokeMessage.self, DocumentMessage<PostingFeedback>.self,
      FeedbackMessage.self, CompareMessage.self, PaperMessage.self, BillReportMessage.self,
      BillStatusMessage.self,
    ])

  /// Whether a text names an invoice among records: its code, a colon, its number.
  static func isName(_ text: String) -> Bool {
    let parts = text.split(separator: ":", omittingEmptySubsequences: false).map(String.init)
    return parts.count == 2
      && parts.allSatisfy { part in (try? part.checkElement("invoice")) != nil }
  }

  /// The asset of the invoice with this code and number.
  public static func asset(code: String, number: String) -> AssetID {
    invoices.asset("\(code):\(number)")
  }
}

/// The methods that workflows call, with the types of their arguments.
package enum InvoiceMethods {
  private static let contract = InvoiceContract.contract

  package static let lock = MethodHandle<InvoiceLock>(contract, "lock")
  package static let unlock = MethodHandle<InvoiceUnlock>(contract, "unlock")
  package static let post = MethodHandle<InvoicePost>(contract, "post")
  package static let unpost = MethodHandle<InvoiceUnpost>(contract, "unpost")
  package static let print = MethodHandle<InvoicePrint>(contract, "print")
  package static let exchangePaper = MethodHandle<InvoiceExchangePaper>(contract, "exchangePaper")
  package static let reportPayment = MethodHandle<InvoiceReportPayment>(contract, "reportPayment")
}
