import Synchronization
import Testing

@testable import Documents

@Suite struct ReadingCostTests {
  @Test("A page of wide empty cells is refused after its first rows")
  func wideCells() {
    let page =
      "<table>" + String(repeating: "<tr><td colspan=998>a<td>1", count: 5_000) + "</table>"
    let fault = #expect(throws: DocumentFault.self) { try Workbook.read(Array(page.utf8)) }
    #expect(fault?.value.hasSuffix("empty cells") == true)
  }

  @Test("Workbooks share one limit while their sheets are kept")
  func sharedCells() throws {
    let memory = CellMemory(bytes: 3_000, forOneWorkbook: 2_500)
    func sheet(_ bytes: Int) throws -> Workbook.Sheet {
      var builder = SheetBuilder("1", WorkbookBudget(fileBytes: 1, memory: memory))
      try builder.set(.init(row: 0, column: 0), to: String(repeating: "x", count: bytes))
      return try builder.finish()
    }
    #expect(throws: DocumentFault.self) { try sheet(2_600) }
    var kept = [try sheet(2_000)]
    #expect(throws: DocumentFault.self) { try sheet(2_000) }
    #expect(kept.count == 1)
    kept.removeAll()
    #expect(try sheet(2_000).rows.count == 1)
  }

  @Test("A workbook is read once, however many readers try it")
  func readOnce() throws {
    let page = "<table>" + String(repeating: "<tr><td>a<td>1", count: 1_000) + "</table>"
    let ends = Mutex(0)
    let source = ByteSource {
      var pieces = [Array(page.utf8)]
      return {
        if pieces.isEmpty { ends.withLock { $0 += 1 } }
        return pieces.popLast() ?? []
      }
    }
    var copy = source
    copy.choices.cells = .all
    for one in [source, source, copy] {
      #expect(try TableFile.read(one, today: nil)?.tables.first?.first?.sheet?.rows.count == 1_000)
    }
    #expect(ends.withLock { $0 } == 1)
  }

  @Test("A packed file costs what it holds, and a picture only its copies")
  func packed() throws {
    func cost(_ file: [UInt8]) -> Int { ReadingCost.bytes(of: file, cores: 2) }
    let page = Array(String(repeating: "<table>", count: 10_000).utf8)
    let archive = try MadeUpArchive.zip((1...5).map { ("\($0).xls", page) })
    #expect((2 * cost(page)..<3 * cost(page)).contains(cost(archive)))
    #expect(cost([0xFF, 0xD8, 0xFF] + page) * 10 < cost(page))
    #expect(cost([0x1F, 0x8B]) == ReadingCost.unknown)
    #expect(cost(Array(#"{"file": "H4sIAAAA"}"#.utf8)) == ReadingCost.unknown)
  }
}
