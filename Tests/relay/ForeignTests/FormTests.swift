import Cryptography
import ForeignChains
import ForeignNodes
import Foundation
import Testing
import Wire

@Suite("Hashes, encodings, templates and trust roots of foreign chains")
struct FormTests {
  private func json(_ text: String) throws -> ForeignValue {
    try #require(ForeignValue(json: Array(text.utf8)))
  }
  private func hex(_ byte: String, _ count: Int = 32) -> String {
    String(repeating: byte, count: count)
  }

  @Test("The proof of a FISCO BCOS 3.0 node is named as such, and not called malformed")
  func oldProof() throws {
    let receipt = try json(#"{"receiptProof": [{"left": [], "right": ["\#(hex("01"))"]}]}"#)
    let fault = #expect(throws: ForeignFault.self) { try Inspection.proof(in: receipt) }
    #expect(fault?.cause == .oldNode && fault?.remedy.contains("3.2 or later") == true)
  }

  @Test(
    "Keccak-256 gives its known answers",
    arguments: [
      (0, "c5d2460186f7233c927e7db2dcc703c0e500b653ca82273b7bfad8045d85a470"),
      (3, "b9a5dc0048db9a7d13548781df3cd4b2334606391f75f40c14225a92f4cb3537"),
      (135, "34367dc248bbd832f4e3e69dfaac2f92638bd0bbd18f2912ba4ef454919cf446"),
      (136, "a6c4d403279fe3e0af03729caada8374b5ca54d8065329a3ebcaeb4b60aa386e"),
      (137, "d869f639c7046b4929fc92a4d988a8b22c55fbadb802c0c66ebcd484f1915f39"),
      (300, "5b7e0e47a96f32a88b4f14ca177982790807c40e1a105742ba0fc1babe1ef826"),

    ])
  func keccak(_ count: Int, _ digest: String) {
    #expect(Keccak256.hash([UInt8](repeating: 0x61, count: count)).hex == digest)
  }

  @Test("Headers and receipts have the hashes that another program computes by the formula")
  func formulas() throws {
    let header = try ForeignHeader(
      json: json(
        """
        {"version": 3, "parentInfo": [{"blockNumber": 6, "blockHash": "0x\(hex("01"))"}],
         "txsRoot": "0x\(hex("02"))", "receiptsRoot": "0x\(hex("03"))", "stateRoot": "0x\(hex("04"))",
         "number": 7, "gasUsed": "21000", "timestamp": 1700000000000, "sealer": 1, "extraData": "0x09",
         "sealerList": ["0x\(hex("05", 64))", "0x\(hex("06", 64))"], "consensusWeights": [1, 2]}
        """))
    #expect(
      header.hash(.sm).hex == "3a9b3c9cb9099c000e196416998b0003cfa1fe53602d444df40543450ee6567d")
    let receipt = try ForeignReceipt(
      json: json(
        """
        {"version": 1, "gasUsed": "21000", "contractAddress": "0xab", "status": 16, "output": "0x07",
         "effectiveGasPrice": "0x1", "blockNumber": 7,
         "logEntries": [{"address": "cd", "topics": ["0x\(hex("08"))"], "data": "0x09"}]}
        """))
    #expect(
      receipt.hash(.sm).hex == "6deb959aa76d7250c4f26f702d6d96c816f9047179cc8acddbe4d13129298ff9")
  }

  private static let prices = """
    , "value": "0x1", "gasPrice": "0x2", "gasLimit": 3, "maxFeePerGas": "0x4",
    "maxPriorityFeePerGas": "0x5", "extension": [7, 200]
    """

  @Test(
    "Transactions have the hashes that another program computes, with both forms of the nonce",
    arguments: [
      (0, "9906eda8ccf57bf1a6cd27f9d268ccb0a30cbd20f8624beba5a3786c33c9814f"),
      (1, "3f25308c08899aa12f718443bd000621c623c70829ad2c0d4f0f59e4459a1604"),
      (2, "7ad08b031c418891e5a043d6bf99383b3b975b97aed893a81e93445698626ca0"),
    ], ["12", "3132"])
  func transactions(_ known: (version: Int, hash: String), _ nonce: String) throws {
    func inspect(version: Int, input: String) throws -> Inspection {
      let block = """
        {"version": 3, "parentInfo": [{"blockNumber": 6, "blockHash": "0x\(hex("01"))"}],
         "txsRoot": "0x\(known.hash)", "receiptsRoot": "0x\(hex("03"))", "hash": "0x00",
         "stateRoot": "0x\(hex("04"))", "number": 7, "gasUsed": "0", "timestamp": 1, "sealer": 0,
         "extraData": "0x", "sealerList": [], "consensusWeights": [],
         "transactions": [{"version": \(version), "hash": "0x\(known.hash)", "chainID": "c",
           "groupID": "g", "blockLimit": 9, "nonce": "\(nonce)", "to": "0xab", "input": "\(input)"
           \(version > 0 ? Self.prices : "")}]}
        """
      return try Inspection(fisco: json(block), receipt: nil)
    }
    for (input, isAltered) in [("0x01", false), ("0x02", true)] {
      let found = try inspect(version: known.version, input: input)
      #expect(found.faults.contains { $0.contains("transaction") } == isAltered)
      #expect(found.unchecked == [])
    }
    #expect(try inspect(version: 3, input: "0x01").unchecked == [known.hash])
  }

  @Test(
    "JSON with a name twice in one object is refused",
    arguments: [
      (#"{"fen": 1, "fen": 2}"#, false), (#"[{"a": {"fen": 1, "f\u0065n": 1}}]"#, false),
      (#"{"fen": {"fen": 1}, "a:\"": [{"fen": ":"}, {"fen": 2}]}"#, true),
    ])
  func namesTwice(_ text: String, _ isRead: Bool) {
    #expect((ForeignValue(json: Array(text.utf8)) != nil) == isRead)
  }

  @Test("Each leaf's proof leads to the root, and no other leaf's does", arguments: 1...9)
  func trees(_ count: Int) {
    let leaves = (0..<count).map { sha256([UInt8($0)]) }
    let tree = FISCOTree(leaves, .sm)
    for (index, leaf) in leaves.enumerated() {
      #expect(FISCOTree.index(of: leaf, by: tree.proof(of: index), in: tree.root, .sm) == index)
      #expect(
        FISCOTree.index(of: sha256([99]), by: tree.proof(of: index), in: tree.root, .sm) == nil)
    }
  }

  @Test("Solidity's values have one encoding")
  func solidity() throws {
    let function = try Solidity("f(int64 n, string s, bool b)")
    let bytes = try function.encode([.number("-2"), .text("票"), .flag(true)])
    let words = [
      hex("ff", 31) + "fe", hex("00", 31) + "60", hex("00", 31) + "01", hex("00", 31) + "03",
      "e7a5a8" + hex("00", 29),
    ]
    #expect(bytes.hex == words.joined())
    #expect(try function.decode(bytes) == json(#"{"n": -2, "s": "票", "b": true}"#))
    for wrong in [bytes + [0], Array(bytes.dropLast()), bytes.dropLast() + [1], []] {
      #expect(throws: ForeignFault.self) { try function.decode(wrong) }
    }
    #expect(try Solidity("transfer(address,uint256)").topic(.ecdsa).prefix(4).hex == "a9059cbb")
    for (type, value) in [
      ("uint8", "256"), ("uint256", "-1"), ("int8", "128"), ("uint256", "1.5"), ("address", "0x01"),
    ] {
      #expect(throws: ForeignFault.self) { try Solidity("f(\(type))").encode([.text(value)]) }
    }
  }

  @Test(
    "Templates convert what they are told to, and guess nothing",
    arguments: [
      (#""{a|fen}""#, "1230"), (#""{n|fen}""#, "10"), (#""{l.0|yuan}""#, #""0.05""#),
      (#""{d|date}""#, "20250810"),
      (#""{a}:{l.1}""#, #""12.30:6""#), (#""{t}""#, #""{a}""#), (#"{"x": "{no|optional}"}"#, "{}"),
      (#"{"$each": "{l}", "as": {"v": "{.}"}}"#, #"[{"v":5},{"v":6}]"#),
      (#""{big}""#, "12345678901234567891"),
      (#""{no}""#, nil), (#""{fine|fen}""#, nil), (#""{t|fen}""#, nil), (#""{t|base64}""#, nil),
      (#""x{l}""#, nil),
    ] as [(String, String?)])
  func templates(_ template: String, _ filled: String?) throws {
    let record = try json(
      """
      {"a": "12.30", "n": 0.1, "l": [5, 6], "d": "2025-08-10", "t": "{a}", "fine": "1.005",
       "big": 12345678901234567891}
      """)
    let form = try json(template)
    #expect(
      (try? form.filled(from: record)).map { String(decoding: $0.json, as: UTF8.self) } == filled)
  }

  private func root(_ old: String, _ new: String) throws -> TrustRoot {
    let text = try #"{"recipient": "r", "purpose": "p", \#(MemoryFabric().root())}"#
    return try TrustRoot(decoding: Array(text.replacing(old, with: new).utf8))
  }

  @Test(
    "A policy counts distinct organisations",
    arguments: [
      ("OR('A.peer', 'B.peer')", true), ("OutOf(1, 'A.member', 'B.peer')", true), ("ANY", true),
      ("MAJORITY", false),
      ("OutOf(2, 'A.peer', 'B.peer')", false), ("OR(AND('A.peer', 'B.peer'), 'B.peer')", false),
    ])
  func policies(_ policy: String, _ isEnough: Bool) throws {
    let read = try #require(try root("AND('A.peer', 'B.peer')", policy).fabric).endorsementPolicy
    #expect(read.isSatisfied(by: ["A", "A"]) == isEnough)
    #expect(read.isSatisfied(by: read.smallestSet(preferring: ["A"])))
  }

  @Test(
    "A wrong trust root is refused with its field",
    arguments: [
      ("'B.peer'", "'A.peer'", "policy is"), ("'B.peer'", "'C.peer'", "policy names C"),
      ("'B.peer'", "'B.client'", "policy is"),
      ("AND(", "OutOf(0, ", "policy is"), ("AND(", "OutOf(3, ", "policy is"),
      (#""id": "B""#, #""id": "A""#, "has A twice"),
      ("{file|base64}", "{file|base65}", "has a filter"), ("{ids}", "{ids", "lacks a }"),
      (#"["Read", "{.}"]"#, #"["{f}"]"#, "function's name"),
      ("bureau.unknown_voucher", "No!", "the refusal 'No!'"),
      (#""key": "{key}""#, #""when": {"key": 0}"#, "names no field"),
      (
        #""refusals""#, #""result": {"answer": "{.}", "values": {}}, "refusals""#,
        "no value for done"
      ),
      (#""purpose": "p""#, #""purpose": "p", "firstBlock": 0"#, "firstBlock"),
    ])
  func wrongRoots(_ old: String, _ new: String, _ words: String) {
    let fault = #expect(throws: ForeignFault.self) { try root(old, new) }
    #expect(fault?.cause == .trustRoot && fault?.detail.contains(words) == true, "\(fault as Any)")
  }

  @Test(
    "Two organisations cannot have one root, nor a peer's certificate for one",
    arguments: ["a", "b-peer"])
  func sharedRoot(_ name: String) {
    #expect(throws: ForeignFault.self) { try root(TestMember.entry("b"), TestMember.entry(name)) }
  }
}
