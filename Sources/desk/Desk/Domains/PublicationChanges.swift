internal import HTTPServer
internal import LedgerClient
internal import Workflows

// The cells of a publication that wait for approval, and those that were changed before.
extension Desk {
  static let publicationChangesRoute: Route = Route(
    method: "GET", path: "/v1/\(Publications.name)/{key}/changes",
    name: "\(Publications.name)Changes",
    summary: "The changed cells of the open proposal, and who changed what before.",
    parameters: ["offset": .whole, "code": .string],
    answer: .shape([
      "proposal": .shape([
        "version": .whole, "authors": .array(.string), "fromDate": .whole, "codes": .whole,
        "next": .whole, "rows": changedRows,
      ]),
      "history": .shape(["partial": .boolean, "entries": .array(historyEntry)]),
    ])
  ) { desk, call in try await desk.readers.use(by: call.user) { try await desk.changes(call) } }

  static let publicationRowsRoute: Route = Route(
    method: "GET", path: "/v1/\(Publications.name)/{key}/rows", name: "\(Publications.name)Rows",
    summary: "The approved rows of a policy, of the 200 codes changed last, or of one code.",
    parameters: ["code": .string], answer: .shape(["rows": changedRows, "partial": .boolean])
  ) { desk, call in
    try await desk.readers.use(by: call.user) {
      let rows = try await PublishedRows(
        of: call.key, code: call.query["code"]?.text, on: desk.ledger)
      return try WebResponse(encoding: rows)
    }
  }

  private static let historyEntry: JSON = .shape([
    "timeMs": .whole, "member": .string, "operator": .string, "rows": changedRows,
    "outcome": .choice(PublicationHistory.Outcome.allCases.map(\.rawValue)),
  ])
  private static let changedRows: JSON = .array(
    .shape([
      "code": .string, "fromDate": .whole, "untilDate": .whole, "title": .string,
      "cells": .array(.shape(["column": .string, "old": .string, "new": .string])),
      "example": .shape([
        "eligibleFen": .whole, "classBFen": .whole, "earlier": .whole, "earlierCare": .string,
        "daysBefore": .whole, "oldFen": .whole, "newFen": .whole,
      ]),
    ]))

  /// With `offset` it has only a further page of the proposal, and with `code` only its history.
  private func changes(_ call: Call) async throws -> WebResponse {
    let (offset, code) = (Int(clamping: try call.number("offset") ?? 0), call.query["code"]?.text)
    var answer: JSON = [:]
    if code == nil, let open = try await ProposedChanges(of: call.key, offset: offset, on: ledger) {
      answer["proposal"] = try JSON(encoding: open)
    }
    if offset == 0 {
      answer["history"] = try await JSON(
        encoding: PublicationHistory(of: call.key, code: code, on: ledger))
    }
    return WebResponse(answer)
  }
}
