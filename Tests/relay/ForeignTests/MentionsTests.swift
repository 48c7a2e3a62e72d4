import Cryptography
import Foundation
import Testing

@testable import ForeignGateway

@Suite("The numbers in a record that cannot be read")
struct MentionsTests {
  private static let file = Data(
    "<Invoice><Note>冲红</Note><Related>0058273685</Related><Amount>12".utf8)

  @Test(
    "They are found through the usual encodings, also in a part",
    arguments: [
      Array(file), file.flatMap { [$0, 0] }, Array(#"{"file": "0x\#(file.hex.dropLast())"#.utf8),
      Array(#"{"file": "\#(file.base64EncodedString().dropLast(5))"#.utf8),
      Array(file.base64EncodedData().base64EncodedData()),
      Array(
        (Data([0xfc, 0x00, 0x01]) + file).base64EncodedString().replacing("/", with: "_").utf8),
      Array(
        file.base64EncodedString(options: [.lineLength64Characters, .endLineWithLineFeed])
          .replacing("\n", with: "\\n").utf8),
    ] as [[UInt8]])
  func encodings(_ record: [UInt8]) {
    let numbers = Mentions.numbers(in: [record])
    #expect(Mentions.names("46:0058273685", in: numbers.contains))
    #expect(!Mentions.names("46:0000000012", in: numbers.contains))
  }

  @Test("Among very many, an invoice's number stays")
  func many() {
    let record = (0..<5_000).map { "\($0)" }.joined(separator: " ") + " 0058273685"
    let numbers = Mentions.numbers(in: [Array(record.utf8)])
    #expect(numbers.count == 256 && numbers.first == "0058273685")
  }
}
