internal import HTTPServer
internal import Workflows

/// The form in which a caller asks for an export.
struct ExportForm: Sendable {
  /// The parameters of the query that choose it.
  static let parameters: JSON = [
    "format": .choice(["csv", "xlsx"]) + [
      "description": "xlsx for spreadsheets, which spoil the long numbers of csv, the default."
    ],
    "lang": .choice(["en", "zh"]) + [
      "description": "zh gives a workbook Chinese headings and statuses."
    ],
    "amounts": .choice(["fen", "yuan"]) + [
      "description": "The unit of a workbook's amounts; fen by default. Filters are always in fen."
    ],
    "codes": .choice(["plain", "words"]) + [
      "description": "words gives a workbook the names of insurances, and yes or no."
    ],
    "lastRow": .choice(["record", "total"]) + [
      "description": "total ends a workbook with the sums of its amounts."
    ],
    "columns": .choice(["facts", "all"]) + [
      "description": "all adds what an invoice has posted and left, and what a claim is granted."
    ],
  ]

  let isWorkbook: Bool
  let isChinese: Bool
  let isInYuan: Bool
  let spellsCodes: Bool
  let hasTotal: Bool
  let hasDerived: Bool
  /// They stand before the facts.
  private(set) var texts: [ExportedText] = []

  func adding(_ texts: [ExportedText]) -> ExportForm {
    var form = self
    form.texts = texts
    return form
  }

  init(query: JSON) throws(Problem) {
    func chooses(_ name: String, _ other: String, over usual: String, inCSV: Bool = false)
      throws(Problem) -> Bool
    {
      let value = query[name] ?? .text(usual)
      guard value.text == usual || value.text == other else {
        throw .invalid(name, value, oneOf: [usual, other])
      }
      guard value.text == usual || inCSV || query["format"]?.text == "xlsx" else {
        throw .invalid(name, value, remedy: "add format=xlsx: the CSV has only one form")
      }
      return value.text == other
    }
    isWorkbook = try chooses("format", "xlsx", over: "csv")
    isChinese = try chooses("lang", "zh", over: "en")
    isInYuan = try chooses("amounts", "yuan", over: "fen")
    spellsCodes = try chooses("codes", "words", over: "plain")
    hasTotal = try chooses("lastRow", "total", over: "record")
    hasDerived = try chooses("columns", "all", over: "facts", inCSV: true)
  }
}
