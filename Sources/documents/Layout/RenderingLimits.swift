/// Bounds on the work for one layout file.
/// - Source: docs/spec/33-layout-files.md, rule Y6.
enum RenderingLimits {
  /// Enough for the breakdown of a long hospital stay.
  static let pages = 300
  /// Characters and cells of all pages, which bounds styles with tiny letters too.
  static let characters = 1_000_000
  /// A parcel can hold many small scans.
  static let originals = 1_000
  /// Several times what a record can hold.
  static let originalBytes = 32 << 20
  /// More than ten times a built-in style.
  static let styleBytes = 64 << 10
  /// Values of JSON in an original: more than fit the pages.
  static let values = 32_768
  /// Levels of JSON in a style or an original, which are read by recursion.
  static let depth = 12
}
