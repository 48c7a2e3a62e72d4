internal import Cryptography
internal import Foundation
internal import LedgerModel

/// A function or an event of a Solidity contract, and the encoding of its values.
///
/// It knows `string`, `bytes`, `bytes32`, `address`, `bool` and whole numbers of up to 127 bits.
package struct Solidity: Sendable {
  struct Parameter: Sendable {
    let type: String
    let isIndexed: Bool
    let name: String

    var isDynamic: Bool { type == "string" || type == "bytes" }
  }

  private static let wordBytes: Int = 32

  private let name: String
  let parameters: [Parameter]

  /// - Parameter declaration: As in `Issued(string code, uint256 indexed amount)`.
  package init(_ declaration: String) throws(ForeignFault) {
    let parts = declaration.split(omittingEmptySubsequences: false) { $0 == "(" || $0 == ")" }
    try require(
      parts.count == 3 && !parts[0].isEmpty && parts[2].isEmpty,
      "'\(declaration)' is not of the form name(type name, type name)")
    name = String(parts[0])
    var parameters: [Parameter] = []
    for text in parts[1].split(separator: ",") {
      let words = text.split(separator: " ").map(String.init)
      let type = words.first ?? ""
      try require(
        ["string", "bytes", "bytes32", "address", "bool"].contains(type) || Self.bits(type) != nil,
        "the type '\(type)' is not string, bytes, bytes32, address, bool, or such as uint256")
      let name = words.dropFirst().last { $0 != "indexed" } ?? "\(parameters.count)"
      parameters.append(Parameter(type: type, isIndexed: words.contains("indexed"), name: name))
    }
    self.parameters = parameters
  }

  private static func bits(_ type: String) -> Int? {
    let digits = type.trimmingPrefix("u")
    guard digits.hasPrefix("int"), let bits = Int(digits.dropFirst(3)) else { return nil }
    return 8...256 ~= bits && bits.isMultiple(of: 8) ? bits : nil
  }

  /// The first topic of an event's logs. Its first four bytes select a function.
  package func topic(_ suite: FISCOSuite) -> [UInt8] {
    suite.hash(Array("\(name)(\(parameters.map(\.type).joined(separator: ",")))".utf8))
  }

  /// The values of the parameters that are not indexed.
  package func encode(_ values: [ForeignValue]) throws(ForeignFault) -> [UInt8] {
    let plain = parameters.filter { !$0.isIndexed }
    var (head, tail) = ([UInt8](), [UInt8]())
    for (parameter, value) in zip(plain, values) {
      guard parameter.isDynamic else {
        guard let word = Self.word(value, parameter.type) else {
          throw ForeignFault(
            .mapping, "\(parameter.name) of \(name) is '\(value.text ?? "")', no \(parameter.type)")
        }
        head += word
        continue
      }
      let bytes = value.argument
      head += Self.word(Int128(plain.count * Self.wordBytes + tail.count))
      tail += Self.word(Int128(bytes.count)) + bytes
      tail += repeatElement(0, count: -bytes.count & (Self.wordBytes - 1))
    }
    return head + tail
  }

  /// The parameters by their names. Only their one encoding is read, so a log cannot borrow bytes
  /// from the next. An indexed text is its hash.
  package func decode(_ data: [UInt8], topics: [[UInt8]] = []) throws(ForeignFault) -> ForeignValue
  {
    let malformed = ForeignFault(.mapping, "\(data.count) bytes are not the values of \(name)")
    func word(at offset: Int) -> [UInt8] { Array(data.dropFirst(offset).prefix(Self.wordBytes)) }
    func length(at offset: Int) -> Int? {
      Self.number(word(at: offset)).flatMap { 0...Int128(data.count) ~= $0 ? Int($0) : nil }
    }
    var (fields, plain, topics) = ([String: ForeignValue](), [ForeignValue](), topics[...])
    for parameter in parameters {
      let offset = plain.count * Self.wordBytes
      var value: ForeignValue?
      if parameter.isIndexed {
        value = topics.popFirst().flatMap {
          Self.value($0, parameter.isDynamic ? "bytes32" : parameter.type)
        }
      } else if !parameter.isDynamic {
        value = Self.value(word(at: offset), parameter.type)
      } else if let start = length(at: offset), let count = length(at: start) {
        let bytes = Array(data.dropFirst(start + Self.wordBytes).prefix(count))
        value = parameter.type == "bytes" ? .bytes(bytes) : ForeignValue.bytes(bytes).asText
      }
      guard let value else { throw malformed }
      fields[parameter.name] = value
      if !parameter.isIndexed { plain.append(value) }
    }
    guard topics.isEmpty, try encode(plain) == data else { throw malformed }
    return .fields(fields)
  }

  private static func word(_ number: Int128) -> [UInt8] {
    repeatElement(number < 0 ? 0xff : 0, count: 16) + number.bigEndianBytes
  }

  private static func number(_ word: [UInt8]) -> Int128? {
    let number = word.suffix(16).reduce(Int128(0)) { $0 &<< 8 | Int128($1) }
    return Self.word(number) == word ? number : nil
  }

  private static func word(_ value: ForeignValue, _ type: String) -> [UInt8]? {
    switch type {
    case "bool": return value.text.flatMap { Bool($0) }.map { word($0 ? 1 : 0) }
    case "address", "bytes32":
      guard let bytes = value.hexadecimal, bytes.count == (type == "address" ? 20 : wordBytes)
      else { return nil }
      return repeatElement(0, count: wordBytes - bytes.count) + bytes
    default:
      guard let number = value == .null ? 0 : value.text.flatMap({ Int128($0) }),
        let bits = bits(type),
        type.hasPrefix("u") ? number >= 0 && number >> bits == 0 : -1...0 ~= number >> (bits - 1)
      else { return nil }
      return word(number)
    }
  }

  private static func value(_ word: [UInt8], _ type: String) -> ForeignValue? {
    guard word.count == wordBytes else { return nil }
    return switch type {
    case "bool": .flag(word.last == 1)
    case "address": .text("0x" + word.suffix(20).hex)
    case "bytes32": .text("0x" + word.hex)
    default: number(word).map { .number("\($0)") }
    }
  }
}

extension ForeignValue {
  fileprivate var asText: ForeignValue? { text.map(Self.text) }
}
