internal import BackupStore
internal import Foundation
public import LedgerStore
public import NetworkLayout
internal import Storage

/// Why a backup cannot be written, checked or restored.
public enum BackupFault: Error, Sendable {
  /// A file or folder cannot be read or written.
  case layout(LayoutFault)
  /// The store that is read or written failed.
  case ledger(LedgerFault)
  /// A file of the backup is not what was written, or not what the chain has.
  case damaged(file: String, reason: String)
  /// The backup, the key and the node do not go together.
  case refused(reason: String)

  /// Runs a step that works in a folder, and sorts what it throws.
  static func catching<Value>(in folder: URL, _ step: () throws -> Value) throws(Self) -> Value {
    do {
      return try step()
    } catch {
      switch error {
      case let fault as BackupFault: throw fault
      case BackupStoreFault.damaged(let file, let reason):
        throw .damaged(file: file, reason: reason)
      case let fault as LayoutFault: throw .layout(fault)
      case let fault as LedgerFault: throw .ledger(fault)
      case let fault as StorageFault: throw .ledger(.storage(fault))
      case is CocoaError:
        throw .layout(.unwritable(path: folder.path, reason: error.localizedDescription))
      default: throw .refused(reason: "\(error)")
      }
    }
  }
}

extension BackupFault: CustomStringConvertible {
  public var description: String {
    switch self {
    case .layout(let fault): "\(fault)"
    case .ledger(let fault): "\(fault)"
    case .damaged(let file, let reason):
      "the backup is damaged in \(file): \(reason); --files N checks or restores its first N files"
    case .refused(let reason): reason
    }
  }
}
