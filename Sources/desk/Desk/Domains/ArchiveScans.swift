internal import BuiltinContracts
internal import Foundation
internal import HTTPServer
internal import NetworkLayout
internal import Workflows

// Archives of prints and scans, for which no package says what they are.
extension Desk {
  /// More than the ledger holds of an archive, in Base64. Larger cases go through an import.
  private static let scanBytes: Int = 32 << 20

  static let scanRoute: Route = Route(
    method: "POST", path: "/v1/scans", name: "fileScans",
    summary:
      "Files prints or scans as a business archive. With `record` and `version` it updates one.",
    roles: [[ArchiveContract.archivist]],
    body: .fields(
      JSON(ArchiveScan.sealedFields.map { ($0, .string) }) + [
        "place": .string, "date": .whole, "institution": .string, "years": .whole,
        "channel": .string, "about": .string, "files": .array(.file), "record": .string,
        "version": .whole, "names": .array(.string), "keptElsewhere": .boolean,
      ]),
    answer: .shape([
      "key": .string, "outcome": .choice(["recorded", "known"]), "notHeld": .array(.string),
      "receipts": .array(.shape(receiptFields)),
    ]), once: .answer, bodyBytes: scanBytes
  ) { try await $0.fileScans($1) }

  private func fileScans(_ call: Call) async throws -> WebResponse {
    let scan = try ArchiveScan(call)
    let record = try await scan.record(on: session)
    let (verdict, receipts) = try await recording(call) { ledger in
      var records = RecordImport(
        try await RecordSubmitter<Archives>(
          ledger, as: identity, owner: nil, person: call.user.person, updates: scan.updated != nil))
      records.permit = call.permit
      return try await records.run(record)
    }
    if case .refused(let fault) = verdict { throw Problem(fault: fault) }
    return WebResponse([
      "key": .text(record.call.draft.name), "outcome": "\(verdict)", "receipts": .list(receipts),
      "notHeld": .texts(record.notHeld),
    ])
  }
}

extension ArchiveScan {
  fileprivate init(_ call: Call) throws(Problem) {
    func number(_ name: String) throws(Problem) -> UInt32? {
      guard let given = try call.fields.wholeNumber(name) else { return nil }
      guard let number = UInt32(exactly: given) else {
        throw .invalid(name, .integer(given), remedy: "give a whole number")
      }
      return number
    }
    self.init()
    for name in Self.sealedFields { texts[name] = try call.fields.word(name) }
    texts["title"] = try call.text("title")
    if let written = try call.fields.word("record") {
      let record = Archives.key(printedAs: written)
      try Problem.check(name: record, of: "record")
      guard let version = try number("version") else {
        throw .invalid("version", "", remedy: "give a whole number")
      }
      updated = (record, version)
    } else {
      (place, texts["code"]) = (try call.text("place"), try call.text("code"))
      try Problem.check(name: place, of: "place")
    }
    (date, years) = (try number("date") ?? 0, try number("years") ?? 0)
    (institution, channel) = (try call.text("institution"), try call.fields.word("channel") ?? "")
    if call.fields["about"] != nil { about = try call.text("about") }
    let given = try call.fields.words("files")
    files = given.compactMap { Data(base64Encoded: $0).map(Array.init) }.filter { !$0.isEmpty }
    guard !files.isEmpty, files.count == given.count else {
      throw .invalid("files", "", remedy: "give one or more files in Base64, none of them empty")
    }
    names = try call.fields.words("names")
    guard names.isEmpty || names.count == files.count, !names.contains("") else {
      throw .invalid("names", "", remedy: "give one name for each file")
    }
    areKeptElsewhere = call.fields["keptElsewhere"] == true
  }
}
