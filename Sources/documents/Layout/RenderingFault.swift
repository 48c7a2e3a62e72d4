/// Why no layout file was created.
public enum RenderingFault: Error, Hashable, Sendable, CustomStringConvertible {
  /// No style exists for records of this kind.
  case unknownKind(String)
  /// The main file is missing, or has no data of this kind.
  case unreadableOriginal(kind: String)
  /// A style file or its folder cannot be read.
  case unreadableStyle(path: String)
  /// A setting of a style is missing, unknown or out of range.
  case badStyle(path: String, setting: String)
  /// The font file is missing, or has no TrueType outlines.
  case unusableFont(path: String)
  /// The originals or the pages exceed a limit.
  case tooLarge
  /// The ZIP library failed.
  case packingFailed

  /// What happened, and what to do.
  public var description: String {
    switch self {
    case .unknownKind(let kind): "records of kind '\(kind)' have no layout file"
    case .unreadableOriginal(let kind):
      "the main file cannot be read as '\(kind)': download the original instead"
    case .unreadableStyle(let path): "the style \(path) cannot be read: check its path and its JSON"
    case .badStyle(let path, let setting):
      "in the style \(path), '\(setting)' is missing, unknown or out of range"
    case .unusableFont(let path):
      "\(path) is not a TrueType font: install fonts-lxgw-wenkai, or correct the style"
    case .tooLarge: "the record is too large for a layout file: download the originals instead"
    case .packingFailed: "the OFD file could not be packed: check the free memory and retry"
    }
  }
}
