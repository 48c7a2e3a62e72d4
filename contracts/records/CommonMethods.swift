internal import LedgerModel
internal import Wire

// J3, J5. Methods that every kind of record has.
extension RecordKind {
  var common: [Method] { common { $0 } }

  /// - Parameter amending: The kind's own amendment of `attribute`, up to version 2.
  func common(_ amending: (Method) -> Method) -> [Method] {
    [addReader, removeReader, amending(attribute).withOperator(RecordAttribute.self)]
  }

  /// The owner lets a member read: one wrapped key for each content.
  private var addReader: Method {
    Method(
      "addReader", isOpenAbroad: true, arguments: RecordAddReader.self,
      touches: { call in [asset(call.record), Member.asset(call.member)] },
      perform: { (call, scope) throws(Refusal) in
        var (asset, record) = try scope.record(call.record, of: self)
        try record.head.checkOwner(scope.caller)
        guard call.member != record.head.owner else {
          throw Refusal(Records.ownerIsReader, field: "member", value: call.member)
        }
        let member = try scope.member(call.member, field: "member")
        guard call.keys.count == record.head.contents.count else {
          throw Refusal(
            Records.wrappedKey, field: "keys",
            value: "\(call.keys.count), the record has \(record.head.contents.count) contents")
        }
        for (index, key) in call.keys.enumerated() {
          try scope.check(key, recipient: member, field: "keys[\(index)]")
        }
        // Adding a reader again is of use only for contents that came later.
        if let known = record.head.reader(member.id), known.keys.count == call.keys.count {
          throw Refusal(Records.alreadyReader, field: "member", value: member.id)
        }
        record.head.removeReader(Party(id: member.id))
        try scope.checkRoom(forReaderOf: [], in: record.head)
        var reader = RecordReader()
        reader.member = member.id
        reader.by = scope.caller.id
        reader.sinceMs = scope.timeMs
        reader.keys = call.keys
        record.head.readers.append(reader)
        try scope.write(record, of: self, at: asset, "addReader", details: call)
      })
  }

  /// From this block on nodes no longer hand out the contents to the member.
  private var removeReader: Method {
    Method(
      "removeReader", isOpenAbroad: true, arguments: RecordRemoveReader.self,
      touches: { call in [asset(call.record)] },
      perform: { (call, scope) throws(Refusal) in
        var (asset, record) = try scope.record(call.record, of: self)
        try record.head.checkOwner(scope.caller)
        guard record.head.reader(call.member) != nil else {
          throw Refusal(Records.notReader, field: "member", value: call.member)
        }
        record.head.removeReader(Party(id: call.member))
        try scope.write(record, of: self, at: asset, "removeReader", details: call)
      })
  }

  /// A keeper who can open the record says whom it concerns, if who recorded it could not. It is
  /// corrected where the record's name belongs, by another member than the one who said it.
  private var attribute: Method {
    Method(
      "attribute", arguments: RecordAttribute.self,
      touches: { call in [asset(call.record)] },
      derives: { call, state in
        let known = state(asset(call.record))
        guard let record = record(in: known) else { return [] }
        return lists(of: known) + lists(of: call.subjects, record)
      },
      perform: { (call, scope) throws(Refusal) in
        try call.subjects.check("subjects")
        var (asset, record) = try scope.record(call.record, of: self)
        guard scope.caller.isKeeper, !record.head.contents(readableBy: scope.caller.id).isEmpty
        else { throw Refusal(Records.notKeeper, field: "member", value: scope.caller.id) }
        guard !call.subjects.subjects.isEmpty else {
          throw Refusal(Records.malformed, field: "subjects", value: "none")
        }
        let (known, matter) = (scope.subjects(of: asset), "subjects")
        if !known.subjects.isEmpty {
          guard !known.isSame(as: call.subjects) || known.elements != call.subjects.elements else {
            throw Refusal(Records.duplicate, field: "record", value: call.record)
          }
          guard known.by != scope.caller.id else {
            throw Refusal(Records.sameMember, field: "member", value: known.by)
          }
          // Programs correct subjects too, so no staff number is required.
          let recorder = record.head.persons.of(RecordPerson.steps).prefix(1)
          let named = record.head.persons.of(matter)
          try scope.check(call.operator, isNoneOf: named.isEmpty ? Array(recorder) : named)
          if record.head.hasOrigin {
            try record.head.checkOwner(scope.caller)
          } else {
            try scope.checkRegister(name, call.record, field: "record")
          }
        }
        // I32. A copy may inherit claims before it has a person.
        let isFirst = scope.has(.billEntries) && record.head.hasOrigin && known.subjects.isEmpty
        if !isFirst, let (field, value) = fixesSubjects(record) {
          throw Refusal(Records.inUse, field: field, value: value)
        }
        record.head.persons.forget(matter)
        scope.add(call.operator, to: &record.head.persons, for: matter)
        var subjects = call.subjects
        subjects.by = scope.caller.id
        // Tags are for few: the details name the record only.
        var listed = RecordListed()
        listed.record = call.record
        try scope.write(
          record, of: self, at: asset, "attribute", details: listed, subjects: subjects)
      })
  }
}
