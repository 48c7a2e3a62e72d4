/// An archive as structured data in JSON: one of the four forms in docs/guides/formats.md.
package struct ArchiveForm: Sendable {
  package enum Category: String, CaseIterable, Sendable {
    case contribution, transfer, change, insured

    /// The name on forms.
    package var label: String {
      switch self {
      case .insured: "参保人基础信息"
      case .contribution: "缴费记录"
      case .transfer: "社保转移记录"
      case .change: "参保信息变更"
      }
    }

    /// The names of its list of entries: the key, the label, and others.
    package var listNames: [String] {
      switch self {
      case .insured: ["enrolments", "参保信息", "参保记录", "insuinfo"]
      case .contribution: ["contributions", "缴费记录", "缴费明细"]
      case .transfer: ["transfers", "社保转移记录", "转移记录"]
      case .change: ["changes", "参保信息变更", "变更记录"]
      }
    }

    /// The fields by which a single entry is recognised outside of a list.
    fileprivate var marks: [String] {
      switch self {
      case .insured: ["enrolled", "参保日期", "参保状态", "psn_insu_date"]
      case .contribution: ["费款所属期", "缴费基数", "缴费年月", "base"]
      case .transfer: ["转出地", "转入地", "transferred"]
      case .change: ["变更项目", "变更后", "after"]
      }
    }
  }

  package let category: Category
  package private(set) var head: ArchiveHead
  package private(set) var person: ArchivePerson
  /// The texts that no field took.
  package private(set) var unread: [UnreadText] = []
  private var lists: Outline = Outline()

  /// - Parameter category: The category that the caller names, if it names one.
  /// - Returns: `nil` for a file that is no JSON object, or has no mark of a form.
  package init?(_ file: [UInt8], category named: Category?) throws(DocumentFault) {
    guard var reader = Self.reader(of: file) else { return nil }
    let has = { [document = reader.document] (names: [String]) in
      names.contains { !document.children(of: 0, named: $0).isEmpty }
    }
    let listed = Category.allCases.first { has($0.listNames) }
    let stated = Self.stated(in: reader.document)
    let marked = stated ?? listed ?? Category.allCases.first { has($0.marks) }
    guard let category = named ?? marked,
      marked != nil || named == .insured && has(ArchiveEnrolment.insuranceNames)
    else { return nil }
    if let stated, stated != category {
      throw .contradictory("类别", ("category", stated.rawValue), ("--category", category.rawValue))
    }
    self.category = category
    head = try reader.read(at: 0)
    person = try reader.read(at: 0)
    for name in ["person", "insured", "参保人"] {
      for node in reader.document.children(of: 0, named: name)
      where reader.document.nodes[node].hasElements {
        try reader.fill(&person, from: node)
      }
    }
    if person.number == nil, let node = reader.document.children(of: 0, named: "person").first,
      !reader.document.nodes[node].hasElements
    {
      person.number = CodeText.read(reader.document.text(of: node))
      if person.number != nil { reader.skip("person") }
    }
    if stated != nil { reader.skip("category", "类别") }
    for list in Category.allCases.reversed() {
      let nodes = list.listNames.flatMap { reader.document.children(of: 0, named: $0) }
      try add(list, at: listed == nil && list == category ? [0] : nodes, &reader)
    }
    guard lists[category.listNames[0]] != nil else {
      throw .missing(category.label, sought: category.listNames)
    }
    unread = reader.unread
  }

  /// A file that is on the ledger, whose category is not at hand; `nil` if it is in no form.
  package init?(recorded file: [UInt8]) {
    guard let form = try? Self(file, category: nil) ?? Self(file, category: .insured) else {
      return nil
    }
    self = form
  }

  /// The content under the names of its fields, with the texts that no field took.
  package var outline: Outline {
    var head = head
    head.title = head.title ?? category.label
    var outline = Outline()
    outline.add("file", "著录信息", .group(head.outline))
    outline.add("person", "参保人", person.outline.entries.isEmpty ? nil : .group(person.outline))
    let further = unread.map {
      Outline.Entry(key: $0.place, label: $0.place, value: .text($0.value))
    }
    var rest = Outline()
    rest.add("further", "其他信息", further.isEmpty ? nil : .group(Outline(further)))
    return Outline(outline.entries + lists.entries + rest.entries)
  }

  private static func reader(of file: [UInt8]) -> ContentReader? {
    guard FileForm.ending(of: file) == "json", let text = try? SourceText(file),
      let document = try? Document(text.bytes, limits: FileLimits.document)
    else { return nil }
    return ContentReader(document)
  }

  private static func stated(in document: Document) -> Category? {
    let nodes = ["category", "类别"].flatMap { document.children(of: 0, named: $0) }
    let words = nodes.map { document.text(of: $0).lowercased() }
    return Category.allCases.first { words.contains($0.rawValue) || words.contains($0.label) }
  }

  private mutating func add(
    _ list: Category, at nodes: [Int], _ reader: inout ContentReader
  ) throws(DocumentFault) {
    var entries: [Outline] = []
    for node in nodes {
      switch list {
      case .insured:
        let enrolment: ArchiveEnrolment = try reader.read(at: node)
        person.insurance = person.insurance ?? enrolment.insurance
        entries.append(enrolment.outline)
      case .contribution:
        let contribution: ArchiveContribution = try reader.read(at: node)
        try reader.check(contribution, ArchiveContribution.rules)
        guard contribution.hasAmount else {
          let path = reader.path(of: node)
          throw .missing(
            "缴费基数", sought: ["base", "total"].map { path.isEmpty ? $0 : "\(path)/\($0)" })
        }
        entries.append(contribution.outline)
      case .transfer: entries.append(try reader.read(ArchiveMove.self, at: node).outline)
      case .change: entries.append(try reader.read(ArchiveChange.self, at: node).outline)
      }
    }
    lists.add(list.listNames[0], list.listNames[1], entries.isEmpty ? nil : .list(entries))
  }
}
