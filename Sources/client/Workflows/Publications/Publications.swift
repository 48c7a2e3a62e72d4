package import BuiltinContracts
internal import LedgerClient

package enum Publications: RecordDomain {
  package static let contract = PublicationContract.contract
  package static let recorder = "insurance"
}

extension PublicationFacts {
  package init(_ sort: Sort, title: String, document: String, from: UInt32, until: UInt32) {
    self.init()
    self.sort = sort
    self.title = title
    self.document = document
    fromDate = from
    untilDate = until
  }
}

extension Session {
  /// Publishes documents for everybody to read, or their next version.
  package func publish(
    _ name: String, _ facts: PublicationFacts, documents: [[UInt8]], by person: String = ""
  ) async throws -> Plan {
    let known = try await ledger.record(Publications.asset(name)).record
    var put = PublicationPut()
    put.facts = facts
    put.draft.name = name
    put.draft.operator = person
    put.draft.version = known?.head.version ?? 0
    return Plan(
      ledger.preparePublic(
        known == nil ? "put" : "update", of: Publications.name, put,
        documents: documents.map { PlainContent(schema: 0, $0) }))
  }
}
