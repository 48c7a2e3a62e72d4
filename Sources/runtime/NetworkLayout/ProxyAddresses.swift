internal import Foundation

/// The setting `proxies` of nodes, desks and routers.
enum ProxyAddresses {
  /// The reason to refuse the setting, if there is one. A name could come to mean another machine.
  static func obstacle(in proxies: [String]?) -> String? {
    var parsed = in6_addr()
    let wrong = proxies?.first { text in
      unsafe inet_pton(AF_INET, text, &parsed) != 1 && inet_pton(AF_INET6, text, &parsed) != 1
    }
    return wrong.map { "proxies has '\($0)': give each proxy's IP address, such as 10.0.0.5" }
  }
}
