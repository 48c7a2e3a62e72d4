import LedgerClient
import Testing

@Suite("Numbers in names of records")
struct RecordNumberTests {
  @Test(
    "A number that may be a person's gives way to its hash",
    arguments: [
      "460107202101105065", "46010719991210506X", "46010718000110506x",
    ])
  func person(number: String) {
    #expect(RecordNumber.of(number) != number)
    #expect(RecordNumber.of(number).count == 32)
  }

  @Test(
    "Numbers of other matters stay as they are",
    arguments: [
      "4601072021011050651", "46010720210110506", "460107202113105065", "460107212101105065",
      "46010720210110506Y", "A60107202101105065", "T97000001", "001204000010000-120400001",
    ])
  func other(number: String) { #expect(RecordNumber.of(number) == number) }

  @Test(
    "What a name cannot hold gives way to its hash",
    arguments: [
      "", "a b", "a/b", "药品", String(repeating: "1", count: 51),
    ])
  func unfit(number: String) { #expect(RecordNumber.of(number).count == 32) }
}
