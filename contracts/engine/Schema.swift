/// What the schemas say of the contracts' messages, for who shows values or writes documentation:
/// the comments in `.proto` files are the one place where fields get their names on forms.
public enum Schema {
  /// A field of a message.
  public struct Field: Hashable, Sendable {
    /// As the encoding names it.
    public let number: Int
    /// As JSON names it, e.g. `totalFen`.
    public let name: String
    /// A type of Protocol Buffers, or the full name of a message or enumeration.
    public let type: String
    public let isRepeated: Bool
    /// What it is, in words.
    public let comment: String

    /// What forms call it, e.g. 总金额; empty if they have no name for it.
    public var label: String { ["facts": "要素", "status": "状态"][name] ?? Schema.label(in: comment) }

    /// The value of an enumeration that JSON leaves out; `nil` for other fields.
    public var usual: String? {
      !isRepeated && Schema.isEnumeration(type) ? Schema.fields(of: type).first?.name : nil
    }
  }

  /// Whether a type is an enumeration, whose fields are its values.
  public static func isEnumeration(_ type: String) -> Bool { fields(of: type).first?.type == "-" }

  /// Fields of a message, or values of an enumeration, in their order; none if it is not known.
  public static func fields(of message: String) -> [Field] { all[message] ?? [] }

  /// What forms call a value of an enumeration.
  /// - Parameter value: As the schema writes it, e.g. `SETTLED`.
  public static func label(of value: String, in enumeration: String) -> String {
    fields(of: enumeration).first { $0.name == value }?.label ?? ""
  }

  /// What forms call a record's status.
  public static func label(ofStatus status: String, of message: String) -> String {
    label(of: name(ofStatus: status), in: "\(message).Status")
  }

  /// A status as the schema writes it: `selfPaid` is `SELF_PAID`.
  public static func name(ofStatus status: String) -> String {
    status.map { $0.isUppercase ? "_\($0)" : $0.uppercased() }.joined()
  }

  /// The Chinese words with which a comment begins.
  private static func label(in comment: String) -> String {
    String(comment.prefix { !$0.isASCII && !"，；：。".contains($0) })
  }

  private static let all: [String: [Field]] = {
    var all: [String: [Field]] = [:]
    var message = ""
    for line in text.split(separator: "\n") {
      let words = line.split(separator: " ", maxSplits: 3).map(String.init)
      guard line.hasPrefix("  ") else {
        message = words.last ?? ""
        all[message] = []
        continue
      }
      let type = words.count > 2 ? words[2] : ""
      all[message]?.append(
        Field(
          number: Int(words[0]) ?? 0, name: words[1], type: type.trimmingPrefix("*").description,
          isRepeated: type.hasPrefix("*"), comment: words.count > 3 ? words[3] : ""))
    }
    return all
  }()
}
