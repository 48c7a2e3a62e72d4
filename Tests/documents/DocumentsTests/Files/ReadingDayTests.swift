import Testing

@testable import Documents

@Suite("Days that cannot be")
struct ReadingDayTests {
  /// The sample was issued on 2025-09-06.
  @Test("An invoice of a later day than that of reading is noted, with a day for other time zones")
  func invoices() throws {
    let file = try Fixtures.bytes(Fixtures.settled)
    for (day, isNoted) in [(1, true), (4, true), (5, false), (6, false), (30, false)] {
      let today = CalendarDate(year: 2025, month: 9, day: day)
      let notes = try InvoiceParser(today: today).parse(file).notes
      #expect(notes.contains { $0.place.hasSuffix("IssueDate") } == isNoted, "\(day): \(notes)")
      #expect(notes.allSatisfy { $0.meaning == "later than the day of reading" })
    }
    #expect(try InvoiceParser().parse(file).notes.isEmpty)
  }

  @Test("In other files, what has happened cannot be later, and nothing ends before it begins")
  func otherFiles() throws {
    let settlement = """
      {"setlinfo": {"setl_id": "S1", "medfee_sumamt": 1, "brdy": "2052-01-01",
      "setl_time": "2025-09-06 08:00:00", "setl_begn_date": "2025-09-06",
      "setl_end_date": "2025-09-05"}}
      """
    #expect(
      try notes(settlement) == [
        "setlinfo/brdy “2052-01-01”: later than the day of reading",
        "setlinfo/setl_end_date “2025-09-05”: earlier than setl_begn_date, which is 2025-09-06",
      ])
    // Catalogues say what will hold.
    let entry = "{\"hilist_code\": \"1\", \"begndate\": \"2099-01-01\", \"vali_flag\": \"1\"}"
    #expect(try notes("{\"data\": [\(entry)]}") == [])
  }

  private func notes(_ text: String) throws -> [String] {
    let parser = InvoiceParser(today: CalendarDate(year: 2025, month: 9, day: 6))
    return try FileReader(invoices: parser).read(ByteSource(Array(text.utf8))).notes
      .map(\.description)
  }
}
