import BuiltinContracts
import Cryptography
import LedgerModel
import TestSupport
import Wire

/// A call with the contents that travel beside it.
struct Request: Sendable {
  var contract = InvoiceContract.name
  let method: String
  var arguments: [UInt8]
  var contents: [[UInt8]] = []

  /// Bytes that differ for different requests.
  var fingerprint: [UInt8] { Array(method.utf8) + arguments }

  func call(_ suite: any CryptoSuite) -> Transaction.Call {
    Transaction.Call(
      contract: contract, method: method, arguments: arguments,
      attachments: contents.map { suite.hash(.attachment, $0) })
  }
}

/// The invoice contract's calls. Every invoice has the code `46060226`, so stories name numbers.
extension TestChain {
  static let code = "46060226"
  /// The events of a new invoice: its own, its list's, and from version 2 on its name's.
  static let blueEvents = TestRules.version == 1 ? 2 : 3

  static func asset(_ number: String) -> AssetID {
    InvoiceContract.asset(code: code, number: number)
  }

  /// The list of the patient whom all invoices concern.
  static let payer = Records.list(
    of: "invoice", tag: [UInt8](repeating: 0x11, count: 32), year: 2_026)

  func facts(_ number: String, _ amountFen: Int64) -> InvoiceFacts {
    var facts = InvoiceFacts()
    facts.code = Self.code
    facts.number = number
    facts.amountFen = amountFen
    facts.issueDate = 20_260_105
    facts.institution = "hospital-1"
    facts.region = "460106"
    return facts
  }

  /// Whom all invoices concern.
  static var subjects: RecordSubjects {
    var subject = RecordSubject()
    subject.tag = [UInt8](repeating: 0x11, count: 32).data
    var subjects = RecordSubjects()
    subjects.subjects = [subject]
    subjects.elements = [UInt8](repeating: 0x22, count: 32).data
    return subjects
  }

  /// A key that names the member's sealing key and has the size of a wrapped one.
  func wrappedKey(_ member: String) throws -> RecordWrappedKey {
    var key = RecordWrappedKey()
    key.recipient = member
    // A stranger has no sealing key to name.
    let registered = try asset(Member.asset(member)).map { try Member(decoding: $0.value) }
    if let known = (try? self.member(member)) ?? registered {
      key.keyID = Member.keyID(of: known.sealingKey, suite: suite).data
    }
    let size = suite.symmetricKeyByteCount + suite.wrapOverheadByteCount
    key.wrapped = [UInt8](repeating: 0x33, count: size).data
    return key
  }

  func sealed(_ content: [UInt8], owner: String) throws -> RecordContent {
    var sealed = RecordContent()
    sealed.attachment = suite.hash(.attachment, content).bytes.data
    sealed.commitment = suite.hash(.sealedContent, content).bytes.data
    sealed.schema = 1
    sealed.ownerKey = try wrappedKey(owner)
    return sealed
  }

  /// Records a blue invoice of the patient's.
  func blue(
    _ number: String, _ amountFen: Int64 = 10_000, owner: String = "patient",
    _ change: (inout InvoicePutBlue) -> Void = { _ in }
  ) throws -> Request {
    let content = Array("content of \(number)".utf8)
    var call = InvoicePutBlue()
    call.facts = facts(number, amountFen)
    call.owner = owner
    call.content = try sealed(content, owner: owner)
    call.subjects = Self.subjects
    change(&call)
    return Request(method: "putBlue", arguments: call.encoded, contents: [content])
  }

  /// Records a red invoice that reverses `blue`.
  func red(
    _ number: String, of blue: String, _ amountFen: Int64 = -10_000,
    _ change: (inout InvoicePutRed) throws -> Void = { _ in }
  ) throws -> Request {
    let content = Array("content of \(number)".utf8)
    var call = InvoicePutRed()
    call.facts = facts(number, amountFen)
    call.owner = "patient"
    call.content = try sealed(content, owner: "patient")
    call.subjects = Self.subjects
    call.blueCode = Self.code
    call.blueNumber = blue
    try change(&call)
    return Request(method: "putRed", arguments: call.encoded, contents: [content])
  }

  func detail(
    _ number: String, _ text: String = "detail",
    _ change: (inout InvoicePutDetail) -> Void = { _ in }
  ) throws -> Request {
    let content = Array(text.utf8)
    var call = InvoicePutDetail()
    call.code = Self.code
    call.number = number
    call.content = try sealed(content, owner: "patient")
    change(&call)
    return Request(method: "putDetail", arguments: call.encoded, contents: [content])
  }

  func print(_ number: String) -> Request {
    var call = InvoicePrint()
    call.code = Self.code
    call.number = number
    return Request(method: "print", arguments: call.encoded)
  }

  func exchangePaper(
    _ number: String, paper: String = "P1",
    _ change: (inout InvoiceExchangePaper) -> Void = { _ in }
  ) -> Request {
    var call = InvoiceExchangePaper()
    call.code = Self.code
    call.number = number
    call.paperCode = "46010001"
    call.paperNumber = paper
    change(&call)
    return Request(method: "exchangePaper", arguments: call.encoded)
  }

  /// Locks until a block time.
  func lock(_ number: String, until expiresMs: UInt64, purpose: String = "review") -> Request {
    var call = InvoiceLock()
    call.code = Self.code
    call.number = number
    call.purpose = purpose
    call.expiresMs = expiresMs
    return Request(method: "lock", arguments: call.encoded)
  }

  func unlock(_ number: String) -> Request {
    var call = InvoiceUnlock()
    call.code = Self.code
    call.number = number
    return Request(method: "unlock", arguments: call.encoded)
  }

  func post(_ number: String, _ amountFen: Int64, id: String = "V1") -> Request {
    var call = InvoicePost()
    call.code = Self.code
    call.number = number
    call.amountFen = amountFen
    call.postingID = id
    return Request(method: "post", arguments: call.encoded)
  }

  func unpost(_ number: String, id: String = "V1") -> Request {
    var call = InvoiceUnpost()
    call.code = Self.code
    call.number = number
    call.postingID = id
    return Request(method: "unpost", arguments: call.encoded)
  }

  /// Authorises with keys for the main content and so many details.
  func authorise(
    _ number: String, _ grantee: String, details: Int = 0,
    _ change: (inout RecordAddReader) -> Void = { _ in }
  ) throws -> Request {
    var call = RecordAddReader()
    call.record = Self.asset(number).key
    call.member = grantee
    call.keys = Array(repeating: try wrappedKey(grantee), count: 1 + details)
    change(&call)
    return Request(method: "addReader", arguments: call.encoded)
  }

  func revoke(_ number: String, _ grantee: String) -> Request {
    var call = RecordRemoveReader()
    call.record = Self.asset(number).key
    call.member = grantee
    return Request(method: "removeReader", arguments: call.encoded)
  }
}

/// The authorisation contract's call.
extension TestChain {
  static let useName = String(repeating: "a", count: 32)

  /// Opens invoices.
  func use(
    _ numbers: [String], change: (inout AuthorisationUse) -> Void = { _ in }
  ) -> Request {
    var call = AuthorisationUse()
    call.name = Self.useName
    call.records = numbers.map { "\(Self.asset($0))" }
    call.reason = AuthorisationReason("复核", by: "17")
    change(&call)
    return Request(
      contract: AuthorisationContract.name, method: "use", arguments: call.encoded)
  }
}
