internal import ArgumentParser
public import Foundation
internal import Glibc

/// The user to whom a home belongs, where root works in the home of a service.
public struct HomeOwner {
  private let home: URL
  private let facts: stat

  /// - Returns: `nil` unless this process is root's and the home another user's.
  public init?(ofForeign home: URL) {
    var facts = stat()
    guard geteuid() == 0, unsafe stat(home.path, &facts) == 0, facts.st_uid != 0 else { return nil }
    (self.home, self.facts) = (home, facts)
  }

  /// Refuses to run there: the service could no longer open the files that root wrote.
  public func refuseRoot() throws {
    throw ValidationError(
      "\(home.path) belongs to user \(facts.st_uid): start its service, or run as that user.")
  }

  /// Gives up root for good, so that this process reads what the service can read.
  public func become() throws {
    guard let user = unsafe getpwuid(facts.st_uid)?.pointee,
      unsafe initgroups(user.pw_name, user.pw_gid) == 0, unsafe setgid(user.pw_gid) == 0,
      setuid(facts.st_uid) == 0
    else { return try refuseRoot() }
    // As under systemd. libpq looks for its certificates and for .pgpass in HOME.
    unsafe setenv("HOME", user.pw_dir, 1)
    for name in ["USER", "LOGNAME"] { unsafe setenv(name, user.pw_name, 1) }
  }
}
