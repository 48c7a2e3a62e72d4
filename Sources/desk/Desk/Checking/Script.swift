/// A module of the workbench, rewritten so that several of them make one script.
///
/// It knows the forms of `import` and `export` that the workbench uses, at the start of a line.
/// Modules that import each other in a circle cannot be linked.
struct Script {
  let path: String
  private(set) var text = ""
  private var imports: [String] = []
  private var exports: [String] = []

  /// A module and all that it imports, each after its own imports.
  static func closure(of path: String) -> [Script] {
    var (seen, scripts) = (Set<String>(), [Script]())
    func visit(_ path: String) {
      guard seen.insert(path).inserted, let script = Script(path) else { return }
      script.imports.forEach(visit)
      scripts.append(script)
    }
    visit(path)
    return scripts
  }

  /// One script that runs a module.
  static func linked(_ path: String) -> String {
    let modules = closure(of: path).map { script in
      "linkedModules['\(script.path)'] = (() => {\n\(script.text)"
        + "return { \(script.exports.joined(separator: ", ")) };\n})();\n"
    }
    return "'use strict';\nconst linkedModules = {};\n" + modules.joined()
  }

  private init?(_ path: String) {
    guard let bytes = Workbench.embedded(path) else { return nil }
    self.path = path
    var statement = ""
    var isInTypes = false
    for bytes in bytes.split(separator: UInt8(ascii: "\n"), omittingEmptySubsequences: false) {
      let line = String(decoding: bytes, as: UTF8.self)
      // Only a type checker reads JSDoc, and the offline checker should stay small.
      if isInTypes || line.drop(while: \.isWhitespace).hasPrefix("/**") {
        let end = line.firstRange(of: "*/")?.upperBound
        isInTypes = end == nil
        if let end, end < line.endIndex { text += line[end...] + "\n" }
      } else if !statement.isEmpty || line.hasPrefix("import ") || line.hasPrefix("export {") {
        statement += line
        guard line.hasSuffix(";") else { continue }
        link(statement)
        statement = ""
      } else if line.hasPrefix("export "),
        let name = line.prefixMatch(of: #/export (?:async )?[a-z]+\*? ([A-Za-z0-9_$]+)/#)?.1
      {
        exports.append(String(name))
        text += line.dropFirst("export ".count) + "\n"
      } else {
        text += line + "\n"
      }
    }
  }

  private mutating func link(_ statement: String) {
    guard let parts = statement.wholeMatch(of: #/(import|export) (.+) from '(.+)';/#) else {
      exports += Self.names(in: statement.dropFirst("export ".count).dropLast())
      return
    }
    let other = resolving(parts.3)
    imports.append(other)
    let module = "linkedModules['\(other)']"
    if parts.1 == "export" {
      exports += Self.names(in: parts.2).map { "\($0): \(module).\($0)" }
    } else {
      let names = parts.2.replacing("* as ", with: "").replacing(" as ", with: ": ")
      text += "const \(names) = \(module);\n"
    }
  }

  private static func names(in list: Substring) -> [String] {
    list.split { "{}, ".contains($0) }.map(String.init)
  }

  private func resolving(_ relative: Substring) -> String {
    var steps = path.split(separator: "/").dropLast()
    for step in relative.split(separator: "/") where step != "." {
      if step == ".." { steps = steps.dropLast() } else { steps.append(step) }
    }
    return "/" + steps.joined(separator: "/")
  }
}
