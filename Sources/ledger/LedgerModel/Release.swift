/// Which release of the programs this is.
public enum Release {
  /// Semantic version, as in CHANGELOG.md: the release that these sources are or will become.
  public static let version = "0.4.0"
}
