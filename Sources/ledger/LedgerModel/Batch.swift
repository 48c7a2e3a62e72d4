public import Cryptography
internal import Wire

/// Transactions that are disseminated and ordered together.
public struct Batch: Sendable {
  public let transactions: [Transaction]
  /// Covers each transaction's id and signature, hence every byte that was submitted.
  public let digest: Digest

  public init(_ transactions: [Transaction], suite: any CryptoSuite) {
    self.transactions = transactions
    var content = UInt32(transactions.count).bigEndianBytes
    content.reserveCapacity(4 + 96 * transactions.count)
    for transaction in transactions {
      content.append(digest: transaction.id)
      content += transaction.signature.bytes
    }
    digest = suite.hash(.batch, content)
  }

  /// Appends the `PeerBatch` message, copying each byte once.
  package func write(withAttachments: Bool, to bytes: inout [UInt8]) {
    WireWriter.append(to: &bytes) { list in
      for transaction in transactions {
        list.bytes(1, count: transaction.encodedSize(withAttachments: withAttachments)) { bytes in
          WireWriter.append(to: &bytes) {
            transaction.write(withAttachments: withAttachments, to: &$0)
          }
        }
      }
    }
  }

  /// Bytes of the transactions with their attachments, about.
  package var byteCount: Int { transactions.reduce(0) { $0 + $1.byteCount } }
}
