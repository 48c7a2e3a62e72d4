internal import Documents
internal import LedgerClient
internal import Wording

/// Reads files of the field as records of one kind.
struct RecordReader<Kind: RecordDomain>: Sendable {
  /// What was found in a file.
  enum Finding: Sendable {
    case records([NewRecord])
    /// Lines of JSON, which may be too many to keep.
    case lines(ByteSource)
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
    }
    return findings
  }

  private func read(_ file: OriginalFile, of list: FileList) throws -> Finding {
    do {
      if file.name.hasSuffix(".jsonl") { return .lines(try list.source(of: file)) }
      // Read once, so that what is sealed is what was parsed.
      let bytes = file.bytesCount <= SealedContent.bytesMax ? try list.bytes(of: file) : nil
      let source = try bytes.map { ByteSource($0) } ?? list.source(of: file)
      let folder = list.folder(of: file)
      let content = try parser.read(source, in: folder).content
      guard var records = try reading.records(in: content, beside: folder) else {
        return .otherKind(Words(finished: content.kind.words))
      }
      // A file with one record is its main content.
      if records.count == 1, let schema = Kind.contentSchema {
        let main = PlainContent(schema: schema, try bytes ?? list.bytes(of: file))
        records[0].contents.insert(main, at: 0)
      }
      return .records(records)
    } catch let fault as DocumentFault {
      return reading.isEnclosure(file.name) ? .enclosure : .refused(FileFault(fault))
    } catch let fault as RecordFault {
      return .refused(FileFault(reason: fault.reason))
    }
  }
}

extension NewRecord {
  /// Bytes of its contents.
  var byteCount: Int { contents.reduce(0) { $0 + $1.bytes.count } }
}
