/// How a desk reaches the service that checks identities: `provider` in `desk.json`.
///
/// - Source: docs/guides/consent.md.
public struct ProviderAccess: Codable, Hashable, Sendable {
  /// The address before `/v1/checks`: HTTPS, or HTTP on loopback.
  public var url: String
  /// A file with the token that is sent as `Authorization: Bearer TOKEN`.
  public var tokenFile: String?
  /// A PEM file that proves the provider over HTTPS, if no public authority does.
  public var certificate: String?
  /// A PEM file of the only authorities that are trusted, besides `certificate`.
  public var trustRoots: String?
  /// PEM files, for a provider that asks its clients for a TLS certificate.
  public var tlsCertificate: String?
  public var tlsKey: String?
  /// How long an answer is waited for: 1 to 60, and 10 without this.
  public var timeoutSeconds: Int?

  /// A provider that asks for no token.
  public init(url: String) {
    self.url = url
  }
}
