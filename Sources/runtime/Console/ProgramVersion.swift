internal import LedgerModel

/// The answer to `--version`.
public enum ProgramVersion {
  /// The version, as status answers and metrics have it, and then the commit that was built.
  public static var text: String {
    #if DEBUG
      "\(Release.version) (commit \(builtCommit())), quick build"
    #else
      "\(Release.version) (commit \(builtCommit()))"
    #endif
  }
}
