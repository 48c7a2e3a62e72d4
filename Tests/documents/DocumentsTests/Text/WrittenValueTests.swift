import TestSupport
import Testing

@testable import Documents

/// A text and what it must be read as; `nil` where it must be refused.
typealias Written = (text: String, value: String?)

@Suite("Values as programs and people write them")
struct WrittenValueTests {
  @Test(
    "An amount is read in every clear form, and refused in others",
    arguments: [
      ("156.4", "156.40"), ("0.0", "0.00"), ("57.8000", "57.80"), ("-0.00", "0.00"),
      ("(88.00)", "-88.00"), ("88.00-", "-88.00"), ("(-88.00)", nil), ("-88.00-", nil), ("()", nil),
      ("壹佰伍拾陆元肆角整", "156.40"), ("壹仟零伍元零叁分", "1005.03"), ("一万二千元整", "12000.00"),
      ("拾伍圆整", "15.00"), ("156.40圆", "156.40"), ("壹佰伍拾陆", nil), ("伍佰壹仟元", nil),
      ("壹元叁分伍角", nil), ("元", nil), ("壹贰元", nil),
      (" 1,234.50 ", "1234.50"), ("1,234,567", "1234567.00"), (".5", "0.50"), ("5.", "5.00"),
      ("+1.00", "1.00"), ("¥12", "12.00"), ("￥ 1,234.5元", "1234.50"), ("-¥5.00", "-5.00"),
      ("¥-5.00", "-5.00"), ("１２３．４５", "123.45"), ("－１", "-1.00"), ("−1.5", "-1.50"),
      ("\u{3000}7\u{A0}", "7.00"), ("156.39999999999998", "156.40"),
      ("1.23456789E7", "12345678.90"),
      ("5.551115123125783E-17", "0.00"), ("-1.4210854715202004e-14", "0.00"),
      ("999999999999999", "999999999999999.00"), ("153.60元", "153.60"),
      ("人民币153.60元整", "153.60"), ("153.60 CNY", "153.60"),
      ("", nil), ("-", nil), (".", nil), ("--1", nil), ("1.2.3", nil), ("1 0", nil), ("1,23", nil),
      ("1,234.50,0", nil), ("1.234,50", nil), (",123", nil), ("1,,234", nil), ("12,34,567", nil),
      ("NaN", nil), ("inf", nil), ("0x10", nil), ("1e", nil), ("1e+-3", nil), ("1E999", nil),
      ("1000000000000000", nil), ("156.405", nil), ("0.001", nil), ("12万元", nil), ("壹佰元", "100.00"),
      ("$12", nil), ("1.5E99999", nil),
    ] as [Written])
  func amount(_ written: Written) {
    #expect(Fen(yuan: written.text)?.description == written.value)
  }

  @Test("A number keeps six decimals, and its text is read as itself")
  func number() {
    #expect(DecimalNumber("2.4950")?.description == "2.495")
    #expect(DecimalNumber("0.3333333333333333")?.description == "0.333333")
    #expect(DecimalNumber("-0.0000005")?.description == "-0.000001")
    #expect(DecimalNumber("7.605")?.nearestFen == Fen(rawValue: 761))
    #expect(DecimalNumber("-7.605")?.nearestFen == Fen(rawValue: -761))
    #expect(DecimalNumber("7.604999")?.nearestFen == Fen(rawValue: 760))
    var generator = SeededGenerator(seed: 11)
    for _ in 0..<2_000 {
      let millionths = Int128(Int64.random(in: .min ... .max, using: &generator))
      let number = DecimalNumber(millionths: millionths)
      #expect(DecimalNumber(number.description) == number)
    }
  }

  @Test(
    "A date is read in every form that means one day, and refused in others",
    arguments: [
      ("20250810", "2025-08-10"), ("2025-08-10", "2025-08-10"), ("2025/8/1", "2025-08-01"),
      ("二〇二五年八月十日", "2025-08-10"), ("二〇二五年十二月三十一日", "2025-12-31"),
      ("二〇二五年二月三十日", nil), ("二五年八月十日", nil), ("00250810", nil),
      ("2025.08.10", "2025-08-10"), ("2025年8月10日", "2025-08-10"), ("２０２５－０８－１０", "2025-08-10"),
      ("2025-08-10 08:26:53.0", "2025-08-10 08:26:53"),
      ("2025-08-10T08:26:53+08:00", "2025-08-10 08:26:53"),
      ("2025-08-10T08:26:53.1234567+0800", "2025-08-10 08:26:53"),
      ("2025/8/10 8:26", "2025-08-10 08:26:00"), ("20250810082653", "2025-08-10 08:26:53"),
      ("20250810082653123", "2025-08-10 08:26:53"), ("202508100826", "2025-08-10 08:26:00"),
      ("Sun Aug 10 08:26:53 CST 2025", "2025-08-10 08:26:53"),
      ("Aug 10, 2025 8:26:53 AM", "2025-08-10 08:26:53"),
      ("Aug 10, 2025, 12:05:00\u{202F}AM", "2025-08-10 00:05:00"),
      ("August 10, 2025 12:05 PM", "2025-08-10 12:05:00"), ("10-AUG-2025", "2025-08-10"),
      ("Sun, 10 Aug 2025 20:26:53 GMT", "2025-08-11 04:26:53"),
      ("Sun Aug 10 2025 08:26:53 GMT+0800 (中国标准时间)", "2025-08-10 08:26:53"),
      ("2025/8/10 星期日 下午 8:26:53", "2025-08-10 20:26:53"),
      ("2025年8月10日 8时26分53秒", "2025-08-10 08:26:53"), ("20250810T082653", "2025-08-10 08:26:53"),
      ("20250810 08:26:53", "2025-08-10 08:26:53"),
      ("2025-08-10 08:26:53:123", "2025-08-10 08:26:53"),
      ("2025-08-10T08:26:53+08:00[Asia/Shanghai]", "2025-08-10 08:26:53"),
      ("/Date(1754785613000+0800)/", "2025-08-10 08:26:53"),
      ("1754785613000", "2025-08-10 08:26:53"), ("1754755200000", "2025-08-10 00:00:00"),
      ("2025-08-09T16:00:00.000Z", "2025-08-10"), ("2025-08-10T08:26:53Z", "2025-08-10"),
      ("2025-12-31T18:00:00+00:00", "2026-01-01 02:00:00"),
      ("2025-03-01T01:00:00+14:00", "2025-02-28 19:00:00"),
      ("2025-08-10T17:26:53Z", nil), ("2025-02-30", nil), ("20250230", nil), ("08/10/2025", nil),
      ("10-08-25", nil), ("250810", nil), ("2025-08", nil), ("2025-08/10", nil),
      ("2025-08-10 24:00:00", nil), ("2025-08-10 08:60", nil), ("2025-08-10x", nil),
      ("2025-08-10 08:26:53 PST", nil), ("Sun Aug 10 08:26:53 PDT 2025", nil), ("", nil),
      ("2025081008", nil), ("1754785613", nil), ("10-AUG-25", nil), ("Aug 2025", nil),
      ("Aug 10, 2025 Aug", nil), ("Aug 10 Sep 2025", nil), ("Aug 31 Aug 2025", nil),
      ("08:26:53", nil), ("Sun", nil), ("/Date()/", nil), ("20250810x", nil),
    ] as [Written])
  func date(_ written: Written) {
    let date = WrittenDate(written.text)
    #expect(date.map { "\($0.date)" + ($0.time.map { " \($0)" } ?? "") } == written.value)
  }

  @Test("Days since 1970 count as the calendar does")
  func daysSince1970() throws {
    var day = try #require(CalendarDate(year: 1970, month: 1, day: 1))
    for count in 0..<60_000 {
      #expect(CalendarDate(daysSince1970: count) == day)
      #expect(day.daysSince1970 == count)
      let inMonth = CalendarDate(year: day.year, month: day.month, day: day.day + 1)
      let inYear = inMonth ?? CalendarDate(year: day.year, month: day.month + 1, day: 1)
      let next = try #require(inYear ?? CalendarDate(year: day.year + 1, month: 1, day: 1))
      #expect(day.adding(days: 1) == next)
      day = next
    }
  }
}
