package import BuiltinContracts
internal import ChainWorkflows
package import Documents
package import LedgerClient
internal import LedgerModel

/// A code that a province has added to a list of the national interface.
package struct OwnCode: Hashable, Sendable {
  package enum List: String, CaseIterable {
    case fund = "fund_pay_type"
    case care = "med_type"
    case insurance = "insutype"
    case chargeClass = "chrgitm_lv"
    case shareType = "selfpay_prop_type"

    package var label: String {
      switch self {
      case .fund: "基金支付类型"
      case .care: "医疗类别"
      case .insurance: "险种类型"
      case .chargeClass: "收费项目等级"
      case .shareType: "目录自付比例类别"
      }
    }

    /// The meanings that a code of this list can have, as the ledger keeps and people write them.
    package var meanings: [(name: String, label: String)] {
      switch self {
      case .fund:
        SettlementFundLine.Payer.allCases.dropFirst().map { payer in
          let name = Schema.name(ofStatus: "\(payer)")
          return ("\(payer)", Schema.label(of: name, in: "yilian.settlements.v1.FundLine.Payer"))
        }
      case .care: RecordCare.stated.map { ("\($0)", $0.label) }
      case .insurance: [("310", "职工医保"), ("390", "居民医保"), ("other", "其他")]
      case .chargeClass: [("A", "甲类"), ("B", "乙类"), ("C", "丙类")]
      case .shareType: [("first", "先自付"), ("unused", "不采用")]
      }
    }
  }

  static let unknown: Refusal.Code = Refusal.Code(
    "publication.unknown_code",
    "amounts that depend on the named code wait for its meaning: fill in 'yilian publication "
      + "template codes FILE' (columns 代码类别, 代码, 含义), create the named publication with "
      + "'publication publish --sort codes' if it is new, and import the file with "
      + "'publication items'")

  package let list: List
  package let code: String
  /// The name of the publication that states its meaning.
  let publication: String

  /// - Parameter region: Begins with the code of the province that wrote it.
  package init(_ list: List, _ code: String, of region: String) {
    self.list = list
    self.code = code
    publication = Self.publication(of: region)
  }

  package static func publication(of region: String) -> String { "\(region.prefix(2))0000:CODES" }

  package var key: String { RecordNumber.of("\(list.rawValue).\(RecordNumber.of(code))") }

  /// A published meaning as its table has it; `nil` for any other mapping.
  package static func cells(ofKey key: String, _ term: PublicationTerm?) -> [(
    column: String, text: String
  )]? {
    let list = List.allCases.first { key.hasPrefix($0.rawValue + ".") }
    return list?.meanings.first { $0.name == term?.mapping.code }.map { [("含义", $0.label)] }
  }

  package var fault: LedgerClientFault {
    LedgerClientFault(Self.unknown, "\(list.label) \(list.rawValue)", "\(code), \(publication)")
  }
}

/// The meanings of the classes and types of share in one catalogue's files.
package struct CatalogueMeanings: Sendable {
  /// The types under which platforms write the share that the patient pays first.
  private static let firstShares: Set<String> = ["1", "01", "10"]
  private static let unknownMax: Int = 64

  /// Begins with the catalogue's region code.
  package var region: String = ""
  package var known: [OwnCode: String] = [:]
  package private(set) var unknown: [OwnCode] = []
  package private(set) var unusedCount: Int = 0

  /// - Returns: `nil` for an entry with an unknown code, or with another share than the first.
  package mutating func apply(to entry: CatalogueEntry, _ choice: RowChoice) -> CatalogueEntry? {
    if entry.isCharge, let type = entry.shareType, !Self.firstShares.contains(type),
      type != choice[.shareType]
    {
      let meaning = choice[.shareType] == nil ? meaning(.shareType, type) : "unused"
      if meaning == "unused" { unusedCount += 1 }
      guard meaning == "first" else { return nil }
    }
    guard let grade = entry.ownGrade else { return entry }
    return meaning(.chargeClass, grade).map(entry.reclassed)
  }

  private mutating func meaning(_ list: OwnCode.List, _ text: String) -> String? {
    let code = OwnCode(list, text, of: region)
    if known[code] == nil, unknown.count < Self.unknownMax, !unknown.contains(code) {
      unknown.append(code)
    }
    return known[code]
  }
}

extension RemoteLedger {
  /// The approved meanings of codes, where published. The newest one holds for all days (P10).
  package func meanings(of codes: [OwnCode]) async throws -> [OwnCode: String] {
    var meanings: [OwnCode: String] = [:]
    for (name, ownCodes) in Dictionary(grouping: Set(codes), by: \.publication)
    where AssetID(named: "\(Publications.asset(name))") != nil {
      let table = try await self.codes(ownCodes.map(\.key), of: name)
      guard table.publication?.status == .inForce, table.publication?.facts.sort == .codes else {
        continue
      }
      for (code, item) in zip(ownCodes, table.approved) {
        meanings[code] =
          code.list.meanings.first { $0.name == item?.terms.last?.mapping.code }?.name
      }
    }
    return meanings
  }
}
