internal import Hummingbird
internal import NIOCore

/// The connection over which a request came.
struct ConnectionContext: InitializableFromSource {
  let connection: any Channel

  init(source: ApplicationRequestContextSource) { connection = source.channel }
}
