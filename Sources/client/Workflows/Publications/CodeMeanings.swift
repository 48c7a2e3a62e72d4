internal import BuiltinContracts
internal import Documents
internal import LedgerClient
internal import LedgerModel

/// A code that a province has added to a list of the national interface.
struct OwnCode: Hashable, Sendable {
  enum List: String, CaseIterable {
    case fund = "fund_pay_type"
    case care = "med_type"
    case insurance = "insutype"
    case chargeClass = "chrgitm_lv"
    case shareType = "selfpay_prop_type"

    var label: String {
      switch self {
      case .fund: "基金支付类型"
      case .care: "医疗类别"
      case .insurance: "险种类型"
      case .chargeClass: "收费项目等级"
      case .shareType: "目录自付比例类别"
      }
    }

    /// Each as the ledger keeps it, and as people write it.
    var meanings: [(name: String, label: String)] {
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
      + "template codes', and import it with 'publication items' into the named publication, of the "
      + "sort 'codes'")

  let list: List
  let code: String
  /// The name of the publication that states its meaning.
  let publication: String

  /// - Parameter region: Begins with the code of the province that wrote it.
  init(_ list: List, _ code: String, of region: String) {
    (self.list, self.code, publication) = (list, code, "\(region.prefix(2))0000:CODES")
  }

  var key: String { RecordNumber.of("\(list.rawValue).\(RecordNumber.of(code))") }

  var fault: LedgerClientFault {
    LedgerClientFault(Self.unknown, "\(list.label) \(list.rawValue)", "\(code), \(publication)")
  }
}

extension RemoteLedger {
  /// The approved meanings of those codes that have one. The newest holds for all days (P9).
  func meanings(of codes: [OwnCode]) async throws -> [OwnCode: String] {
    var found: [OwnCode: String] = [:]
    for (name, own) in Dictionary(grouping: Set(codes), by: \.publication)
    where AssetID(named: "\(Publications.asset(name))") != nil {
      let read = try await self.codes(own.map(\.key), of: name)
      guard read.publication?.status == .inForce, read.publication?.facts.sort == .codes else {
        continue
      }
      for (code, item) in zip(own, read.approved) {
        found[code] = code.list.meanings.first { $0.name == item?.terms.last?.mapping.code }?.name
      }
    }
    return found
  }
}
