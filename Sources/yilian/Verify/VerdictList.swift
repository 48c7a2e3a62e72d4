internal import Documents
internal import Foundation
internal import LedgerModel
internal import Wording
internal import Workflows

/// Checks many files, one at a time. Each verdict is printed at once, and none is kept.
struct VerdictList {
  /// One file, in JSON.
  private struct Verdict: Encodable {
    private enum CodingKeys: CodingKey { case file, kind, proven, reason, proof }

    let file: String
    var kind: ProofFile.Kind?
    var view: (any ProofView)?
    var reason: Words?

    func encode(to encoder: any Encoder) throws {
      var fields = encoder.container(keyedBy: CodingKeys.self)
      try fields.encode(file, forKey: .file)
      try fields.encodeIfPresent(kind, forKey: .kind)
      try fields.encode(view != nil, forKey: .proven)
      try fields.encodeIfPresent(reason, forKey: .reason)
      if let view { try fields.encode(view, forKey: .proof) }
    }
  }

  private let chains: TrustedChains
  private let isJSON: Bool
  private let reader: OriginalFiles = OriginalFiles()
  private var checked: Int = 0
  private var refused: Int = 0

  init(chains: TrustedChains, isJSON: Bool) {
    self.chains = chains
    self.isJSON = isJSON
  }

  /// Whether a path names a folder or a ZIP archive.
  static func holdsFiles(_ path: String) -> Bool {
    var isFolder: ObjCBool = false
    guard FileManager.default.fileExists(atPath: path, isDirectory: &isFolder) else { return false }
    return isFolder.boolValue || (try? OriginalFiles.list(at: path))?.first?.isArchived == true
  }

  /// - Throws: After the last verdict, unless all files are proven.
  mutating func check(_ paths: [String]) async throws {
    if isJSON { Terminal.json(part: #"{"files": ["#) }
    let lists = paths.map { (try? OriginalFiles.list(at: $0)) ?? [] }
    let total = lists.map(\.count).reduce(0, +)
    for (path, files) in zip(paths, lists) {
      guard !files.isEmpty else {
        let isThere = FileManager.default.fileExists(atPath: path)
        let reason: Words = isThere ? "it has no file that can be read" : "there is no such file"
        try report(Verdict(file: path, reason: reason))
        continue
      }
      for file in files where !DocumentPath(file.name).isLitter {
        Terminal.progress("\(checked) of \(total) files")
        if let verdict = await verdict(on: file) { try report(verdict) }
      }
    }
    if checked == 0 { try report(Verdict(file: paths[0], reason: "it has no proof")) }
    Terminal.progress("")
    if isJSON {
      Terminal.json(part: #"], "proven": \#(refused == 0), "notProven": \#(refused)}"#)
    } else {
      Terminal.print("\(checked) files: \(checked - refused) proven, \(refused) not proven")
    }
    guard refused == 0 else { throw Failure.refused("NOT PROVEN: \(refused) of \(checked) files") }
  }

  /// - Returns: `nil` for one of the genesis files.
  private func verdict(on file: OriginalFile) async -> Verdict? {
    var verdict = Verdict(file: file.name)
    do {
      let bytes = file.isArchived ? try reader.read(file) : try ProofFile.bytes(at: file.path)
      guard !chains.has(document: bytes) else { return nil }
      let proof = try ProofFile(name: file.name, bytes)
      verdict.kind = proof.kind
      verdict.view = try await chains.view(of: proof)
    } catch {
      verdict.reason = Failure(error).reason
    }
    return verdict
  }

  private mutating func report(_ verdict: Verdict) throws {
    Terminal.progress("")
    checked += 1
    if verdict.view == nil { refused += 1 }
    guard !isJSON else {
      if checked > 1 { Terminal.json(part: ",") }
      return try Terminal.json(verdict)
    }
    let name = verdict.file.quoted
    guard let view = verdict.view else {
      return line("NOT PROVEN", "\(name): \(Self.cause(of: verdict))")
    }
    line("PROVEN", "\(name): \(view.summary)")
    for warning in view.warnings { line("WARNING", "\(name): \(warning)") }
  }

  private func line(_ label: Words, _ text: Words) {
    Terminal.print("\(Terminal.pad("\(label)", to: 10))", text)
  }

  /// A refusal without the verdict and the file's name, with which the line begins already.
  private static func cause(of verdict: Verdict) -> String {
    let nothing = ""
    let label: Words = "NOT PROVEN: \(nothing)"
    let reason = "\(verdict.reason ?? "")".trimmingPrefix("\(label)")
    return String(reason.trimmingPrefix("\(verdict.file): "))
  }
}
