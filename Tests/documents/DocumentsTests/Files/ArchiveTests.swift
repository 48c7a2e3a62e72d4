import Testing

@testable import Documents

@Suite("Archives")
struct ArchiveTests {
  /// Where writers put the same fields.
  private static let forms = [
    // In the groups of the standard.
    """
    <封装包创建单位>示例县医疗保障局</封装包创建单位><封装内容><文件实体块><文件实体>
    <来源><立档单位名称>示例县经办机构</立档单位名称></来源>
    <档号><全宗号>Z100</全宗号><年度>2026</年度><保管期限>30年</保管期限><室编件号>7</室编件号></档号>
    <内容描述><题名>示例材料</题名><日期>2026-03-01</日期></内容描述>FILES</文件实体></文件实体块></封装内容>
    """,
    // Without an element for the file, with codes and marked sections.
    """
    <封装包创建单位><![CDATA[示例县医疗保障局]]></封装包创建单位><封装内容><文件实体块>
    <来源><立档单位名称><![CDATA[示例县经办机构]]></立档单位名称></来源>
    <内容描述><全宗号>Z100</全宗号><题名><![CDATA[示例材料]]></题名><年度>2026</年度><保管期限>D30</保管期限><件号>7</件号>
    <日期>20260301</日期></内容描述>FILES</文件实体块></封装内容>
    """,
    // The content inside the name of who made it.
    """
    <封装包创建单位>示例县医疗保障局<封装内容><文件实体块><文件实体><立档单位名称>示例县经办机构</立档单位名称><档号><全宗号>Z100</全宗号>
    <年度>2026</年度><保管期限>30</保管期限><馆编件号>7</馆编件号></档号>
    <题名>示例材料</题名><日期>2026年3月1日</日期>FILES</文件实体></文件实体块>
    </封装内容></封装包创建单位>
    """,
  ]

  private static let documents = """
    <文件数据><文档><题名>票据</题名><文档数据><电子属性><计算机文件名>a.xml</计算机文件名><计算机文件大小>12</计算机文件大小>
    <校验码>SHA-256:\(String(repeating: "AB", count: 32))</校验码></电子属性></文档数据></文档></文件数据>
    """

  @Test("A package has the same values wherever its writer put them")
  func everyForm() throws {
    for (number, form) in Self.forms.enumerated() {
      let text = """
        <电子文件封装包 xmlns="http://www.saac.gov.cn/standards/ERM/encapsulation"><版本>2009</版本><被签名对象>
        <封装包创建时间>2026-03-02 08:00:00</封装包创建时间>\(form.replacing("FILES", with: Self.documents))</被签名对象>
        </电子文件封装包>
        """
      let reading = try FileReader().read(ByteSource(Array(text.utf8)))
      guard case .archive(let package) = reading.content, let file = package.files.first else {
        Issue.record("form \(number): another kind")
        continue
      }
      #expect(package.creator == "示例县医疗保障局", "form \(number)")
      #expect(package.files.count == 1)
      #expect([file.fonds, file.piece, file.title] == ["Z100", "7", "示例材料"], "form \(number)")
      #expect(file.organisation == "示例县经办机构")
      #expect(file.year == 2026)
      #expect(file.retention == Retention(years: 30))
      #expect(file.date?.date == CalendarDate(year: 2026, month: 3, day: 1))
      let document = try #require(file.documents.first)
      #expect(document.name == "a.xml")
      #expect(document.size == 12)
      #expect(document.digest?.algorithm == "SHA256")
      #expect(document.digest?.digits == String(repeating: "ab", count: 32))
    }
  }

  @Test(
    "Times for which files are kept are read in words and codes",
    arguments: [("永久", 0), ("Y", 0), ("30年", 30), ("D10", 10), ("10", 10)])
  func retention(_ text: String, _ years: Int) {
    #expect(Retention(written: text)?.years == years)
  }

  @Test("Files handed over are counted, and those without a folder are noted")
  func transfer() throws {
    let catalogue = """
      <文件目录><文件><顺序号>1</顺序号><档号>Z100-2026-1</档号><题名>一</题名>
      <保管期限>永久</保管期限></文件><文件><顺序号>2</顺序号><档号>Z100-2026-2</档号><题名>二</题名></文件></文件目录>
      """
    func read(_ count: Int) throws -> FileReading {
      let folder = FileFolder([
        "说明文件.txt": "移交单位：示例县医疗保障局\r\n档案数量：\(count)\r\n", "Z100/Z100-2026-1/a.xml": "",
      ])
      return try FileReader().read(ByteSource(Array(catalogue.utf8)), in: folder)
    }
    let reading = try read(2)
    guard case .transfer(let transfer) = reading.content else {
      Issue.record("another kind")
      return
    }
    #expect(transfer.sender == "示例县医疗保障局")
    #expect(transfer.files.map(\.title) == ["一", "二"])
    #expect(transfer.files.map(\.code) == ["Z100-2026-1", "Z100-2026-2"])
    #expect(reading.notes.map(\.value) == ["Z100-2026-2"])
    #expect(throws: DocumentFault.self) { _ = try read(3) }
  }

  @Test("An explanation is read without its catalogue")
  func explanation() throws {
    let text = "移交单位：示例县医疗保障局\r\n档案数量：2\r\n读取方式：浏览器\r\n"
    guard case .transfer(let transfer) = try FileReader().read(ByteSource(Array(text.utf8))).content
    else {
      Issue.record("another kind")
      return
    }
    #expect(transfer.count == 2)
  }

  @Test("A file beside a package must have the size and digest that it says")
  func digests() throws {
    func read(_ size: Int, _ digest: String, beside files: [String: String]) throws -> FileReading {
      let text = """
        <电子文件封装包><封装内容><文件实体块><文件实体><题名>一</题名><文档><计算机文件名>a.xml</计算机文件名>
        <计算机文件大小>\(size)</计算机文件大小><校验码>\(digest)</校验码></文档></文件实体></文件实体块></封装内容></电子文件封装包>
        """
      return try FileReader().read(ByteSource(Array(text.utf8)), in: FileFolder(files))
    }
    let good = FileFolder.madeUpDigest("SHA256", "<a/>")
    let files = ["a.xml": "<a/>", "b.xml": "<b/>"]
    #expect(try read(4, "SHA-256:\(good)", beside: files).checked == ["a.xml"])
    #expect(try read(4, good, beside: files).checked == ["a.xml"])
    #expect(try read(4, good, beside: [:]).checked.isEmpty)
    let unknown = try read(4, "CRC-X:\(good)", beside: files)
    #expect(unknown.checked.isEmpty)
    #expect(unknown.notes.count == 1)
    #expect(throws: DocumentFault.self) { _ = try read(5, good, beside: files) }
    #expect(throws: DocumentFault.self) { _ = try read(4, good, beside: ["a.xml": "<c/>"]) }
  }
}

extension FileFolder {
  /// Files with a digest that the test can compute.
  fileprivate init(_ files: [String: String]) {
    self.init(
      paths: { files.keys.sorted() },
      open: { path in files[path].map { ByteSource(Array($0.utf8)) } },
      digest: { algorithm, source in
        guard ["SHA256", "SM3"].contains(algorithm), let bytes = try? source.document() else {
          return nil
        }
        let sum = bytes.reduce(algorithm == "SM3" ? 1 : 0, &+)
        return String(
          repeating: String(sum / 16, radix: 16) + String(sum % 16, radix: 16), count: 32)
      })
  }

  fileprivate static func madeUpDigest(_ algorithm: String, _ text: String) -> String {
    (try? FileFolder([:]).digest(algorithm, ByteSource(Array(text.utf8)))) ?? ""
  }
}
