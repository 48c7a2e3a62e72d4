extension ContentReader {
  /// Reads a message of the national interface (两定接口), whatever is wrapped around its content.
  ///
  /// - Returns: `nil` for a document without any mark of a known message.
  /// - Throws: `DocumentFault` for a message whose content is not read, and for values that are
  ///   wrong or contradict each other.
  mutating func nationalMessage() throws(DocumentFault) -> FileContent? {
    var envelope = MessageEnvelope()
    if MessageMarks.isEnvelope(document) { envelope = try read(at: 0) }
    let reversed = askedToReverse(envelope)
    if let (name, inner) = try documentInside() {
      note(name, "", "a text that holds JSON, read as its content")
      self = ContentReader(inner, notes: notes)
    }
    let content = try content(MessageMarks(document), envelope)
    if case .settlement(var reversal) = content, let reversed, reversal.id != reversed {
      reversal.reversed = reversal.reversed ?? reversed
      return .settlement(reversal)
    }
    if let content { return content }
    if let reversed, envelope.status ?? 0 == 0 {
      var request = Settlement()
      request.reversed = reversed
      request.add(envelope)
      return .settlement(request)
    }
    guard envelope.call != nil || envelope.status != nil else { return nil }
    throw .unreadMessage(envelope)
  }

  /// The settlement that the request of a reversal names. Its reply may have another number.
  private func askedToReverse(_ envelope: MessageEnvelope) -> String? {
    guard envelope.isOfReversalCall, let input = document.children(of: 0, named: "input").first
    else { return nil }
    let holder = document.children(of: input, named: "data").first ?? input
    let text = document.children(of: holder, named: "setl_id").first.map(document.text(of:))
    return text.flatMap { $0.isNothing ? nil : CodeText.read($0) }
  }

  /// The document that a text inside the envelope holds: `output` is often a text of JSON.
  private func documentInside() throws(DocumentFault) -> (name: String, Document)? {
    for name in ["output", "input", "data"] {
      guard let key = document.key(name) else { continue }
      for node in document.nodes.indices
      where document.nodes[node].key == key && !document.nodes[node].hasElements {
        let text = document.text(of: node)
        guard text.hasPrefix("{") || text.hasPrefix("[") else { continue }
        return (name, try Document(Array(text.utf8), limits: FileLimits.document))
      }
    }
    return nil
  }

  private mutating func content(
    _ marks: MessageMarks, _ envelope: MessageEnvelope
  ) throws(DocumentFault) -> FileContent? {
    if let body = try marks.onlyHolder(of: ["setlinfo"]) {
      let isList =
        marks.holder(of: ["iteminfo", "diseinfo", "opspdiseinfo", "oprninfo"]) != nil
        || marks.holder(of: ["setl_end_date"]) != nil
          && marks.holder(of: ["medfee_sumamt", "medfee_amt"]) == nil
      return isList
        ? .settlementList(try settlementList(at: body, envelope))
        : .settlement(try settlement(at: body, envelope))
    }
    if let body = try marks.onlyHolder(of: ["bill_chkcode", "elec_bill_chkcode"]) {
      return .voucher(try voucher(at: body, envelope))
    }
    if let body = try marks.onlyHolder(of: ["stmt_begndate", "stmt_rslt", "setlym"]) {
      return .reconciliation(try read(at: body))
    }
    if let page = marks.holder(of: ["med_list_codg", "hilist_code", "medins_list_codg"]),
      marks.holder(of: ["feedetl_sn"] + FeeLine.marks) == nil
    {
      return .cataloguePage(try catalogue(besides: page))
    }
    // The last page of a query may have no row.
    if pageNumbers != nil, document.first("data").map({ document.nodes[$0].hasElements }) != true {
      return .cataloguePage([])
    }
    if let body = try marks.onlyHolder(of: ["medfee_sumamt", "medfee_amt"]) {
      return .settlement(try settlement(at: body, envelope))
    }
    if marks.holder(of: FeeLine.marks) != nil { return .settlement(try feeDetails(envelope)) }
    if let body = marks.holder(of: ["file_qury_no"]) {
      let reply: Reconciliation = try read(at: body)
      throw .namedFile(reply.fileName ?? reply.file ?? "")
    }
    return nil
  }
}

/// Names that tell what a message is about, and the elements that hold them.
struct MessageMarks {
  private let holders: [String: [Int]]

  private static let names = Set(
    [
      "setlinfo", "iteminfo", "diseinfo", "opspdiseinfo", "oprninfo", "bill_chkcode",
      "elec_bill_chkcode", "stmt_begndate", "stmt_rslt", "file_qury_no", "setlym",
      "med_list_codg", "hilist_code", "medins_list_codg", "feedetl_sn", "medfee_sumamt",
      "medfee_amt", "setl_end_date",
    ].map(FieldName.folded) + FeeLine.marks.map(FieldName.folded))

  /// Looks at all names, the outermost first.
  init(_ document: Document) {
    var holders: [String: [Int]] = [:]
    var open = [0]
    var next = 0
    while next < open.count {
      for child in document.children(of: open[next]) {
        let name = FieldName.folded(document.name(of: child))
        if Self.names.contains(name) { holders[name, default: []].append(open[next]) }
        if document.nodes[child].hasElements { open.append(child) }
      }
      next += 1
    }
    self.holders = holders
  }

  /// The element that holds the first of these names that is there.
  func holder(of names: [String]) -> Int? { all(names).first }

  /// The same for a name that a message has once.
  /// - Throws: `DocumentFault` for several messages in one file, which would be read in part.
  func onlyHolder(of names: [String]) throws(DocumentFault) -> Int? {
    let holders = all(names)
    guard holders.count < 2 else { throw .severalMessages(holders.count, names[0]) }
    return holders.first
  }

  private func all(_ names: [String]) -> [Int] {
    names.lazy.compactMap { holders[FieldName.folded($0)] }.first ?? []
  }

  /// Whether the root has what requests or replies have around their content.
  static func isEnvelope(_ document: Document) -> Bool {
    ["infno", "infcode"].contains { !document.children(of: 0, named: $0).isEmpty }
  }
}

extension DocumentFault {
  /// A message that was understood as far as its envelope.
  static func unreadMessage(_ envelope: MessageEnvelope) -> DocumentFault {
    if let status = envelope.status, status != 0 {
      return DocumentFault(
        code: "message.failed", place: "err_msg", value: envelope.error ?? "",
        description: "The file is a reply that reports a failure: "
          + "“\(clipped(envelope.error ?? "no reason"))”.",
        remedy: "Correct the error that the platform reports, and send the request again.")
    }
    if envelope.call == "5204" {
      return DocumentFault(
        code: "message.unread", place: "infno", value: "5204",
        description: "The file is a message of call 5204 (费用明细查询) without fee lines.",
        remedy: "Give the reply, whose lines each have det_item_fee_sumamt.")
    }
    let name = envelope.call.flatMap { MessageCall.names[$0] }.map { " (\($0))" } ?? ""
    let what = envelope.call.map { "call \($0)\(name)" } ?? "a reply"
    return DocumentFault(
      code: "message.unread", place: "infno", value: envelope.call ?? "none",
      description: "The file is a message of the national interface, \(what), whose content is "
        + "not read.",
      remedy: "Give a settlement, a settlement list, a reconciliation, a voucher or a catalogue.")
  }

  /// A reply that only says where its content is.
  static func namedFile(_ name: String) -> DocumentFault {
    DocumentFault(
      code: "message.names_file", place: "file_qury_no", value: name,
      description: "The file is a reply that names another file: “\(clipped(name))”.",
      remedy: "Fetch that file with call 9102, and read it.")
  }

  /// One file has several messages beside each other.
  static func severalMessages(_ count: Int, _ name: String) -> DocumentFault {
    DocumentFault(
      code: "message.several", place: name, value: "\(count) messages",
      description: "The file has \(count) messages: \(name) occurs as often.",
      remedy: "Save each as a file of its own.")
  }
}
