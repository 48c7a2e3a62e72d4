internal import Documents

extension Outline {
  /// Texts under their keys, without the absent and the empty ones.
  init(texts: KeyValuePairs<String, String?>) {
    self.init(
      texts.compactMap { key, text in
        guard let text, !text.isEmpty else { return nil }
        return Entry(key: key, label: key, value: .text(text))
      })
  }

  /// The outline with a further value, which hides any other of its key.
  func with(_ key: String, _ value: Value) -> Outline {
    Outline([Entry(key: key, label: key, value: value)] + entries)
  }

  /// The value at a path of keys, such as `payment.cash`.
  func value(at path: String) -> Value? {
    path.split(separator: ".").reduce(.group(self)) { value, key in
      if case .group(let group) = value { group[String(key)] } else { nil }
    }
  }
}

extension Outline.Value {
  /// The value as a form shows it; `nil` for groups and lists.
  var printed: String? {
    switch self {
    case .flag(let flag): flag ? "是" : "否"
    case .code(let code, let name): name ?? code
    case .text, .count, .group, .list: words
    }
  }
}
