import RecordWorkflows
import Testing

@Suite("Cells of CSV files")
struct CSVTests {
  @Test(
    "A text that a spreadsheet could run gets an apostrophe",
    arguments: ["=1", "+5", "-", "-1+1", "-5\n", "@A", "\tx", "\rx", " =1", "\u{3000}\u{feff}-1"])
  func formula(_ text: String) {
    #expect(CSV.file([[text]]) == Array("\u{feff}\"'\(text)\"\r\n".utf8))
  }

  @Test(
    "Amounts and other texts stay as they are",
    arguments: ["", "5", "-1250", "-12.50", "a=1", " 张伟"])
  func plain(_ text: String) {
    #expect(CSV.file([[text]]) == Array("\u{feff}\"\(text)\"\r\n".utf8))
  }
}
