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

  /// The key files beside the first one.
  struct Found: Sendable {
    var pairs: [Pair] = []
    /// Those whose device was away. Without them, their contents would seem sealed to a stranger.
    var absent: [(sealing: PrivateKey, fault: CryptographyFault)] = []
  }

  /// The pair that signs comes first.
  private let ring: Mutex<(first: Pair, others: [Pair], absent: [PrivateKey])>
  private let findNew: @Sendable () async -> Found?
  /// The index key that was last unwrapped, with its wrapped form.
  let indexKey: Mutex<(wrapped: [UInt8], key: SecretBytes)?> = Mutex(nil)

  init(
    _ first: Pair, others: [Pair] = [], absent: [PrivateKey] = [],
    findNew: @escaping @Sendable () async -> Found? = { nil }
  ) {
    ring = Mutex((first, others, absent))
    self.findNew = findNew
  }

  var signer: Pair { ring.withLock { $0.first } }

  var all: [Pair] { ring.withLock { [$0.first] + $0.others } }

  var sealingKeys: [PrivateKey] {
    ring.withLock { [$0.first.sealing] + $0.others.map(\.sealing) + $0.absent }
  }

  /// Opens the files whose device was away.
  func complete() async throws(ClientFault) {
    guard ring.withLock({ !$0.absent.isEmpty }), let found = await findNew() else { return }
    if let absent = found.absent.first { throw ClientFault(device: absent.fault) }
    ring.withLock { ring in
      let known = [ring.first] + ring.others
      ring.others += found.pairs.filter { new in !known.contains { $0.isSame(as: new) } }
      ring.absent = []
    }
  }

  /// Lets a key sign that a node has not refused.
  /// - Returns: Whether there is one.
  /// - Throws: The fault of a device that may have one.
  func turn(from refused: [PublicKey]) async throws(ClientFault) -> Bool {
    let found = await findNew()
    let fresh = found?.pairs ?? []
    let hasTurned = ring.withLock { ring in
      let known = [ring.first] + ring.others
      var all = fresh.filter { new in !known.contains { $0.isSame(as: new) } } + known
      let place = all.firstIndex { !refused.contains($0.signing.publicKey) }
      let first = all.remove(at: place ?? 0)
      ring = (first, all, found?.absent.map(\.sealing) ?? ring.absent)
      return place != nil
    }
    if !hasTurned, let absent = found?.absent.first { throw ClientFault(device: absent.fault) }
    return hasTurned
  }
}

extension KeyRing.Pair {
  init(_ file: KeyFile) { self.init(signing: file.signing, sealing: file.sealing) }

  fileprivate func isSame(as other: Self) -> Bool {
    signing.publicKey == other.signing.publicKey && sealing.publicKey == other.sealing.publicKey
  }
}
