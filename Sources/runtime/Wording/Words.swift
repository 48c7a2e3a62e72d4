/// A text for people: English as the source has it, with its values apart, so that it can be said
/// in another language. It is written in `Language.current`.
public struct Words: Hashable, Sendable {
  /// What stands around the values: one text more than there are values.
  private var texts: [String]
  private var values: [String]

  /// A text that was finished elsewhere, in English: by a library, the parser of the command line,
  /// or a node.
  public init(finished text: String) {
    let text = RefusedAmounts.shown(in: text)
    texts = [Language.current == .chinese ? Chinese.translation(ofFinished: text) : text]
    values = []
  }

  /// The remedy that came with a refusal or problem, perhaps from a node of another version.
  public init(remedy: String, of code: String) {
    guard Language.current == .chinese, let chinese = Chinese.remedy(remedy, of: code) else {
      self.init(finished: remedy)
      return
    }
    self.init(stringLiteral: chinese)
  }

  /// One text of two, so that a long one can stand on several lines.
  public static func + (first: Words, second: Words) -> Words {
    var sum = first
    sum.texts[first.values.count] += second.texts[0]
    sum.texts += second.texts.dropFirst()
    sum.values += second.values
    return sum
  }
}

extension Words: CustomStringConvertible {
  public var description: String {
    if Language.current == .chinese, let chinese = Chinese.texts[template] {
      return Template(chinese).filled(with: values)
    }
    return zip(values, texts.dropFirst()).reduce(into: texts[0]) { text, next in
      text += next.0
      text += next.1
    }
  }

  /// The text with `{1}`, `{2}` … in the places of its values.
  private var template: String {
    texts.dropFirst().enumerated().reduce(texts[0]) { $0 + "{\($1.offset + 1)}" + $1.element }
  }
}

extension Sequence<Words> {
  /// The texts as a list in one line.
  public var listed: Words {
    "\(map(\.description).joined(separator: Language.current == .chinese ? "，" : ", "))"
  }
}

extension Words: Encodable {
  public func encode(to encoder: any Encoder) throws {
    var container = encoder.singleValueContainer()
    try container.encode(description)
  }
}

extension Words: ExpressibleByStringInterpolation {
  public init(stringLiteral text: String) {
    texts = [text]
    values = []
  }

  public init(stringInterpolation text: StringInterpolation) {
    texts = text.texts
    values = text.values
  }

  public struct StringInterpolation: StringInterpolationProtocol {
    fileprivate var texts = [""]
    fileprivate var values: [String] = []

    public init(literalCapacity: Int, interpolationCount: Int) {
      texts.reserveCapacity(interpolationCount + 1)
      values.reserveCapacity(interpolationCount)
    }

    public mutating func appendLiteral(_ text: String) { texts[values.count] += text }

    /// A text within a text, said in the same language.
    public mutating func appendInterpolation(_ words: Words) { append("\(words)") }

    /// A value, shown as it is; or what a library says is wrong, in the same language.
    @_disfavoredOverload
    public mutating func appendInterpolation<Value>(_ value: Value) {
      append(value is any Error ? "\(Words(finished: "\(value)"))" : "\(value)")
    }

    @available(*, unavailable, message: "write a text for the case without a value")
    public mutating func appendInterpolation<Value>(_ value: Value?) {}

    private mutating func append(_ value: String) {
      values.append(value)
      texts.append("")
    }
  }
}
