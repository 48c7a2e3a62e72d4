import CPostgreSQL
import Glibc
import NetworkLayout

/// A connection string or URI, as libpq reads it.
package struct ConnectionString {
  private static let verifying: String = "verify-full"

  private let text: String
  private let options: [String: String]

  /// - Returns: `nil` if it is malformed. The reason is dropped: it quotes the password.
  package init?(_ text: String) {
    guard let first = PQconninfoParse(text, nil) else { return nil }
    self.text = text
    options = Self.options(freeing: first)
  }

  private static func options(
    freeing first: UnsafeMutablePointer<PQconninfoOption>
  ) -> [String: String] {
    defer { PQconninfoFree(first) }
    var options: [String: String] = [:]
    var option = first
    while let keyword = option.pointee.keyword {
      let value: UnsafeMutablePointer<CChar>? =
        option.pointee.val ?? option.pointee.envvar.flatMap { getenv($0) }
      options[String(cString: keyword)] = value.map { String(cString: $0) }
      option += 1
    }
    return options
  }

  /// The options that choose the tables. Others, such as the password, only say how to get there.
  package var target: [String?] {
    ["service", "host", "hostaddr", "port", "dbname", "user", "options"].map { options[$0] }
  }

  /// The hosts on other machines for which it names an `sslmode` that verifies no certificate.
  package var unverifiedHosts: [String] {
    options["sslmode"] ?? Self.verifying == Self.verifying ? [] : remoteHosts
  }

  /// The `sslmode` that replaces libpq's default, which falls back to plain text.
  var impliedMode: String? {
    options["sslmode"] == nil && !remoteHosts.isEmpty ? Self.verifying : nil
  }

  private var remoteHosts: [String] {
    let effective = options["service"] == nil ? options : Self.withService(text)
    func list(_ name: String) -> [String] {
      (effective[name] ?? "").split(separator: ",", omittingEmptySubsequences: false)
        .map(String.init)
    }
    let names = list("host")
    let addresses = list("hostaddr")
    // An address takes the place of the name at its position. Without both, a socket is used.
    let hosts = (0..<max(names.count, addresses.count)).map { index in
      let address = addresses.dropFirst(index).first ?? ""
      return address.isEmpty ? names.dropFirst(index).first ?? "" : address
    }
    return hosts.filter { host in
      let isSocket = host.isEmpty || host.first == "/" || host.first == "@"
      return !isSocket && !ProtectedHosts.isLoopback(host)
    }
  }

  /// The options together with those of the service file. libpq reads that file only when it starts
  /// a connection, so this starts one with a mode that is refused before any socket is opened.
  private static func withService(_ text: String) -> [String: String] {
    let connection = withParameters([("dbname", text), ("sslmode", "none")]) {
      PQconnectStartParams($0, $1, 1)
    }
    defer { PQfinish(connection) }
    return PQconninfo(connection).map { options(freeing: $0) } ?? [:]
  }

  /// Lends keywords and values as the two lists that libpq takes. A later one replaces an earlier.
  static func withParameters(
    _ parameters: [(String, String)],
    _ connect: ([UnsafePointer<CChar>?], [UnsafePointer<CChar>?]) -> OpaquePointer?
  ) -> OpaquePointer? {
    let keys = parameters.map { UnsafePointer<CChar>(strdup($0.0)) }
    let values = parameters.map { UnsafePointer<CChar>(strdup($0.1)) }
    defer { for copy in keys + values { free(UnsafeMutablePointer(mutating: copy)) } }
    return connect(keys + [nil], values + [nil])
  }

  /// The fault for libpq's message about a failed login. Only the words of a server that was
  /// reached are kept: a password with a stray `@` or `/` is read as a host or port, and quoted.
  func fault(ofLogin message: String) -> ProjectionFault {
    let lines = message.split(separator: "\n")
    var reasons: [Substring] = []
    // libpq indents a hint below the line of a server that was not reached.
    for (line, next) in zip(lines, lines.dropFirst() + [""]) where next.first != "\t" {
      guard line.hasPrefix("connection to server"), let start = line.firstRange(of: " failed: ")
      else { continue }
      reasons.append(line[start.upperBound...])
    }
    // Replicas say so under target_session_attrs, while the primary is away.
    guard let reason = reasons.last(where: { $0 != "session is read-only" }) else {
      return reasons.isEmpty ? .unreachable : .readOnly
    }
    guard reason != "timeout expired" else { return .silent }
    let isAboutTLS = reason.contains("SSL") || reason.contains("certificate")
    guard impliedMode != nil, isAboutTLS else { return .refused(String(reason)) }
    return .refused(
      "\(reason). A server on another machine needs a certificate, and sslrootcert must name its "
        + "authority. If a proxy or a private line protects it, write sslmode=disable and list its "
        + "host in protectedHosts")
  }
}
