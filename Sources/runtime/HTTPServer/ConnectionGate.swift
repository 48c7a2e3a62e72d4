internal import Listening
internal import NIOCore

/// Refuses connections of callers who hold their share already. Stands on the listening channel.
final class ConnectionGate: ChannelInboundHandler {
  typealias InboundIn = any Channel

  private var places: Places
  private let proxies: Proxies

  init(connections: Int, proxies: Proxies) {
    places = Places(all: connections)
    self.proxies = proxies
  }

  func channelRead(context: ChannelHandlerContext, data: NIOAny) {
    let connection = unwrapInboundIn(data)
    let caller = proxies.holder(ofConnectionFrom: connection.remoteAddress)
    guard places.take(for: caller) else { return connection.close(promise: nil) }
    connection.closeFuture.hop(to: context.eventLoop).assumeIsolated().whenComplete { _ in
      self.places.giveBack(from: caller)
    }
    context.fireChannelRead(data)
  }
}
