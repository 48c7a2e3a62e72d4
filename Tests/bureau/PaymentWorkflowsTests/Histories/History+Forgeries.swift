import BuiltinContracts
import Cryptography
import Documents
import Foundation
import LedgerClient
import LedgerModel
import SwiftProtobuf
import TestSupport
import Wire

@testable import ChainWorkflows
@testable import ClaimWorkflows
@testable import MemoryNation
@testable import PaymentWorkflows
@testable import RecordWorkflows

// The tables, files and packets that the dishonest member's own client makes.
extension History {
  /// Makes a batch whose payments are right for its claims, and whose sealed table is not.
  func forgeBatch(of rows: [Row]) async throws {
    let (session, name) = (network[dishonest], newName("B"))
    var table = crafted(rows)
    var payees = try PayeeTable(table).payees
    let entries = payees.filter { payee in rows.contains { $0.payment == payee.payment } }
      .map { payee in
        FundAdd.Entry.with {
          $0.name = payee.payment
          $0.claims = payee.claims
          $0.amountFen = rows.filter { payee.claims.contains($0.claims[0]) }.map(\.fen).reduce(0, +)
        }
      }
    if rules > 1, random.chance(75) {
      let index = try await session.ledger.blindIndex(for: session.identity)
      for place in payees.indices {
        payees[place].blindings = payees[place].claims.map { index.payeeBlinding(ofClaim: $0).hex }
      }
      table = try PayeeTable.file(of: payees)
    }
    let call = FundGenerate.with {
      $0.draft.name = name
      $0.facts.insurance = "310"
      $0.facts.date = session.today.number
      $0.facts.bank = "bank"
      $0.facts.count = UInt64(entries.count)
      $0.facts.totalFen = entries.map(\.amountFen).reduce(0, +)
    }
    let sealed = try await session.ledger.prepare(
      "generate", of: Funds.name, call, sealing: [PlainContent(schema: Funds.payeeTable, table)],
      owner: session.member(), by: session.identity)
    try await session.submit(Plan(sealed))
    if rules > 1 {
      try await session.ledger.setTerms(of: name, payer: Holder.fundAccount, by: session.identity)
      try await session.ledger.letReviewersRead([Funds.asset(name)], by: session.identity)
    }
    try await session.submit(
      FundMethods.add {
        $0.record = name
        $0.payments = entries
      })
  }

  /// Gives the bank an order that no workflow wrote, under a batch's name.
  func forgeOrder(of batch: String, asPacket: Bool) async throws {
    let claims = try records(ClaimState.self, Claims.name)
    let rows = try records(FundPaymentState.self, Payments.name)
      .filter { $0.state.facts.batch == batch }.map { name, payment in
        let claim = claims.first { payment.facts.claims.contains($0.name) }
        return Row(
          payment: name, claims: payment.facts.claims,
          holder: claim.flatMap { Holder(of: $0.state.facts) } ?? .thief,
          fen: payment.facts.amountFen)
      }
    let (session, table) = (network[dishonest], crafted(rows))
    let file = try BankOrder(batch: batch, date: session.today, payees: PayeeTable(table).payees)
      .file(.text, from: Holder.fundAccount)
    world.forged.insert(file)
    guard asPacket else { return world.carried.append((batch, file)) }
    let document = RelayDocument.with {
      $0.key = batch
      $0.version = random.chance(80) ? 1 : 2
    }
    var packet = try await session.address(
      RelayPacket(FundContract.orderType, document, isDocument: true), Self.toBank)
    var content = file
    if rules > 1 {
      packet.schema = random.chance(80) ? FundContract.orderSchema : packet.schema
      if random.chance(70), let parcel = try? await parcel(of: batch, swappingIn: table) {
        content = parcel.encoded
      }
    }
    try await session.submit(session.plan(packet, content: content))
  }

  /// The batch's parcel with another table, or with other rows of the one that was reviewed.
  private func parcel(of name: String, swappingIn other: [UInt8]) async throws -> FundOrderParcel {
    let batch = try await WholeBatch(name, on: province.ledger)
    let table = try await batch.table(for: "fund order", by: nil, in: network[dishonest])
    var parcel = try batch.parcel(table, .text)
    switch random.number(0..<4) {
    case 0: parcel.table = other.data
    case 1: parcel.rows = parcel.rows.map { _ in parcel.rows[0] }
    case 2: parcel.rows = parcel.rows.indices.map { UInt32(table.payees.count - 1 - $0) }
    default:
      parcel.rows = table.payees.indices.map { UInt32($0) }
      if random.chance(50) { parcel.stopped = [] }
    }
    return parcel
  }

  /// A payee table that sends money elsewhere, or more of it.
  private func crafted(_ rows: [Row]) -> [UInt8] {
    let invented = Row(payment: "460000:P0", claims: ["460000:C0"], holder: .thief, fen: 99_999_900)
    guard let place = pick(Array(rows.indices)) else { return Array(table([invented]).utf8) }
    var rows = rows
    let (row, other) = (rows[place], (place + 1) % rows.count)
    switch random.number(0..<8) {
    case 0: rows[place].holder = Holder(name: row.holder.name, account: Holder.thief.account)
    case 1: rows[place].fen += 100
    case 2: rows.append(invented)
    case 3 where other != place:
      rows[place].holder = rows[other].holder
      rows[other].holder = row.holder
    case 4 where other != place:
      rows[place].claims += rows[other].claims
      rows[place].fen += rows[other].fen
      rows.remove(at: other)
    case 5:
      // A reader of banks' files would show the true payee, from the column of notes.
      let decoy = """
        payment,claims,note,name,account,amount,1,\(Fen(rawValue: row.fen))
        \(row.payment),\(row.claims[0]),\(row.holder.account),\(row.holder.name),\
        \(Holder.thief.account),\(Fen(rawValue: row.fen))
        """
      return Array(decoy.utf8)
    default: rows[place].holder = .thief
    }
    return Array(table(rows).utf8)
  }
}
