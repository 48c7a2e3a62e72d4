import CPostgreSQL
import Glibc

/// A connection string or URI, as libpq reads it.
package struct ConnectionString {
  private let options: [String: String]

  /// - Returns: `nil` if it is malformed. The reason is dropped: it quotes the password.
  package init?(_ text: String) {
    guard let first = PQconninfoParse(text, nil) else { return nil }
    defer { PQconninfoFree(first) }
    var options: [String: String] = [:]
    var option = first
    while let keyword = option.pointee.keyword {
      let value: UnsafeMutablePointer<CChar>? =
        option.pointee.val ?? option.pointee.envvar.flatMap { getenv($0) }
      options[String(cString: keyword)] = value.map { String(cString: $0) }
      option += 1
    }
    self.options = options
  }

  /// The options that choose the tables. Others, such as the password, only say how to get there.
  package var target: [String?] {
    ["service", "host", "hostaddr", "port", "dbname", "user", "options"].map { options[$0] }
  }

  /// Whether it leads to another machine without authenticating the server.
  var isUnverified: Bool {
    let hosts = (options["hostaddr"] ?? options["host"] ?? "").split(separator: ",")
    let isLocal = hosts.allSatisfy { host in
      ["localhost", "127.0.0.1", "::1"].contains(host) || host.first == "/" || host.first == "@"
    }
    return !isLocal && options["sslmode"] != "verify-full"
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
    return reason == "timeout expired" ? .silent : .refused(String(reason))
  }
}

extension Projection.Database {
  /// Whether facts and opened texts would travel to a server that is not authenticated.
  package var isUnverified: Bool {
    guard case .postgreSQL(let connection) = self else { return false }
    return ConnectionString(connection)?.isUnverified ?? false
  }
}
