import BuiltinContracts
import Documents
import Testing

@testable import ClaimWorkflows

/// A policy's table is stored as it was meant, or refused by its cell.
struct PolicyTableTests {
  @Test(
    "A clerk's spelling gives the plain row",
    arguments: [
      ("年度限额=10万", "年度限额=100000"), ("年度限额（万元）=1.234", "年度限额=12340"),
      ("封顶线(万)=15 万元", "年度限额=150000"), ("年度限额(万元)=5000元", "年度限额=5000"),
      ("年度限额=不封顶", ""), ("年度限额=不设上限", ""), ("起付线=1,300 元", "起付线=1300"),
      ("起点2=３万|比例2=90％", "起点2=30000|比例2=90%"), ("医疗类别=普通门诊", "医疗类别=门诊"),
      ("医疗类别=不限|医院等级=全部|人员类别=所有人员|就医地=不限", ""),
      ("医疗机构等级=三级定点医疗机构", "医院等级=三级"), ("医院等级=3甲", "医院等级=三级甲等"),
      ("医院等级=二级（含）以下", "医院等级=二级及以下"), ("就医地=省外异地备案", "就医地=异地备案 省外"),
      ("周期限额=每季度：300元", "周期限额=每季 300"),
    ])
  func spelling(typed: String, plain: String) throws {
    #expect(try PolicyBook([typed]).stored() == PolicyBook([plain]).stored())
  }

  @Test(
    "A word that matches nobody, or a cell without effect, is refused",
    arguments: [
      "医院等级=同上", "医院等级=〃", "医院等级=其他医院", "医院等级=三级①", "医院等级=一级以下", "医院等级=一、二级",
      "医院等级=省属三级", "医院等级=待定", "医院等级=定点医疗机构", "医院等级=市外医院", "人员类别=在职",
      "人员类别=在职及退休", "人员类别=同前", "人员类别=非低保", "人员类别=普通居民", "人员类别=退休、低保",
      "人员类别=在岗职工", "人员类别=城乡居民", "人员类别=参保职工", "人员类别=低保特困", "人员类别=退休 退职",
      "人员类别=无限制", "人员类别=任何人员",
      "人员类别=低保 特困", "人员类别=退 休", "人员类别=退休*", "就医地=省内 本地", "周期限额=300", "周期限额=每月",
      "周期限额=每月 -300", "基数=全部", "年度限额=10万 20万", "年度限额(万元)=100000",
      "累计方式=年度|起付线=800 400", "累计方式=年度|再次起付线=400", "累计方式=年度|起付线上限=800",
      "起付线=800 400|再次起付线=400", "起付线=0|起付线上限=800", "医疗类别=住院|起付线合并=门诊",
      "医疗类别=住院|限额合并=门诊", "年度限额=10万|限额合并=门诊", "年度限额=1000|周期限额=每月 2000", "基数=不含起付线",
    ])
  func unknown(row: String) throws { try expectLastCell(of: row, "table.unknown_value") }

  @Test(
    "A figure that is out of scale is refused",
    arguments: [
      "起付线=0|年度限额=15", "年度限额=500", "比例3=90%|起点3=3", "支付比例=0.85%", "起付线=1.8",
      "起付线=800,400", "起付线=12 500", "起付线=0|医疗类别=住院|年度限额=150", "基金=大病|起付线=10",
      "起付线上限=0.2", "周期限额=每次 3", "先自付比例=0.1%",
    ])
  func scale(row: String) throws { try expectLastCell(of: row, "table.unlikely_figure") }

  @Test(
    "An amount with two readings is refused",
    arguments: ["起付线=1.800", "起付线=10 000", "起付线=800/400", "年度限额=不报销"])
  func unclear(row: String) throws { try expectLastCell(of: row, "document.amount_malformed") }

  private func expectLastCell(of row: String, _ code: String) throws {
    let fault = try PolicyBook([row]).fault()
    let heading = try #require(row.split(separator: "|").last?.prefix { $0 != "=" })
    #expect(fault.code == code, "\(fault)")
    #expect(fault.place.hasPrefix("cell 政策!") && fault.place.hasSuffix("2, \(heading)"), "\(fault)")
  }

  @Test(
    "A heading's further words may turn its figure into the patient's share, or a limit on costs",
    arguments: [
      (["年度限额↓", "支付比例（个人负担）↓"], ["", ""], false), (["年度限额↓", "个人"], ["", "支付比例"], false),
      (["医疗费用", "支付比例↓"], ["年度限额", ""], false), (["统筹基金", "医疗费用"], ["年度限额", "支付比例（%）"], true),
    ])
  func headings(upper: [String], lower: [String], isRead: Bool) throws {
    let book = PolicyBook(cells: [
      ["基金↓", "险种↓", "累计方式↓", "起付线↓"] + upper, ["", "", "", ""] + lower,
      ["统筹", "310", "每次", "800", "15000", "20%"],
    ])
    guard isRead else { return #expect(try book.fault().code == "table.unread_column") }
    #expect(try book.stored() == PolicyBook(["年度限额=15000|支付比例=20%"]).stored())
  }

  @Test("The import says that each kind of care has a period's limit for itself")
  func periodOfSeveralKinds() throws {
    for (care, count) in [("门诊", 0), ("门诊 购药", 1), ("", 1)] {
      let notes = try PolicyBook(["医疗类别=\(care)|周期限额=每月 300"]).read().notes
      #expect(notes.count { $0.place.hasSuffix("周期限额") } == count, "\(care)")
    }
  }

  @Test("A range is refused with the columns of bands", arguments: ["起点2=0-3万", "3万以上=90%"])
  func range(row: String) throws { #expect(try PolicyBook([row]).fault().remedy.contains("起点2")) }

  @Test("Ranges as a second row of headings are refused with the columns of bands")
  func rangeHeadings() throws {
    let book = PolicyBook(cells: [
      ["基金↓", "险种↓", "累计方式↓", "起付线↓", "支付比例"], ["", "", "", "", "0-3万", "3万以上"],
      ["统筹", "310", "每次", "800", "80%", "90%"],
    ])
    #expect(try book.fault().remedy.contains("起点2"))
  }

  @Test("A merged deductible or band holds for each row, and a merged limit is refused")
  func merged() throws {
    let rows = try PolicyBook(["医院等级=三级|起付线=1300↓|起点2=3万↓|比例2=90%", "起付线=|比例2=95%"]).stored()
    #expect(rows.map(\.benefit.deductibleFen) == [130_000, 130_000])
    #expect(rows.map(\.benefit.tiers.last?.aboveFen) == [3_000_000, 3_000_000])
    for limit in ["100000", "10万"] {
      let fault = try PolicyBook(["医疗类别=住院|年度限额=\(limit)↓", ""]).fault()
      #expect(fault.code == "table.merged_number" && fault.remedy.contains("限额合并"))
    }
  }

  @Test(
    "A row is refused below the rows that take all its visits, and counts above them",
    arguments: [
      ["医院等级=三级", "医院等级=三甲"], ["医院等级=二级及以下", "医院等级=一级"],
      ["人员类别=低保对象", "人员类别=退休 低保"], ["就医地=省外", "就医地=省外 异地备案"],
      ["就医地=省内", "就医地=省外", "就医地=异地备案"],
      ["医院等级=二级", "医院等级=三级", "医院等级=二级及以上|人员类别=退休"],
    ])
  func hidden(rows: [String]) throws {
    let fault = try PolicyBook(rows).fault()
    #expect([fault.code, fault.place] == ["table.hidden_row", "sheet 政策, row \(rows.count + 1)"])
    #expect(try PolicyBook(rows.reversed()).read().count == rows.count)
  }

  @Test("大额 needs a limit of the pooled fund")
  func largeWithoutLimit() throws {
    #expect(try PolicyBook(["", "基金=大额"]).fault().code == "table.hidden_row")
    let repeated = try PolicyBook(["年度限额=15万", "基金=大额|起付线=15万"]).fault()
    #expect([repeated.code, repeated.place] == ["table.unlikely_figure", "cell 政策!D3, 起付线"])
  }

  @Test("An export gives the same rows again, and its first 22 columns keep their places")
  func roundTrip() throws {
    let bands = (2...16).map { "起点\($0)=\($0)万|比例\($0)=\(60 + $0).5%" }.joined(separator: "|")
    let book = PolicyBook([
      "医疗类别=住院|人员类别=二档 40岁|就医地=省外 异地备案|累计方式=年度分段|起付线=800 400 0|起付线上限=1000",
      "医疗类别=门诊|医院等级=社区|起付线上限=800|起付线合并=住院 购药|限额合并=购药|年度限额=2万|周期限额=每月 300",
      "基金=大额|再次起付线=0|先自付比例=10%|开始日期=2025-01-01", "基金=倾斜救助|累计方式=年度|基数=含先行自付 不含起付线|\(bands)",
    ])
    let (table, headings) = (try book.read(), PolicyTable.columns.map(\.column.label))
    #expect(try PolicyBook(cells: [headings] + table.rows).stored() == book.stored())
    #expect(headings.indices.allSatisfy { column in table.rows.contains { !$0[column].isEmpty } })
    #expect([headings[10], headings[20], headings[21]] == ["支付比例", "比例6", "开始日期"])
    let named = table.notes.filter { $0.meaning.contains("status entry") }
    #expect(named.map(\.value) == ["二档 + 40岁", "社区"])
  }

  @Test(
    "The approver sees each changed cell, and an example whose amount differs",
    arguments: [
      ("起付线=800 400 200", "起付线=800 400 0", [64_000, 80_000]),
      ("起付线上限=1600", "起付线上限=1700", [80_000, 72_000]),
      ("起付线上限=800", "起付线上限=800|起付线合并=门诊", [16_000, 80_000]),
      ("年度限额=1000", "年度限额=1000|限额合并=门诊", [100_000, 0]),
      ("周期限额=每月 100", "周期限额=每季 100", [10_000, 0]), ("", "基数=含先行自付", [16_000, 24_000]),
      ("", "先自付比例=10%", [16_000, 8_000]),
    ] as [(String, String, [Int64])])
  func changes(old: String, new: String, paid: [Int64]) throws {
    let items = try [old, new].map { row in
      var (item, term) = (PublicationItemState(), PublicationTerm())
      (term.fromDate, term.scheme.rows) = (
        20_250_101, try PolicyBook(["医疗类别=住院|\(row)", ""]).stored()
      )
      item.terms = [term]
      return item
    }
    let rows = ChangedRow.rows(from: items[0], to: items[1])
    let heading = try #require(new.split(separator: "|").last?.prefix { $0 != "=" })
    #expect(rows.flatMap(\.cells).map(\.column) == [String(heading)])
    #expect(rows.first?.example.map { [$0.oldFen, $0.newFen] } == paid)
  }
}
