/// Where the client API listens, and within which bounds.
public struct APIConfiguration: Hashable, Sendable {
  /// The certificate and key of HTTPS.
  public struct TLSFiles: Hashable, Sendable {
    /// A PEM file with the certificate first and its intermediates after it.
    public var certificateChain: String
    /// A PEM file with the certificate's private key.
    public var privateKey: String

    public init(certificateChain: String, privateKey: String) {
      self.certificateChain = certificateChain
      self.privateKey = privateKey
    }
  }

  /// A host name or address of this machine.
  public var host: String
  /// A TCP port; 0 lets the system choose one.
  public var port: Int
  /// HTTPS if given, plain HTTP otherwise.
  public var tls: TLSFiles?
  /// Names with a dot under which clients reach the API, besides `host`. Plain HTTP answers to no
  /// others.
  public var hostNames: [String]
  /// The IP addresses of the proxies that say who calls.
  public var proxies: [String] = []
  /// The header to which each of them appends its caller's address.
  public var forwardingHeader: String = "X-Forwarded-For"
  /// Whether `/metrics` is served; not if operators have a listener of their own.
  public var servesMetrics = true
  /// Bounds on what clients may take.
  public var limits: APILimits

  public init(
    host: String, port: Int, tls: TLSFiles? = nil, hostNames: [String] = [],
    limits: APILimits = APILimits()
  ) {
    self.host = host
    self.port = port
    self.tls = tls
    self.hostNames = hostNames
    self.limits = limits
  }
}
