internal import NIOSSL
internal import OutboundHTTP

extension ClientFault {
  /// Why there is no connection, or why it broke, in words for people.
  static func words(_ error: any Error) -> String {
    let error = WebClient.cause(of: error)
    return switch error {
    case NIOSSLError.handshakeFailed where "\(error)".contains("CERTIFICATE_VERIFY_FAILED"):
      "its certificate has expired or is of an unknown authority: name a private authority with "
        + "--ca-file or SSL_CERT_FILE"
    case let error as NIOSSLExtraError where error == .failedToValidateHostname:
      "its certificate names another host"
    case NIOSSLError.noSuchFilesystemObject: "the file that SSL_CERT_FILE names does not exist"
    default: WebClient.words(error)
    }
  }
}
