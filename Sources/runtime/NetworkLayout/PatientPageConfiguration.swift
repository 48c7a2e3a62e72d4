/// The page for insured persons: `patientPage` in `desk.json`. With a port the desk serves it;
/// with only a `url` it names the page of another desk.
///
/// - Source: docs/guides/consent.md.
public struct PatientPageConfiguration: Codable, Hashable, Sendable {
  public var port: Int?
  /// The address of the listener; loopback unless said.
  public var host: String?
  /// The origin under which phones reach the page; that of the listener unless said.
  public var url: String?
  /// PEM files for HTTPS, which any address but loopback needs.
  public var tlsCertificate: String?
  public var tlsKey: String?
  /// The origins of the sites that may show the page in a frame.
  public var embedders: [String]?
  /// The header in which proxies put the visitor's address last. With it, a proxy on this machine
  /// need not be listed.
  public var addressHeader: String?
  /// Codes and logins that one address may ask for in an hour.
  public var attemptsPerAddress: Int?

  public init(port: Int) { self.port = port }

  /// For a desk that serves no page, and sends persons to that of their registrar.
  public init(url: String) { self.url = url }

  /// The address that a QR code has; empty if there is neither a `url` nor a port.
  public var address: String {
    let scheme = tlsKey == nil ? "http" : "https"
    return url ?? port.map { "\(scheme)://\(LocalAddress.host(host ?? "127.0.0.1")):\($0)" } ?? ""
  }

  /// Refuses settings under which identity numbers would cross a network in clear, or any site
  /// could frame the page.
  public func check() throws(LayoutFault) {
    func fault(_ field: String, _ reason: String) -> LayoutFault {
      .malformed(path: "patientPage.\(field)", reason: reason)
    }
    guard port.map({ 1...65_535 ~= $0 }) ?? (url != nil) else {
      throw fault("port", "name a port from 1 to 65535, or only the url of another desk's page")
    }
    let isLocal = ProtectedHosts.isLoopback(host ?? "localhost")
    guard (tlsCertificate == nil) == (tlsKey == nil), isLocal || tlsKey != nil else {
      throw fault(
        "tlsKey",
        "name both tlsCertificate and tlsKey: only on loopback a desk answers without HTTPS")
    }
    let origins = [url].compactMap(\.self).map { ("url", $0) }
    for (field, origin) in origins + (embedders ?? []).map({ ("embedders", $0) })
    where !Self.isOrigin(origin) {
      throw fault(field, "'\(origin)': use https://HOST without a path, or http:// on loopback")
    }
    guard attemptsPerAddress ?? 1 > 0 else {
      throw fault("attemptsPerAddress", "give a number above 0")
    }
  }

  private static func isOrigin(_ text: String) -> Bool {
    let local = #/http://(127\.0\.0\.1|localhost)(:[0-9]{1,5})?/#
    return text.wholeMatch(of: #/https://[a-z0-9.-]{1,253}(:[0-9]{1,5})?/#) != nil
      || text.wholeMatch(of: local) != nil
  }
}
