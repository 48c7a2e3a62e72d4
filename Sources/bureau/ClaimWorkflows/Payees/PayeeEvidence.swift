internal import BuiltinContracts
internal import ChainWorkflows
internal import Cryptography
internal import Documents
internal import Foundation
internal import LedgerClient
package import LedgerModel
internal import LightVerifier
internal import RecordWorkflows
internal import Wire
package import Wording

// A handler seals a claim's content, so the content alone proves nothing about the payee. Only a
// provider's check of the claim's own patient does.

extension Application {
  /// Whether its check says that the patient gave the code of an SMS which showed this payee.
  package var isPayeeConfirmed: Bool {
    guard let check, check.outcome.signed.means == .sms else { return false }
    let shown = ShownPayee(name: payee.name, account: payee.account)
    return check.outcome.terms.purpose == ShownPayee.purpose(of: shown.digest, salt: check.salt)
  }

  /// Whether each invoice's own file has the applicant's identity number. Its link to a person is
  /// no evidence, because one handler can make that.
  package func isOfPayers(_ numbers: [String?]) -> Bool {
    let applicantNumber = BlindIndex.normalised(applicant.identityNumber)
    return !numbers.isEmpty
      && numbers.allSatisfy { $0.map(BlindIndex.normalised) == applicantNumber }
  }

  /// The application as a claim at the counter keeps it: without the payee that the handler typed.
  package func jsonWithoutPayee() throws -> [UInt8] {
    var fields = try Self.fields(in: sortedJSON())
    fields["payee"] = nil
    return Array(try JSONSerialization.data(withJSONObject: fields, options: .sortedKeys))
  }

  /// The region of the insurance in a claim's content, with or without a payee.
  package static func region(in content: [UInt8]) -> String? { withAnyPayee(content)?.region }

  /// The applicant in a claim's content, with or without a payee.
  package static func applicant(in content: [UInt8]) -> Applicant? {
    withAnyPayee(content)?.applicant
  }

  private static func withAnyPayee(_ content: [UInt8]) -> Application? {
    Application(content, paying: anyPayee.name, anyPayee.account)
  }

  /// A payee of the right form, for work that needs none.
  package static let anyPayee: (name: String, account: String) = ("holder", "0000000000000000")

  fileprivate init?(_ content: [UInt8], paying name: String, _ account: String) {
    var fields = Self.fields(in: content)
    fields["payee"] = ["name": name, "account": account]
    guard let json = try? JSONSerialization.data(withJSONObject: fields),
      let application = try? Application(json: Array(json))
    else { return nil }
    self = application
  }

  private static func fields(in json: [UInt8]) -> [String: Any] {
    guard json.count <= bytesMax else { return [:] }
    return (try? JSONSerialization.jsonObject(with: Data(json))) as? [String: Any] ?? [:]
  }
}

extension Session {
  /// The application in a claim's content, if it came from another chain and is unchanged. The
  /// patient must have confirmed its payee.
  package func arrivedApplication(in content: [UInt8], of name: String) async throws -> Application?
  {
    guard let application = try? Application(json: content), let check = application.check,
      ![ledger.genesis.lineageID.hex, ledger.genesis.chainID.hex]
        .contains(check.outcome.signed.chain),
      try await claim(name, madeFrom: application)?.facts.application.isEmpty == false
    else { return nil }
    return application.isPayeeConfirmed ? application : nil
  }

  /// Refuses a proxy unless the patient's own act names this holder and account.
  package func checkProxy(_ entry: PayeeEntry, by person: String?) async throws {
    let asset = Claims.asset(entry.claim)
    let file = try await content(of: asset, under: open([asset], for: "claim payee", by: person))
    guard let application = Application(file, paying: entry.name, entry.account),
      let claim = try await claim(entry.claim, madeFrom: application),
      application.isPayeeConfirmed,
      try await application.isOfPayers(payerNumbers(of: claim, by: person))
    else {
      throw Objection(
        "claim.no_proxy: the patient of \(entry.claim) has not named this holder and account with "
          + "a code by SMS: refuse the claim, and have it made again with the patient")
    }
  }

  /// A warning for the reader of a claim whose main content could pass for a checked application.
  package func caution(on record: AssetID, _ content: [UInt8], by person: String? = nil)
    async throws -> Words?
  {
    guard record.namespace == Claims.name, try await member().isKeeper,
      let claim = try await ledger.record(record).record as? ClaimState, !claim.head.hasOrigin,
      !claim.facts.application.isEmpty || (try? Application(json: content)) != nil
    else { return nil }
    var application = try await arrivedApplication(in: content, of: record.key)
    // The invoices are opened only for somebody who may yet confirm the payee.
    if let arrived = application, claim.payee.confirmedBy.isEmpty,
      claim.payee.enteredBy != identity.member,
      try await !arrived.isOfPayers(payerNumbers(of: claim, by: person))
    {
      application = nil
    }
    guard let application else {
      let caution: Words =
        "this content is no evidence of the payee: read that in the patient's original papers"
      return caution
    }
    if application.isPayeeConfirmed { return nil }
    let caution: Words =
      "no SMS showed the patient this application's payee: ask the patient about it"
    return caution
  }

  /// The identity numbers in the files of a claim's invoices; none if the member cannot open all.
  private func payerNumbers(of claim: ClaimState, by person: String?) async throws -> [String?] {
    let invoices = try await ledger.invoices(of: claim)
    guard invoices.allSatisfy({ !$0.head.contents(readableBy: identity.member).isEmpty }) else {
      return []
    }
    let use = try await open(invoices.map(\.asset), for: "claim payee", by: person)
    var numbers: [String?] = []
    for asset in invoices.map(\.asset) {
      numbers.append(
        try await unlessRefused {
          try await invoice(asset, under: use, readBy: InvoiceParser()).payer.identifier
        })
    }
    return numbers
  }

  /// The claim, if it was made from this application, and a provider checked its patient for that.
  private func claim(_ name: String, madeFrom application: Application) async throws -> ClaimState?
  {
    let (claim, answer) = try await ledger.message(ClaimState.self, of: Claims.asset(name))
    guard let claim, let check = application.check, let subjects = answer.fact?.subjects,
      subjects.elements.octets == application.digest.bytes, !claim.facts.invoices.isEmpty,
      claim.facts.invoices.allSatisfy(application.invoices.contains)
    else { return nil }
    let patient = subjects.subjects.first { $0.part == .person }?.tag.octets
    let tags = try await ledger.blindIndexes(for: identity).map {
      $0.person(application.applicant.identityNumber).bytes
    }
    guard let patient, tags.contains(patient) else { return nil }
    do {
      try await ledger.verifyCheck(of: application.summary, sentAtMs: check.outcome.timeMs)
      return claim
    } catch let fault as LedgerClientFault where fault.refusalCode != nil {
      return nil
    }
  }
}
