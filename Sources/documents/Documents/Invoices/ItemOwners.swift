/// Tells which item a line of the breakdown belongs to.
///
/// The line names the item by its code. Some programs write another code there, or swap the two
/// codes of the line; the item's name tells it then.
struct ItemOwners {
  struct Owner {
    let item: Int
    /// Why it is this one, where the code does not say so.
    var reason: String?
    /// Whether the line's own code stands where the item's belongs.
    var isSwapped = false
  }

  private let items: [Invoice.Item]
  private var codes: [String: Int] = [:]
  private var names: [String: Int] = [:]

  init(_ items: [Invoice.Item]) {
    self.items = items
    for (index, item) in items.enumerated() {
      if let code = item.code, codes[code] == nil { codes[code] = index }
      if names[item.name] == nil { names[item.name] = index }
    }
  }

  /// The item that the code and the name of a line agree on, or else the one that its name says:
  /// the line's own code may happen to be that of another item.
  func item(code: String?, name: String?, ownCode: String?) -> Owner? {
    let named = name.flatMap { names[$0] }
    func agrees(_ item: Int) -> Bool { named == nil || items[item].name == name }
    if let item = code.flatMap({ codes[$0] }), agrees(item) { return Owner(item: item) }
    if let named, items[named].code == code { return Owner(item: named) }
    if let item = ownCode.flatMap({ codes[$0] }), agrees(item) {
      return Owner(item: item, reason: "the codes are swapped", isSwapped: true)
    }
    if let named { return Owner(item: named, reason: code == nil ? nil : "its name says") }
    return code == nil && name == nil && items.count == 1 ? Owner(item: 0) : nil
  }
}
