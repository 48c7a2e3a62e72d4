/// How a program writes its log.
public enum LogFormat: String, CaseIterable, Sendable {
  /// One line for people.
  case text
  /// One JSON document a line, for programs.
  case json
}
