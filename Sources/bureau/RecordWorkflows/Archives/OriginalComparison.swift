internal import BuiltinContracts
package import Cryptography
internal import Documents
internal import Foundation
package import LedgerClient
package import LedgerModel
package import LightVerifier
internal import SwiftProtobuf
internal import Wire
package import Wording

/// Compares files with every version of a proven record, without a network and without a key. The
/// client libraries do the same.
/// - Source: docs/spec/30-archives.md, rule F7.
package struct OriginalComparison {
  /// The verdict on one file.
  package struct Finding: Encodable, Sendable {
    package enum Verdict: String, Encodable, Sendable {
      case original
      /// It is no file of any version.
      case foreign
      case notComparable
      /// It is one document, under the name of another one.
      case misnamed
      /// The version that the folder has lists it, and the folder lacks it.
      case missing
    }

    package let file: String
    package var verdict: Verdict
    /// The versions that have it.
    package var versions: [UInt32] = []
    /// Its name in the record's list of documents.
    package var document: String?
  }

  /// The verdicts on all files that were compared.
  package struct Result: Encodable, Sendable {
    package var files: [Finding] = []
    /// The version that has most of the files.
    package var version: UInt32?
    package var isNewest: Bool = false

    /// Whether all files are originals of that one version, and none is missing.
    package var agrees: Bool {
      guard let version else { return false }
      return files.allSatisfy { $0.verdict == .original && $0.versions.contains(version) }
    }
  }

  /// One version of the record, as far as the disclosed values reveal it.
  private struct Version {
    let number: UInt32
    var list: DocumentList?
    /// The names of the list's documents by their digests. The main file has the empty name.
    var names: [String: [String]] = [:]
    /// The documents' names without their folders.
    var fileNames: Set<String> = []
    var contents: [(schema: UInt32, disclosure: Disclosure)] = []
    /// Whether each of its files can be compared.
    var isCovered: Bool = false
  }

  private var versions: [Version] = []
  private let hasAllVersions: Bool
  private let suite: any CryptoSuite

  /// - Parameter events: The trail; empty if only the value is proven.
  /// - Parameter text: The lines of `digests.txt`, or of `blindings.txt`.
  package init(_ value: ProvenValue, events: [AssetEvent], text: String, suite: any CryptoSuite) {
    self.suite = suite
    let head = Records.head(of: value.value) ?? RecordHead()
    let recordEvents = events[(events.lastIndex(where: \.beginsRecord) ?? 0)...]
    let drafts = recordEvents.compactMap { event in
      event.draft.map { draft in
        (number: event.beginsRecord ? head.after + 1 : draft.version + 1, contents: draft.contents)
      }
    }
    let isWholeTrail =
      recordEvents.first?.beginsRecord == true || (events.first?.sequence == 0 && drafts.isEmpty)
    let plainText = text.trimmingPrefix("\u{FEFF}")
    let lines = plainText.split(whereSeparator: \.isNewline).map { $0.split(separator: " ") }
    // A line of another commitment is of a version that came after the proof.
    let known = Set(
      (drafts.flatMap(\.contents) + head.contents).map { $0.commitment.octets.hex[...] })
    let isCurrent = lines.allSatisfy { $0.count < 2 || known.contains($0[0]) }
    hasAllVersions =
      isCurrent && (head.version <= head.after + 1 || (isWholeTrail && !head.hasOrigin))
    let newest = (number: drafts.last?.number ?? head.version, contents: head.contents)
    // Bare blindings are those of the newest version.
    let named = lines.filter { $0.count > 1 }
    for (number, contents) in drafts.dropLast() {
      versions.append(version(number, of: contents, named))
    }
    versions.append(version(newest.number, of: newest.contents, lines))
  }

  private func version(_ number: UInt32, of contents: [RecordContent], _ lines: [[Substring]])
    -> Version
  {
    var version = Version(number: number)
    let bare = lines.filter { $0.count == 1 }
    let plain = contents.filter { $0.schema != DocumentList.schema }
    var uncovered = plain.count
    for content in contents where content.schema != Records.parcelSchema {
      let commitment = content.commitment.octets
      let named = lines.filter { $0.count > 1 && $0[0] == commitment.hex }
      let disclosures = (named.map { $0.dropFirst() } + bare.map { $0[...] }).compactMap { words in
        Disclosure(commitment: commitment, words: Array(words))
      }
      if content.schema != DocumentList.schema {
        version.contents += disclosures.map { (content.schema, $0) }
        let isCoveredByBare = bare.count >= plain.count && lines.count == bare.count
        if !named.isEmpty || isCoveredByBare { uncovered -= 1 }
      } else if let list = disclosures.compactMap(proven).first {
        version.list = list
        version.names[list.main] = [""]
        version.fileNames = Set(list.documents.map { DocumentPath($0.name).name })
        for entry in list.documents {
          version.names[entry.digest ?? "", default: []].append(entry.name)
        }
      }
    }
    version.isCovered = version.list != nil || (uncovered == 0 && plain.count == contents.count)
    return version
  }

  private func proven(_ disclosure: Disclosure) -> DocumentList? {
    guard let json = disclosure.list,
      disclosure.opens(to: json, schema: DocumentList.schema, suite: suite)
    else { return nil }
    return DocumentList(json: json)
  }

  /// Compares a file, or all files in a folder or ZIP archive. It blocks its thread.
  package func compare(_ path: String) throws -> Result {
    let list = try FileList([path])
    let shared = SharedFiles()
    var result = Result()
    let inside = Dictionary(grouping: list.files.filter(\.isArchived), by: \.path)
    var isFolder = list.wholeFiles.map(\.name) != [path]
    for whole in list.wholeFiles where !DocumentPath(whole.name).isLitter {
      let file = shared.open(whole, as: whole.name)
      let finding = try compare(file)
      if isFolder, finding.verdict == .original {
        result.files += try ArchivedFile.carried(by: file).map {
          try compare(CaseFile(name: "\(whole.name)#", $0, digest: FileList.digest))
        }
      }
      guard finding.verdict != .original, whole.isInZIPByName, let parts = inside[whole.path] else {
        result.files.append(finding)
        continue
      }
      isFolder = true
      result.files += try parts.filter { !DocumentPath($0.name).isLitter }
        .map { try compare(shared.open($0, as: $0.name)) }
    }
    let counts = versions.map { version in
      result.files.count { $0.versions.contains(version.number) }
    }
    guard let highestCount = counts.max(), highestCount > 0,
      let best = counts.lastIndex(of: highestCount)
    else {
      return result
    }
    result.version = versions[best].number
    result.isNewest = best == versions.count - 1
    addMissing(to: &result, after: versions[best], isFolder: isFolder)
    return result
  }

  private func compare(_ file: CaseFile) throws -> Finding {
    var finding = Finding(file: file.name ?? "", verdict: .foreign)
    let fileName = DocumentPath(finding.file).name
    var isRightlyNamed = false
    let isSmall = file.size <= SealedContent.bytesMax
    let bytes =
      isSmall && versions.contains { !$0.contents.isEmpty } ? try file.source.document() : nil
    for version in versions {
      let digest = try version.list.map {
        try "\($0.algorithm):\(file.checksum($0.algorithm) ?? "")"
      }
      let names = digest.flatMap { version.names[$0] }
      let isContent = version.contents.contains { schema, disclosure in
        bytes.map { disclosure.opens(to: $0, schema: schema, suite: suite) } ?? false
      }
      guard names != nil || isContent else { continue }
      finding.verdict = .original
      finding.versions.append(version.number)
      let named = names?.first { DocumentPath($0).name == fileName }
      isRightlyNamed = isRightlyNamed || named != nil
      finding.document = named ?? names?.first
    }
    let holders = versions.filter { finding.versions.contains($0.number) }
    if let document = finding.document, !document.isEmpty, !isRightlyNamed,
      holders.contains(where: { $0.fileNames.contains(fileName) })
    {
      finding.verdict = .misnamed
    }
    let isCovered = hasAllVersions && versions.allSatisfy(\.isCovered)
    if finding.verdict == .foreign, !isCovered { finding.verdict = .notComparable }
    return finding
  }

  /// Adds the documents that a folder lacks. Two equal pages need two files.
  private func addMissing(to result: inout Result, after version: Version, isFolder: Bool) {
    guard isFolder, let list = version.list else { return }
    let digests = Dictionary(list.documents.map { ($0.name, $0.digest ?? "") }) { first, _ in first
    }
    var spare: [String: Int] = [:]
    var present: Set<String> = []
    for finding in result.files where finding.versions.contains(version.number) {
      guard let name = finding.document, let digest = digests[name] else { continue }
      if !present.insert(name).inserted { spare[digest, default: 0] += 1 }
    }
    for entry in list.documents where !present.contains(entry.name) {
      spare[entry.digest ?? "", default: 0] -= 1
      guard spare[entry.digest ?? "", default: 0] < 0 else { continue }
      result.files.append(Finding(file: entry.name, verdict: .missing, versions: [version.number]))
    }
  }
}

extension Disclosure {
  /// - Parameter words: The blinding in hexadecimal, and perhaps the list in Base64.
  fileprivate init?(commitment: [UInt8], words: [Substring]) {
    guard let blinding = words.first.flatMap({ [UInt8](hex: String($0)) }),
      blinding.count == Digest.byteCount
    else { return nil }
    let list = words.dropFirst().first.flatMap { Data(base64Encoded: String($0)) }
    self.init(commitment: commitment, blinding: blinding, list: list.map(Array.init))
  }
}

extension Disclosure {
  /// The lines of `digests.txt`.
  package static func text(of all: [Disclosure]) -> String {
    all.map { disclosure in
      let list = disclosure.list.map { Data($0).base64EncodedString() }
      return [disclosure.commitment.hex, disclosure.blinding.hex, list].compactMap(\.self)
        .joined(separator: " ") + "\n"
    }.joined()
  }
}

extension OriginalComparison.Finding {
  package var words: Words {
    let numbers = versions.map { "\($0)" }.joined(separator: ", ")
    switch verdict {
    case .original where document?.isEmpty == false:
      return "is '\(document ?? "")' of version \(numbers)"
    case .original: return "is a recorded file of version \(numbers)"
    case .foreign: return "is no file of any version: it was altered, or belongs elsewhere"
    case .notComparable:
      return "cannot be compared: the proof does not cover each file of each version"
    case .misnamed:
      return "is '\(document ?? "")' of version \(numbers), under the name of another document"
    case .missing: return "is a document of version \(numbers), and is missing"
    }
  }
}
