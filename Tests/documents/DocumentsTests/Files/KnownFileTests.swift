import Testing

@testable import Documents

/// Files of one hospital stay as each side would have them, with what they say.
@Suite("Files of every kind")
struct KnownFileTests {
  struct Known: Sendable, CustomTestStringConvertible {
    let name: String
    let kind: String
    /// Values by the path of their keys.
    let values: [String: String]

    var testDescription: String { name }
  }

  private static let stay = [
    "shares.total": "4210.50", "shares.fund": "2900.00", "shares.cash": "1310.50",
    "shares.uncovered": "210.50", "insurance": "390 城乡居民基本医疗保险", "person.name": "虚构人子",
    "person.documentNumber": "970201197505050022", "funds.0.amount": "2500.00",
    "funds.1.amount": "400.00",
  ]

  static let files = [
    Known(
      name: "settlement-reply.json", kind: "settlement",
      values: stay.merging(["id": "9702S50010001", "shares.pooled": "2500.00", "person.age": "50"]) {
        first, _ in first
      }),
    Known(
      name: "settlement-list.json", kind: "settlementList",
      values: Dictionary(uniqueKeysWithValues: stay.map { ("settlement.\($0)", $1) }).merging([
        "stay.days": "4", "stay.discharged": "2026-03-05 09:00:00", "diagnoses.0.code": "Z97.001",
        "charges.0.amount": "2210.50", "charges.1.amount": "2000.00",
      ]) { first, _ in first }),
    Known(
      name: "settlement-voucher.json", kind: "settlementVoucher",
      values: [
        "code": "97060226", "number": "0000005001", "amount": "4210.50", "date": "2026-03-05",
        "settlement.shares.pooled": "2500.00", "settlement.shares.other": "400.00",
      ]),
    Known(
      name: "reconciliation.json", kind: "reconciliation",
      values: ["count": "4", "total": "4330.50", "fund": "2900.00", "account": "0.00"]),
    Known(
      name: "accounting-form.xml", kind: "accountingForm",
      values: ["code": "97060226", "number": "0000005001", "total": "4210.50", "booked": "no"]),
    Known(
      name: "archive-package.xml", kind: "archivePackage",
      values: [
        "files.0.fonds": "X097", "files.0.retention": "30年", "files.0.piece": "12",
        "files.0.documents.0.name": "settlement-voucher.json",
      ]),
    Known(
      name: "bank-order.xml", kind: "paymentOrder",
      values: ["count": "3", "total": "1301.45", "payments.1.name": "虚构人䶮"]),
    Known(
      name: "bank-result.txt", kind: "paymentResult",
      values: [
        "count": "3", "payments.0.status": "paid", "payments.1.status": "refused",
        "payments.1.reason": "账号户名不符",
      ]),
  ]

  @Test("A file of each kind has its values", arguments: files)
  func values(_ known: Known) throws {
    let reading = try FileReader().read(ByteSource(Fixtures.bytes("files/\(known.name)")))
    #expect(reading.content.kind.key == known.kind)
    let outline = try #require(reading.content.outline)
    for (path, value) in known.values {
      #expect(outline.words(at: path) == value, "\(path)")
    }
  }

  @Test("A catalogue has each entry, its newest version and what is in force")
  func catalogue() throws {
    let content = try FileReader().read(ByteSource(Fixtures.bytes("files/catalogue-1302.txt"))).content
    guard case .catalogue(let file) = content else {
      Issue.record("another kind")
      return
    }
    #expect(file.call == "1302")
    let index = try CatalogueIndex(file)
    #expect([index.entries, index.codes, index.ended] == [5, 4, 1])
    var entries = try file.entries()
    var names: [String?] = []
    while let entry = try entries.next() {
      names.append(index.isNewest(entry, at: names.count) ? entry.name : nil)
    }
    #expect(names == ["虚构草一", nil, "虚构草三", "䶮草", "虚构草二（炒）"])
  }

  @Test("All files of the stay agree, and the sums are those of the settlements")
  func comparison() throws {
    var comparison = FileComparison()
    for name in Self.files.map(\.name) + ["settlements.txt"] {
      let source = ByteSource(try Fixtures.bytes("files/\(name)"))
      comparison.add(name, try FileReader().read(source).content)
    }
    try comparison.finish()
    #expect(comparison.findings.count == 2)
    for finding in comparison.findings { #expect(finding.agrees, "\(finding)") }
    let check = try #require(comparison.reconciliations.first)
    #expect(check.agrees)
    #expect(check.totals.count == 4)
    #expect(comparison.reconciliations.count == 1)
  }
}

extension Outline {
  /// The words of a value by the keys and places that lead to it, such as `funds.0.amount`.
  fileprivate func words(at path: String) -> String? {
    var parts = path.split(separator: ".").map(String.init)
    var outline = self
    while let key = parts.first {
      parts.removeFirst()
      switch outline[key] {
      case .group(let part): outline = part
      case .list(let all):
        let place = parts.isEmpty ? nil : Int(parts.removeFirst())
        guard let place, all.indices.contains(place) else { return nil }
        outline = all[place]
      case let value: return parts.isEmpty ? value?.words : nil
      }
    }
    return nil
  }
}
