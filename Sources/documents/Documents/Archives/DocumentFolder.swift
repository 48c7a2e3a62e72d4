/// Finds the documents of a catalogue's entries among the files below it.
/// - Source: docs/spec/30-archives.md, "Finding the documents".
package struct DocumentFolder: Sendable {
  /// A file, and the name under which its archive lists it.
  package struct Match: Hashable, Sendable {
    /// Its place among the folder's paths.
    package let file: Int
    package let name: String
  }

  package let paths: [DocumentPath]
  /// The files that each whole path can stand for.
  private var byPath: [String: [Int]] = [:]
  /// The files of each name, with and without its ending.
  private var byName: [String: [Int]] = [:]
  /// The files in each folder of a name, with the number of their parts up to that folder.
  private var byFolder: [String: [(file: Int, depth: Int)]] = [:]
  /// The files whose names are a text and a page number, such as `A-1_003.jpg`.
  private var byPages: [String: [Int]] = [:]

  /// - Parameter paths: Named from the folder.
  package init(_ paths: [String]) {
    self.paths = paths.map(DocumentPath.init)
    let sorted = self.paths.map(\.order).enumerated().sorted { $0.element < $1.element }
    for (file, _) in sorted where !self.paths[file].isLitter { add(file) }
  }

  private mutating func add(_ file: Int) {
    let path = paths[file]
    for key in path.keys { byPath[key, default: []].append(file) }
    let stem = DocumentPath.folded(path.stem)
    for key in Set([DocumentPath.folded(path.name), stem]) { byName[key, default: []].append(file) }
    var seen: Set<String> = []
    for (key, depth) in Self.folders(of: path) where seen.insert(key).inserted {
      byFolder[key, default: []].append((file, depth))
    }
    let head = Array(stem.utf8).droppingLast(while: \.isDigit)
    if head.count < stem.utf8.count, let mark = head.last, "-_.".utf8.contains(mark) {
      byPages[String(decoding: head.dropLast(), as: UTF8.self), default: []].append(file)
    }
  }

  /// The files in the folder that is called after an archive's number.
  package func files(inFolder code: String) -> [Match] {
    let found = byFolder[Self.key(ofCode: code)] ?? []
    let matches = found.map {
      Match(file: $0.file, name: DocumentPath(parts: paths[$0.file].parts[$0.depth...]).text)
    }
    // Each format may have a tree of its own, with the same names.
    let areDistinct = Set(matches.map(\.name)).count == matches.count
    return areDistinct ? matches : found.map { Match(file: $0.file, name: paths[$0.file].text) }
  }

  /// The files that are called after an archive's number.
  package func files(named code: String) -> [Match] { named(byName[Self.key(ofCode: code)]) }

  /// The files that are called after an archive's number and a page number.
  package func pages(of code: String) -> [Match] { named(byPages[Self.key(ofCode: code)]) }

  /// The files at a path that an entry states: one file, its formats, or those in a folder.
  package func files(at stated: DocumentPath) -> [Match] {
    let found = byPath[stated.key] ?? []
    let exact = found.filter { paths[$0] == stated }
    return matches(exact.isEmpty ? found : exact, of: stated) { _ in 0 }
  }

  /// The same for a name that says nothing of the folders above it.
  /// - Returns: The files of each place that has the name.
  package func places(of stated: DocumentPath, among own: [Match]? = nil) -> [[Match]] {
    let key = DocumentPath.folded(stated.name)
    let candidates = own?.map(\.file) ?? (byName[key] ?? []) + (byFolder[key] ?? []).map(\.file)
    var starts: [Int: Int] = [:]
    var places: [DocumentPath: [Int]] = [:]
    for file in candidates where starts[file] == nil {
      let parts = paths[file].parts
      let start = parts.indices.first {
        DocumentPath(parts: parts[$0...]).keys.contains(stated.key)
      }
      guard let start else { continue }
      starts[file] = start
      places[DocumentPath(parts: parts[..<start]), default: []].append(file)
    }
    return places.sorted { $0.key.text < $1.key.text }.map { _, files in
      matches(files, of: stated) { starts[$0] ?? 0 }
    }
  }

  /// Whether a file lies in the folder of one of these numbers.
  package func lies(_ match: Match, inAnyOf keys: Set<String>) -> Bool {
    Self.folders(of: paths[match.file]).contains { keys.contains($0.key) }
  }

  /// Whether a file of a number's folder lies in a deeper one, which is that of another number.
  package func lies(_ match: Match, below code: String, inAnyOf keys: Set<String>) -> Bool {
    let folders = Self.folders(of: paths[match.file])
    let own = Self.key(ofCode: code)
    let depth = folders.last { $0.key == own }?.depth ?? 0
    return folders.contains { $0.depth > depth && keys.contains($0.key) }
  }

  /// Whether a file or one of its folders has exactly this name.
  package func spells(_ match: Match, _ code: String) -> Bool {
    let path = paths[match.file]
    return path.stem == code || "/\(path.text)".contains("/\(code)/")
  }

  /// Whether a file lies in the folder of one of these numbers, or is called after one.
  package func belongs(_ match: Match, to keys: Set<String>) -> Bool {
    lies(match, inAnyOf: keys) || keys.contains(DocumentPath.folded(paths[match.file].stem))
  }

  /// The numbers that a file's folders can stand for, each with the count of folders up to its end.
  /// Some scanners make one folder of each part of the number: J042/2026/D30/0001.
  private static func folders(of path: DocumentPath) -> [(key: String, depth: Int)] {
    let folders = path.parts.dropLast().map(DocumentPath.folded)
    return folders.indices.flatMap { end in
      (0...end).map { start in (folders[start...end].joined(separator: "-"), end + 1) }
    }
  }

  /// A file's name has no slash, so the name of a number with one has a dash.
  package static func key(ofCode code: String) -> String {
    DocumentPath.folded(DocumentPath(code).parts.joined(separator: "-"))
  }

  private func named(_ files: [Int]?) -> [Match] {
    let files = files ?? []
    let areDistinct = Set(files.map { paths[$0].name }).count == files.count
    return files.map { Match(file: $0, name: areDistinct ? paths[$0].name : paths[$0].text) }
  }

  /// A file that has the stated name itself comes before other formats of it.
  private func matches(_ files: [Int], of stated: DocumentPath, start: (Int) -> Int) -> [Match] {
    let all = files.map { file in
      Match(file: file, name: DocumentPath(parts: paths[file].parts[start(file)...]).text)
    }
    return all.first { DocumentPath.folded($0.name) == stated.key }.map { [$0] } ?? all
  }
}
