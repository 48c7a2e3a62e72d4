internal import BuiltinContracts
internal import Cryptography
internal import Documents
package import LedgerClient
internal import LedgerModel
internal import LightVerifier
internal import SwiftProtobuf
internal import Wire
internal import Wording

// The contracts compare a claim's tag with those of its invoices, of the claim that it corrects and
// of an account. Tags of two index keys cannot be compared, so clients bridge a replaced key.

extension Claims {
  /// A claim takes the key of its first invoice, else of the corrected claim, else of an account.
  package static func formerIndexes(
    for records: [NewRecord], with submitter: RecordSubmitter<Self>
  ) async throws -> [BlindIndex?] {
    let indexes = try await submitter.ledger.blindIndexes(for: submitter.identity)
    let wanted = records.map { record in
      let facts = (record.call as? ClaimSubmit)?.facts ?? ClaimFacts()
      if let invoice = facts.invoices.first { return [InvoiceRelease.asset(invoice)] }
      guard facts.corrects.isEmpty else { return [asset(facts.corrects)] }
      return indexes.flatMap { record.subjects($0).subjects.map(\.account) }
    }
    let values = try await submitter.ledger.allValues(of: wanted.flatMap(\.self)).compactMap(\.self)
    let known = Dictionary(values.map { ($0.asset, $0.subjects?.subjects ?? []) }) { $1 }
    return zip(records, wanted).map { record, assets in
      let found = assets.filter { known[$0] != nil }
      let tags = found.flatMap { known[$0] ?? [] }.map(\.tag)
      return indexes.first { index in
        record.subjects(index).subjects.contains {
          tags.contains($0.tag) || found.contains($0.account)
        }
      }
    }
  }
}

extension RecordSubject {
  fileprivate var account: AssetID { Accounts.asset(tag.octets.hex) }
}

extension Session {
  /// Refuses a claim if the patient's account under one of these tags bars it, as CL2 does.
  func checkNotBarred(_ tags: [Digest], inClaim name: String) async throws {
    guard !tags.isEmpty else { return }
    let accounts = try await ledger.read(AccountState.self, tags.map(AccountContract.asset(of:)))
    let bar = accounts.flatMap(\.value.standings)
      .first { $0.bars(in: name.placeOfRecord, on: today.number) }
    guard let bar else { return }
    let entry = bar.kind == .black ? "listed" : "suspended"
    throw LedgerClientFault.foreseen("claim.\(entry)", "person.\(entry)_in_region", bar.place)
  }

  /// Names the unpaid claims whose batch will not see a new entry of the account.
  func warnOfClaims(of owner: AccountOwner, beside account: String) async throws {
    let tags = try await tags(of: owner).filter { $0.hex != account }
    guard !tags.isEmpty else { return }
    let year = today.number / 10_000
    for value in try await ledger.records(of: [Claims.name], in: year - 1...year, concerning: tags)
    where [.approved, .paying].contains(ClaimState(own: value.value)?.status) {
      notify(
        "warning: \(value.asset.key) is approved under another index key, so its batch does not "
          + "see this entry: use 'claim annulReview' or 'fund stop'")
    }
  }
}
