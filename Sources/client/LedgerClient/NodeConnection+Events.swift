internal import AsyncHTTPClient
internal import NIOCore
internal import NIOHTTP1

extension NodeConnection {
  /// Follows the operation log from `position` on, past and future.
  ///
  /// An item of no kind stands for records up to its position that the asker may not see. The feed
  /// ends when the node shuts down; go on with the position after the last item.
  public func events(from position: UInt64 = 0) async throws(ClientFault) -> EventFeed {
    let transfer = Transfer(timeout: timeout)
    let response = try await ask(
      "/v1/events?from=\(position)", isPublic: false, transfer: transfer
    ) { (response) async throws(ClientFault) in
      guard response.status.code == 200 else {
        throw refusal(response, try await read(response, transfer))
      }
      return response
    }
    guard response.headers.first(name: "content-type") == "text/event-stream" else {
      throw .protocolViolation(reason: "/v1/events does not answer with an event stream")
    }
    return EventFeed(body: response.body, connection: self)
  }
}
