internal import LedgerModel
internal import Wire

extension RecordAttach: Drafting {}

extension RecordKind {
  /// J10. The organisation that speaks for a record adds contents that came later. The version
  /// counts on, so that copies follow. Readers open them once the owner has added them again.
  /// - Parameter newestCounts: Whether a content supersedes those before it, and so may come again.
  func attach(by role: String, in statuses: [State.Status], newestCounts: Bool = false) -> Method {
    Method(
      "attach", roles: [role], arguments: RecordAttach.self,
      touches: { call in [asset(call.draft.name), Member.asset(call.draft.owner)] },
      perform: { (call, scope) throws(Refusal) in
        let draft = call.draft
        var (asset, record) = try scope.record(draft.name, of: self)
        try scope.checkDraft(draft, record, of: self)
        try record.checkStatus(in: statuses)
        guard !record.head.hasOrigin, draft.owner == record.head.owner else {
          throw Refusal(Records.malformed, field: "draft.owner", value: draft.owner)
        }
        guard !draft.contents.isEmpty, draft.subjects == RecordSubjects(), draft.version == 0 else {
          throw Refusal(Records.malformed, field: "draft", value: "more or less than contents")
        }
        let owner = try scope.member(draft.owner, field: "draft.owner")
        try scope.check(draft.contents, owner: owner, field: "draft.contents")
        let known = record.head.contents.suffix(newestCounts ? 1 : .max).map(\.fingerprint)
        guard !draft.contents.map(\.fingerprint).allSatisfy(known.contains) else {
          throw Refusal(Records.duplicate, field: "draft.name", value: draft.name)
        }
        // A copy is adopted by one call.
        let count = record.head.contents.count + draft.contents.count
        guard count <= Limits.attachmentsPerCall else {
          throw Refusal(
            .tooLarge, field: "draft.contents",
            value: "\(count) contents, of at most \(Limits.attachmentsPerCall)")
        }
        record.head.contents += draft.contents.map { $0.sealed(by: scope.caller) }
        record.head.version += 1
        try scope.write(record, of: self, at: asset, "attach", details: call)
      }
    ).since(2)
  }
}
