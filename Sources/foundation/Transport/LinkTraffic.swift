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
  private var arrivals: ArrivalReports = ArrivalReports()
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
    if assembler.unfinished == nil { arrivals = ArrivalReports() }
    let credit = account.take(whole.payload.count + SendQueue.messageOverhead)
    return LinkMessage(kind: whole.kind, payload: whole.payload, credit: credit)
  }

  /// The progress of a bulk message, if it is time to tell of it.
  func arrival(now: NIODeadline) -> LinkEvent? {
    guard let (kind, receivedBytes) = assembler.unfinished,
      let byteCount = arrivals.report(receivedBytes, now: now)
    else { return nil }
    return .arriving(link.peer, kind: kind, byteCount: byteCount)
  }

  /// Seals the next frame.
  func seal(_ plaintext: [UInt8]) throws(NoiseFault) -> ByteBuffer {
    FrameReader.frame(try session.outgoing.encrypt(plaintext.span))
  }
}
