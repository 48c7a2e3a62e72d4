/// Content as people and programs are shown it: names with values, in order.
public struct Outline: Hashable, Sendable {
  /// A value with its names.
  public struct Entry: Hashable, Sendable {
    /// The name for programs, such as `fundTotal`.
    public let key: String
    /// The name on forms, such as 基金支付总额.
    public let label: String
    /// What it says.
    public let value: Value

    /// Takes the parts as they are.
    public init(key: String, label: String, value: Value) {
      (self.key, self.label, self.value) = (key, label, value)
    }
  }

  /// What an entry can say.
  public enum Value: Hashable, Sendable {
    /// A text; an amount, day or number as it is written in this project.
    case text(String)
    /// A code, and what the national code list says that it means.
    case code(String, meaning: String?)
    case count(Int)
    case flag(Bool)
    case group(Outline)
    case list([Outline])

    /// The value as one text; `nil` for parts and lists.
    public var words: String? {
      switch self {
      case .text(let text), .code(let text, nil): text
      case .code(let code, let meaning?): "\(code) \(meaning)"
      case .count(let count): "\(count)"
      case .flag(let flag): flag ? "yes" : "no"
      case .group, .list: nil
      }
    }
  }

  /// Without what the file does not say.
  public private(set) var entries: [Entry]

  /// Takes entries as they are.
  public init(_ entries: [Entry] = []) {
    self.entries = entries
  }

  /// Adds a value under its names; nothing for `nil`.
  mutating func add(_ key: String, _ label: String, _ value: Value?) {
    if let value { entries.append(Entry(key: key, label: label, value: value)) }
  }

  /// The value of a key.
  public subscript(key: String) -> Value? {
    entries.first { $0.key == key }?.value
  }
}

extension Outline: Encodable {
  private struct Key: CodingKey {
    let stringValue: String
    var intValue: Int? { nil }

    init(stringValue: String) { self.stringValue = stringValue }
    init?(intValue: Int) { nil }
  }

  /// Writes one object with the entries' keys.
  public func encode(to encoder: any Encoder) throws {
    var container = encoder.container(keyedBy: Key.self)
    for entry in entries {
      try container.encode(entry.value, forKey: Key(stringValue: entry.key))
    }
  }
}

extension Outline.Value: Encodable {
  /// Writes a code without its meaning.
  public func encode(to encoder: any Encoder) throws {
    var container = encoder.singleValueContainer()
    switch self {
    case .text(let text), .code(let text, _): try container.encode(text)
    case .count(let count): try container.encode(count)
    case .flag(let flag): try container.encode(flag)
    case .group(let outline): try container.encode(outline)
    case .list(let outlines): try container.encode(outlines)
    }
  }
}
