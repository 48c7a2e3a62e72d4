internal import BuiltinContracts
internal import ChainWorkflows
internal import Documents
internal import LedgerClient
internal import LedgerModel
internal import LightVerifier
internal import RecordWorkflows
internal import Wording

// A bank's files name batches and payments without their region code (funds.FU16).
extension Session {
  /// Days before and after a batch in which batches of earlier rules are looked for.
  private static let daysAround: Int = 31

  /// Refuses a new batch whose file the bank could not tell from that of another region's batch.
  func checkNumber(
    ofBatch name: String, _ facts: FundFacts, paying amounts: [Int64], from payer: String?
  ) async throws {
    let regions = try await regions(around: facts).subtracting([name.placeOfRecord])
    let amounts = Set(amounts)
    for (other, state) in try await batches(numbered: name.withoutRegion, in: regions)
    where state.facts.bank == facts.bank && state.mayBePaid(from: payer) {
      let lines = try await WholeBatch(other, on: ledger).ordered
      guard lines.contains(where: { amounts.contains($0.state.facts.amountFen) }) else { continue }
      throw Objection(
        "fund.same_number: \(other) has this number at the same bank, and a payment of the same "
          + "amount: give \(name) another number")
    }
  }

  /// Refuses an answer that may be the one to another region's batch.
  func checkOnly(_ batch: WholeBatch, fits answer: PaymentBatch, at lines: [BankOrder.Answer])
    async throws
  {
    let facts = batch.state.facts
    let ordered = batch.ordered
    // Another chain's batch shows only by its account. A text file may have other long numbers.
    if let named = answer.account, named != batch.state.account,
      named.count == batch.state.account.count,
      lines.contains(where: { ![.paid, .pending].contains($0.status) })
    {
      throw Objection(
        "fund.other_account: the file names the paying account \(named): if the bank's books show "
          + "that it answers \(batch.name), use --without-number")
    }
    let regions = try await regions(around: facts).subtracting([batch.name.placeOfRecord])
    guard !regions.isEmpty, let first = lines.first else { return }
    // An answer without the batch's number has those of its payments.
    let payment = ordered[first.index].value.asset.key.withoutRegion
    let alike = try await visible(regions.sorted().map { Payments.asset("\($0):\(payment)") })
      .values.compactMap {
        BuiltinContracts.record($0.value, in: Payments.name) as? FundPaymentState
      }
    let names = try await batches(numbered: batch.name.withoutRegion, in: regions).map(\.name)
    let payer = answer.account == batch.state.account ? answer.account : nil
    for name in Set(names + alike.map(\.facts.batch)).subtracting([batch.name]).sorted() {
      let other = try await WholeBatch(name, on: ledger)
      guard other.state.facts.bank == facts.bank, other.state.wasOrdered,
        other.state.mayBePaid(from: payer)
      else { continue }
      // A table that this member cannot open may fit.
      if other.state.head.reader(identity.member) != nil {
        let table = try await other.table(for: "fund report", by: nil, in: self)
        guard (try? other.order(by: table, today: today).answers(in: answer)) != nil else {
          continue
        }
      }
      throw Objection(
        "fund.same_number: the file fits \(name) too: if the bank's books show that it answers "
          + "\(batch.name), use --without-number")
    }
  }

  /// The batches of this number that have not ended, and that the member may ask for.
  func batches(numbered number: String, in regions: Set<String>) async throws -> [(
    name: String, state: FundState
  )] {
    try await visible(regions.sorted().map { Funds.asset("\($0):\(number)") }).values.compactMap {
      guard let batch = BuiltinContracts.record($0.value, in: Funds.name) as? FundState,
        ![.returned, .revoked, .annulled].contains(batch.status)
      else { return nil }
      return ($0.asset.key, batch)
    }
  }

  /// The region codes of a bank's batches. Earlier rules list none, so there they come from the
  /// batches of the same insurance around a day.
  func regions(around facts: FundFacts) async throws -> Set<String> {
    var codes: Set<String> = []
    guard Records.isNumber(facts.bank) else { return codes }
    do {
      if try await ledger.settings().has(.liveOrders) {
        let listed = try await ledger.message(
          FundRegions.self, of: FundContract.regions(of: facts.bank))
        codes.formUnion(listed.message?.codes ?? [])
      }
      guard !ledger.genesis.settings.has(.liveOrders),
        let day = CalendarDate(number: facts.date)?.daysSince1970
      else { return codes }
      let lists = (day - Self.daysAround...day + Self.daysAround).map {
        let date = CalendarDate(daysSince1970: $0).number
        return AssetID(namespace: "fund.bank", key: "\(facts.bank):\(facts.insurance):\(date)")
      }
      let present = try await ledger.allValues(of: lists).compactMap { $0?.asset }
      let batches = try await ledger.records(of: Funds.name, in: present).records
      codes.formUnion(batches.map(\.asset.key.placeOfRecord))
    } catch {
      // Not every treasurer may list a bank's batches. The bank may, and checks each answer.
      guard error.isNotPermitted else { throw error }
    }
    return codes
  }
}

extension FundState {
  var wasOrdered: Bool { [.ordered, .answered, .reconciled].contains(status) }

  /// - Parameter payer: `nil` if the account is not known.
  func mayBePaid(from payer: String?) -> Bool { account.isEmpty || account == payer ?? account }
}
