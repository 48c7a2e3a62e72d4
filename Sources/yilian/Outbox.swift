internal import Cryptography
internal import Foundation
internal import LedgerClient
internal import LedgerModel
internal import NetworkLayout
internal import Wire
internal import Wording

/// Signed transactions whose outcome is not known yet: the same bytes are submitted again, and not
/// a second transaction.
struct Outbox {
  private static let suffix = "transaction"

  let folder: URL

  /// Ids of what is kept.
  var ids: [String] {
    let files = (try? FileManager.default.contentsOfDirectory(atPath: folder.path)) ?? []
    return files.map { URL(filePath: $0) }.filter { $0.pathExtension == Self.suffix }
      .map { $0.deletingPathExtension().lastPathComponent }.sorted()
  }

  func keep(_ transaction: Transaction) throws {
    try Files.write(transaction.encoded(), to: file(transaction.id.hex), isSecret: true)
  }

  func remove(_ id: Digest) { try? FileManager.default.removeItem(at: file(id.hex)) }

  /// What is kept under an id; `nil` if there is nothing.
  func transaction(_ id: String, suite: any CryptoSuite) throws -> Transaction? {
    let file = file(id)
    guard FileManager.default.fileExists(atPath: file.path) else { return nil }
    let bytes = try Files.read(file, atMost: Limits.transactionBytes)
    do throws(ModelFault) {
      return try Transaction(decoding: bytes, suite: suite)
    } catch {
      throw Failure.refused("\(file.path) is not a transaction of this chain: \(error)")
    }
  }

  private func file(_ id: String) -> URL { folder.appending(path: "\(id).\(Self.suffix)") }
}

/// Submits for a person who waits: keeps the transaction until its outcome is known, and says why
/// that takes long.
struct Submission: Sendable {
  /// A chain that works answers before.
  private static let patience = Duration.seconds(2)
  private static let pause = Duration.seconds(15)

  let outbox: Outbox?
  let ledger: RemoteLedger

  func run(
    _ transaction: Transaction, _ submit: () async throws(LedgerClientFault) -> [Receipt]
  ) async throws(LedgerClientFault) -> [Receipt] {
    let isKept = keep(transaction)
    let notice = Task { await tellWhy(transaction.id) }
    defer { notice.cancel() }
    do throws(LedgerClientFault) {
      let receipts = try await submit()
      outbox?.remove(transaction.id)
      return receipts
    } catch {
      if case .node(let fault) = error, case .refused = fault, !fault.isTransient {
        outbox?.remove(transaction.id)
      } else {
        Terminal.error(
          "the outcome of transaction \(transaction.id) is not known; it may still take effect")
        Terminal.error(
          isKept
            ? "'yilian transaction resume \(transaction.id)' submits the same one again"
            : "check with 'yilian transaction show \(transaction.id)' before you repeat it")
      }
      throw error
    }
  }

  private func keep(_ transaction: Transaction) -> Bool {
    guard let outbox else { return false }
    do {
      try outbox.keep(transaction)
      return true
    } catch {
      Terminal.error("transaction \(transaction.id) is not kept for a retry: \(error)")
      return false
    }
  }

  /// Says what the node waits for until the task is cancelled.
  private func tellWhy(_ id: Digest) async {
    var pause = Self.patience
    while (try? await Task.sleep(for: pause)) != nil {
      let node = ledger.connection
      let why: Words =
        (try? await node.status().why).map { Words(finished: $0) }
        ?? "the node at \(node.url) does not answer"
      guard !Task.isCancelled else { return }
      Terminal.error("transaction \(id) waits: \(why)")
      pause = Self.pause
    }
  }
}
