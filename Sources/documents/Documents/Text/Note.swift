/// Something unusual in a document that has one clear meaning: it was read, and is told.
public struct Note: Hashable, Sendable, CustomStringConvertible {
  /// The place in the words of the file, such as `EInvoiceData/Main/TotalAmount`.
  public let place: String
  /// What stood there.
  public let value: String
  /// What was made of it: the end of a sentence, such as `read as 1234.50`.
  public let meaning: String

  /// Takes the parts as they are.
  public init(place: String, value: String, meaning: String) {
    self.place = place
    self.value = value
    self.meaning = meaning
  }

  /// The value, cut if it is long.
  package var shownValue: String { DocumentFault.clipped(value) }

  /// One line for people, with a long value cut.
  public var description: String {
    value.isEmpty
      ? "\(place): \(meaning)" : "\(place) “\(DocumentFault.clipped(value))”: \(meaning)"
  }
}
