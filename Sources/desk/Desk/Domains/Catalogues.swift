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
  static let itemsParameters: JSON = [
    "fromDate": .whole, "classBPercent": .whole, "class": .string, "only": .string,
  ]

  static let catalogueRoute = Route(
    method: "POST", path: "/v1/\(Publications.name)/{key}/items",
    name: "\(Publications.name)Items",
    summary:
      "Sets the codes of a publication from catalogues (1301 to 1319), or a policy's table. "
      + "With a title, sort and fromDate it makes the publication too. Repeating is safe.",
    roles: [Publications.contract.method("setItems")?.roles ?? []],
    parameters: itemsParameters + ["name": .string, "title": .string, "sort": .string]
      + tableParameters,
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
      call.key, .init(serializedBytes: given), documents: call.body.isEmpty ? [] : [call.body],
      by: call.user.person)
    return try await answer(call, submitting: session.sign(plan))
  }

  private func importCatalogue(_ call: Call) async throws -> WebResponse {
    var newFacts: PublicationFacts?
    if let title = call.query["title"]?.text {
      let sort = try choice(
        call.query["sort"]?.text?.lowercased() ?? "", "sort",
        of: [PublicationFacts.Sort.policy, .catalogue, .codes])
      let day = UInt32(clamping: try call.number("fromDate") ?? 0)
      newFacts = PublicationFacts(sort, title: title, document: "", from: day, until: 0)
    }
    let known = try await ledger.record(Publications.asset(call.key)).record as? PublicationState
    guard let facts = newFacts ?? known?.facts else { throw Problem.absent(call.key) }
    let options = try tableOptions(of: call, from: facts.fromDate)
    var notes: [String] = []
    let (count, receipts) = try await importing(call) { list, ledger, folder in
      var catalogue = CatalogueImport(
        into: call.key, from: options.first, classBPercent: options.classBPercent, on: ledger,
        by: identity)
      (catalogue.person, catalogue.newFacts) = (call.user.person, newFacts)
      (catalogue.choice, catalogue.grade) = (options.choice, options.grade)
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
