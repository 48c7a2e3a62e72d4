internal import LedgerModel
package import Wire

// J4. Beside a record's subjects, its closed part may have facts that only keepers see.

/// Arguments that bring such facts. The trail keeps the arguments without them.
protocol Particular {
  /// - Returns: Their encoding; empty if there are none.
  mutating func takeParticulars() -> [UInt8]
}

extension RecordClosed {
  init(_ named: RecordSubjects, particulars: [UInt8]) {
    self.init()
    (subjects, elements, by) = (named.subjects, named.elements, named.by)
    self.particulars = particulars.data
  }

  /// The part that calls name.
  package var named: RecordSubjects {
    var named = RecordSubjects()
    (named.subjects, named.elements, named.by) = (subjects, elements, by)
    return named
  }

  /// `nil` if the record has none.
  package func particulars<Value: WireMessage>(as type: Value.Type) -> Value? {
    particulars.isEmpty ? nil : Value(stored: particulars.octets)
  }
}

extension CallScope {
  func closedPart(of record: AssetID) -> RecordClosed { closed(of: record, as: RecordClosed.self) }
}
