import NIOCore
import NIOPosix
import NetworkLayout
import Synchronization

/// Wires between the nodes of a network that delay every byte, both ways, by what the test says.
final class SlowWires: Sendable {
  private let delay = Atomic<Int64>(0)

  /// One way, milliseconds; from now on, for all wires.
  var delayMs: Int64 {
    get { delay.load(ordering: .relaxed) }
    set { delay.store(newValue, ordering: .relaxed) }
  }

  /// Puts a wire in front of each node's port for links; before the nodes start.
  init(_ network: ValidatorNetwork) async throws {
    var ports: [String: Int] = [:]
    for node in ValidatorNetwork.all {
      let configuration = try NodeConfiguration(home: network.folder.home(node))
      ports[configuration.name] = try await wire(to: configuration.linkPort)
    }
    for node in ValidatorNetwork.all {
      var configuration = try NodeConfiguration(home: network.folder.home(node))
      for index in configuration.peers.indices {
        let peer = configuration.peers[index]
        configuration.peers[index].port = ports[peer.name] ?? peer.port
      }
      try configuration.write(home: network.folder.home(node))
    }
  }

  private func wire(to port: Int) async throws -> Int {
    let entrance = try freePort()
    _ = try await ServerBootstrap(group: .singletonMultiThreadedEventLoopGroup)
      .serverChannelOption(.socketOption(.so_reuseaddr), value: 1)
      .childChannelOption(.autoRead, value: false)
      .childChannelInitializer { near in
        ClientBootstrap(group: near.eventLoop).channelOption(.autoRead, value: false)
          .connect(host: "127.0.0.1", port: port).flatMap { far in
            near.eventLoop.makeCompletedFuture {
              try near.pipeline.syncOperations.addHandler(Delay(to: far, by: self))
              try far.pipeline.syncOperations.addHandler(Delay(to: near, by: self))
            }.flatMap { far.setOption(.autoRead, value: true) }
          }.flatMap { near.setOption(.autoRead, value: true) }
      }
      .bind(host: "127.0.0.1", port: entrance).get()
    return entrance
  }

  /// Passes on what comes in at one end, in order.
  private final class Delay: ChannelInboundHandler {
    typealias InboundIn = ByteBuffer

    private let target: any Channel
    private let wires: SlowWires
    private var lastAt = NIODeadline.now()

    init(to target: any Channel, by wires: SlowWires) {
      self.target = target
      self.wires = wires
    }

    func channelRead(context: ChannelHandlerContext, data: NIOAny) {
      let bytes = unwrapInboundIn(data)
      later(context) { [target] in target.writeAndFlush(bytes, promise: nil) }
    }

    func channelInactive(context: ChannelHandlerContext) {
      later(context) { [target] in target.close(promise: nil) }
    }

    /// Also when the delay has just become shorter, nothing overtakes what came before.
    private func later(_ context: ChannelHandlerContext, _ body: @escaping @Sendable () -> Void) {
      lastAt = max(lastAt + .nanoseconds(1), .now() + .milliseconds(wires.delayMs))
      context.eventLoop.scheduleTask(deadline: lastAt, body)
    }
  }
}
