internal import Dispatch
internal import Documents
internal import Foundation

/// Reads files on threads for blocking work, some at a time.
struct Inbox {
  /// What was found in a file.
  struct Reading: Sendable {
    let file: OriginalFile
    let bytes: [UInt8]
    let content: Result<InvoiceFile, DocumentFault>
  }

  /// A page of a PDF takes some tenths of a second, and people want to see progress.
  private static let portionCount = 64
  /// For data, which is read at once, and for an archive, which each portion opens anew.
  private static let largePortionCount = 1_024
  private static let portionBytes = 16 << 20

  let parser: InvoiceParser

  /// Files in their order, in portions that fit in memory.
  static func portions(of files: [OriginalFile]) -> [[OriginalFile]] {
    var portions: [[OriginalFile]] = []
    var bytes = 0
    for file in files {
      let size = min(file.bytesCount, OriginalFiles.bytesMax)
      let isData = [".xml", ".json"].contains(where: file.name.lowercased().hasSuffix)
      let most = isData || file.isArchived ? largePortionCount : portionCount
      if bytes + size > portionBytes || portions.last.map({ $0.count >= most }) != false {
        portions.append([])
        bytes = 0
      }
      portions[portions.count - 1].append(file)
      bytes += size
    }
    return portions
  }

  /// Reads a portion, on as many threads as the machine has processors.
  func read(_ files: [OriginalFile]) async -> [Reading] {
    let workers = ProcessInfo.processInfo.activeProcessorCount
    let share = max(1, (files.count + workers - 1) / workers)
    let shares = stride(from: 0, to: files.count, by: share).map { start in
      Array(files[start..<min(start + share, files.count)])
    }
    return await withTaskGroup(of: (Int, [Reading]).self) { group in
      for (index, share) in shares.enumerated() {
        group.addTask { (index, await readOnThread(share)) }
      }
      return await group.reduce(into: []) { $0.append($1) }
    }.sorted { $0.0 < $1.0 }.flatMap(\.1)
  }

  private func readOnThread(_ files: [OriginalFile]) async -> [Reading] {
    await onThread {
      let reader = OriginalFiles()
      return files.map { read($0, with: reader) }
    }
  }

  private func read(_ file: OriginalFile, with reader: OriginalFiles) -> Reading {
    do throws(DocumentFault) {
      let bytes = try reader.read(file)
      do throws(DocumentFault) {
        return Reading(file: file, bytes: bytes, content: .success(try parser.read(bytes)))
      } catch {
        return Reading(file: file, bytes: [], content: .failure(error.naming(bytes)))
      }
    } catch {
      return Reading(file: file, bytes: [], content: .failure(error))
    }
  }
}

/// Does work that takes long on a thread for it: the cooperative ones answer everybody else.
func onThread<Value: Sendable>(_ work: @escaping @Sendable () -> Value) async -> Value {
  await withCheckedContinuation { continuation in
    DispatchQueue.global().async { continuation.resume(returning: work()) }
  }
}
