import BuiltinContracts
import Cryptography
import Foundation
import HTTPServer
import SwiftProtobuf
import Testing
import Wire
import Workflows

@testable import Desk

@Suite("Messages as JSON") struct MessageTests {
  /// Messages that each have one field set, however deep: as the desk spells them, and as Protocol
  /// Buffers do.
  private func samples(_ message: String, _ number: Int64) -> [(own: JSON, official: JSON)] {
    Schema.fields(of: message).flatMap { field in
      let (size, name) = (number & .max, JSON.text(field.parts.last?.name ?? "票\(number)"))
      let values: [(own: JSON, official: JSON)] =
        switch field.type {
        case "bytes": [("00ff10", "AP8Q")]
        case "bool": [(true, true)]
        case "uint32": [(.number(size & 0xffff_ffff), .number(size & 0xffff_ffff))]
        case "uint64": [(.number(size), "\(size)")]
        case "sint64": [(.number(number), "\(number)")]
        default: field.isMessage ? samples(field.type, number) : [(name, name)]
        }
      func object(_ value: JSON) -> JSON {
        [field.name: field.isRepeated ? [value, value] : value]
      }
      return values.map { (JSON([], as: message) + object($0.own), object($0.official)) }
    }
  }

  @Test(
    "Every value and every step's arguments mean what Protocol Buffers make of them",
    arguments: [0, 1, -1, 128, 1 << 35, Int64.max, .min])
  func twin(number: Int64) throws {
    let types = Kind.all.flatMap {
      $0.contract.assets.compactMap(\.value) + $0.steps.map(\.method.arguments)
    }
    #expect(types.count > 40)
    for type in types {
      let name = type.protoMessageName
      for (own, official) in samples(name, number) {
        let bytes = try type.init(jsonUTF8Bytes: official.encoded).encoded
        #expect(JSON(bytes[...], as: name) == own, "\(name)")
        #expect(try type.init(serializedBytes: own.encoded(as: name)).encoded == bytes, "\(name)")
      }
    }
  }

  @Test(
    "A wrong value is refused with the path of its field",
    arguments: [
      ("uses", "-1"), ("uses", "4294967296"), ("expiresMs", "\"5\""), ("outlet", "\"door\""),
      ("kinds", "\"invoice\""), ("code", "\"xyz\""), ("porpose", "\"a\""), ("purpose", "[]"),
    ])
  func wrong(field: String, value: String) throws {
    let json = try #require(JSON.read("{\"facts\": {\"\(field)\": \(value)}}".utf8))
    let problem = #expect(throws: Problem.self) {
      try json.encoded(as: AuthorisationRequest.protoMessageName)
    }
    #expect(problem?.field == "facts.\(field)")
  }

  @Test("Half a fen is no amount, and what is nested deeply is no request")
  func unread() {
    #expect(JSON.read("[100.5]".utf8) == nil)
    #expect(
      JSON.read((String(repeating: "[", count: 500) + String(repeating: "]", count: 500)).utf8)
        == nil)
  }

  @Test("A contract that the desk has never heard of gets routes and columns from its declaration")
  func declared() throws {
    let known = SettlementContract.contract
    let kind = try #require(Kind(Contract("visit", methods: known.methods, assets: known.assets)))
    let paths = Set(kind.withDomain.routes.map(\.path))
    #expect(paths.isSuperset(of: ["/v1/visit", "/v1/visit/{key}/trail", "/v1/visit/{key}/refund"]))
    #expect(kind.columns.contains { $0.name == "totalFen" })
  }

  @Test("No two routes share a path or a name, and no column hides a parameter")
  func distinct() {
    #expect(Set(Desk.routes.map { $0.method + $0.path }).count == Desk.routes.count)
    #expect(Set(Desk.routes.map(\.name)).count == Desk.routes.count)
    for kind in Kind.all {
      let names = kind.columns.map(\.name) + ["limit", "cursor", "text", "key", "position"]
      #expect(Set(names).count == names.count, "\(kind.name)")
    }
  }
}
