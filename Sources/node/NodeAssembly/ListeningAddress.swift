internal import Glibc
internal import NIOCore
internal import NIOPosix

/// Where a node listens.
struct ListeningAddress: Sendable, CustomStringConvertible {
  let host: String
  let port: Int

  var description: String { "\(host):\(port)" }

  /// Listens at these addresses together for a moment, so that a start that cannot succeed ends
  /// before it touches the store. Nobody is let in, as nobody would answer: who connects in that
  /// moment is told at once that the connection is closed.
  /// - Returns: What keeps the node from listening, and where; `nil` if nothing does.
  static func obstacle(_ addresses: [ListeningAddress]) -> (at: Int, reason: String)? {
    var channels: [any Channel] = []
    defer { for channel in channels { try? channel.close().wait() } }
    for (index, address) in addresses.enumerated() {
      do {
        channels.append(
          try ServerBootstrap(group: MultiThreadedEventLoopGroup.singleton)
            .serverChannelOption(.socketOption(.so_reuseaddr), value: 1)
            .serverChannelOption(.autoRead, value: false)
            .bind(host: address.host, port: address.port).wait())
      } catch let error as IOError {
        return (index, address.reason(error))
      } catch {
        return (index, "\(address): \(error)")
      }
    }
    return nil
  }

  /// Why nobody can listen here, with what an operator can do.
  func reason(_ error: IOError) -> String {
    switch error.errnoCode {
    case EADDRINUSE:
      "another process listens at \(self): stop it, or name another port in node.json"
    case EADDRNOTAVAIL:
      "\(self) is not an address of this machine: name one of its own in node.json"
    case EACCES: "not allowed to listen at \(self): name a port from 1024 on in node.json"
    default: "\(self): \(error)"
    }
  }
}
