package import BuiltinContracts
internal import ChainWorkflows
package import Documents
package import LedgerClient
package import LedgerModel
internal import LightVerifier
internal import SwiftProtobuf
internal import Wire
package import Wording

/// Settlements as the national interface tells them: 2207, 2304, 4101, 4101A, 4103 and vouchers.
package enum Settlements: RecordDomain {
  package static let contract = SettlementContract.contract
  package static let recorder = "insurance"
  /// Schema 10: the settlement's message.
  package static let contentSchema: UInt32? = 10
  package static let partyLists = [
    PartyLists(party: "institution", isByInsurance: true, period: .day)
  ]

  /// What files of some calls leave out.
  package struct Reading: RecordReading {
    /// The area of care (就医地), if the files do not say.
    package var carePlace = ""
    /// The area of the insurance (参保地), if the files do not say.
    package var enrolmentPlace = ""
    /// The institution's code (定点医药机构编号), if the files do not say.
    package var institution = ""
    /// The institution's name (定点医药机构名称), if the files do not say.
    package var institutionName = ""
    /// The kind of insurance (险种), if the files do not say.
    package var insurance = ""
    /// Whether a reversal revokes its settlement.
    package var revokes: Bool = false

    package init() {}

    package func records(in content: FileContent) throws -> [NewRecord]? {
      switch content {
      case .settlement(let settlement): [try record(settlement)]
      case .settlementList(let list): [try record(list.settlement)]
      case .voucher(let voucher): [try record(voucher.settlement, voucher)]
      default: nil
      }
    }

    func record(
      _ settlement: Settlement, _ voucher: SettlementVoucher? = nil
    ) throws(RecordFault) -> NewRecord {
      guard !settlement.reverses else {
        throw RecordFault(reason: "\(advice(for: settlement)). Or import it with \("--revoke")")
      }
      var known = SettlementFacts()
      known.carePlace = carePlace
      known.enrolmentPlace = enrolmentPlace
      known.institution = institution
      known.institutionName = institutionName
      known.insurance = insurance
      // A voucher is issued with its settlement.
      known.date = voucher?.date?.number ?? 0
      var put = SettlementPut()
      do {
        put.facts = try SettlementFacts(settlement, known: known)
      } catch {
        throw RecordFault(
          reason: error.option.isEmpty
            ? "the file does not say \(error.label)"
            : "the file does not say \(error.label): name it with \(error.option)")
      }
      if let invoice = voucher?.invoice {
        put.facts.voucher = invoice.number
        put.facts.invoice = "\(invoice.code):\(invoice.number)"
      }
      guard let number = settlement.id ?? voucher?.number.map({ "V-\($0)" }) else {
        throw RecordFault(reason: "the file does not say 结算ID")
      }
      let name = "\(put.facts.carePlace):\(RecordNumber.of(number))"
      put.draft.name = name
      let particulars = SettlementParticulars(settlement, put.facts)
      if particulars.fits(put.facts) { put.particulars = particulars }
      var record = NewRecord(call: put)
      record.notes += settlement.feeNotes
      record.clues = PersonClues(settlement.person, put.facts)
      if let identifier = settlement.person.documentNumber?.ifIdentifying {
        record.persons = [NewRecord.Person(part: .person, identifier: identifier)]
      }
      if !put.facts.invoice.isEmpty {
        let link = SettlementLink.with { ($0.record, $0.invoice) = (name, put.facts.invoice) }
        record.further = [
          Transaction.Call(contract: Settlements.name, method: "link", arguments: link.encoded)
        ]
      }
      return record
    }

    private func advice(for reversal: Settlement) -> Words {
      let place = reversal.carePlace ?? (carePlace.isEmpty ? "REGION" : carePlace)
      if let number = reversal.reversed {
        let name = "\(place):\(RecordNumber.of(number))"
        return "it reverses a settlement: use 'yilian settlement refund \(name)'"
      }
      let name = "\(place):\(RecordNumber.of(reversal.id ?? "NUMBER"))"
      return "it reverses a settlement, and has no 原结算ID: use 'yilian settlement refund' with "
        + "the settlement of treatment \(reversal.visit ?? "-"); that is \(name) only if your "
        + "platform gives a reversal the same number"
    }
  }

  package static func fit(_ call: inout any Recording, to settings: ChainSettings) {
    guard !settings.has(.cityPolicies), var put = call as? SettlementPut, put.hasParticulars
    else { return }
    put.particulars.clearDetails()
    if !settings.has(.benefits) { put.clearParticulars() }
    call = put
  }

  package static func applyMeanings(to records: inout [NewRecord], on ledger: RemoteLedger)
    async throws -> [LedgerClientFault]
  {
    let puts = records.map { $0.call as? SettlementPut ?? SettlementPut() }
    let codes = puts.map { put in
      put.particulars.ownCodes(of: put.draft.name) + [put.facts.ownInsurance].compactMap(\.self)
    }
    let meanings = try await ledger.meanings(of: codes.flatMap(\.self))
    for (place, var put) in puts.enumerated() where put.hasParticulars && !codes[place].isEmpty {
      // The contract refuses faulty ones, which a line of JSON may have.
      guard put.particulars.fits(put.facts) else { continue }
      put.particulars = put.particulars.applying(meanings, of: put.draft.name)
      if put.particulars.fits(put.facts) { records[place].call = put }
    }
    return codes.joined().filter {
      meanings[$0] == nil && ($0.list != .care || RecordCare(written: $0.code) == .unstated)
    }.map(\.fault)
  }

  /// The list (4101), the answer (2207, 2304) and the voucher of one settlement each leave out
  /// something else.
  package static func agrees(_ call: any Recording, with record: any Recorded) -> Bool {
    guard var new = (call as? SettlementPut)?.facts, let known = (record as? SettlementState)?.facts
    else { return false }
    if new.selfPaidFen == 0 || known.selfPaidFen == 0 { new.selfPaidFen = known.selfPaidFen }
    if new.invoice.isEmpty || known.invoice.isEmpty { new.invoice = known.invoice }
    if new.voucher.isEmpty || known.voucher.isEmpty { new.voucher = known.voucher }
    return new == known
  }

  package static func findings(of records: [NewRecord], on ledger: RemoteLedger) async throws
    -> [Words]
  {
    let puts = records.compactMap { $0.call as? SettlementPut }
    guard try await !ledger.hasReservations() else { return try await held(puts, on: ledger) }
    // A record that was refused may name anything.
    let assets = puts.compactMap { AssetID(named: "\(InvoiceContract.name)/\($0.facts.invoice)") }
    guard !assets.isEmpty else { return [] }
    return try await ledger.allValues(of: assets).compactMap(\.self).compactMap { value in
      try ledger.invoiceState(value.value).link.words(value.asset.key)
    }
  }

  private static func held(_ puts: [SettlementPut], on ledger: RemoteLedger) async throws -> [Words]
  {
    let assets = puts.compactMap { AssetID(named: "\(name)/\($0.draft.name)") }
    guard let states = try? await ledger.messages(SettlementState.self, of: assets) else {
      return ["the settlements could not be read again: 'statement check' compares them"]
    }
    return zip(assets, states).compactMap { asset, state in state?.difference(named: asset.key) }
  }
}

extension SettlementState {
  /// Why it is held back; `nil` if it is not.
  package func difference(named name: String) -> Words? {
    guard isHeld else { return nil }
    let labels = SettlementFacts.labels(of: pair.differing).listed
    return pair.invoice.isEmpty
      ? "settlement \(name): \(labels)"
      : "invoice \(pair.invoice) and settlement \(name): \(labels)"
  }
}

extension SettlementFacts {
  /// The labels of the fields that differ, and the other reasons in words.
  package static func labels(of differing: [String]) -> [Words] {
    let fields = Schema.fields(of: protoMessageName)
    return differing.map { name in
      switch PairFault(rawValue: name) {
      case .otherInvoice: "the settlement belongs to another invoice"
      case .otherSettlement: "another settlement has the invoice"
      case .invoiceEnded: "the invoice is reversed, or its settlement was revoked"
      case .numberTwice: "another settlement of the institution has its number"
      case .refusedAtOrigin: "the invoice's origin refused its upload"
      case .shares: "a share lies outside the total"
      case nil: "\(fields.first { $0.name == name }?.label ?? name)"
      }
    }
  }
}

extension InvoiceLink {
  /// Where the invoice of this name and its settlement differ; `nil` if they agree.
  package func words(_ invoice: String) -> Words? {
    let labels = SettlementFacts.labels(of: differing).listed
    return differing.isEmpty ? nil : "invoice \(invoice) and settlement \(settlement): \(labels)"
  }

  /// What forms call the fields that differ.
  package var labels: [String] { SettlementFacts.labels(of: differing).map { "\($0)" } }
}
