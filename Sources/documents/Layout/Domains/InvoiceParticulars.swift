internal import Documents

/// The fields of the national form that no rule depends on, and that `Invoice` therefore lacks.
struct InvoiceParticulars {
  /// The elements of each value, in lower case; the first that the file has counts.
  private static let elements: KeyValuePairs<String, [String]> = [
    "businessNumber": ["businessnumber", "bizcode"], "patientNumber": ["patientnumber"],
    "medicalDate": ["medicaldate"], "institutionType": ["orgtype"],
    "insuranceType": ["medicalinsurancetype"], "insuranceNumber": ["medicalinsuranceid"],
    "payee": ["handlingperson"], "checker": ["checker"], "caseNumber": ["casenumber"],
    "stayNumber": ["hospitalizationnumber"], "department": ["departmentname"],
    "admitted": ["inhospitaldate"], "discharged": ["outhospitaldate"],
  ]

  private var byName: [String: String] = [:]
  private var byPlace: [String: String] = [:]
  /// The element of each item, under a field such as `items[1].amount`.
  private var itemPlaces: [String: String] = [:]

  init(_ trace: InvoiceTrace?) {
    for entry in trace?.others ?? [] {
      let place = entry.place.lowercased()
      let name = String(place.split(separator: "/").last ?? "")
      byName[name] = byName[name] ?? entry.value
      byPlace[place] = entry.value
    }
    for entry in trace?.taken ?? [] where entry.field.hasPrefix("items[") {
      itemPlaces[entry.field] =
        entry.place.lowercased().split(separator: "/").dropLast().joined(separator: "/")
    }
  }

  var outline: Outline {
    Outline(
      Self.elements.compactMap { key, names in
        names.compactMap { byName[$0] }.first.map { .init(key: key, label: key, value: .text($0)) }
      })
  }

  /// Quantity and unit of each item: its own, or else those of its only line in the breakdown.
  func quantities(of invoice: Invoice) -> [String] {
    let lines = Dictionary(grouping: invoice.auxiliaryItems, by: \.item)
    return invoice.items.indices.map { index in
      let place = itemPlaces["items[\(index + 1)].amount"] ?? ""
      if let own = byPlace["\(place)/itemquantity"] {
        return "\(own) \(byPlace["\(place)/itemunit"] ?? "")"
      }
      guard let lines = lines[index] else { return "" }
      guard lines.count == 1, let quantity = lines[0].quantity else { return "见明细" }
      return "\(quantity) \(lines[0].unit ?? "")"
    }
  }
}
