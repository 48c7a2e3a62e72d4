import Documents
import Testing

@testable import PaymentWorkflows
@testable import RecordWorkflows

@Suite struct MisreadNameTests {
  /// 郑伟, 毛茅, 陆路 and 钱平 in GB18030. Each is valid UTF-8 too.
  private static let misread: [[UInt8]] = [
    [0xD6, 0xA3, 0xCE, 0xB0], [0xC3, 0xAB, 0xC3, 0xA9], [0xC2, 0xBD, 0xC2, 0xB7],
    [0xC7, 0xAE, 0xC6, 0xBD],
  ]

  /// Each table up to its last cell, which is the name.
  private static let tables: [TableKind: String] = [
    .payees: "payment,claims,account,amount,name\nP1,C1,9900000000000301,88.80,",
    .claimPayees: "claims,account,name\n460000:C1,9900000000000301,",
    .monthPayees: "institution,account,name\nH1,9900000000000301,",
    .account: "person,region,insurance,from,name\n460106201101199865,460100,310,2025-01-01,",
    .paper: "number,code,issueDate,careDate,care,institution,institutionName,person,amount,funded,"
      + "name\n123456,46060125,2024-09-10,2024-09-10,inpatient,H46010000034,H,"
      + "460106201101199865,500,392,",
  ]

  private func read(_ kind: TableKind, name: [UInt8]) throws {
    try read(kind, #require(Self.tables[kind]), name)
  }

  private func read(_ kind: TableKind, _ table: String, _ lastCell: [UInt8]) throws {
    let file = Array(table.utf8) + lastCell + [0x0A]
    let today = try #require(CalendarDate(number: 20_250_101))
    _ = try kind.read(ByteSource(file), named: "table.csv", TableReading.Options(today: today))
  }

  @Test("A name that its encoding made into other letters is refused", arguments: tables.keys)
  func refused(kind: TableKind) {
    for name in Self.misread {
      let error = #expect(throws: (any Error).self) { try read(kind, name: name) }
      #expect("\(String(describing: error))".contains("encoding"))
    }
  }

  @Test(
    "A misread bank or city is refused too",
    arguments: [TableKind.payees, .claimPayees, .monthPayees], ["bank", "city"])
  func bankAndCity(kind: TableKind, column: String) throws {
    let table = try #require(Self.tables[kind]).replacing("name\n", with: "name,\(column)\n")
    try read(kind, table + "Li Wei,", Array("石狮".utf8))
    let error = #expect(throws: (any Error).self) {
      try read(kind, table + "Li Wei,", [0xCA, 0xAF, 0xCA, 0xA8])
    }
    #expect("\(String(describing: error))".contains("encoding"))
  }

  @Test("The names of identity cards and passports pass", arguments: tables.keys)
  func accepted(kind: TableKind) throws {
    for name in ["郑伟", "买买提·艾力", "刘䶮", "示例γ刀中心", "José Müller", "Nguyễn Văn An", "O’Neil"] {
      try read(kind, name: Array(name.utf8))
    }
  }

  @Test("A sealed table opens with the name that was reviewed")
  func sealed() throws {
    let file = Array(try #require(Self.tables[.payees]).utf8) + Self.misread[0]
    #expect(try PayeeTable(file).payees.map { Array($0.name.utf8) } == [Self.misread[0]])
  }
}
