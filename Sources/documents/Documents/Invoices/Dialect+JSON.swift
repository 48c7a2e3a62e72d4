extension Dialect {
  package static let limits = DocumentLimits(bytes: 65_536, elements: 5_000)

  /// Reads a dialect from a JSON text; only `name` is needed, and what is left out is as in
  /// `national`.
  ///
  /// ```json
  /// {
  ///   "name": "my-province",
  ///   "identifyingPlaces": ["Head/Hospital"],
  ///   "fields": {"code": ["Head/Code"], "issuer.code": ["Head/Hospital/@code"]},
  ///   "items": {"place": "Rows/Row", "fields": {"code": ["Code"], "name": ["Name"]}},
  ///   "auxiliaryItems": {"place": "Lines/Line", "fields": {"itemCode": ["RowCode"]}},
  ///   "funds": {"SeriousIllness": "大病保险"},
  ///   "dateFormats": ["dd.MM.yyyy"],
  ///   "payerTypes": {"person": ["P"], "unit": ["U"]}
  /// }
  /// ```
  ///
  /// The keys of `fields` are the raw values of `Field`, those of a list the raw values of
  /// `ItemField`; their values list places as `Dialect` explains.
  /// - Throws: `DocumentFault` for a text that is no JSON, and for a key that is not known.
  public static func load(json text: String) throws(DocumentFault) -> Dialect {
    let form = DialectForm(try Document(Array(text.utf8), limits: limits))
    try form.checkKeys(
      of: 0,
      [
        "name", "identifyingPlaces", "fields", "items", "auxiliaryItems", "funds", "dateFormats",
        "payerTypes",
      ])
    guard let name = form.texts("name", of: 0).first, name != nationalName else {
      throw .dialectKey("name", value: "", allowed: ["a name of its own"])
    }
    let formats = form.texts("dateFormats", of: 0)
    for format in formats where DateFormat(format) == nil {
      throw .dialectKey(
        "dateFormats", value: format, allowed: ["yyyy, MM and dd with marks between"])
    }
    return Dialect(
      name: name, identifyingPlaces: form.texts("identifyingPlaces", of: 0),
      fields: try form.table("fields", of: 0), items: try form.list("items"),
      auxiliaryItems: try form.list("auxiliaryItems"), funds: form.names("funds"),
      dateFormats: formats, payerTypes: try form.table("payerTypes", of: 0))
  }
}

/// The tree of a dialect's JSON text.
private struct DialectForm {
  let document: Document

  /// Today's name of each key of a legacy file; empty for a key that has no effect.
  private static let legacyKeys = [
    "root": "", "caseSensitive": "", "specification": "", "identifyingPaths": "identifyingPlaces",
    "path": "place", "settlement.pooledFundAmount": "payment.pooledFund",
    "settlement.accountAmount": "payment.account", "settlement.ownAmount": "payment.cash",
    "settlement.selfPaidAmount": "payment.selfPaid", "settlement.otherAmount": "payment.other",
  ]
  /// Every dialect of commit 4ac7929 says whether case counts.
  private let isLegacy: Bool

  init(_ document: Document) {
    self.document = document
    isLegacy = !document.children(of: 0, named: "caseSensitive").isEmpty
  }

  private func key(of node: Int) -> String {
    let name = document.name(of: node)
    return isLegacy ? Self.legacyKeys[name] ?? name : name
  }

  func texts(_ key: String, of node: Int) -> [String] {
    document.children(of: node).filter { self.key(of: $0) == key }.map(document.text)
      .filter { !$0.isEmpty }
  }

  func checkKeys(of node: Int, _ known: [String]) throws(DocumentFault) {
    for child in document.children(of: node) where !known.contains(key(of: child)) {
      if isLegacy, key(of: child).isEmpty { continue }
      throw .dialectKey(document.path(of: child, below: 0), value: "", allowed: known)
    }
  }

  /// A table with its keys as values of an enum.
  func table<Key: RawRepresentable<String> & Hashable & CaseIterable>(
    _ name: String, of node: Int
  ) throws(DocumentFault) -> [Key: [String]] {
    var result: [Key: [String]] = [:]
    for table in document.children(of: node, named: name) {
      try checkKeys(of: table, Key.allCases.map(\.rawValue))
      for child in document.children(of: table) {
        guard let key = Key(rawValue: key(of: child)) else { continue }
        result[key, default: []].append(document.text(of: child))
      }
    }
    return result
  }

  func names(_ name: String) -> [String: String] {
    var result: [String: String] = [:]
    for child in document.children(of: 0, named: name).flatMap({ document.children(of: $0) }) {
      result[document.name(of: child)] = document.text(of: child)
    }
    return result
  }

  func list(_ name: String) throws(DocumentFault) -> Dialect.List? {
    guard let node = document.children(of: 0, named: name).first else { return nil }
    try checkKeys(of: node, ["place", "fields"])
    return Dialect.List(
      place: texts("place", of: node).first, fields: try table("fields", of: node))
  }
}

extension DocumentFault {
  /// A key of a dialect is unknown, or its value is of no use.
  static func dialectKey(_ key: String, value: String, allowed: [String]) -> DocumentFault {
    DocumentFault(
      code: "dialect.key", place: key, value: value,
      description: "The dialect's key “\(clipped(key))” is not known"
        + (value.isEmpty ? "." : " or has no use as “\(clipped(value))”."),
      remedy: "Use \(allowed.joined(separator: ", ")).")
  }
}
