internal import AsyncHTTPClient
internal import Glibc
internal import NIOCore
internal import NIOPosix

extension WebClient {
  /// Why there is no connection, or why it broke, in words for people.
  package static func words(_ error: any Error) -> String {
    switch cause(of: error) {
    case is NIOConnectionError: "no address of that host is known"
    case let error as IOError: words(ofErrno: error.errnoCode) ?? "\(error)"
    case let error as HTTPClientError: error.shortDescription.lowercased()
    case let error: "\(error)"
    }
  }

  /// The error itself, or that of the last attempt if no address of a host could be reached.
  package static func cause(of error: any Error) -> any Error {
    // One per address of the host, the older kind of address last.
    (error as? NIOConnectionError)?.connectionErrors.last?.error ?? error
  }

  private static func words(ofErrno code: CInt) -> String? {
    switch code {
    case ECONNREFUSED: "connection refused"
    case ECONNRESET, EPIPE: "connection reset"
    case EHOSTUNREACH, ENETUNREACH: "no route to that host"
    case EADDRNOTAVAIL: "no such address"
    default: nil
    }
  }
}
