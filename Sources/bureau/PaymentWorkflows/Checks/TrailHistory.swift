internal import BuiltinContracts
internal import ClaimWorkflows
internal import Cryptography
package import LedgerModel
package import LightVerifier
internal import RecordWorkflows
internal import Wire

/// A record's proven events as business: one entry for each act, with who did it and how much.
///
/// The workbench's `acts.js` folds them in the same way, and the conformance cases compare the two.
/// - Source: docs/spec/25-records.md, "Reading a trail".
package struct TrailHistory: Sendable {
  package struct Entry: Encodable, Sendable {
    /// An operation. A packet's act has the name that the same act has on one chain.
    package let act: String
    /// The sequences of its events. Without any, only the record's value tells of the act.
    package var events: [UInt64]
    package var timeMs: UInt64
    package var height: UInt64
    package var actor: String
    /// The organisation that a packet names.
    package var unit: String?
    /// The channel over which it came.
    package var from: String?
    package var fen: Int64?
    /// Its voucher, or the record that it names.
    package var reference: String?
    /// The reader of each event that it folds.
    package var names: [String] = []
    /// The packets that carried it, or told of it.
    package var deliveries: [Delivery] = []
    /// Whether the other chain refused it, so that it has no effect.
    package var isUndone: Bool = false
  }

  package struct Delivery: Encodable, Sendable {
    package enum Outcome: String, Encodable, Sendable { case sent, delivered, refused }

    package let channel: String
    package let sequence: UInt64
    package let type: String
    package var outcome: Outcome = .sent
  }

  /// A packet that waits for its outcome.
  private struct Sending {
    let entry: Int
    let delivery: Int
    /// Whether the act is undone if the packet fails. Otherwise the packet only tells of it.
    let isAct: Bool
  }

  /// The acts of which all events make one entry.
  private static let folded: Set<String> = ["use", "addReader", "news"]
  /// The acts that packets stand for, by message type.
  private static let acts: [String: String] = [
    "invoice.post": "post", "invoice.unpost": "unpost", "invoice.lock": "lock",
    "invoice.unlock": "unlock", "invoice.feedback": "reportPayment",
    "invoice.authorise": "addReader", "invoice.revoke": "removeReader", "invoice.status": "news",
    "bill.status": "news", "claim.status": "news",
    "invoice.share": "copy", "invoice.refuse": "refuseShare", "invoice.reserve": "reservePaper",
    "bill.report": "reportPaper", "settlement.upload": "uploadSettlement",
    "settlement.revoke": "unsettle", "settlement.reserve": "reserve",
  ]
  /// The steps that decide on the amount which an earlier event has stated.
  private static let deciding: Set<String> = [
    "review", "recheck", "approve", "decide", "complete", "annulReview", "order", "paying", "paid",
    "unpaid", "overpaid",
  ]

  /// The oldest first. A folded entry stands where its newest event does.
  package private(set) var entries: [Entry] = []
  private let isConsent: Bool
  private var sendings: [String: Sending] = [:]
  private var foldedPlaces: [String: Int] = [:]
  /// The entries of postings, and for each that has ended the entry of its end.
  private var postings: [Int] = []
  private var ends: [Int: Int] = [:]
  /// The postings of which one has ended, although the trail does not say which.
  private var uncertain: Set<Int> = []
  private var statedFen: Int64?

  /// - Parameter events: The newest events of the trail, the oldest first.
  package init(_ events: some Collection<AssetEvent>, of value: ProvenValue) {
    isConsent = value.asset.namespace == AuthorisationContract.name
    for event in events {
      let details = EventDetails(event)
      if let packet = details.packet {
        add(event, packet, details.message)
      } else {
        append(entry(event.operation, of: event, details.message))
      }
    }
    let unseen = events.first?.sequence == 0 ? unseenPostings(in: value) : []
    entries = entries.filter { !$0.events.isEmpty }
    for posting in unseen {
      let place = entries.firstIndex { $0.timeMs > posting.timeMs } ?? entries.count
      entries.insert(posting, at: place)
    }
  }

  private mutating func add(_ event: AssetEvent, _ packet: RelayStep, _ body: (any WireMessage)?) {
    let name = "\(packet.channel):\(packet.sequence)"
    let operation = event.operation
    let hasFailed = ["compensate", "withdraw"].contains(operation)
    if hasFailed || ["acknowledge", "settle"].contains(operation), let sending = sendings[name] {
      entries[sending.entry].events.append(event.sequence)
      entries[sending.entry].deliveries[sending.delivery].outcome =
        hasFailed ? .refused : .delivered
      if hasFailed, sending.isAct { entries[sending.entry].isUndone = true }
      return
    }
    let isOutward = ["send", "share", "pass"].contains(operation)
    let isCarried = ["send", "receive"].contains(operation)
    var own = entry(
      isCarried ? Self.acts[packet.messageType] ?? operation : operation, of: event, body)
    guard isOutward else {
      own.from = operation == "receive" ? packet.channel : nil
      append(own)
      return
    }
    let told = entry(toldBy: packet, own)
    let place = told ?? append(own, folds: false)
    if told != nil { entries[place].events.append(event.sequence) }
    sendings[name] = Sending(
      entry: place, delivery: entries[place].deliveries.count, isAct: told == nil)
    entries[place].deliveries.append(
      Delivery(channel: packet.channel, sequence: packet.sequence, type: packet.messageType))
  }

  /// The earlier act of which a packet only tells another chain.
  private func entry(toldBy packet: RelayStep, _ own: Entry) -> Int? {
    switch packet.messageType {
    case "invoice.post":
      return standingPostings(like: own).last {
        entries[$0].fen == own.fen && !uncertain.contains($0)
      }
    case "invoice.unpost":
      guard standingPostings(like: own).isEmpty else { return nil }
      return entries.lastIndex { $0.act == "unpost" && $0.reference == own.reference }
    case "invoice.feedback":
      return entries.lastIndex { $0.act == "reportPayment" && $0.reference == own.reference }
    default:
      // A record's status is what its last act made it.
      guard own.act == "news" else { return nil }
      return entries.lastIndex { !Self.folded.contains($0.act) && !$0.isUndone }
    }
  }

  /// The postings in force that have an entry's voucher, came its way, and have no other unit.
  private func standingPostings(like other: Entry) -> [Int] {
    postings.filter { place in
      let posting = entries[place]
      let hasEnded = posting.isUndone || ends[place].map { !entries[$0].isUndone } == true
      let isOtherUnit = posting.unit != nil && other.unit != nil && posting.unit != other.unit
      let isSameWay = posting.from == other.from
      return posting.reference == other.reference && isSameWay && !hasEnded && !isOtherUnit
    }
  }

  /// Two units may use one voucher number, and then the amount may not be known.
  private mutating func endPosting(by end: Entry, at place: Int) -> Int64? {
    let all = standingPostings(like: end)
    let own = all.filter { end.from == nil && entries[$0].actor == end.actor }
    let found = own.isEmpty ? all : own
    guard let posting = found.first, found.count == 1, uncertain.isDisjoint(with: all) else {
      uncertain.formUnion(found)
      return nil
    }
    ends[posting] = place
    return entries[posting].fen
  }

  @discardableResult
  private mutating func append(_ entry: Entry, folds: Bool = true) -> Int {
    var entry = entry
    let place = entries.count
    if entry.act == "post" { postings.append(place) }
    if entry.act == "unpost" { entry.fen = endPosting(by: entry, at: place) }
    if folds, !isConsent, Self.folded.contains(entry.act),
      let earlier = foldedPlaces.updateValue(place, forKey: entry.act)
    {
      // Swapping keeps the lists from being copied for each event.
      swap(&entry.events, &entries[earlier].events)
      swap(&entry.names, &entries[earlier].names)
      entry.events += entries[earlier].events
      entry.names += entries[earlier].names
      entries[earlier].events = []
    }
    entries.append(entry)
    return place
  }

  private mutating func entry(_ act: String, of event: AssetEvent, _ details: (any WireMessage)?)
    -> Entry
  {
    var entry = Entry(
      act: act, events: [event.sequence], timeMs: event.timeMs, height: event.height,
      actor: event.actor)
    entry.take(details)
    if act == "use" { entry.names = [event.actor] }
    if ["assess", "generate"].contains(act) { statedFen = entry.fen }
    // A batch with a stopped payment pays less than its total.
    if ["stop", "recall"].contains(act) { statedFen = nil }
    if Self.deciding.contains(act) { entry.fen = statedFen }
    return entry
  }

  /// The postings that came without an event of their own, as those on an exchanged paper do.
  private func unseenPostings(in value: ProvenValue) -> [Entry] {
    let invoice = BuiltinContracts.record(value.value, in: value.asset.namespace) as? InvoiceState
    return (invoice?.postings ?? []).map { posting in
      Entry(
        act: "post", events: [], timeMs: posting.timeMs, height: 0, actor: posting.member,
        unit: posting.unit, fen: posting.amountFen, reference: posting.postingID)
    }.filter { own in !postings.contains { entries[$0].reference == own.reference } }
  }
}

extension TrailHistory.Entry {
  /// Takes the amount, the unit and the reference from an event's details.
  fileprivate mutating func take(_ details: (any WireMessage)?) {
    switch details {
    case let facts as InvoiceFacts:
      fen = facts.amountFen
      reference = act == "reverse" ? "\(facts.code):\(facts.number)" : nil
    case let share as InvoiceShare: fen = share.facts.amountFen
    case let post as InvoicePost:
      fen = post.amountFen
      reference = post.postingID
    case let post as InvoiceRemotePost:
      fen = post.hasPayment ? post.payment.amountFen : post.amountFen
      reference = post.postingID
      unit = post.unit
    case let unpost as InvoiceUnpost: reference = unpost.postingID
    case let unpost as InvoiceRemoteUnpost:
      reference = unpost.postingID
      unit = unpost.unit
    case let report as InvoiceReportPayment:
      fen = report.payment.amountFen
      reference = report.postingID
    case let upload as SettlementUpload:
      fen = upload.amountFen
      reference = upload.id
      unit = upload.unit
    case let share as SettlementReservation:
      fen = share.ends ? nil : share.pooledFen + share.otherFundsFen
      reference = share.record
    case let link as SettlementLink: reference = link.record
    case let put as SettlementPut: fen = put.facts.totalFen
    case let claim as ClaimSubmit: fen = claim.facts.askedFen
    case let assessment as ClaimAssess: fen = assessment.assessment.grantedFen
    case let writeOff as ClaimWriteOff: fen = writeOff.amountFen
    case let batch as FundGenerate: fen = batch.facts.totalFen
    case let payment as FundAdd.Entry: fen = payment.amountFen
    case let result as FundResult: fen = result.amountFen == 0 ? nil : result.amountFen
    case let reader as RecordAddReader: names = [reader.member]
    case let reader as RecordRemoveReader: names = [reader.member]
    case let reader as InvoiceGrantee: names = [reader.grantee]
    case let cause as RecordListed: reference = cause.record.isEmpty ? nil : cause.record
    default: break
    }
  }
}
