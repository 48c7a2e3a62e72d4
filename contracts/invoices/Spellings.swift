internal import LedgerModel
internal import Wire

// I31. Numbers that differ only in leading zeros are one invoice's.

extension InvoiceContract {
  /// Digits of a national invoice number.
  static let numberDigits: Int = 10

  /// The callers that read these assets may ask for them, so that they can rehearse.
  static let names: AssetKind = {
    var kind = AssetKind.restricted(
      "invoice.name", value: InvoiceSharedName.self,
      permits: { question in
        let asker = question.asker
        let holder = question.standing.registers.register(name, for: question.asset.key)
        return asker.isKeeper || asker.roles.contains(SettlementContract.settler)
          || question.standing.registers.speaks(asker.organisation, for: holder?.organisation ?? "")
      })
    kind.since = 2
    return kind
  }()

  /// An invoice's name with a number of ten digits, if leading zeros can make it one. A longer
  /// number has no leading zeros.
  public static func tenDigitSpelling(of name: String) -> String {
    let bytes = name.utf8
    guard let colon = bytes.lastIndex(of: UInt8(ascii: ":")) else { return name }
    let number = bytes[bytes.index(after: colon)...]
    guard number.count != numberDigits, !number.isEmpty,
      number.allSatisfy({ UInt8(ascii: "0")...UInt8(ascii: "9") ~= $0 })
    else { return name }
    let digits = number.drop { $0 == UInt8(ascii: "0") }
    let zeros = repeatElement(UInt8(ascii: "0"), count: max(0, numberDigits - digits.count))
    return String(decoding: Array(bytes[...colon]) + zeros + digits, as: UTF8.self)
  }

  /// The asset that all spellings of a name share.
  static func nameAsset(_ name: String) -> AssetID {
    AssetID(namespace: names.namespace, key: tenDigitSpelling(of: name))
  }

  /// The assets beside the invoice's own that say whether its name is taken.
  static func spellings(of name: String) -> [AssetID] {
    let shared = nameAsset(name)
    return shared.key == name ? [shared] : [shared, invoices.asset(shared.key)]
  }

  /// The invoice that has taken a name in an unusual spelling.
  static func otherSpelling(of name: String, _ state: AssetLookup) -> [AssetID] {
    let spelling = state(nameAsset(name)).decoded(as: InvoiceSharedName.self)?.spelling ?? ""
    return spelling.isEmpty ? [] : [invoices.asset(spelling)]
  }
}

extension AssetValue? {
  /// The open part of the value, if there is one.
  func decoded<Value: WireMessage>(as type: Value.Type) -> Value? {
    flatMap { try? Value(strict: $0.value, limit: Limits.valueBytes) }
  }
}

extension CallScope {
  /// The invoice of exactly this name, unless it is annulled.
  func recordedInvoice(_ name: String) -> InvoiceState? {
    guard !name.isEmpty else { return nil }
    let invoice = value(of: InvoiceContract.invoices.asset(name), as: InvoiceState.self)
    return invoice?.isAnnulled == false ? invoice : nil
  }

  /// The invoice of this name in any spelling.
  func invoice(spelt name: String) -> InvoiceState? {
    guard !name.isEmpty else { return nil }
    return recordedInvoice(name) ?? invoice(speltOtherwiseThan: name)
  }

  private func invoice(speltOtherwiseThan name: String) -> InvoiceState? {
    let shared = InvoiceContract.nameAsset(name)
    if shared.key != name, let usual = recordedInvoice(shared.key) { return usual }
    let spelling = value(of: shared, as: InvoiceSharedName.self)?.spelling ?? ""
    return spelling == name ? nil : recordedInvoice(spelling)
  }

  /// Refuses a new invoice that the ledger has in another spelling.
  mutating func takeName(_ name: String) throws(Refusal) {
    if let other = invoice(speltOtherwiseThan: name) {
      throw Refusal(Records.conflict, field: "facts.number", value: other.facts.name)
    }
    try noteSpelling(name)
  }

  /// Lets other spellings lead to this invoice, unless they lead to another.
  mutating func noteSpelling(_ name: String) throws(Refusal) {
    let asset = InvoiceContract.nameAsset(name)
    guard asset.key != name else { return }
    var shared = value(of: asset, as: InvoiceSharedName.self) ?? InvoiceSharedName()
    guard recordedInvoice(shared.spelling) == nil else { return }
    shared.spelling = name
    try append(to: asset, "spell", value: shared, details: RecordListed(name))
  }
}
