// The names that programs of commit 4ac7929 use.

public typealias InvoiceSealed = RecordContent
public typealias InvoiceWrappedKey = RecordWrappedKey
public typealias InvoiceGrant = RecordReader
public typealias InvoiceOrigin = RecordOrigin
public typealias RelayWrappedKey = RecordWrappedKey
public typealias RelayInvoiceShare = InvoiceShare
public typealias RelayInvoiceStatus = InvoiceUpdate
public typealias RelayInvoiceRequest = InvoiceRequest
public typealias RelayRequestedInvoices = InvoiceRequested
public typealias RelayInvoiceCheck = InvoiceCheck
public typealias RelayCheckAnswer = InvoiceCheckAnswer
public typealias RelayAnsweredCheck = InvoiceAnsweredCheck
public typealias RelayLockInvoice = InvoiceRemoteLock
public typealias RelayUnlockInvoice = InvoiceRemoteUnlock
public typealias RelayPostInvoice = InvoiceRemotePost
public typealias RelayUnpostInvoice = InvoiceRemoteUnpost
public typealias RelayInvoiceGrantee = InvoiceGrantee
public typealias RelaySettlement = SettlementUpload
public typealias RelaySettlementState = SettlementUploadState

extension InvoiceState {
  public var owner: String { head.owner }
  public var submitter: String { sealed.sealer }
  public var redFlushed: Bool { status == .reversed }
  public var sealed: RecordContent { head.contents.first ?? RecordContent() }
  public var details: [RecordContent] { Array(head.contents.dropFirst()) }
  public var grants: [RecordReader] { head.readers }
  public var origin: RecordOrigin { head.origin }
  public var hasOrigin: Bool { head.hasOrigin }

  public func grant(to member: String) -> RecordReader? { head.reader(member) }
}

extension RecordReader {
  public var grantor: String { by }
  public var grantee: String { member }
}

extension InvoiceCheckAnswer {
  public var redFlushed: Bool { reversed }
}
