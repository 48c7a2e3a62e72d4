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

  let parser: InvoiceParser

  /// Reads a portion on all cores.
  func read(_ files: [OriginalFile]) async throws -> [Reading] {
    try await files.shares.mapOnAllCores { share in
      let reader = OriginalFiles()
      return share.map { read($0, with: reader) }
    }.flatMap(\.self)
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
