// Whose money each line of a message's funds is. Provinces give one code different meanings, so the
// message's sums decide, and then its words. A line that neither explains stays unknown.

extension Settlement {
  /// Lines among which a sum is looked for.
  private static let searchedMax: Int = 10

  /// - Returns: The lines that repeat another share.
  @discardableResult
  mutating func findPayers() -> [FundShare] {
    for place in funds.indices { funds[place].readPayer(besideSum: shares.fund != nil) }
    let repeats = shares.fund.map { fit(toSum: $0) } ?? []
    for (fund, stated) in statedShares { fit(fund, to: stated ?? .zero) }
    if let pooled = shares.pooled, case let lines = places(where: { $0.payer == .pooled }),
      let within = choices(among: lines, making: Int128(pooled.rawValue)).first
    {
      for place in lines where !within.contains(place) { funds[place].isAssumed = true }
    }
    return repeats.map { funds[$0] }
  }

  /// The funds that have a field of their own.
  var statedShares: KeyValuePairs<Fund, Fen?> {
    [
      .pooled: shares.pooled, .serious: shares.serious, .large: shares.large,
      .civil: shares.civil, .aid: shares.aid,
    ]
  }

  /// A line with a province's code is a fund's if the sum needs it, and else another share.
  private mutating func fit(toSum stated: Fen) -> [Int] {
    let gap = Int128(stated.rawValue) - fen(at: places(where: \.payer.isFund))
    guard gap != 0 else { return [] }
    let own = places { Fund(code: $0.fund ?? "") == nil }
    if let needed = choices(among: own.filter { !funds[$0].payer.isFund }, making: gap).first {
      for place in needed {
        let named = funds[place].name.flatMap(Fund.init(name:))
        funds[place].payer = named.isFund ? named : nil
        // Within the sum, this code means 其他基金, unless its province says otherwise.
        if funds[place].fund == "999997", funds[place].name ?? "" == "" {
          (funds[place].payer, funds[place].isAssumed) = (.other, true)
        }
      }
      return []
    }
    let paid = [stated, shares.account, shares.cash, shares.institution]
    let rest = paid.reduce(shares.total?.rawValue ?? 0) { $0 &- ($1?.rawValue ?? 0) }
    let patients = [shares.account, shares.familyAccount, shares.wallet, shares.cash]
    var others =
      patients + [shares.institution, shares.institutionOfUncovered, Fen(rawValue: rest)]
    var alike: [Int] = []
    for place in own where funds[place].payer.isFund {
      guard let share = others.firstIndex(of: funds[place].amount) else { continue }
      others.remove(at: share)
      alike.append(place)
    }
    let repeats = choices(among: alike, making: -gap).first ?? []
    for place in repeats {
      funds[place].payer = patients.contains(funds[place].amount) ? .account : .institution
    }
    return repeats
  }

  /// Gives a fund the lines that its field lacks, if only one choice of spare lines makes that.
  private mutating func fit(_ fund: Fund, to stated: Fen) {
    let gap = Int128(stated.rawValue) - fen(at: places { $0.payer == fund })
    guard stated > .zero, gap > 0 else { return }
    let full: [Fund?] = statedShares.filter { other, field in
      fen(at: places { $0.payer == other }) <= Int128(field?.rawValue ?? .max)
    }.map(\.key)
    let spare = places { $0.payer.isFund && !full.contains($0.payer) }
    let found = choices(among: spare, making: gap)
    guard found.count == 1 else { return }
    for place in found[0] { (funds[place].payer, funds[place].isAssumed) = (fund, false) }
  }

  private func places(where isWanted: (FundShare) -> Bool) -> [Int] {
    funds.indices.filter { funds[$0].amount ?? .zero != .zero && isWanted(funds[$0]) }
  }

  private func fen(at places: [Int]) -> Int128 {
    places.reduce(0) { $0 + Int128(funds[$1].amount?.rawValue ?? 0) }
  }

  private func choices(among places: [Int], making sum: Int128) -> [[Int]] {
    Array(places.prefix(Self.searchedMax)).subsets.filter { fen(at: $0) == sum }
  }
}

extension FundShare {
  /// 生育基金 has a monthly claim among the other funds, but pays what a policy's row of 统筹 states.
  package var isOfMaternity: Bool { payer == .other && fund?.hasPrefix("5101") == true }

  fileprivate mutating func readPayer(besideSum: Bool) {
    let coded = fund.flatMap(Fund.init(code:))
    (payer, isBesideSum) = (coded, besideSum)
    guard coded != .pooled, coded != .account else { return }
    let named = name.flatMap(Fund.init(name:))
    if coded == nil || [.serious, .large, .civil, .aid].contains(named) { payer = named }
    // Several provinces write the institution's share so, outside the funds' sum.
    if ["999996", "999997"].contains(fund), besideSum || named == nil {
      (payer, isAssumed) = (.institution, !besideSum)
    }
  }
}
