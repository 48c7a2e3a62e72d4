internal import Wire

// The coding of the one list of an enumeration's cases that the schemas have.

extension WireReader {
  static func enumeration(of varint: UInt64) -> RecordCare? {
    Int32(exactly: Int64(bitPattern: varint)).flatMap { RecordCare(rawValue: Int($0)) }
  }
}

extension WireWriter {
  static func varint(of value: RecordCare) -> UInt64 { UInt64(truncatingIfNeeded: value.rawValue) }
}
