import NetworkLayout
import Testing

struct HTTPAddressTests {
  @Test(
    "An address without a scheme, with a last slash or with an impossible port is malformed",
    arguments: ["", "127.0.0.1:7200", "ftp://h:1", "http://h:7200/", "http://127.0.0.1:99999"])
  func malformed(url: String) {
    #expect(!HTTPAddress.isWellFormed(url))
    #expect(HTTPAddress.isWellFormed("https://h:65535/chain"))
  }

  @Test("A setting with an impossible port is refused before anything connects")
  func port() {
    #expect(throws: LayoutFault.self) {
      try ProtectedHosts(nil).check(["https://h:65536/hook"], field: "webhooks", file: "desk.json")
    }
  }
}
