internal import ArgumentParser
internal import BuiltinContracts
internal import Cryptography
internal import Documents
internal import LedgerClient
internal import LedgerModel
internal import SwiftProtobuf
internal import Wire

/// How the contents of records are read, by their kind.
struct ReadingOptions: ParsableArguments {
  @OptionGroup var dialects: DialectOptions

  /// The namespace of what members ask keepers.
  static let questions = InvoiceContract.question("").namespace

  /// Whom records concern, as their contents say.
  func readings() throws -> [String: Keeper.Reading] {
    let parser = try dialects.parser()
    return [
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
        return RecordSubjects.with {
          $0.subjects = [RecordSubject.with { $0.tag = index.person(identifier).bytes.data }]
        }
      },
    ]
  }

  /// Why a file does not say whom its record concerns.
  private struct Obstacle: Error, CustomStringConvertible { let description: String }
}
