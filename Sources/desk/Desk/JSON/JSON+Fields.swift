internal import HTTPServer
internal import Workflows

// Optional fields of a request. One of another type is refused, and never taken for absent.
extension JSON {
  func word(_ name: String) throws(Problem) -> String? {
    guard let value = self[name] else { return nil }
    guard let text = value.text else { throw .invalid(name, value, remedy: "give a text") }
    return text
  }

  func wholeNumber(_ name: String) throws(Problem) -> Int64? {
    guard let value = self[name] else { return nil }
    guard case .integer(let number) = value else {
      throw .invalid(name, value, remedy: "give a whole number")
    }
    return number
  }

  /// `false` if the field is absent.
  func truth(_ name: String) throws(Problem) -> Bool {
    guard let value = self[name] else { return false }
    guard case .flag(let flag) = value else {
      throw .invalid(name, value, oneOf: ["true", "false"])
    }
    return flag
  }

  /// No texts if the field is absent. An empty list is refused: it could be taken for "all".
  func words(_ name: String) throws(Problem) -> [String] {
    guard let value = self[name] else { return [] }
    guard case .list(let items) = value, !items.isEmpty, items.allSatisfy({ $0.text != nil }) else {
      throw .invalid(name, value, remedy: "give a list of texts")
    }
    return items.compactMap(\.text)
  }
}
