internal import Cryptography
package import LedgerModel
internal import Wire

// A phone number changes hands, and families share one. So a payer who was found by it is kept
// beside the invoice, where no claim and no consent looks, until a second member confirms.

extension InvoiceContract {
  private static let matchNamespace: String = "invoice.match"
  private static let matchLists: String = "invoice.matched"

  /// Where the match of an invoice is kept.
  package static func match(_ invoice: String) -> AssetID {
    AssetID(namespace: matchNamespace, key: invoice)
  }

  /// The invoices of a year that were matched with a person by phone.
  package static func matched(tag: [UInt8], year: UInt32) -> AssetID {
    AssetID(namespace: matchLists, key: "\(tag.hex):\(year)")
  }

  static let matchAssets: [AssetKind] = [
    AssetKind.restricted(
      matchNamespace, value: InvoicePhoneMatch.self, permits: { $0.asker.isKeeper }),
    AssetKind.restricted(matchLists, value: RecordTotals.self, permits: { $0.asker.isKeeper }),
  ].map { kind in
    var kind = kind
    kind.since = 2
    return kind
  }

  /// A keeper who can open the invoice names the person whose account has its phone number.
  static let matchPayer: Method = Method(
    "matchPayer", arguments: RecordAttribute.self,
    touches: { call in [invoices.asset(call.record), match(call.record)] },
    derives: { call, state in
      invoices.record(in: state(invoices.asset(call.record)))
        .map { matched(call.subjects, $0) } ?? []
    },
    perform: { (call, scope) throws(Refusal) in
      try call.subjects.check("subjects")
      let (asset, invoice) = try scope.record(call.record, of: invoices)
      guard scope.caller.isKeeper, !invoice.head.contents(readableBy: scope.caller.id).isEmpty
      else { throw Refusal(Records.notKeeper, field: "member", value: scope.caller.id) }
      guard call.subjects.subjects.map(\.part) == [.person] else {
        throw Refusal(Records.malformed, field: "subjects", value: "not one person")
      }
      var match = InvoicePhoneMatch()
      match.payer = call.subjects
      match.payer.by = scope.caller.id
      match.former = scope.subjects(of: asset)
      match.after = invoice.head.after
      // Whoever records an invoice without an identity number gives it a tag of its own.
      guard match.former.subjects.isEmpty || match.former.by == scope.caller.id else {
        throw Refusal(Records.otherSubject, field: "subjects", value: match.former.by)
      }
      // A reviewer confirms what they have seen, so a match never changes.
      if let known = scope.match(of: invoice) {
        throw Refusal(
          known.payer.isSame(as: match.payer) ? Records.duplicate : Records.conflict,
          field: "record", value: call.record)
      }
      let details = RecordListed(call.record)
      try scope.append(to: Self.match(call.record), "matchPayer", value: match, details: details)
      for list in matched(call.subjects, invoice) {
        try scope.change(list, "matchPayer", asset, from: nil, to: [])
      }
      try scope.write(invoice, of: invoices, at: asset, "matchPayer", details: details)
    }
  ).since(2).withOperator(RecordAttribute.self) { (call, scope) throws(Refusal) in
    try scope.revisePersons(of: call.record, invoices) { persons, scope in
      scope.add(call.operator, to: &persons, for: matchNamespace)
    }
  }

  /// Another keeper confirms the match, which links the invoice to that person.
  static let confirmPayer: Method = Method(
    "confirmPayer", roles: [AccountContract.reviewer, AccountContract.registrar],
    arguments: InvoiceConfirmPayer.self,
    touches: { call in [invoices.asset(call.record), match(call.record)] },
    derives: { call, state in
      let known = state(invoices.asset(call.record))
      guard let invoice = invoices.record(in: known),
        let match = state(match(call.record)).decoded(as: InvoicePhoneMatch.self)
      else { return [] }
      return invoices.lists(of: known) + invoices.lists(of: match.payer, invoice)
    },
    perform: { (call, scope) throws(Refusal) in
      guard scope.caller.isKeeper else {
        throw Refusal(Records.notKeeper, field: "member", value: scope.caller.id)
      }
      let (asset, invoice) = try scope.record(call.record, of: invoices)
      guard var match = scope.match(of: invoice) else {
        throw Refusal(notMatched, field: "record", value: call.record)
      }
      guard match.confirmer.isEmpty else {
        throw Refusal(Records.duplicate, field: "record", value: call.record)
      }
      guard scope.subjects(of: asset).encoded == match.former.encoded else {
        throw Refusal(notMatched, field: "record", value: call.record)
      }
      guard match.payer.by != scope.caller.id else {
        throw Refusal(Records.sameMember, field: "member", value: scope.caller.id)
      }
      try scope.checkRegion(invoice.facts.region, field: "record")
      if let (field, value) = invoices.fixesSubjects(invoice) {
        throw Refusal(Records.inUse, field: field, value: value)
      }
      match.confirmer = scope.caller.id
      var subjects = match.payer
      subjects.by = scope.caller.id
      try scope.append(to: Self.match(call.record), "confirmPayer", value: match, details: call)
      try scope.write(
        invoice, of: invoices, at: asset, "confirmPayer", details: call, subjects: subjects)
    }
  ).since(2).withOperator(InvoiceConfirmPayer.self) { (call, scope) throws(Refusal) in
    let persons = try scope.record(call.record, of: invoices).1.head.persons
    try scope.checkSecond(call.operator, after: persons.of(matchNamespace))
  }

  static let notMatched: Refusal.Code = Refusal.Code(
    "invoice.not_matched",
    "no match by phone waits for this invoice: link it with 'yilian invoice attribute --person'")

  private static func matched(_ subjects: RecordSubjects, _ invoice: InvoiceState) -> [AssetID] {
    guard subjects.isBounded, let payer = subjects.subjects.first else { return [] }
    return [matched(tag: payer.tag.octets, year: invoice.facts.issueDate / 10_000)]
  }
}

extension CallScope {
  /// The match of an annulled invoice of the same name does not count.
  fileprivate func match(of invoice: InvoiceState) -> InvoicePhoneMatch? {
    value(of: InvoiceContract.match(invoice.facts.name), as: InvoicePhoneMatch.self)
      .flatMap { $0.after == invoice.head.after ? $0 : nil }
  }
}

extension InvoiceConfirmPayer: LateOperator {}

extension InvoiceMethods {
  package static let matchPayer: MethodHandle<RecordAttribute> = MethodHandle(
    InvoiceContract.contract, "matchPayer")
  package static let confirmPayer: MethodHandle<InvoiceConfirmPayer> = MethodHandle(
    InvoiceContract.contract, "confirmPayer")
}
