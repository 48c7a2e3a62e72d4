import Testing

@testable import Documents

@Suite("Catalogues")
struct CatalogueTests {
  /// A catalogue, how many columns it has, where they are, and how its codes begin.
  private typealias Form = (
    call: String, columns: Int, code: Int, name: Int, valid: Int, version: Int, codes: String
  )

  /// As the interface documents them, in older and newer versions.
  private static let catalogues: [Form] = [
    ("1301", 92, 0, 1, 78, 82, "XZ99A"), ("1301", 97, 0, 1, 78, 82, "XZ99A"),
    ("1302", 29, 0, 1, 13, 17, "T0001"), ("1302", 33, 0, 1, 13, 17, "T0001"),
    ("1303", 78, 0, 1, 64, 70, "Z99"), ("1305", 16, 0, 9, 6, 14, "0011"),
    ("1306", 71, 0, 1, 67, 69, "C0101"), ("1307", 24, 10, 11, 18, 22, "Z99."),
    ("1308", 24, 10, 11, 18, 22, "99.99"), ("1309", 16, 0, 14, 5, 9, "M999"),
    ("1310", 15, 1, 2, 5, 9, "DRG"), ("1311", 15, 1, 2, 3, 7, "RJ"),
    ("1313", 11, 1, 2, 5, 9, "M8000/"), ("1314", 14, 5, 6, 8, 12, "A01."),
    ("1315", 14, 5, 6, 8, 12, "B01."),
  ]

  @Test("Every catalogue is recognised by its columns, and its entries have their values")
  func everyCatalogue() throws {
    for catalogue in Self.catalogues {
      let rows = (0..<30).map { row in
        var cells = [String](repeating: "null", count: catalogue.columns)
        cells[catalogue.code] = "\(catalogue.codes)\(100 + row)"
        cells[catalogue.name] = "示例\(row)"
        cells[catalogue.valid] = row == 7 ? "0" : "1"
        cells[catalogue.version] = "ZZ_20260101"
        return cells.joined(separator: "\t")
      }
      let file = try #require(try Self.file(rows), "\(catalogue.call)")
      #expect(file.call == catalogue.call)
      var reader = try file.entries()
      for row in 0..<30 {
        let entry = try #require(try reader.next())
        #expect(entry.code == "\(catalogue.codes)\(100 + row)")
        #expect(entry.name == "示例\(row)")
        #expect(entry.isValid == (row != 7))
        #expect(entry.version == "ZZ_20260101")
      }
      #expect(try reader.next() == nil)
    }
  }

  @Test("The newest version of a code counts, wherever it stands")
  func versions() throws {
    func row(_ code: String, _ version: String, _ valid: String) -> String {
      var cells = [String](repeating: "", count: 29)
      (cells[0], cells[1], cells[13], cells[17]) = (code, "示例", valid, version)
      cells[12] = "9999-12-31 00:00:00.0"
      return cells.joined(separator: "\t")
    }
    let file = try #require(
      try Self.file([row("T1", "Z_20250601", "1"), row("T2", "Z_20250601", "1"), row("T1", "Z_20250101", "0")]))
    let index = try CatalogueIndex(file)
    #expect([index.entries, index.codes, index.ended] == [3, 2, 1])
    var reader = try file.entries()
    for (place, isNewest) in [true, true, false].enumerated() {
      let entry = try #require(try reader.next())
      #expect(index.isNewest(entry, at: place) == isNewest)
      #expect(entry.until == nil)
    }
  }

  @Test("One entry with line breaks in its cells is a catalogue too")
  func singleEntry() throws {
    var cells = [String](repeating: "null", count: 29)
    (cells[0], cells[1], cells[13], cells[17]) = ("T1", "示例", "1", "Z_20250601")
    (cells[4], cells[20]) = ("一\n二", "三\n四\n五")
    let file = try #require(try Self.file([cells.joined(separator: "\t")]))
    var reader = try file.entries()
    #expect(try reader.next()?.version == "Z_20250601")
    #expect(try reader.next() == nil)
  }

  @Test("A header names the columns in any order")
  func header() throws {
    let rows = [
      "ver\tMED_LIST_CODG\tregName\tvali_flag\tbegndate", "1\tX1\t示例片\t1\t2025-01-01",
      "1\tX2\t示例丸\t1\t2025/1/2",
    ]
    let file = try #require(try Self.file(rows))
    var reader = try file.entries()
    let entry = try #require(try reader.next())
    #expect([entry.code, entry.registeredName, entry.version] == ["X1", "示例片", "1"])
  }

  @Test("A page of JSON gives mappings, price limits and shares")
  func page() throws {
    let json = """
      {"infcode": "0", "output": {"data": [
      {"hilist_code": "001", "hilist_pric_uplmt_amt": 12.345678, "vali_flag": "1"},
      {"hilist_code": "002", "selfpay_prop": "0.1000", "selfpay_prop_psn_type": "1101"},
      {"med_list_codg": "X1", "hilist_code": "003", "begndate": "20250101"},
      {"medins_list_codg": "H-9", "med_list_codg": "X2", "fixmedins_code": "H99020100007"}]}}
      """
    let reading = try FileReader().read(ByteSource(Array(json.utf8)))
    guard case .cataloguePage(let entries) = reading.content else {
      Issue.record("another kind")
      return
    }
    #expect(entries.map(\.code) == ["001", "002", "X1", "X2"])
    #expect(entries[0].priceLimit?.description == "12.345678")
    #expect(entries[1].selfPaidShare?.description == "0.1")
    #expect(entries[2].insuranceCode == "003")
    #expect(entries[3].ownCode == "H-9")
  }

  private static func file(_ rows: [String]) throws(DocumentFault) -> CatalogueFile? {
    guard case .catalogue(let file) = try FileReader().read(ByteSource(bytes(rows))).content else {
      return nil
    }
    return file
  }

  private static func bytes(_ rows: [String]) -> [UInt8] {
    Array((rows.joined(separator: "\r\n") + "\r\n").utf8)
  }
}
