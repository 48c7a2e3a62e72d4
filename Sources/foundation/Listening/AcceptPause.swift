public import Logging
public import NIOCore

/// Stops accepting for a second when the system has no file or memory left for a connection.
///
/// The listener stays readable then, and without this it is tried again at once, for ever. Goes
/// first into the pipeline of the listening channel.
public final class AcceptPause: ChannelInboundHandler {
  public typealias InboundIn = any Channel

  private static let pause = TimeAmount.seconds(1)

  private let logger: Logger
  private var isPaused = false

  public init(logger: Logger) { self.logger = logger }

  public func errorCaught(context: ChannelHandlerContext, error: any Error) {
    guard error is IOError else { return context.fireErrorCaught(error) }
    guard !isPaused else { return }
    isPaused = true
    logger.warning(
      "cannot accept connections, retrying in a second", metadata: ["reason": "\(error)"])
    read(false, context)
    context.eventLoop.assumeIsolated().scheduleTask(in: Self.pause) {
      self.isPaused = false
      self.read(true, context)
    }
  }

  /// A listener that is closed meanwhile needs neither.
  private func read(_ isOn: Bool, _ context: ChannelHandlerContext) {
    try? context.channel.syncOptions?.setOption(.autoRead, value: isOn)
  }
}
