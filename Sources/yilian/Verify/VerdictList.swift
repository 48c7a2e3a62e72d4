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
  private var warned: Int = 0

  init(chains: TrustedChains, isJSON: Bool) {
    self.chains = chains
    self.isJSON = isJSON
  }

  /// - Throws: After the last verdict, unless all files are proven.
  mutating func check(_ paths: [String]) async throws {
    if isJSON { Terminal.json(part: #"{"files": ["#) }
    let entries = paths.flatMap(ProofFolder.entries)
    for entry in entries {
      Terminal.progress("\(checked) of \(entries.count) files")
      switch entry {
      case .unread(let name, let reason): try report(Verdict(file: name, reason: reason))
      case .file(let file):
        guard let verdict = await verdict(on: file) else { continue }
        let isLitter = verdict.kind == nil && DocumentPath(file.name).isLitter
        if !isLitter || paths.contains(file.name) { try report(verdict) }
      }
    }
    if checked == 0 { try report(Verdict(file: paths[0], reason: "it has no proof")) }
    Terminal.progress("")
    if isJSON {
      Terminal.json(part: #"], "proven": \#(refused == 0), "notProven": \#(refused)}"#)
    } else {
      Terminal.print("\(checked) files: \(checked - refused) proven, \(refused) not proven")
      if warned > 0 { Terminal.print("\(warned) of the proven files have a warning") }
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
    if !view.warnings.isEmpty { warned += 1 }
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
    let named = [": ", "："].map { verdict.file + $0 }.first(where: reason.hasPrefix)
    return String(reason.dropFirst(named?.count ?? 0))
  }
}
