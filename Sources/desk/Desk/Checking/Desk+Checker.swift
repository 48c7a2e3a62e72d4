internal import BuiltinContracts
internal import Cryptography
internal import HTTPServer
internal import LedgerClient
internal import LedgerModel
internal import Workflows

// The checker (核验) needs no login, so it gets only what is public: the genesis file, and how the
// contracts write their values. It asks the ledger nothing.
extension Desk {
  /// A file of the checker; `nil` for other paths.
  func checkerFile(at path: String) async throws -> WebResponse? {
    let genesis = ledger.genesis.document
    switch path {
    case "/verify", "/verify/":
      return Workbench.file(at: "/static/Checker/page.html")
    case "/verify/chain.json":
      let chain = try await blocking { Checker.chain(genesis) }
      return WebResponse(contentType: "application/json", chain)
    case "/verify/genesis.json":
      return Self.attachment("genesis.json", type: "application/json", genesis)
    case "/verify/yilian-verify.html":
      let page = try await blocking { Checker.offlinePage(genesis) }
      return Self.attachment("yilian-verify.html", type: "text/html;charset=utf-8", page)
    default: return nil
    }
  }

  private static func attachment(_ name: String, type: String, _ bytes: [UInt8]) -> WebResponse {
    var response = WebResponse(contentType: type, bytes)
    response.headers["content-disposition"] = "attachment; filename=\"\(name)\""
    return response
  }
}

/// Anybody may ask for these files, so all that does not depend on the chain is made once.
private enum Checker {
  /// The data with which the page reads proofs.
  static func chain(_ genesis: [UInt8]) -> [UInt8] {
    Array("{\"genesis\":".utf8) + JSON.base64(genesis).encoded + Array(",".utf8)
      + declarations.dropFirst()
  }

  /// The page as one file. Its policy admits its own script and style, and no connection.
  static func offlinePage(_ genesis: [UInt8]) -> [UInt8] {
    offlineParts.head + chain(genesis) + offlineParts.tail
  }

  private static let declarations: [UInt8] = {
    // The page has the schemas themselves from the JavaScript client.
    let labels = OpenAPI.messages(reachedFrom: Kind.all.map(\.message)).map { message in
      let labelled = Schema.fields(of: message).filter { !$0.label.isEmpty }
      return (message, JSON(labelled.map { ($0.name, .text($0.label)) }))
    }
    let all: JSON = [
      "labels": JSON(labels), "words": .object(Glossary.entries.mapValues { JSON.texts($0) }),
    ]
    // No text may end the element that the offline page keeps this in.
    return all.encoded.flatMap { $0 == UInt8(ascii: "<") ? Array("\\u003c".utf8) : [$0] }
  }()

  /// `page.html` with its links replaced by what they name; the chain's data goes between.
  private static let offlineParts: (head: [UInt8], tail: [UInt8]) = {
    let lines = text(of: "/static/Checker/page.html").split(separator: "\n")
    let sheets = lines.compactMap { $0.firstMatch(of: #/"stylesheet" href="([^"]+)"/#)?.1 }
    let style = sheets.map { text(of: String($0)) }.joined()
    let script = Script.linked("/static/Checker/main.js")
    let policy =
      "default-src 'none'; script-src '\(hash(script))'; style-src '\(hash(style))'; "
      + "base-uri 'none'; form-action 'none'; require-trusted-types-for 'script'"
    let head = lines.prefix { $0 != "</head>" }.filter { !$0.contains("/static/") }
    let body = lines.drop { $0 != "</head>" }.prefix { $0 != "</body>" }
    let start = """
      \(head.joined(separator: "\n"))
      <meta http-equiv="Content-Security-Policy" content="\(policy)">
      <style>\(style)</style>
      \(body.joined(separator: "\n"))
      <script type="application/json" id="chain">
      """
    return (
      Array(start.utf8), Array("</script>\n<script>\(script)</script>\n</body></html>\n".utf8)
    )
  }()

  private static func text(of path: String) -> String {
    String(decoding: Workbench.embedded(path) ?? [], as: UTF8.self)
  }

  private static func hash(_ text: String) -> String {
    let bytes = Array(text.utf8)
    return "sha256-\(JSON.base64(SuiteID.nist.suite.hash(bytes.span).bytes).text ?? "")"
  }
}
