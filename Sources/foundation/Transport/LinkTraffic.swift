internal import Cryptography
internal import NIOCore

/// What flows over an established connection: frames sealed and opened, messages put together.
///
/// Belongs to the connection's event loop.
// A class because its ciphers count messages and must not be copied.
final class LinkTraffic {
  let link: Link
  let account: ReadAccount
  private var session: NoiseSession
  private var assembler: MessageAssembler
  /// Called when the peer says that another process uses the key of this one.
  private let warned: () -> Void

  init(
    _ link: Link, session: NoiseSession, configuration: LinkConfiguration,
    warned: @escaping () -> Void
  ) {
    self.link = link
    self.session = session
    self.warned = warned
    assembler = MessageAssembler(rule: configuration.rule)
    let channel = link.channel
    account = ReadAccount(byteCountMax: configuration.limits.unreleasedBytesMax) {
      channel.signal(.resume)
    }
  }

  /// Opens the next frame.
  /// - Returns: The message that it completes, if it does.
  func open(_ frame: ByteBuffer) throws(LinkRefusal) -> LinkMessage? {
    guard frame.readableBytes >= LinkFrame.sealedByteCountMin else { throw .malformed }
    let plaintext: [UInt8]
    do {
      plaintext = try session.incoming.decrypt(frame.readableBytesUInt8Span)
    } catch {
      throw LinkRefusal(error)
    }
    guard let whole = try assembler.read(plaintext) else {
      if plaintext == LinkFrame.keyInUse { warned() }
      return nil
    }
    link.record.count { $0.messagesIn += 1 }
    let credit = account.take(whole.payload.count + SendQueue.messageOverhead)
    return LinkMessage(kind: whole.kind, payload: whole.payload, credit: credit)
  }

  /// Seals the next frame.
  func seal(_ plaintext: [UInt8]) throws(NoiseFault) -> ByteBuffer {
    FrameReader.frame(try session.outgoing.encrypt(plaintext.span))
  }
}
