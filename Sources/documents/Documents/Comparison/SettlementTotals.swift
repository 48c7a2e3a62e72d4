/// What the settlements of a file for 3202 make together.
public struct SettlementTotals: Hashable, Sendable {
  /// How many lines.
  public private(set) var count = 0
  /// What they cost (医疗费总额).
  public private(set) var total = DecimalNumber.zero
  /// What the funds paid (基金支付总额).
  public private(set) var fund = DecimalNumber.zero
  /// What the personal accounts paid (个人账户支出).
  public private(set) var account = DecimalNumber.zero

  /// Adds nothing up yet.
  public init() {}

  /// Adds a line.
  public mutating func add(_ line: SettlementLine) {
    count += 1
    total = total + DecimalNumber(line.total ?? .zero)
    fund = fund + DecimalNumber(line.fund ?? .zero)
    account = account + DecimalNumber(line.account ?? .zero)
  }
}

/// Whether the sums that an institution sends (3201) are those of its settlements (3202).
public struct ReconciliationCheck: Sendable {
  /// Most settlements that are named.
  private static let namedMax = 3

  /// The file with the stated sums.
  public let file: String
  /// The file with the settlements.
  public let settlements: String
  /// What was added up.
  public private(set) var totals = SettlementTotals()
  /// Settlements of other insurances, which were left out.
  public private(set) var leftOut: [String] = []
  /// The sums that differ: their names, what is stated, and what the settlements make.
  public private(set) var differing: [(label: String, stated: String, found: String)] = []
  /// The names of the sums that are stated and agree.
  public private(set) var agreeing: [String] = []
  /// The names of those that are not stated, and so not compared.
  public private(set) var unstated: [String] = []
  /// Single settlements without which the sums would be the stated ones.
  public private(set) var suspects: [String] = []

  /// Whether the sums are those of the settlements.
  public var agrees: Bool { differing.isEmpty }

  /// Reads the settlements, and once more where the sums differ.
  /// - Parameter insurances: The insurances of settlements, as far as other files tell them: the
  ///   file of settlements does not.
  init(
    _ sums: (file: String, Reconciliation), _ lines: (file: String, SettlementTable),
    insurances: [String: String]
  ) throws(DocumentFault) {
    (file, settlements) = (sums.file, lines.file)
    let (stated, table) = (sums.1, lines.1)
    func insurance(of line: SettlementLine) -> String? {
      insurances[line.settlement ?? ""] ?? insurances[line.reversed ?? ""]
    }
    // A reversal with a number of its own is of the insurance of its treatment.
    var visits: [String: String] = [:]
    if insurances.values.contains(where: { $0 != stated.insurance }) {
      var lines = try table.lines()
      while let line = try lines.next() {
        if let visit = line.visit, let known = insurance(of: line) { visits[visit] = known }
      }
    }
    func isOther(_ line: SettlementLine) -> Bool {
      let ofVisit = line.total ?? .zero < .zero ? visits[line.visit ?? ""] : nil
      guard let own = stated.insurance, let known = insurance(of: line) ?? ofVisit else {
        return false
      }
      return known != own
    }
    var lines = try table.lines()
    while let line = try lines.next() {
      if isOther(line) { leftOut.append(line.settlement ?? "") } else { totals.add(line) }
    }
    compare("结算笔数", stated.count.map { "\($0)" }, "\(totals.count)")
    compare("医疗费总额", stated.total?.description, totals.total.yuan)
    compare("基金支付总额", stated.fund?.description, totals.fund.yuan)
    compare("个人账户支付", stated.account?.description, totals.account.yuan)
    guard !differing.isEmpty else { return }
    var again = try table.lines()
    while suspects.count < Self.namedMax, let line = try again.next() {
      if !isOther(line), explains(line, stated) { suspects.append(line.settlement ?? "") }
    }
  }

  private mutating func compare(_ label: String, _ stated: String?, _ found: String) {
    guard let stated else { return unstated.append(label) }
    guard stated != found else { return agreeing.append(label) }
    differing.append((label, stated, found))
  }

  /// Whether a line is all that the settlements have more than what is stated.
  private func explains(_ line: SettlementLine, _ stated: Reconciliation) -> Bool {
    func fits(_ sum: DecimalNumber, _ part: Fen?, _ stated: Fen?) -> Bool {
      stated.map { DecimalNumber($0) + DecimalNumber(part ?? .zero) == sum } ?? true
    }
    return fits(totals.total, line.total, stated.total) && fits(totals.fund, line.fund, stated.fund)
      && fits(totals.account, line.account, stated.account)
      && stated.count.map { $0 + 1 == totals.count } ?? true
  }
}
