/// The workbench's words for kinds, steps and statuses. They are written once, in its scripts.
enum Glossary {
  /// For each name its Chinese, and perhaps its English and the English past.
  static let entries: [String: [String]] = {
    let scripts = ["/static/words.js", "/static/Domains/index.js"].flatMap(Script.closure)
    var entries: [String: [String]] = [:]
    for script in scripts where script.path.contains("/Domains/") || script.path.contains("words") {
      for line in script.text.split(separator: "\n") where line.contains(": ['") {
        for entry in line.matches(of: #/([A-Za-z0-9_.]+)'?: \[('[^\x00-\x7F][^\]]*)\]/#) {
          let texts = entry.2.matches(of: #/'([^']*)'|"([^"]*)"/#)
          entries[String(entry.1)] = texts.map { String($0.1 ?? $0.2 ?? "") }
        }
      }
    }
    return entries
  }()

  /// A kind may have its own word for a step.
  static func chinese(_ name: String, of kind: String = "") -> String {
    (entries["\(kind).\(name)"] ?? entries[name])?.first ?? name
  }
}
