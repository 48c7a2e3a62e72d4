/// Why a file or a value in it cannot be read.
///
/// One type for every kind of document. The factories in extensions say what can be wrong; each
/// builds its code, words and remedy in one place.
public struct DocumentFault: Error, Hashable, Sendable, CustomStringConvertible {
  /// A name for programs that never changes, such as `document.amount_malformed`.
  public let code: String
  /// The place in the words of the file, such as `EInvoiceData/Main/TotalAmount`; or the part of
  /// the file, such as `encoding`.
  public let place: String
  /// What stood there.
  public let value: String
  /// What is wrong: one English sentence for people, with long values cut.
  public let description: String
  /// What to do about it: one English sentence.
  public let remedy: String

  /// Takes the parts as they are.
  public init(code: String, place: String, value: String, description: String, remedy: String) {
    self.code = code
    self.place = place
    self.value = value
    self.description = description
    self.remedy = remedy
  }

  /// Faults are shown on terminals and in logs, where a value of kilobytes helps nobody.
  static func clipped(_ text: String, to count: Int = 80) -> String {
    text.count <= count ? text : text.prefix(count) + "…"
  }
}
