internal import LedgerModel

/// The answer to `--version`.
public enum ProgramVersion {
  /// The version, as status answers and metrics have it, and then the commit that was built.
  public static var text: String { "\(Release.version) (commit \(builtCommit()))" }
}
