import BuiltinContracts
import Clocks
import Documents
import Foundation
import LedgerClient
import LedgerModel
import SwiftProtobuf
import TestSupport
import Testing
import Wording

@testable import ChainWorkflows
@testable import MemoryNation
@testable import RecordWorkflows

@Suite(.enabled(if: TestRules.isNewest)) struct ArchiveFilingTests {
  let disc: CaseDisc
  private let large = 1_200_000

  init() throws { disc = try CaseDisc() }

  private func page(_ seed: Int, bytes: Int = 100) -> String { CaseDisc.page(seed, bytes: bytes) }

  @Test("Pages keep their names and their order, also two equal ones")
  func order() async throws {
    try disc.put([
      "目录.xml": CaseDisc.catalogue("<档号>J042-YB·2026-D30-1</档号><备注>已退还</备注><柜号>7</柜号>"),
      "J042-YB·2026-D30-1/1.txt": page(1), "J042-YB·2026-D30-1/10.txt": page(1),
      "J042-YB·2026-D30-1/2.txt": page(2), "J042-YB·2026-D30-1/Thumbs.db": "x",
    ])
    let outcome = try await disc.file()
    #expect(outcome.recorded == 1 && outcome.refusals == [] && outcome.faults == [])
    let code = "J042-YB·2026-D30-1"
    #expect(try await disc.documents(code) == ["1.txt: page 1", "2.txt: page 2", "10.txt: page 1"])
    let opened = try await disc.open(code)
    #expect(opened.savedFiles.map(\.path) == ["1.json", "1.txt", "2.txt", "10.txt"])
    let entry = String(decoding: opened.files[0].bytes, as: UTF8.self)
    #expect(entry.contains(#""remark":"已退还""#) && entry.contains(#""柜号":"7""#))
  }

  @Test("The ledger keeps the documents that fit, and a check needs a folder for the others")
  func largeCase() async throws {
    var files = Dictionary(
      uniqueKeysWithValues: (1...4).map { ("A/\($0).txt", Optional(page($0, bytes: large))) })
    files["目录.xml"] = CaseDisc.catalogue("<档号>A</档号>")
    try disc.put(files)
    #expect(try await disc.file().notHeld == ["460100:A": ["4.txt"]])
    #expect(
      try await disc.documents("A") == [
        "1.txt: page 1", "2.txt: page 2", "3.txt: page 3", "4.txt: elsewhere",
      ])
    func problems(in folder: String?, lacking: [String] = []) async throws -> [String] {
      let session = disc.chain["insurance"]
      let stated = ArchiveCheck(at: .preservation, lacking: lacking)
      let shelf = try folder.map { try ArchiveShelf(disc.path($0)) }
      try await session.submit(session.check(archive: "460100:A", stated, on: shelf, by: nil))
      return try await disc.state("A").checks.last?.problems ?? ["none"]
    }
    try disc.put(["other/1.txt": page(7), "other/4.txt": page(8)])
    for folder in [nil, "other"] {
      let refusal = await #expect(throws: Objection.self) { try await problems(in: folder) }
      #expect(refusal?.cause == "archive.folder_needed")
    }
    #expect(try await disc.state("A").checks.map(\.stage) == [.filing])
    #expect(try await problems(in: "") == [])
    #expect(try await problems(in: "other", lacking: ["complete"]) == ["missing-document"])
    try disc.put(["A/1.txt": page(9, bytes: large)])
    #expect(try await problems(in: "") == ["other-checksum"])
    try disc.put(["A/1.txt": nil])
    #expect(try await problems(in: "") == [])
    try disc.put(["A/4.txt": page(9, bytes: large)])
    #expect(try await problems(in: "") == ["other-checksum"])
    try disc.put(["A/4.txt": nil])
    #expect(try await problems(in: "A") == ["missing-document"])
  }

  @Test("A packet has the list, and the documents that fit into it")
  func forwarded() async throws {
    var files = Dictionary(
      uniqueKeysWithValues: (1...3).map { ("A/\($0).txt", Optional(page($0, bytes: large))) })
    files["目录.xml"] = CaseDisc.catalogue("<档号>A</档号>")
    try disc.put(files)
    try await disc.file()
    let session = disc.chain["insurance"]
    let use = try await session.open([disc.asset("A")], for: "test", by: nil)
    var packet = RelayPacket()
    let bytes = try await session.ledger.pack(
      disc.asset("A"), into: &packet, under: use, by: session.identity,
      timeMs: session.clock.nowMs())
    let parcel = PlainContent(schema: packet.schema, bytes)
    #expect(try await parcel.unpacked.count == disc.state("A").head.contents.count)
    #expect(parcel.parts.map(\.schema) == [30, 33, DocumentList.schema])
  }

  @Test("One bad entry stops no other, and each is refused by its number")
  func badEntries() async throws {
    try disc.put([
      "文件目录.XML": CaseDisc.catalogue(
        "<档号>A-1</档号><电子档案名称>A-1.txt</电子档案名称><保管期限>定期30年</保管期限>",
        "<档号>A-2</档号><电子档案名称>lost.txt</电子档案名称>", "<档号>A-3</档号><保管期限>很久</保管期限>",
        "<档号>A-4</档号>", "<档号>A-5</档号><电子档案名称>own.txt</电子档案名称>",
        "<档号>A-6</档号><电子档案名称>own.txt</电子档案名称>"),
      "电子档案/2026/A-1.txt": page(1), "电子档案/2026/A-1.xml": "<元数据/>", "电子档案/A-3.txt": page(3),
      "电子档案/A-6/own.txt": page(6), "电子档案/stray.png": "x", "其他文件/登记表.pdf": "x",
    ])
    let outcome = try await disc.file()
    #expect(outcome.recorded == 2)
    #expect(outcome.refused.map { $0.place.suffix(10) } == (2...5).map { "460100:A-\($0)" })
    #expect(outcome.refusals[0].contains("lost.txt"))
    #expect(outcome.faults.count == 1 && outcome.faults[0].contains("电子档案/stray.png"))
    #expect(try await disc.documents("A-1") == ["A-1.txt: page 1", "A-1.xml: <元数"])
    #expect(try await disc.state("A-1").facts.years == 30)
    #expect(try await disc.documents("A-6") == ["own.txt: page 6"])
  }

  @Test("An entry does not get another's page that has its number as a name")
  func pageLikeNumber() async throws {
    try disc.put([
      "目录.xml": CaseDisc.catalogue("<档号>0001</档号>", "<档号>0002</档号>"),
      "0001/0001.txt": page(1), "0002/0001.txt": page(2), "0002/0002.txt": page(3),
    ])
    try await disc.file()
    #expect(try await disc.documents("0001") == ["0001.txt: page 1"])
  }

  @Test("An entry does not get the folder of another, be it deeper or spelt alike")
  func likeFolders() async throws {
    try disc.put([
      "目录.xml": CaseDisc.catalogue("<档号>V</档号>", "<档号>V-1</档号>", "<档号>Q·1</档号>", "<档号>Q.1</档号>"),
      "V/a.txt": page(1), "V/V-1/b.txt": page(2), "Q·1/c.txt": page(3), "Q.1/d.txt": page(4),
    ])
    try await disc.file()
    for (code, document) in [("V", "a"), ("V-1", "b"), ("Q·1", "c"), ("Q.1", "d")] {
      #expect(try await disc.documents(code).map { $0.prefix(1) } == [document[...]])
    }
  }

  @Test("A table has one row for each archive or for each file, and a person for each")
  func table() async throws {
    try disc.put([
      "目录.csv": """
      序号,档号,文件题名,成文日期,保管期限,页数,身份证号,文件名
      1,B-1,零星报销,2026/3/5,永久,2,460107202101105065,b.txt
      2,B-1,零星报销,2026/3/5,永久,2,460107202101105065,a.txt
      3,B-2,参保登记,2026/3/6,30年,5,,
      4,B-3,参保登记,2026/3/6,30年,1,,
      """,
      "B-1/a.txt": page(1), "B-1/b.txt": page(2), "B-2_1.txt": page(3), "B-2_2.txt": page(4),
      "B/3/1.txt": page(5),
    ])
    let outcome = try await disc.file()
    #expect(outcome.recorded == 3 && outcome.refusals == [])
    #expect(outcome.faults == ["460100:B-2 is not complete: it has 2 pages, and its 页数 says 5"])
    #expect(try await disc.documents("B-1") == ["b.txt: page 2", "a.txt: page 1"])
    #expect(try await disc.documents("B-3") == ["1.txt: page 5"])
    #expect(try await disc.open("B-1").value.subjects?.subjects.count == 1)
    #expect(try await disc.open("B-2").value.subjects?.subjects.count ?? 0 == 0)
  }

  @Test("'read' refuses the row of a table that its import refuses, in the same words")
  func readTable() async throws {
    let right = "档号,题名,日期,保管期限\nB-1,零星报销,20260305,永久\n"
    let wrong = right + "B-2,零星报销,20260305,很久\n"
    let read = try FileReader().read(ByteSource(Array(right.utf8))).content
    #expect(read.kind.key == "archiveTransfer")
    let fault = try #require(throws: DocumentFault.self) {
      try FileReader().read(ByteSource(Array(wrong.utf8)))
    }
    try disc.put(["目录.csv": wrong, "B-1.txt": page(1), "B-2.txt": page(2)])
    let outcome = try await disc.file("目录.csv")
    #expect(
      outcome.recorded == 1
        && outcome.refused.map(\.reason.description) == ["\(FileFault(fault).reason)"])
  }

  @Test("A repeated import changes nothing, also that of a colleague, and other files conflict")
  func repeated() async throws {
    try disc.put(["目录.xml": CaseDisc.catalogue("<档号>A</档号>"), "A/1.txt": page(1)])
    try await disc.file()
    for member in ["insurance", "insurance-review"] {
      for updates in [false, true] {
        #expect(try await disc.file(as: member, updates: updates).known == 1)
      }
    }
    try disc.put(["A/1.txt": page(2)])
    #expect(
      try await disc.file(as: "insurance-review").refusals.first?.contains("record.conflict")
        == true)
    #expect(try await disc.operations("A") == ["put", "check"])
  }

  @Test("Two entries with one number do not overwrite each other, and 目录号 tells them apart")
  func sameNumber() async throws {
    let parts = { (catalogue: Int, file: Int) in
      "<全宗号>Z1</全宗号><目录号>\(catalogue)</目录号><案卷号>3</案卷号><件号>4</件号><电子档案名称>\(file).txt</电子档案名称>"
    }
    try disc.put([
      "目录.xml": CaseDisc.catalogue(parts(1, 1), parts(2, 2), parts(2, 3)), "1.txt": page(1),
      "2.txt": page(2), "3.txt": page(3),
    ])
    let outcome = try await disc.file(updates: true)
    #expect(outcome.recorded == 2 && outcome.refused.count == 1)
    #expect(try await disc.documents("Z1-1-3-4") == ["1.txt: page 1"])
    #expect(try await disc.documents("Z1-2-3-4") == ["2.txt: page 2"])
  }

  @Test("An archive that 0.3.2 filed keeps its name, and --update adds what that left out")
  func released() async throws {
    let entry = { (piece: Int) in
      "<全宗号>Z1</全宗号><目录号>2</目录号><案卷号>3</案卷号><顺序号>\(piece)</顺序号><电子档案名称>\(piece).txt</电子档案名称>"
    }
    try disc.put([
      "目录.xml": CaseDisc.catalogue(entry(1), entry(2)), "1.txt": page(1), "2.txt": page(2),
    ])
    var put = ArchivePut()
    put.draft.name = "460100:Z1-3-1"
    put.facts = .with { ($0.category, $0.date, $0.institution) = (.matter, 20_260_305, "Z1") }
    put.facts.matter.channel = "窗口"
    var record = NewRecord(call: put)
    let sealed = #"{"date":"2026-03-05","fonds":"Z1","piece":"1","title":"零星报销","volume":"3"}"#
    record.contents = [PlainContent(schema: 30, Array(sealed.utf8))]
    var importer = try await disc.importer()
    _ = try await importer.run(record)
    let outcome = try await disc.file()
    #expect(outcome.known == 1 && outcome.recorded == 1)
    #expect(try await disc.operations("Z1-3-1") == ["put"])
    #expect(try await disc.file(updates: true).recorded == 1)
    #expect(try await disc.file(updates: true).known == 2)
    #expect(try await disc.documents("Z1-3-1") == ["1.txt: page 1"])
    #expect(disc.chain.names(in: "archive").sorted() == ["460100:Z1-2-3-2", "460100:Z1-3-1"])
  }

  @Test("A number that may be an identity number is found under either of its names")
  func identityLike() async throws {
    let code = "460100202603050001"
    try disc.put(["目录.xml": CaseDisc.catalogue("<档号>\(code)</档号>"), "\(code)/1.txt": page(1)])
    #expect(try await disc.chain.ledger.filed(disc.asset(code)) == disc.asset(code))
    try await disc.file()
    #expect(
      try await disc.chain.ledger.filed(disc.asset(code)).key == "460100:\(RecordNumber.of(code))")
  }

  @Test("No name in a list leads out of the folder, or onto another file")
  func savedNames() async throws {
    var scan = ArchiveScan()
    scan.place = "460100"
    scan.date = 20_260_305
    scan.institution = "局"
    scan.texts = ["code": "S"]
    scan.names = ["../../x", "/etc/x", "1.json", "etc", "/etc/x", "\u{1B}"]
    scan.files = scan.names.indices.map { Array(page($0).utf8) }
    var importer = try await disc.importer()
    _ = try await importer.run(scan.record(on: disc.chain["insurance"]))
    let paths = try await disc.open("S").savedFiles.map(\.path)
    #expect(paths == ["1.json", "_../_../x", "etc/x", "3-1.json", "4-etc", "5-x", "_"])
  }
}
