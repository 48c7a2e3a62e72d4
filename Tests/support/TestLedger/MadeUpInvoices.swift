package import BuiltinContracts
package import Cryptography
package import LedgerModel
package import Wire

/// Blue invoices as `yilian bench` makes them, each from its number alone. Their contents and
/// wrapped keys have the right sizes, and do not open.
package struct MadeUpInvoices {
  package let world: TestWorld
  /// Whether a file has 3.7 KB instead of 1 KiB, and every second payer has an earlier invoice.
  package var isReal = false

  /// A chain whose one member records all invoices.
  package init(
    _ suite: SuiteID, rules: UInt64, founding: (inout WireGenesis) throws -> Void = { _ in }
  ) throws {
    world = try TestWorld(suite) { genesis in
      genesis.members[0].roles = [InvoiceContract.issuer]
      genesis.members[0].wrappedIndexKey = Self.filler(32 + suite.suite.wrapOverheadByteCount).data
      var register = WireRegister()
      (register.kind, register.organisation) = (InvoiceContract.name, "org-1")
      genesis.registers = [register]
      genesis.settings = ChainSettings.standard.wire
      genesis.settings.rulesVersion = rules
      try founding(&genesis)
    }
  }

  package func invoice(_ number: Int) -> (put: InvoicePutBlue, content: [UInt8]) {
    let (suite, owner) = (world.suite, world.genesis.members[0])
    func noise(_ use: Domain, _ number: Int) -> Digest { suite.hash(use, number.bigEndianBytes) }
    let content = number.bigEndianBytes + Self.filler(isReal ? 3_720 : 1_044)
    var put = InvoicePutBlue()
    (put.facts.code, put.facts.number) = ("BENCH0123456789", "\(1_000_000_000 + number)")
    (put.facts.amountFen, put.facts.issueDate) = (94_860, 20_250_810)
    (put.facts.institution, put.facts.region) = ("H46010000012", owner.region.code)
    let isKnown = isReal && !number.isMultiple(of: 2)
    let payer = isKnown ? Int(noise(.query, number).firstWord % UInt64(number)) & ~1 : number
    put.subjects.subjects = [RecordSubject()]
    put.subjects.subjects[0].tag = noise(.blindPerson, payer).bytes.data
    put.subjects.elements = noise(.blindElements, number).bytes.data
    put.owner = owner.id
    put.content.attachment = suite.hash(.attachment, content).bytes.data
    put.content.commitment = noise(.sealedContent, number).bytes.data
    put.content.schema = 1
    put.content.ownerKey.recipient = owner.id
    put.content.ownerKey.keyID = Member.keyID(of: owner.sealingKey, suite: suite).data
    let wrapped = (0..<4).flatMap { noise(.keyID, 4 * number + $0).bytes }
    put.content.ownerKey.wrapped =
      Array(wrapped.prefix(suite.symmetricKeyByteCount + suite.wrapOverheadByteCount)).data
    return (put, content)
  }

  /// One transaction that records these invoices.
  package func transaction(_ numbers: Range<Int>) throws -> Transaction {
    let invoices = numbers.map(invoice)
    let calls = invoices.map { put, _ in
      Transaction.Call(
        contract: InvoiceContract.name, method: "putBlue", arguments: put.encoded,
        attachments: [put.content.attachment.octets.digest(at: 0)])
    }
    return try world.transaction(
      calls, key: numbers.lowerBound.bigEndianBytes, attachments: invoices.map(\.content))
  }

  private static func filler(_ count: Int) -> [UInt8] { [UInt8](repeating: 1, count: count) }
}
