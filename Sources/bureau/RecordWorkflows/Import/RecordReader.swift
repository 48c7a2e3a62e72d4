internal import ChainWorkflows
internal import Documents
internal import Foundation
internal import LedgerClient
internal import Wording

/// Reads files of the field as records of one kind.
struct RecordReader<Kind: RecordDomain>: Sendable {
  /// What was found in a file.
  enum Finding: Sendable {
    case records([NewRecord])
    /// Lines of JSON, which may be too many to keep.
    case lines(ByteSource)
    /// One such line that stands in a file by itself, perhaps over several lines.
    case line([UInt8])
    case addition(RecordAddition, file: [UInt8])
    case tables(RecordTable.File)
    case whole(WholeTable)
    case otherKind(Words)
    /// A scan or print beside a package, which is read as its document.
    case enclosure
    case refused(FileFault)
  }

  /// Bytes of contents that one core reads ahead: a small package can name large files.
  private static var bytesAhead: Int { 16 << 20 }

  let reading: Kind.Reading
  let names: FileList.Names
  private let parser = FileReader()

  /// Reads the first files of a portion on all cores: as many as fit in memory, and at least one.
  func read(_ files: [OriginalFile]) async throws -> [Finding] {
    let shares = files.shares
    var findings: [Finding] = []
    for (share, found) in zip(shares, try await shares.mapOnAllCores(read(share:))) {
      findings += found
      guard found.count == share.count else { break }
    }
    return findings
  }

  private func read(share: [OriginalFile]) throws -> [Finding] {
    let list = FileList(names)
    var (findings, bytes) = ([Finding](), 0)
    for file in share where bytes < Self.bytesAhead {
      findings.append(try read(file, of: list))
      if case .records(let records) = findings.last {
        bytes += records.reduce(0) { $0 + $1.byteCount }
      }
      if case .addition(_, let file) = findings.last { bytes += file.count }
      // A workbook is held in memory until its rows are submitted.
      if case .tables = findings.last { break }
      if case .whole = findings.last { break }
    }
    return findings
  }

  private func read(_ file: OriginalFile, of list: FileList) throws -> Finding {
    var json: [UInt8]?
    do {
      if file.name.hasSuffix(".jsonl") { return .lines(try list.source(of: file)) }
      // Read once, so that what is sealed is what was parsed.
      let bytes = file.bytesCount <= SealedContent.bytesMax ? try list.bytes(of: file) : nil
      var source = try bytes.map { ByteSource($0, choices: names.choices) } ?? list.source(of: file)
      json = bytes.flatMap { FileForm.ending(of: $0) == "json" ? $0 : nil }
      if let json, let schema = Kind.contentSchema, var record = try reading.record(ofJSON: json) {
        record.contents = [PlainContent(schema: schema, json)]
        try reading.finish(&record)
        return .records([record])
      }
      if let tables = try Kind.table?.file(source) { return .tables(tables) }
      if json == nil, let table = try reading.wholeTable(in: source) { return .whole(table) }
      let sought = source
      // No other table becomes a record.
      source.choices = .showing
      let content: FileContent
      do { content = try parser.read(source).content } catch {
        throw Kind.table.map { error.explained(in: sought, as: $0.sought) } ?? error
      }
      if let addition = try reading.addition(in: content) {
        guard let bytes else { throw RecordFault(reason: "the file exceeds 2 MiB: shrink it") }
        return .addition(addition, file: bytes)
      }
      guard var records = try reading.records(in: content) else {
        return .otherKind(Words(finished: content.kind.words))
      }
      // A file with one record is its main content.
      if records.count == 1, let schema = Kind.contentSchema {
        let main = PlainContent(schema: schema, try bytes ?? list.bytes(of: file))
        records[0].contents.insert(main, at: 0)
      }
      for place in records.indices { try reading.finish(&records[place]) }
      return .records(records)
    } catch let fault as DocumentFault {
      return finding(fault, in: file, json: json)
    } catch let fault as RecordFault {
      return .refused(FileFault(reason: fault.reason))
    }
  }

  /// The finding for a file that no reader took.
  private func finding(_ fault: DocumentFault, in file: OriginalFile, json: [UInt8]?) -> Finding {
    let isEnclosure = reading.isEnclosure(file.name)
    let isJSON = json != nil || file.name.lowercased().hasSuffix(".json")
    guard isJSON else { return isEnclosure ? .enclosure : .refused(FileFault(fault)) }
    if let json, json.jsonMember(named: "facts") != nil {
      guard (try? JSONSerialization.jsonObject(with: Data(json))) == nil else { return .line(json) }
      let remedy: Words = "lines of JSON need a file whose name ends with .jsonl"
      return .refused(FileFault(code: fault.code, place: "name", value: "", remedy: remedy))
    }
    if fault.isUnknownFile, let advice = reading.jsonAdvice {
      let unknown = FileFault(code: fault.code, place: "file", value: "JSON", remedy: advice)
      return isEnclosure ? .otherKind(advice) : .refused(unknown)
    }
    // A package may have any JSON among its documents.
    let isBesidePackage = FileList(names).files.contains { file in
      [".xml", ".eep"].contains(where: file.name.lowercased().hasSuffix)
    }
    return isEnclosure && isBesidePackage ? .enclosure : .refused(FileFault(fault))
  }
}

extension NewRecord {
  /// Bytes of its contents.
  var byteCount: Int { contents.reduce(0) { $0 + $1.bytes.count } }
}
