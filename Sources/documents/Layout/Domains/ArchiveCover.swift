internal import Documents

/// The values on the cover of an archive, whose main file can be anything.
enum ArchiveCover {
  /// The labels of an entry that was recorded as JSON, in the order of a package.
  private static let labels: KeyValuePairs = [
    "code": "档号", "fonds": "全宗号", "catalogue": "目录号", "year": "年度", "retention": "保管期限",
    "office": "机构或问题", "category": "类别号", "volume": "案卷号", "piece": "件号",
    "number": "电子文件号", "title": "题名", "author": "责任者", "date": "日期",
    "reference": "文件编号", "secrecy": "密级", "person": "人名", "organisation": "立档单位",
    "pages": "页数", "position": "顺序号", "remark": "备注",
  ]

  /// Reads a form, a package, a transfer or a JSON object; any other file gets a remark instead.
  static func content(of file: [UInt8]) -> Outline {
    if let form = ArchiveForm(recorded: file) { return form.outline }
    if case .object(let entry) = JSONValue(file) {
      return Outline().with("file", .group(outline(entry)))
    }
    // Prints and scans are not read: that would run programs, and find no entry.
    guard case .text = FileForm(file),
      let package = try? FileReader().read(ByteSource(file)).content.outline,
      case .list(let files) = package["files"]
    else { return Outline(texts: ["remark": "主文件中没有可读取的著录信息，内容请查阅附件。"]) }
    let cover = Outline().with("package", .group(package))
    return files.count == 1
      ? cover.with("file", .group(files[0])) : cover.with("files", .list(files))
  }

  private static func outline(_ entry: [String: JSONValue]) -> Outline {
    var rest = entry
    var fields = labels.flatMap { key, label in
      rest.removeValue(forKey: key).map { entries($0, key: key, label: label) } ?? []
    }
    if case .list(let documents) = rest["documents"] {
      rest["documents"] = nil
      let list = documents.map { Outline(entries($0)) }
      fields.append(Outline.Entry(key: "documents", label: "文档", value: .list(list)))
    }
    if case .object(let further) = rest["further"] {
      rest["further"] = nil
      fields += entries(.object(further))
    }
    return Outline(fields + entries(.object(rest)))
  }

  /// Every text in a value under its path, such as `insured/1/name`.
  private static func entries(
    _ value: JSONValue, key: String = "", label: String? = nil
  ) -> [Outline.Entry] {
    // A long path would be copied for each text below it.
    let pathMax = 100
    let path = key.unicodeScalars.prefix(pathMax)
    let start = key.isEmpty ? "" : String(path) + (path.count < pathMax ? "/" : "…/")
    return switch value {
    case .text(let text): [Outline.Entry(key: key, label: label ?? key, value: .text(text))]
    case .list(let list): zip(list, 1...).flatMap { entries($0, key: "\(start)\($1)") }
    case .object(let object):
      object.sorted { $0.key < $1.key }.flatMap { entries($1, key: start + $0) }
    }
  }
}
