internal import Cryptography
internal import Synchronization

/// All keys of one member that a process has. One signs, and each opens what was sealed to it.
///
/// A node's refusal of the signature says that the registry names another key. The ring then looks
/// for new key files, and lets its next key sign. A false refusal gains a node nothing: a
/// transaction has the same id under each signature.
final class KeyRing: Sendable {
  struct Pair: Sendable {
    let signing: PrivateKey
    let sealing: PrivateKey
  }

  /// The pair that signs comes first.
  private let ring: Mutex<(first: Pair, others: [Pair])>
  private let findNew: @Sendable () async -> [Pair]

  init(_ first: Pair, others: [Pair] = [], findNew: @escaping @Sendable () async -> [Pair] = { [] })
  {
    ring = Mutex((first, others))
    self.findNew = findNew
  }

  var signer: Pair { ring.withLock { $0.first } }

  var all: [Pair] { ring.withLock { [$0.first] + $0.others } }

  func adding(_ pair: Pair) -> KeyRing {
    ring.withLock { KeyRing($0.first, others: $0.others + [pair], findNew: findNew) }
  }

  /// Lets a key sign that a node has not refused.
  /// - Returns: Whether there is one.
  func turn(from refused: [PublicKey]) async -> Bool {
    let found = await findNew()
    return ring.withLock { ring in
      let known = [ring.first] + ring.others
      var all = found.filter { new in !known.contains { $0.isSame(as: new) } } + known
      let place = all.firstIndex { !refused.contains($0.signing.publicKey) }
      let first = all.remove(at: place ?? 0)
      ring = (first, all)
      return place != nil
    }
  }
}

extension KeyRing.Pair {
  init(_ file: KeyFile) { self.init(signing: file.signing, sealing: file.sealing) }

  fileprivate func isSame(as other: Self) -> Bool {
    signing.publicKey == other.signing.publicKey && sealing.publicKey == other.sealing.publicKey
  }
}
