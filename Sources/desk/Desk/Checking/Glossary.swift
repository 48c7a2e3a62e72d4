/// The workbench's words for kinds, steps and statuses. They are written once, in its scripts.
enum Glossary {
  /// For each name its Chinese, and perhaps its English and the English past.
  static let entries: [String: [String]] = Dictionary(listed) { $1 }

  /// In the order of the scripts. A name that stands twice would give one kind another's word.
  static let listed: [(String, [String])] = {
    let scripts = Script.closure(of: "/static/Domains/index.js")
    var entries: [(String, [String])] = []
    for script in scripts where script.path.contains("/Domains/") || script.path.contains("words") {
      for line in script.text.split(separator: "\n") where line.contains(": ['") {
        for entry in line.matches(of: #/([A-Za-z0-9_.]+)'?: \[('[^\x00-\x7F][^\]]*)\]/#) {
          let texts = entry.2.matches(of: #/'([^']*)'|"([^"]*)"/#)
          entries.append((String(entry.1), texts.map { String($0.1 ?? $0.2 ?? "") }))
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
