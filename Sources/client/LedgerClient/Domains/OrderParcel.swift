package import BuiltinContracts
package import Cryptography
package import Documents
internal import Foundation
internal import LedgerModel
internal import SwiftProtobuf
internal import Wire

extension RelayPacket {
  private var isTiedOrder: Bool { messageType == FundContract.orderType && !told.isEmpty }

  /// The schema of `file(of:suite:)`. A bank gets its file under that of every document.
  package var fileSchema: UInt32 { isTiedOrder ? 1 : schema }

  /// The file that an opened content stands for. Of a `payment.order` that the source's contract
  /// vouches for, it is made here from the table that was reviewed. Other contents are their file.
  /// - Parameter suite: The source chain's.
  /// - Throws: `fund.other_table` if the content is not that table, or leaves in a stopped payment.
  package func file(of content: [UInt8], suite: any CryptoSuite) throws(LedgerClientFault)
    -> [UInt8]
  {
    guard isTiedOrder else { return content }
    guard let order = try? FundOrder(serializedBytes: told),
      let parcel = try? FundOrderParcel(serializedBytes: content),
      let batch = try? RelayDocument(serializedBytes: body).key,
      let date = CalendarDate(number: order.facts.date)
    else { throw .otherTable("content", "\(content.count) bytes") }
    let payees = try parcel.payees(of: order, batch: batch, suite: suite)
    do {
      let lines = BankOrder(batch: batch, date: date, payees: payees)
      if let format = BankOrder.Format.allCases.first(where: { "\($0)" == parcel.format }) {
        return try lines.file(format, from: order.account)
      }
      let profile = try BankProfile(Array(parcel.format.utf8))
      return try lines.file(profile.format, from: order.account, profile: profile)
    } catch {
      throw .otherTable(error.place, error.value)
    }
  }
}

extension FundOrderParcel {
  fileprivate func payees(of order: FundOrder, batch: String, suite: any CryptoSuite)
    throws(LedgerClientFault) -> [Payee]
  {
    let commitment = SealedContent.commitment(
      table.octets, schema: FundContract.tableSchema, blinding: blinding.octets, suite: suite)
    guard commitment.bytes == order.table.octets, let all = try? PayeeTable(table.octets).payees
    else { throw .otherTable("table", "\(table.count) bytes") }

    var chain = FundCustody()
    for payment in stopped { chain.addStop(payment, suite: suite) }
    guard chain.stops == order.stops else { throw .otherTable("stopped", "\(stopped.count)") }

    var taken = Set(stopped)
    var payees: [Payee] = []
    for row in rows {
      guard let payee = all.dropFirst(Int(row)).first, payee.amount.rawValue > 0,
        taken.insert(payee.payment.inPlace(of: batch)).inserted
      else { throw .otherTable("rows", "\(row)") }
      payees.append(payee)
    }
    // Payments that were stopped under version 1 are only counted.
    let left = all.count {
      $0.amount.rawValue > 0 && !taken.contains($0.payment.inPlace(of: batch))
    }
    guard left + stopped.count <= order.stopped, payees.count <= order.waiting.count else {
      throw .otherTable("rows", "\(rows.count)")
    }
    return payees
  }
}

extension BankOrder {
  /// The order of a batch. Its number is the batch's name without the region code.
  package init(batch: String, date: CalendarDate, payees: [Payee]) {
    self.init(number: String(batch.drop { $0 != ":" }.dropFirst()), date: date, payees: payees)
  }
}

extension LedgerClientFault {
  fileprivate static func otherTable(_ field: String, _ value: String) -> LedgerClientFault {
    .refused(
      code: "fund.other_table", field: field, value: value,
      remedy: "this is not the order that was reviewed: pay nothing, and tell the fund")
  }
}

extension String {
  /// The region code with which a record's name begins.
  package var placeOfRecord: String { String(prefix { $0 != ":" }) }

  /// A record's name, from a number that may lack its region code.
  package func inPlace(of other: String) -> String {
    contains(":") ? self : "\(other.placeOfRecord):\(self)"
  }
}
