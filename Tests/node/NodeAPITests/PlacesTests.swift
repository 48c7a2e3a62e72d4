import NIOCore
import Testing

@testable import Listening

@Suite("Places that callers share")
struct PlacesTests {
  private func caller(_ address: String) throws -> Caller {
    Caller(try SocketAddress(ipAddress: address, port: 1))
  }

  @Test("One address gets a quarter, and what it gives back it can take again")
  func quarter() throws {
    var places = Places(all: 100)
    let greedy = try caller("203.0.113.1")
    let taken = (0..<100).count { _ in places.take(for: greedy) }
    #expect(taken == 25)
    let other = places.take(for: try caller("203.0.113.2"))
    #expect(other)
    places.giveBack(from: greedy)
    let (again, more) = (places.take(for: greedy), places.take(for: greedy))
    #expect(again && !more)
  }

  @Test("Any number of strangers leaves places to this machine")
  func kept() throws {
    var places = Places(all: 4_096)
    let strangers = try (0..<5_000).count { index in
      places.take(for: try caller("198.51.\(index / 250).\(index % 250)"))
    }
    #expect(strangers == 4_096 - 512)
    let isIn = places.take(for: try caller("127.0.0.1"))
    #expect(isIn)
  }

  @Test("Who has a network of IPv6 addresses is one caller, and IPv4 is the same written both ways")
  func networks() throws {
    #expect(try caller("2001:db8:0:1::1") == caller("2001:db8:0:1:9:9:9:9"))
    #expect(try caller("2001:db8::1") == caller("2001:db8::2"))
    #expect(try caller("2001:db8:0:1::1") != caller("2001:db8:0:2::1"))
    #expect(try caller("::ffff:203.0.113.1") == caller("203.0.113.1"))
    #expect(try caller("::ffff:127.0.0.1") == .thisMachine)
    #expect(try caller("::1") == .thisMachine)
    #expect(try caller("127.0.0.2") != .thisMachine)
  }

  @Test(
    "Only a named proxy says who calls, and only by what it has appended",
    arguments: [
      ("10.0.0.5", "198.51.100.7", "198.51.100.7"),
      ("::ffff:10.0.0.5", "203.0.113.9, 198.51.100.7", "198.51.100.7"),
      ("10.0.0.5", "203.0.113.9,198.51.100.7, 10.0.0.6", "198.51.100.7"),
      ("10.0.0.5", nil, "10.0.0.5"),
      ("10.0.0.5", "127.0.0.1", "10.0.0.5"),
      ("198.51.100.7", "203.0.113.9", "198.51.100.7"),
      ("198.51.100.7", "10.0.0.5", "198.51.100.7"),
      ("127.0.0.1", "198.51.100.7", "198.51.100.7"),
      ("127.0.0.1", "198.51.100.7, 127.0.0.1", "198.51.100.7"),
    ] as [(String, String?, String)])
  func forwarded(peer: String, header: String?, expected: String) throws {
    let proxies = Proxies(["10.0.0.5", "10.0.0.6", "127.0.0.1"])
    let address = try SocketAddress(ipAddress: peer, port: 1)
    let found = proxies.caller(from: address, forwardedFor: header)
    #expect(try found == caller(expected))
  }

  @Test("A caller whom a proxy on this machine does not name is no operator")
  func unnamed() throws {
    let peer = try SocketAddress(ipAddress: "127.0.0.1", port: 1)
    #expect(Proxies(["127.0.0.1"]).caller(from: peer, forwardedFor: "unknown") != .thisMachine)
  }

  @Test("A proxy's connections may take more than a quarter, but not the operator's places")
  func proxyConnections() throws {
    let holder = Proxies(["10.0.0.5"]).holder(
      ofConnectionFrom: try SocketAddress(ipAddress: "10.0.0.5", port: 1))
    var places = Places(all: 80)
    let taken = (0..<80).count { _ in places.take(for: holder) }
    #expect(taken == 70)
  }

  @Test("Clients get the files that are left, and a limit that leaves too few is refused")
  func files() throws {
    #expect(try OpenFiles.share(of: 20_000, wanted: 4_096, reserve: 512) == 4_096)
    #expect(try OpenFiles.share(of: 1_024, wanted: 4_096, reserve: 512) == 512)
    #expect(throws: OpenFilesFault.tooFew(limit: 575, needed: 576)) {
      try OpenFiles.share(of: 575, wanted: 4_096, reserve: 512)
    }
  }
}
