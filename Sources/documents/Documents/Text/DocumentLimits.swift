/// What a text of XML or JSON may cost before it is refused.
public struct DocumentLimits: Sendable, Hashable {
  /// Most bytes of the text.
  public let bytes: Int
  /// Most elements inside each other, the root included.
  public let depth: Int
  /// Most elements and attributes together.
  public let elements: Int
  /// Most attributes of one element, since libxml2 compares each with each.
  public let attributes: Int
  /// Most bytes of the name of an element or attribute: it bounds the paths that notes and faults
  /// give.
  public let nameBytes: Int

  /// Takes the limits as they are; those left out suit every known kind of document.
  public init(
    bytes: Int, depth: Int = 32, elements: Int, attributes: Int = 64, nameBytes: Int = 128
  ) {
    self.bytes = bytes
    self.depth = depth
    self.elements = elements
    self.attributes = attributes
    self.nameBytes = nameBytes
  }
}
