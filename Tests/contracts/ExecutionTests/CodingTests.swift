import BuiltinContracts
import Foundation
import SwiftProtobuf
import TestSupport
import Testing
import Wire

/// The generated readers and writers against their twin, the library's coder.
@Suite("Coding in one pass")
struct CodingTests {
  /// `YILIAN_CODING_ROUNDS=1000` for a long run.
  private static let rounds =
    ProcessInfo.processInfo.environment["YILIAN_CODING_ROUNDS"].flatMap { Int($0) } ?? 4

  private static let types: [any Message.Type] =
    BuiltinContracts.all.flatMap { $0.methods.map(\.arguments) + $0.assets.compactMap(\.value) } + [
      WireTransactionBody.self, WireAssetEvent.self, WireReceipt.self, WireBlock.self,
      WireProofBundle.self, WireGenesis.self, WireChange.self, WireStatusResponse.self,
      WireSubmissionsResponse.self,
    ]

  /// At the edges of every type of number, also padded and too long.
  private static let varints: [[UInt8]] = {
    let full = [UInt8](repeating: 0xff, count: 9)
    return [[0], [1], [2], [0x7f], [0x80, 1], [0x81, 0], full + [1], full + [2]]
      + [7, 15, 16].map { Array(full.prefix(4)) + [$0] }
  }()

  /// With a byte order mark, a zero, an overlong form and a surrogate.
  private static let texts: [[UInt8]] = [
    [], [0x61], Array("票据".utf8), [0xef, 0xbb, 0xbf, 0x61], [0], [0xc0, 0x80], [0xed, 0xa0, 0x80],
    Array(repeating: 0x61, count: 130),
  ]

  @Test("For any bytes both give the same message or the same fault, and write the same bytes")
  func twins() throws {
    var random = SeededGenerator(seed: 14)
    var verdicts: [Bool] = []
    for type in Self.types {
      let type = try #require(type as? any WireMessage.Type)
      for _ in 0..<Self.rounds { verdicts += compare(type, &random) }
    }
    #expect(verdicts.count / 10..<verdicts.count / 2 ~= verdicts.count { $0 })
  }

  @Test("Lengths of inner messages are right at each size", arguments: [125, 126, 16_380, 16_381])
  func lengths(_ count: Int) {
    let call = WireCall.with { $0.arguments = Data(count: count) }
    let body = WireTransactionBody.with { $0.calls = [call, WireCall(), call] }
    #expect(isAccepted(libraryBytes(body), as: WireTransactionBody.self))
  }

  @Test("A message that was decoded in part is written with the fields that it does not know")
  func unknownFields() throws {
    let whole = InvoiceState.with { ($0.head.owner, $0.facts.code) = ("patient", "4606") }.encoded
    #expect(try RecordCommon(serializedBytes: whole).encoded == whole)
  }

  private func compare<M: WireMessage>(_ type: M.Type, _ random: inout SeededGenerator) -> [Bool] {
    let fields = (0..<30).map { _ in field(depth: 0, &random) }
    var options = BinaryDecodingOptions()
    options.discardUnknownFields = true
    var message = M()
    for field in fields { try? message.merge(serializedBytes: field, options: options) }
    let whole = libraryBytes(message)
    var inputs =
      [whole, whole + whole, whole.dropLast()] + fields + fields.prefix(5).map { whole + $0 }
    for place in whole.indices.shuffled(using: &random).prefix(16) {
      inputs.append(whole)
      inputs[inputs.count - 1][place] ^= 1 << UInt8.random(in: 0..<8, using: &random)
    }
    return inputs.map { isAccepted($0, as: type) }
  }

  private func field(depth: Int, _ random: inout SeededGenerator) -> [UInt8] {
    let number = Int.random(in: 1...Int.random(in: 1...24, using: &random), using: &random)
    let varint = Self.varints.randomElement(using: &random) ?? []
    var writer = WireWriter()
    switch Int.random(in: 0..<(depth < 3 ? 5 : 3), using: &random) {
    case 0:
      writer.bool(number, true)
      return writer.bytes.dropLast() + varint
    case 1: writer.bytes(number, varint + [1])
    case 2: writer.bytes(number, Self.texts.randomElement(using: &random) ?? [], evenEmpty: true)
    default: writer.bytes(number, field(depth: depth + 1, &random))
    }
    return writer.bytes
  }

  private func isAccepted<M: WireMessage>(_ bytes: [UInt8], as type: M.Type) -> Bool {
    let own = Result { () throws(WireFault) in try M(strict: bytes, limit: .max) }
    let expected = libraryVerdict(bytes, type)
    #expect(own.map { libraryBytes($0) } == expected, "\(type): \(bytes)")
    #expect(own.map(\.encoded) == expected, "\(type): \(bytes)")
    return expected == .success(bytes)
  }

  // Who knows no more than `Message` gets the library's coder.

  private func libraryBytes(_ message: some Message) -> [UInt8] { message.encoded }

  private func libraryVerdict<M: Message>(_ bytes: [UInt8], _: M.Type) -> Result<[UInt8], WireFault>
  {
    Result { () throws(WireFault) in try M(strict: bytes, limit: .max).encoded }
  }
}
