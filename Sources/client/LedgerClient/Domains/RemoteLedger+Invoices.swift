public import BuiltinContracts
internal import Cryptography
public import Documents
public import LedgerModel
public import LightVerifier
public import SwiftProtobuf
internal import Wire

// Invoices: what a member does with them, sealed and proven.

extension RemoteLedger {
  /// Seals an e-invoice and prepares the call that records it.
  /// - Parameters:
  ///   - file: The original file, byte for byte.
  ///   - owner: Who can read it; its sealing key wraps the content's key.
  ///   - index: Tells whom it concerns; without it a member who has the chain's index key does that
  ///     later.
  ///   - signed: What was found of its signatures, as `SignerCertificates.judge` tells.
  public func prepare(
    _ invoice: Invoice, file: [UInt8], owner: Member, index: BlindIndex?,
    signed: InvoiceFacts.Signed = .notChecked, by identity: Identity
  ) throws(LedgerClientFault) -> PreparedCall {
    try prepare([(invoice, file, signed)], owner: owner, index: index, by: identity)[0]
  }

  /// The same for several invoices, which are sealed faster together.
  package func prepare(
    _ invoices: [(invoice: Invoice, file: [UInt8], signed: InvoiceFacts.Signed)], owner: Member,
    index: BlindIndex?, by identity: Identity
  ) throws(LedgerClientFault) -> [PreparedCall] {
    let files = invoices.map {
      ($0.file, InvoiceContract.asset(code: $0.invoice.code, number: $0.invoice.number))
    }
    do {
      let contents = try SealedContent.sealing(
        files, schema: SealedContent.invoiceFile, chainID: genesis.lineageID, by: identity,
        suite: suite)
      let keys = try SealedContent.wrap(each: contents.map(\.dataKey), to: owner, suite: suite)
      return invoices.indices.map {
        put(invoices[$0].invoice, invoices[$0].signed, contents[$0], keys[$0], index)
      }
    } catch {
      throw .cryptography(error)
    }
  }

  private func put(
    _ invoice: Invoice, _ signed: InvoiceFacts.Signed, _ content: SealedContent,
    _ ownerKey: RecordWrappedKey, _ index: BlindIndex?
  ) -> PreparedCall {
    let sealed = (content: content, message: content.wire(ownerKey: ownerKey))
    var facts = facts(of: invoice)
    facts.signed = signed
    let subjects = index?.subjects(of: invoice) ?? RecordSubjects()
    let (method, arguments): (String, [UInt8])
    if let blue = invoice.related {
      var put = InvoicePutRed()
      put.facts = facts
      put.owner = ownerKey.recipient
      put.content = sealed.message
      put.subjects = subjects
      put.blueCode = blue.code
      put.blueNumber = blue.number
      (method, arguments) = ("putRed", put.encoded)
    } else {
      var put = InvoicePutBlue()
      put.facts = facts
      put.owner = ownerKey.recipient
      put.content = sealed.message
      put.subjects = subjects
      (method, arguments) = ("putBlue", put.encoded)
    }
    return PreparedCall(
      call: Transaction.Call(
        contract: InvoiceContract.name, method: method, arguments: arguments,
        attachments: [sealed.content.attachmentDigest]),
      attachments: [sealed.content.attachment])
  }

  func seal(
    _ file: [UInt8], _ schema: UInt32, of asset: AssetID, owner: Member, by identity: Identity
  ) throws(LedgerClientFault) -> (content: SealedContent, message: RecordContent) {
    do {
      let content = try SealedContent(
        sealing: file, schema: schema, of: asset, chainID: genesis.lineageID, by: identity,
        suite: suite)
      return (content, try content.wire(owner: owner, suite: suite))
    } catch {
      throw .cryptography(error)
    }
  }

  /// Prepares a call of the invoice contract that has no content.
  public func prepare(_ method: String, _ arguments: some Message) -> PreparedCall {
    prepare(InvoiceContract.name, method, arguments)
  }

  /// Whether a file is the one with which this member recorded an invoice.
  public func isMainFile(
    _ file: [UInt8], of state: InvoiceState, by identity: Identity
  ) throws(LedgerClientFault) -> Bool {
    do {
      let content = try SealedContent(
        sealing: file, schema: SealedContent.invoiceFile,
        of: InvoiceContract.asset(code: state.facts.code, number: state.facts.number),
        chainID: genesis.lineageID, by: identity, suite: suite)
      return content.commitment.bytes == state.head.contents.first?.commitment.octets
    } catch {
      throw .cryptography(error)
    }
  }

  /// Seals a further file of an invoice on the ledger, such as its print, and prepares the call
  /// that adds it. Only who recorded the invoice may do so.
  public func prepareFurtherFile(
    _ file: [UInt8], of state: InvoiceState, owner: Member, by identity: Identity
  ) throws(LedgerClientFault) -> PreparedCall {
    var put = InvoicePutDetail()
    put.code = state.facts.code
    put.number = state.facts.number
    let sealed = try seal(
      file, SealedContent.furtherFile,
      of: InvoiceContract.asset(code: put.code, number: put.number), owner: owner, by: identity)
    put.content = sealed.message
    return PreparedCall(
      call: Transaction.Call(
        contract: InvoiceContract.name, method: "putDetail", arguments: put.encoded,
        attachments: [sealed.content.attachmentDigest]),
      attachments: [sealed.content.attachment])
  }

  /// The public facts of an invoice, as the ledger keeps them.
  public func facts(of invoice: Invoice) -> InvoiceFacts { InvoiceFacts(of: invoice) }

  /// The invoice as the ledger has it now, or `nil` if it is proven not to be there.
  public func invoice(
    code: String, number: String
  ) async throws(LedgerClientFault) -> (state: InvoiceState?, answer: ProvenAnswer<ProvenValue>) {
    let answer = try await value(of: InvoiceContract.asset(code: code, number: number))
    return (
      try answer.fact.map { (value) throws(LedgerClientFault) in
        try invoiceState(value.value)
      }, answer
    )
  }

  /// Reads the value of an invoice.
  public func invoiceState(_ value: [UInt8]) throws(LedgerClientFault) -> InvoiceState {
    do {
      return try InvoiceState(strict: value, limit: Limits.valueBytes)
    } catch {
      throw .notProven(.malformed(.wire(error)))
    }
  }

  /// Asks for the sealed content of an invoice and opens it with the member's own key.
  /// - Parameter use: As `open` returns it.
  /// - Returns: The original file.
  public func read(
    code: String, number: String, under use: AssetID, by identity: Identity, timeMs: UInt64
  ) async throws(LedgerClientFault) -> (state: InvoiceState, file: [UInt8]) {
    let (value, file) = try await content(
      of: InvoiceContract.asset(code: code, number: number), under: use, by: identity,
      timeMs: timeMs)
    return (try invoiceState(value.value), file)
  }

  /// Asks for the further files of an invoice, such as its print, and opens them.
  /// - Parameter state: The invoice, as `read` gave it.
  public func furtherFiles(
    of state: InvoiceState, under use: AssetID, by identity: Identity, timeMs: UInt64
  ) async throws(LedgerClientFault) -> [[UInt8]] {
    let asset = InvoiceContract.asset(code: state.facts.code, number: state.facts.number)
    var files: [[UInt8]] = []
    for further in state.head.contents(readableBy: identity.member).dropFirst()
    where further.content.schema != SealedContent.standardForm {
      files.append(
        try await content(
          further.content.attachment.octets, of: asset, under: use, by: identity, timeMs: timeMs
        ).content)
    }
    return files
  }
}

extension InvoiceFacts {
  init(of invoice: Invoice) {
    self.init()
    code = invoice.code
    number = invoice.number
    amountFen = invoice.totalAmount.rawValue
    issueDate = invoice.issueDate.number
    institution = invoice.issuer.code
    region = invoice.supervisorAreaCode
    institutionName = invoice.issuer.name.asFact
    if let payment = invoice.payment {
      settled.id = payment.settlementID.map(RecordNumber.of) ?? ""
      settled.date = payment.settlementDate?.number ?? 0
      settled.pooledFen = payment.pooledFund.rawValue
      settled.selfPaidFen = (payment.selfPaid ?? .zero).rawValue
    }
  }
}
