import Foundation

/// Finds the texts in sources that people read.
struct SpokenTexts {
  /// What the parser of the command line, refusals and faults are given.
  private static let labels: Set = [
    "help", "abstract", "discussion", "remedy", "description", "reason", "meaning",
  ]
  private static let functions: Set = [
    "ValidationError", "Code", "Self", "malformedPart", "Objection",
  ]

  /// What libraries and nodes say in these properties and functions is shown to people.
  private static let speakers: Set = [
    "description", "words", "wordsForOperators", "why", "doing", "waitsFor", "votes", "names",
    "seconds", "lastResort", "notRegistered", "standstill",
    "sharedKeys", "clockFault", "damageInWords", "replaceData", "overdue",
    "certificateFault", "mixedVersions",
  ]

  /// Names of arguments, properties and variables that are `Words`.
  private let names: Set<String>
  /// Functions whose arguments without a label are.
  private let functions: Set<String>

  /// Whether every text with several words is meant for people.
  private let hasPhrases: Bool

  init(declaredIn sources: [String], hasPhrases: Bool = false) {
    self.hasPhrases = hasPhrases
    var names = Self.labels
    var functions = Self.functions
    for source in sources {
      for match in source.matches(of: #/(\w*) ?\b(\w+): [^=:,{(]*(?:\([^)]*\) -> )?\bWords\b/#) {
        names.formUnion(["\(match.1)", "\(match.2)"])
      }
      for match in source.matches(of: #/(?:func|case) (\w+)(?:<[^>]*>)?\(([^)]*)\)/#)
      where match.2.contains(#/_ \w+: \[*Words/#) {
        functions.insert("\(match.1)")
      }
      for match in source.matches(of: #/(\w+): \(Words\) ->/#) { functions.insert("\(match.1)") }
    }
    self.names = names
    self.functions = functions
  }

  /// Whether a text is one of these.
  func contains(_ text: SourceText) -> Bool {
    if text.isWords { return true }
    if hasPhrases, text.text.contains(#/^[^<]*[a-z]{2,} [a-z]{2,}/#) { return true }
    for place in text.places {
      switch place {
      case .value, .argument("", of: ""): continue
      case .argument(let label, of: let function):
        let parts = function.split(separator: ".").map(String.init)
        return label.isEmpty
          ? functions.contains(parts.last ?? "")
            || ["append", "insert"].contains(parts.last)
              && names.contains(parts.dropLast().last ?? "")
          : names.contains(label)
      case .statement(let line):
        if let isSpoken = declares(line) { return isSpoken }
      }
    }
    return false
  }

  /// Whether what a line declares or sets is `Words`; `nil` if it does neither.
  private func declares(_ line: String) -> Bool? {
    if line.contains(#/^ *(?:@\w+ |\w+ )*(?:let|var|func|init|subscript)\b|^ *\) /#),
      !line.contains(#/^ *(?:\} else )?(?:if|guard|while|for|case|switch)\b/#)
    {
      if line.contains(#/\bWords\b/#) { return true }
      let name = line.firstMatch(of: #/\b(?:var|let|func) (\w+)/#).map { "\($0.1)" } ?? ""
      return Self.speakers.contains(name) && line.contains("String")
    }
    return line.firstMatch(of: #/^ *(?:\w+\.)*(\w+) \+?=(?: |$)/#).map {
      names.contains(String($0.1))
    }
  }
}
