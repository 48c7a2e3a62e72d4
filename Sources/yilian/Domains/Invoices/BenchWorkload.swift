internal import BuiltinContracts
internal import Cryptography
internal import Foundation
internal import LedgerClient
internal import LedgerModel
internal import Synchronization
internal import Wire
internal import Wording

/// What a benchmark's record is like.
enum BenchRecord: String, CaseIterable {
  /// The least work for a node: a small file, a new payer, and no proof of its receipt.
  case light
  /// As in an import: a national invoice's size, every second payer known, each receipt proven.
  case real

  var fileBytes: Int { self == .real ? 3_700 : 1_024 }
}

/// Makes blue invoices as an importer would: sealed, wrapped to their owner, signed.
struct BenchWorkload: Sendable {
  private let ledger: RemoteLedger
  private let identity: Identity
  private let owner: Member
  private let kind: BenchRecord
  private let payload: Int
  private let validUntil: UInt64
  /// Sets this run's invoice numbers apart from other runs'.
  private let run = randomBytes(5).hex

  init(ledger: RemoteLedger, identity: Identity, kind: BenchRecord, payload: Int) async throws {
    self.ledger = ledger
    self.identity = identity
    self.kind = kind
    self.payload = payload
    owner = try await ledger.member(identity.member)
    validUntil = try await ledger.connection.status().height + 500_000
  }

  private static let numbers = Counter()

  /// Signed transactions, encoded, made on all cores.
  func transactions(_ count: Int, callsEach: Int) async throws -> [[UInt8]] {
    let made = Mutex<[(Int, [UInt8])]>([])
    let failure = Mutex<(any Error)?>(nil)
    let taken = Counter()
    _ = await Workers.run { _ in
      while true {
        let index = taken.next()
        guard index < count, failure.withLock({ $0 == nil }) else { return }
        do {
          let transaction = try transaction(calls: callsEach)
          let done = made.withLock { made in
            made.append((index, transaction))
            return made.count
          }
          if done.isMultiple(of: max(1, count / 50)) {
            Terminal.progress("signed \(done * callsEach) of \(count * callsEach) records")
          }
        } catch {
          failure.withLock { $0 = error }
        }
      }
    }
    Terminal.progress("")
    if let error = failure.withLock({ $0 }) { throw error }
    return made.withLock { $0.sorted { $0.0 < $1.0 }.map(\.1) }
  }

  /// One signed transaction, encoded.
  func transaction(calls count: Int) throws -> [UInt8] {
    var calls: [Transaction.Call] = []
    var attachments: [[UInt8]] = []
    for _ in 0..<count {
      let (call, attachment) = try record()
      calls.append(call)
      attachments.append(attachment)
    }
    return try ledger.sign(
      calls, attachments: attachments, validUntil: validUntil, by: identity
    ).encoded()
  }

  /// A real record with an odd number has the payer of an earlier one with an even number.
  private func payerTag(of number: Int) -> [UInt8] {
    guard kind == .real else { return randomBytes(32) }
    let payer = number.isMultiple(of: 2) ? number / 2 : Int.random(in: 0...number / 2)
    return ledger.suite.hash(.attachment, Array("\(run) \(payer)".utf8)).bytes
  }

  private func record() throws -> (Transaction.Call, [UInt8]) {
    var put = InvoicePutBlue()
    put.facts.code = "BENCH\(run)"
    let number = Self.numbers.next()
    // Ten digits, as national numbers have.
    put.facts.number = "\(1_000_000_000 + number)"
    // Four amounts, each with a day of its own: searches have common values that never meet.
    put.facts.amountFen = 94_860 + Int64(number % 4)
    put.facts.issueDate = 20_250_810 + UInt32(number % 4)
    put.facts.institution = "H46010000012"
    put.facts.region = owner.region.code.isEmpty ? "460000" : owner.region.code
    var payer = RecordSubject()
    payer.tag = payerTag(of: number).data
    put.subjects.subjects = [payer]
    put.subjects.elements = randomBytes(32).data
    put.owner = owner.id
    let asset = InvoiceContract.asset(code: put.facts.code, number: put.facts.number)
    let content = try SealedContent(
      sealing: randomBytes(payload), schema: SealedContent.invoiceFile, of: asset,
      chainID: ledger.genesis.lineageID, by: identity, suite: ledger.suite)
    put.content = try content.wire(owner: owner, suite: ledger.suite)
    let call = Transaction.Call(
      contract: InvoiceContract.name, method: "putBlue", arguments: put.encoded,
      attachments: [content.attachmentDigest])
    return (call, content.attachment)
  }
}
