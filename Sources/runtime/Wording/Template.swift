/// A translated text, with `{1}`, `{2}` … where values stand. Their order may differ from English.
struct Template {
  /// What stands around the places: one text more than there are places.
  private(set) var texts = [""]
  /// The numbers of the values in the places, from 1.
  private(set) var places: [Int] = []

  init(_ text: String) {
    var rest = text[...]
    while let start = rest.firstIndex(of: "{") {
      texts[places.count] += rest[..<start]
      rest = rest[start...]
      if let end = rest.firstIndex(of: "}"), let place = Int(rest[..<end].dropFirst()), place > 0 {
        places.append(place)
        texts.append("")
        rest = rest[end...].dropFirst()
      } else {
        texts[places.count] += "{"
        rest = rest.dropFirst()
      }
    }
    texts[places.count] += rest
  }

  /// The text with its values.
  func filled(with values: [String]) -> String {
    zip(places, texts.dropFirst()).reduce(texts[0]) { text, part in
      text + (values.indices.contains(part.0 - 1) ? values[part.0 - 1] : "") + part.1
    }
  }

  /// The values with which this template becomes a text, if there are any: the shortest ones, from
  /// left to right.
  func values(in text: String) -> [String]? {
    guard let last = texts.last, text.hasPrefix(texts[0]), text.hasSuffix(last),
      text.count >= texts[0].count + last.count
    else { return nil }
    var rest = text.dropFirst(texts[0].count).dropLast(last.count)
    var values: [String] = []
    for next in texts.dropFirst().dropLast() {
      guard let found = rest.firstRange(of: next) else { return nil }
      values.append(String(rest[..<found.lowerBound]))
      rest = rest[found.upperBound...]
    }
    return values + [String(rest)]
  }
}
