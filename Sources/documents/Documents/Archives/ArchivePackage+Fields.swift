extension ArchivePackage: Tabular {
  static let fields = FieldTable<ArchivePackage>(
    reach: .descendants,
    [
      Field(\.version, "version", "版本", "版本"),
      Field(\.kind, "kind", "封装包类型", "封装包类型"),
      Field(\.created, "created", "封装包创建时间", "封装包创建时间"),
      Field(\.creator, "creator", "封装包创建单位", "封装包创建单位"),
      .list(\.files, "files", "文件", "文件实体"),
      .list(\.signatures, "signatures", "电子签名", "电子签名"),
    ])

  static let root: String = "电子文件封装包"

  /// Reads a package of any version of the standard.
  /// - Returns: `nil` for another kind of document.
  init?(_ reader: inout ContentReader) throws(DocumentFault) {
    guard reader.document.name(of: 0) == Self.root else { return nil }
    self = try reader.read(at: 0)
    // Some writers leave out the element around each file or signature.
    if files.isEmpty { files = try reader.readAll(named: "文件实体块") }
    if signatures.isEmpty { signatures = try reader.readAll(named: "电子签名块") }
    guard !files.isEmpty else { throw .missing("文件实体", sought: ["封装内容/文件实体块/文件实体"]) }
    files = files.map(\.settled)
  }
}

extension ArchivedFile: Tabular {
  static let fields = FieldTable<ArchivedFile>(
    reach: .descendants,
    [
      Field(\.code, "code", "档号", "档号"),
      Field(\.fonds, "fonds", "全宗号", "全宗号"),
      Field(\.catalogue, "catalogue", "目录号", "目录号"),
      Field(\.year, "year", "年度", "年度"),
      Field(\.retention, "retention", "保管期限", "保管期限"),
      Field(\.office, "office", "机构或问题", "机构或问题"),
      Field(\.category, "category", "类别号", "类别号", "分类号"),
      Field(\.volume, "volume", "案卷号", "室编案卷号", "馆编案卷号", "案卷号"),
      Field(\.piece, "piece", "件号", "室编件号", "馆编件号", "件号"),
      Field(\.position, "position", "顺序号", "顺序号"),
      Field(\.number, "number", "电子文件号", "电子文件号"),
      Field(\.title, "title", "题名", "题名", "案卷题名"),
      Field(\.author, "author", "责任者", "责任者"),
      Field(\.date, "date", "日期", "日期"),
      Field(\.reference, "reference", "文件编号", "文件编号", "文号"),
      Field(\.secrecy, "secrecy", "密级", "密级"),
      Field(\.person, "person", "人名", "人名"),
      Field(\.organisation, "organisation", "立档单位", "立档单位名称"),
      Field(\.pages, "pages", "页数", "页数"),
      Field(\.remark, "remark", "备注", "备注"),
      .list(\.documents, "documents", "文档", "文档"),
    ])
}

extension ArchivedDocument: Tabular {
  static let fields = FieldTable<ArchivedDocument>(
    reach: .descendants,
    [
      Field(\.title, "title", "题名", "题名"),
      Field(\.role, "role", "文档主从声明", "文档主从声明"),
      Field(\.format, "format", "格式名称", "格式名称"),
      Field(\.name, "name", "计算机文件名", "计算机文件名"),
      Field(\.size, "size", "计算机文件大小", "计算机文件大小"),
      Field(\.digest, "digest", "校验码", "校验码"),
      Field(\.created, "created", "创建时间", "创建时间"),
      Field(\.data, "data", "编码数据", "编码数据").hidden,
    ])
}

extension ArchiveSignature: Tabular {
  static let fields = FieldTable<ArchiveSignature>([
    Field(\.signer, "signer", "签名人", "签名人"),
    Field(\.time, "time", "签名时间", "签名时间"),
    Field(\.algorithm, "algorithm", "签名算法", "签名算法标识"),
  ])
}

extension Retention: FieldValue {
  /// `永久`, `定期30年`, `30年`, `30` and the codes `Y` and `D30`; of the old `长期` and `短期` the
  /// longest time.
  init?(written text: String) {
    switch text.withoutWideLetters.uppercased().filter({ !$0.isWhitespace && !"()".contains($0) }) {
    case "永久", "永久保存", "Y": years = 0
    case "长期": years = 50
    case "短期": years = 15
    case var text:
      text.trimPrefix("定期")
      if text.hasPrefix("D") { text.removeFirst() }
      if text.hasSuffix("年") { text.removeLast() }
      guard let years = Int(text), 1...1_000 ~= years else { return nil }
      self.years = years
    }
  }

  static func isUsual(_ text: String) -> Bool { true }

  static func fault(place: String, value: String) -> DocumentFault {
    DocumentFault(
      code: "archive.retention_malformed", place: place, value: value,
      description: "\(place) is not a retention period: “\(DocumentFault.clipped(value))”.",
      remedy: "Write 永久, 30年 or 10年, or their codes Y, D30 and D10.")
  }

  var outline: Outline.Value { .text(years == 0 ? "永久" : "\(years)年") }
}

extension FileDigest: FieldValue {
  init?(written text: String) {
    let parts = text.split(separator: ":", maxSplits: 1)
    guard let last = parts.last else { return nil }
    digits = String(last).withoutSpaceAround.lowercased()
    guard 32...128 ~= digits.utf8.count, digits.allSatisfy(\.isHexDigit) else { return nil }
    algorithm =
      parts.count == 1
      ? nil : String(parts[0].uppercased().filter { $0.isLetter || $0.isNumber })
  }

  static func isUsual(_ text: String) -> Bool { true }

  static func fault(place: String, value: String) -> DocumentFault {
    DocumentFault(
      code: "archive.digest_malformed", place: place, value: value,
      description: "\(place) is not a digest: “\(DocumentFault.clipped(value))”.",
      remedy: "Write the algorithm and hexadecimal digits, such as SHA-256:934f….")
  }

  var outline: Outline.Value { .text((algorithm.map { "\($0):" } ?? "") + digits) }
}
