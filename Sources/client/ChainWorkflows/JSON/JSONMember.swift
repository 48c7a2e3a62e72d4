extension [UInt8] {
  /// The text of one member's value in a well-formed JSON object, byte for byte. Decoding and
  /// encoding it again would rewrite its amounts as binary fractions.
  package func jsonMember(named name: String) -> [UInt8]? {
    let wanted = Array("\"\(name)\"".utf8)
    var depth = 0
    var textStart: Int?
    var isEscaped = false
    var lastText: Range<Int> = 0..<0
    var valueStart: Int?
    for (offset, byte) in enumerated() {
      if let start = textStart {
        if !isEscaped, byte == UInt8(ascii: "\"") {
          textStart = nil
          lastText = start..<offset + 1
        }
        isEscaped = !isEscaped && byte == UInt8(ascii: "\\")
        continue
      }
      switch Unicode.Scalar(byte) {
      case "\"": textStart = offset
      case "{", "[": depth += 1
      case ":" where depth == 1 && self[lastText].elementsEqual(wanted): valueStart = offset + 1
      case "," where depth == 1, "}" where depth == 1:
        if let valueStart { return Array(self[valueStart..<offset].drop { $0 <= 0x20 }) }
      case "}", "]": depth -= 1
      default: break
      }
    }
    return nil
  }
}
