internal import BuiltinContracts
internal import Cryptography
internal import Flows
internal import Foundation
internal import HTTPServer
internal import Layout
internal import LedgerClient
internal import LedgerModel
internal import NetworkLayout
internal import SwiftProtobuf
internal import Synchronization
internal import Wire
internal import Workflows

// What is about no record.
extension Desk {
  static let deskRoutes = [
    Route(
      method: "DELETE", path: "/v1/sessions", name: "logOut", summary: "Ends the session.",
      answer: .shape([:])
    ) { desk, call in
      try await desk.logins.logOut(call.request.token)
      return WebResponse([:])
    },
    Route(
      method: "GET", path: "/v1/desk", name: "describe",
      summary: "The member, the operator, the rules, and the declarations of all kinds.",
      answer: .shape([
        "member": .string, "organisation": .string, "organisations": .shape([:]), "chain": .string,
        "genesis": .file, "operator": .string, "roles": .array(.string),
        "rules": .shape(Rules.schema), "votes": .boolean, "members": .shape([:]),
        "heartbeatMs": .whole, "rulesVersion": .whole, "region": .string, "person": .string,
        "people": .shape([:]), "titles": .shape([:]), "memberRoles": .shape([:]),
        "posts": .array(.string), "allPosts": .array(.string), "hasProvider": .boolean,
        "kinds": .array(.shape([:])), "schemas": .shape([:]), "choices": .shape([:]),
        "safeguards": .array(.string), "needsUpgrade": .boolean, "unit": .string,
      ])
    ) { try await $0.describe(to: $1.user, at: $0.post(of: $1.user, for: $1.request)) }.ofBureau,
    Route(
      method: "GET", path: "/v1/network", name: "network",
      summary: "The status that the nodes report, now and each minute of the last day. Not proven.",
      answer: .shape([
        "nowMs": .whole, "nodes": .array(.shape([:])), "history": .array(.shape([:])),
        "projection": .shape(["position": .whole, "stopped": .boolean]),
        "validators": .array(.shape([:])),
      ])
    ) { desk, _ in desk.health.withLock { $0.response } },
    Route(
      method: "GET", path: "/v1/events", name: "events",
      summary: "Server-sent events about records, from now on or from a position. Not proven.",
      parameters: ["from": .whole, "kind": .string, "operation": .string], types: [Notices.type]
    ) { try await $0.events($1) },
    Route(
      method: "POST", path: "/v1/qr", name: "drawCode", summary: "The modules of a QR code.",
      body: .fields(["text": .string]), answer: .shape(["rows": .array(.string)])
    ) { _, call in
      let (text, most) = (try call.text("text"), 512)
      guard text.utf8.count <= most, let code = QRCode(text) else {
        throw Problem.invalid("text", "", remedy: "send at most \(most) bytes")
      }
      return WebResponse(["rows": .texts(code.rows.map { String($0.map { $0 ? "1" : "0" }) })])
    },
  ]

  /// With these a page decodes proven bytes itself.
  private static let schemas = JSON(
    OpenAPI.messages.map { message in
      let fields = Schema.fields(of: message).map { field -> JSON in
        [
          "name": .text(field.name), "number": .number(field.number), "type": .text(field.type),
          "repeated": .flag(field.isRepeated), "label": .text(field.label),
        ]
      }
      return (message, .list(fields))
    })

  private func describe(to user: DeskOperator, at post: Desk) async throws -> WebResponse {
    let member = try await ledger.member(post.identity.member)
    let settings = try await ledger.standing().settings
    let roster = try await ledger.roster()
    let ids = roster.active + roster.suspended
    let organisations = try await ledger.messages(
      WireOrganisationRecord.self, of: ids.map { Registry.organisation($0) })
    let kinds = Kind.all.filter { user.has($0.roles) }
    let members = zip(ids, organisations).flatMap { id, record in
      (record?.members ?? []).map { ($0, JSON.text(id)) }
    }
    let people = logins.all.filter { user.unit == nil || $0.unit == user.unit }.flatMap { user in
      user.fullName.map { [(user.name, JSON.text($0)), (user.person, .text($0))] } ?? []
    }
    let titles = allPosts.compactMap { post in
      post.configuration.title.map { (post.identity.member, JSON.text($0)) }
    }
    return WebResponse([
      "members": JSON(members), "heartbeatMs": .number(try await ledger.settings().heartbeatMs),
      "member": .text(member.id), "organisation": .text(member.organisation),
      "organisations": JSON(zip(ids, organisations).map { ($0, .text($1?.name ?? $0)) }),
      "chain": .text(ledger.genesis.chainID.hex), "genesis": .base64(ledger.genesis.document),
      "operator": .text(user.name), "roles": .texts(user.roles),
      "rules": post.rules.current.json, "unit": .text(user.unit ?? ""),
      "votes": .flag(user.has([["governor"]]) && post.votes(as: member)),
      "rulesVersion": .number(settings.rulesVersion), "region": .text(member.region.code),
      "person": .text(user.person), "people": JSON(people), "titles": JSON(titles),
      "memberRoles": JSON(try await ledger.members().map { ($0.id, .texts($0.roles.sorted())) }),
      "posts": .texts(posts(of: user).map(\.identity.member)),
      "allPosts": .texts(allPosts.map(\.identity.member)),
      "safeguards": .texts(settings.safeguards.enabled.map { "\($0)" }),
      "needsUpgrade": .flag(settings.needsUpgrade),
      "hasProvider": .flag(post.provider != nil), "choices": Self.choices,
      "kinds": .list(kinds.map { $0.declaration(for: user, of: member) }), "schemas": Self.schemas,
    ])
  }
}
