import BuiltinContracts
import LedgerModel
import TestSupport

/// A treatment, and the course that its people take with it.
final class Matter {
  /// How far the newest claim has come when something else happens.
  enum Moment: CaseIterable, Comparable {
    case atOnce, assessed, decided, approved, inBatch, ordered, paid
  }

  /// The funds' payment at the hospital's counter.
  struct Share {
    var namesInvoice = true
    var arrives = Moment.atOnce
    /// Each of these provinces records the settlement, and gets the hospital's monthly claim.
    var provinces = ["hainan"]
  }

  /// A fact from outside that comes late.
  enum Correction: CaseIterable {
    case redInvoice, reissue, refund
    /// The settlement is revoked, and comes again in the next month without its invoice.
    case renumbering
    /// The bank has paid what it reported as failed, and the claim is in for another payment.
    case paidAfterAll
    /// The same, but the claim was withdrawn, and the patient has applied again.
    case paidAfterWithdrawal
  }

  /// The deed of one dishonest person.
  enum Cheat: CaseIterable {
    case payeeAfterReturn, payeeAtCounter, carrierCheck
    /// Members of the hub and of Beijing ask for all invoices, and finance shares one unasked.
    case noApplication
    /// One person proposes and confirms that a settlement counts which differs from its invoice.
    case twoKeys
    /// A reimburser posts all that the pooled fund has left, although other funds paid most of it.
    case plainPosting
    /// The last reviewer of the hospital's month has a client that checks nothing.
    case uncheckedMonth

    var hasPatient: Bool { [.payeeAfterReturn, .uncheckedMonth].contains(self) }
  }

  /// An application of the patient, or in the patient's name.
  final class Request {
    let visit: Visit
    let province: String
    let number: String
    let isForged: Bool
    /// Empty until it is sent.
    var claim = ""
    var settlements: [String] = []
    /// The `CODE:NUMBER` of the paper that the patient brings to the counter instead.
    var paper: String?

    init(_ visit: Visit, in province: String, number: String, isForged: Bool) {
      (self.visit, self.province, self.number, self.isForged) = (visit, province, number, isForged)
    }
  }

  /// The deed with which a patient claims both a paper and its e-invoice.
  static let secondClaim = "a second claim"

  var visit: Visit
  /// The patient applies in each; the first is the province of the insurance.
  var provinces = ["beijing"]
  var share: Share?
  var correction: (kind: Correction, at: Moment)?
  var cheat: Cheat?
  var isRefused = false
  /// Whether the bank's first payment fails.
  var failsOnce = false
  /// The hospital never hands in the invoice.
  var lacksInvoice = false
  /// Whether Hainan's bank reads the invoice, with the patient's consent.
  var hasConsent = false
  /// Whether the bureau asks a part of the paid amount back.
  var isRecovered = false
  /// Whether the province goes back behind its payment. Such a matter is alone in its play.
  var losesPayment = false
  /// Those from which it was drawn.
  var events: [Event] = []
  /// Its further events, each with the moment from which it happens.
  var moments: [Event: Moment] = [:]
  /// It gets the paper or the duplicate.
  var counterProvince = "hainan"
  var rekeyedChain = "hainan"
  var meddler = "review-1"

  private(set) var requests: [Request] = []
  /// Whether the correction has happened in the world, whatever the ledgers know of it.
  var isCorrected = false
  var wasRead = false
  /// The deeds that are done only once, such as those of the dishonest person.
  var deeds: Set<String> = []

  /// The visit gets a hospital of its own, so that a monthly claim pays one treatment.
  init(_ visit: Visit) {
    var visit = visit
    visit.hospital = "H\(46_010_000_100 + visit.number)"
    self.visit = visit
    share = visit.isSettled ? Share() : nil
  }

  var home: String { provinces.first ?? "hainan" }
  /// The papers that are valid now.
  var current: Visit { has(.reissue) ? visit.reissued : visit }
  var isMisreported: Bool { [.paidAfterAll, .paidAfterWithdrawal].contains(correction?.kind) }
  /// Whether the patient applies.
  var hasPatient: Bool {
    !provinces.isEmpty && cheat?.hasPatient != false
  }
  /// Whether its events may outdate a claim.
  var mayBeHeld: Bool {
    correction != nil || cheat != nil || !moments.isEmpty
      || share.map { !visit.isSettled || $0.provinces.count > 1 } == true
  }
  var hasPaper: Bool { meets(.paperFirst, .paperLater, .printout) }
  /// The provinces that get a claim of the patient.
  var payers: [String] {
    Set(provinces + (hasPaper || meets(.duplicate) ? [counterProvince] : [])).sorted()
  }

  func meets(_ events: Event...) -> Bool { events.contains { moments[$0] != nil } }

  func addPaper() {
    addRequest(in: counterProvince, for: visit)
    requests.last?.paper = meets(.printout) ? visit.invoice.key : visit.paperKey
  }

  func has(_ kinds: Correction...) -> Bool {
    isCorrected && kinds.contains { $0 == correction?.kind }
  }

  func addRequest(in province: String, for papers: Visit? = nil, isForged: Bool = false) {
    let number = "\(visit.applicationNumber(in: province))-\(requests.count + 1)"
    requests.append(Request(papers ?? current, in: province, number: number, isForged: isForged))
  }
}
