package import Cryptography
package import Foundation
internal import NIOPosix
internal import NetworkLayout
internal import Synchronization

extension Identity {
  /// A member with an open key file, and with its next and former keys beside that file. Files that
  /// come later are opened when a node refuses the signature. Blocks.
  /// - Parameter formers: Former keys from other places.
  package init(_ keys: KeyFile, at file: URL, formers: [KeyFile] = [], passphrase: SecretBytes) {
    let siblings = KeySiblings(of: keys.identity, at: file, passphrase: passphrase)
    self.init(member: keys.identity.name, signing: keys.signing, sealing: keys.sealing)
    let found = siblings.openNew()
    self.keys = KeyRing(
      KeyRing.Pair(keys), others: found.pairs + formers.map(KeyRing.Pair.init),
      absent: found.absent.map(\.sealing)
    ) { try? await NIOThreadPool.singleton.runIfActive(siblings.openNew) }
  }

  /// Must precede a comparison of blindings, which needs the secrets of all former keys.
  package func requireAllKeys() async throws(LedgerClientFault) {
    do { try await keys.complete() } catch { throw .node(error) }
  }

  /// Whether it has the signing key that the registry names. That key signs from now on.
  package func hasSigningKey(_ registered: [UInt8]) async throws(LedgerClientFault) -> Bool {
    var refused: [PublicKey] = []
    while signing.publicKey.encoded != registered {
      refused.append(signing.publicKey)
      do throws(ClientFault) {
        guard try await keys.turn(from: refused) else { return false }
      } catch {
        throw .node(error)
      }
    }
    return true
  }
}

/// Opens the key files of one member, each at most once: that takes a moment, and a device may
/// lock after a few wrong PINs. Only a file whose device was away is tried again.
private final class KeySiblings: Sendable {
  private let first: PublicIdentity
  private let files: MemberKeyFiles
  private let passphrase: SecretBytes
  private let tried: Mutex<Set<String>> = Mutex([])
  private let opened: Mutex<[KeyRing.Pair]> = Mutex([])

  init(of first: PublicIdentity, at file: URL, passphrase: SecretBytes) {
    (self.first, files, self.passphrase) = (first, MemberKeyFiles(file), passphrase)
  }

  /// All but the first key. A file of another member, or under another passphrase, is left out.
  @Sendable func openNew() -> KeyRing.Found {
    tried.withLock { tried in
      var result = KeyRing.Found()
      for file in files.others + [files.current] {
        let text = String(decoding: (try? Files.read(file)) ?? [], as: UTF8.self)
        guard tried.insert(text).inserted, let found = try? KeyFile.readPublic(text),
          found.name == first.name, found.suite == first.suite, found.signing != first.signing
        else { continue }
        do throws(CryptographyFault) {
          let keys = try KeyFile.decode(text, passphrase: passphrase)
          opened.withLock { $0.append(KeyRing.Pair(keys)) }
        } catch {
          guard error.isOfDevice, let key = PrivateKey(awaitingDeviceOf: text, pin: passphrase)
          else { continue }
          tried.remove(text)
          result.absent.append((key, error))
        }
      }
      result.pairs = opened.withLock { $0 }
      return result
    }
  }
}
