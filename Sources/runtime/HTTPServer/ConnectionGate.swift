internal import Listening
internal import NIOCore

/// Refuses connections of callers who hold their share already. Stands on the listening channel.
final class ConnectionGate: ChannelInboundHandler {
  typealias InboundIn = any Channel

  private var places: Places

  init(connections: Int) { places = Places(all: connections) }

  func channelRead(context: ChannelHandlerContext, data: NIOAny) {
    let connection = unwrapInboundIn(data)
    let caller = Caller(connection.remoteAddress)
    guard places.take(for: caller) else { return connection.close(promise: nil) }
    connection.closeFuture.hop(to: context.eventLoop).assumeIsolated().whenComplete { _ in
      self.places.giveBack(from: caller)
    }
    context.fireChannelRead(data)
  }
}
