internal import ChainWorkflows
internal import ClaimWorkflows
package import Documents
internal import RecordWorkflows
package import Wording

/// A table that people fill in for a command, as `yilian read` shows it.
package struct ImportTable {
  /// The name of the kind: for programs, for people, and on forms.
  package let kind: (key: String, words: String, label: String)
  package let outline: Outline
  package let notes: [Note]
}

extension ImportTable {
  /// Reads a file as its import would.
  /// - Parameters:
  ///   - known: The outcome of `FileReader` for the file.
  ///   - assumed: Receives each thing that the import would assume or ask for.
  /// - Returns: `nil` if that outcome already describes the whole file.
  /// - Throws: The import's refusal.
  package init?(
    _ source: ByteSource, named name: String, today: CalendarDate,
    known: Result<FileReading, DocumentFault>, assumed: (Words) -> Void = { _ in }
  ) throws(DocumentFault) {
    guard let kind = try TableKind(source, known: known) else { return nil }
    var options = TableReading.Options(today: today)
    // The import takes these from its options, so they refuse nothing here.
    options.region = "000000"
    options.grade = "A"
    let reading: TableReading
    do {
      reading = try kind.read(source, named: name, options)
    } catch let fault as DocumentFault {
      throw fault
    } catch let objection as Objection where objection.cause == "table.repeated_code" {
      // The import's --only may choose among such rows.
      return nil
    } catch {
      let fault = error as? FileFault
      let code = fault?.code ?? (error as? Objection)?.cause ?? "record.unusable_file"
      let reason = fault?.reason.description ?? "\(error)"
      throw DocumentFault(
        code: code, place: fault?.place ?? "file", value: "",
        description: String(reason.trimmingPrefix(code).drop(while: ":： ".contains)), remedy: "")
    }
    reading.assumed.forEach(assumed)
    guard let titles = kind.titles else { return nil }
    self.init(
      kind: titles, outline: try Self.outline(of: source, kind, reading), notes: reading.notes)
  }

  private static func outline(of source: ByteSource, _ kind: TableKind, _ reading: TableReading)
    throws(DocumentFault) -> Outline
  {
    if kind == .payees, let table = try PayeeTable.recognised(in: source) { return table.outline }
    let sought = kind.sought
    let shown =
      reading.rows == nil
      ? try TablePreview(source, sought, rowsMax: TableReading.shownRowsMax) : nil
    let rows = (reading.rows ?? shown?.rows ?? []).map { cells in
      Outline(
        zip(sought.columns.map(\.column), cells).filter { !$1.isEmpty }.map { column, text in
          Outline.Entry(key: column.names.last ?? "", label: column.label, value: .text(text))
        })
    }
    return Outline([
      Outline.Entry(key: "count", label: "行数", value: .count(reading.count ?? shown?.count ?? 0)),
      Outline.Entry(key: "rows", label: "明细", value: .list(rows)),
    ])
  }
}

extension TableKind {
  /// The kind of a table by its headings; `nil` for a file without known ones.
  fileprivate init?(_ source: ByteSource, known: Result<FileReading, DocumentFault>)
    throws(DocumentFault)
  {
    func first(of kinds: TableKind...) -> TableKind? {
      SoughtTable.first(of: kinds.map(\.sought), in: source).map { kinds[$0] }
    }
    var kind: TableKind?
    switch known {
    case .success(let file) where file.inside == nil:
      switch file.content {
      // Paper invoices have lines as a catalogue has, and the funds' payment as settlements have.
      case .catalogue(let list) where list.call == nil:
        kind = first(of: .paper, .codes) ?? .catalogue
      case .catalogue, .cataloguePage: kind = .catalogue
      case .settlements(let table) where !file.headings.isEmpty && !table.isResult:
        kind = first(of: .paper, .groups, .findings, .plan) ?? .settlements
      // A plan's row of figures also passes for a line of a list without headings.
      case .settlements: kind = first(of: .plan)
      default: break
      }
    case .success: break
    case .failure(let fault):
      kind = first(of: .policy, .paper, .codes, .groups, .findings, .plan)
      guard kind == nil, fault.isUnknownFile else { break }
      if try PayeeTable.recognised(in: source) != nil {
        kind = .payees
      } else if try ClaimTable.form.file(source) != nil {
        kind = .claim
      } else if try EnrolmentTable.form.file(source) != nil {
        kind = .account
      } else {
        kind = first(of: .moves, .rights, .claimPayees, .monthPayees, .claimList, .distinct)
      }
    }
    guard let kind else { return nil }
    self = kind
  }

  /// `nil` for the kinds that `FileContent` has.
  fileprivate var titles: (key: String, words: String, label: String)? {
    switch self {
    case .claim: ("claimTable", "table of claims", ClaimTable.form.title + "表")
    case .account: ("enrolmentTable", "table of enrolments", EnrolmentTable.form.title + "表")
    case .moves: (rawValue, "table of moves", "参保转移表")
    case .rights: (rawValue, "table of rights", "事项权限表")
    case .distinct: (rawValue, "table of reasons", "非重复结算理由表")
    case .payees: ("payeeTable", "payee table", "收款明细表")
    case .policy: ("policyTable", "table of a policy", PolicyTable.title + "表")
    case .paper: ("paperTable", "table of paper invoices", PaperInvoice.title + "表")
    case .claimPayees: (rawValue, "payees of claims", "收款账户表")
    case .monthPayees: (rawValue, "payees of institutions", "机构收款账户表")
    case .claimList: (rawValue, "list of claims", "受理单号清单")
    case .codes: (rawValue, "meanings of codes", "代码含义表")
    case .plan: (rawValue, "plan for points", "按点数付费方案")
    case .groups: (rawValue, "table of groups", "分组结果表")
    case .findings: (rawValue, "table of findings", "稽核扣款表")
    case .answer, .catalogue, .settlements: nil
    }
  }
}
