internal import BuiltinContracts
package import Documents
package import LedgerClient
package import LedgerModel

extension Session {
  /// Links an invoice to the payer that its sealed file names (归户).
  /// - Parameter person: The identity number, for a file that has none.
  package func attribute(
    invoice: AssetID, parser: InvoiceParser, person: String?, for purpose: String,
    by opener: String?
  ) async throws -> Plan {
    let index = try await ledger.blindIndex(for: identity)
    let use = try await open([invoice], for: purpose, by: opener)
    var subjects = index.subjects(of: try parser.parse(await content(of: invoice, under: use)))
    if let person { subjects.subjects = RecordSubjects(index.person(person)).subjects }
    return attribute(invoice, subjects)
  }
}

extension Keeper {
  /// The namespace of members' questions to holders of the index key.
  package static let questions = InvoiceContract.question("").namespace

  /// Whom records concern, as their contents say.
  package static func readings(_ parser: InvoiceParser) -> [String: Keeper.Reading] {
    [
      InvoiceContract.name: { record, file, index in
        let invoice = try parser.parse(file)
        guard record == InvoiceContract.asset(code: invoice.code, number: invoice.number) else {
          throw Obstacle(description: "the file is of another invoice")
        }
        guard invoice.payer.identifier != nil else {
          throw Obstacle(
            description: "the file has no identity number: use 'yilian invoice attribute --person'")
        }
        return index.subjects(of: invoice)
      },
      SettlementContract.name: { _, file, index in
        let person: InsuredPerson? =
          switch try FileReader().read(ByteSource(file)).content {
          case .settlement(let settlement): settlement.person
          case .settlementList(let list): list.settlement.person
          case .voucher(let voucher): voucher.settlement.person
          default: nil
          }
        guard let identifier = person?.documentNumber else {
          throw Obstacle(description: "the file has no identity number of the insured person")
        }
        return RecordSubjects(index.person(identifier))
      },
    ]
  }

  /// Why a file does not say whom its record concerns.
  private struct Obstacle: Error, CustomStringConvertible { let description: String }
}
