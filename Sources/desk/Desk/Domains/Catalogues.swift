internal import BuiltinContracts
internal import Documents
internal import Foundation
internal import HTTPServer
internal import Layout
internal import LedgerClient
internal import NetworkLayout
internal import SwiftProtobuf
internal import Wording
internal import Workflows

extension Desk {
  static let catalogueRoute = Route(
    method: "POST", path: "/v1/\(Publications.name)/{key}/items",
    name: "\(Publications.name)Items",
    summary:
      "Sets the codes of a publication from catalogues (1301 to 1319), or a policy's table. "
      + "Repeating is safe.",
    roles: [Publications.contract.method("setItems")?.roles ?? []],
    parameters: [
      "name": .string, "fromDate": .whole, "classBPercent": .whole, "class": .string,
      "only": .string,
    ] + tableParameters,
    body: .file,
    answer: .shape([
      "entries": .whole, "notes": .array(.string), "receipts": .array(.shape(receiptFields)),
      "waitsForApproval": .boolean,
    ]), once: .answer
  ) { try await $0.importCatalogue($1) }

  static let publishingRoute = Route(
    method: "POST", path: "/v1/\(Publications.name)/{key}/publish",
    name: "\(Publications.name)Publish",
    summary: "Publishes a document for everybody to read, or a new version of it.",
    roles: [Publications.beginning?.roles ?? []], parameters: publicationFacts, body: .file,
    answer: .shape(receiptFields + ["already": .boolean]), once: .answer
  ) { try await $0.publish($1) }

  private static let publicationFacts = JSON(
    Publications.contract.facts.filter { !$0.isRepeated && !$0.isMessage }.map {
      ($0.name, .schema(of: $0))
    })

  private func publish(_ call: Call) async throws -> WebResponse {
    guard call.body.count <= SealedContent.bytesMax else {
      throw Problem.invalid(
        "body", .number(call.body.count), remedy: "send at most \(SealedContent.bytesMax) bytes")
    }
    var facts = call.query
    for fact in Publications.contract.facts where fact.isInteger {
      facts[fact.name] = try call.number(fact.name).map { .number($0) }
    }
    if facts["sort"]?.text?.uppercased() == "STYLE", Publications.styledKind(of: call.key) != nil {
      do { try LayoutRenderer.check(published: (call.key, call.body)) } catch {
        throw Problem.invalid("body", "", remedy: "\(error)")
      }
    }
    let given = try facts.encoded(as: PublicationFacts.protoMessageName)
    let plan = try await session.publish(
      call.key, .init(serializedBytes: given), documents: [call.body], by: call.user.person)
    return try await answer(call, submitting: session.sign(plan))
  }

  private func importCatalogue(_ call: Call) async throws -> WebResponse {
    let record = try await ledger.record(Publications.asset(call.key)).record
    guard let publication = record as? PublicationState else { throw Problem.absent(call.key) }
    let day = try call.number("fromDate").map { UInt32(clamping: $0) } ?? publication.facts.fromDate
    guard let first = CalendarDate(number: day) else {
      throw Problem.invalid("fromDate", .number(day), remedy: "give a day as yyyymmdd")
    }
    let classB = UInt32(try call.number("classBPercent", in: 0...100) ?? 0)
    var notes: [String] = []
    let (count, receipts) = try await importing(call) { list, ledger, folder in
      var catalogue = CatalogueImport(
        into: call.key, from: first, classBPercent: classB, on: ledger, by: identity)
      catalogue.person = call.user.person
      catalogue.choice = try RowChoice(call.parts(of: "only"))
      catalogue.grade = call.query["class"]?.text
      catalogue.noted = { notes.append("\($0)".replacing(folder.path + "/", with: "")) }
      return try await offThePool { try await catalogue.run(list) }
    }
    let waits = try await ledger.approvalNote(for: call.key) != nil
    return WebResponse([
      "entries": .number(count), "notes": .texts(notes), "receipts": .list(receipts),
      "waitsForApproval": .flag(waits),
    ])
  }
}
