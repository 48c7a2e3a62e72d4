internal import CWorkbench
internal import Cryptography
internal import HTTPServer

/// The pages for people, which are a part of the program.
enum Workbench {
  /// On every answer: nothing foreign runs in a page, and nothing is passed on. Only a build's own
  /// files are kept.
  static let headers = [
    "content-security-policy": "default-src 'none'; script-src 'self'; style-src 'self'; "
      + "img-src 'self' blob:; connect-src 'self'; form-action 'self'; base-uri 'none'; "
      + "frame-ancestors 'none'; require-trusted-types-for 'script'",
    "referrer-policy": "no-referrer", "cache-control": "no-store",
    "x-content-type-options": "nosniff", "cross-origin-opener-policy": "same-origin",
  ]

  private static let types = [
    "html": "text/html", "css": "text/css", "js": "text/javascript", "svg": "image/svg+xml",
  ]

  /// The folder in which pages name their scripts and styles. It changes with any of the files, so
  /// a browser may keep them for ever.
  private static let buildFolder: String = {
    var digests: [UInt8] = []
    let suite = SuiteID.sm.suite
    for index in 0... {
      guard let path = unsafe workbench_path(index) else { break }
      let name = unsafe String(cString: path)
      let file = Array(name.utf8) + (embedded(name) ?? [])
      digests += suite.hash(file.span).bytes
    }
    return "/static/\(suite.hash(digests.span).hex.prefix(buildDigits))/"
  }()
  private static let buildDigits: Int = 16

  /// The path of a file without the folder of a build. A page that was opened before an upgrade
  /// still names the former one.
  static func name(at path: String) -> String {
    let parts = path.split(separator: "/", maxSplits: 2)
    guard parts.count == 3, parts[0] == "static", parts[1].count == buildDigits,
      parts[1].allSatisfy(\.isHexDigit)
    else { return path }
    return "/static/\(parts[2])"
  }

  /// A file under `/static/`. Every other address is a page, which the scripts draw.
  static func file(at path: String) -> WebResponse? {
    let name = path.hasPrefix("/static/") ? name(at: path) : "/index.html"
    guard var bytes = embedded(name) else { return nil }
    let isPage = name.hasSuffix(".html")
    if isPage { bytes.replace("\"/static/".utf8, with: "\"\(buildFolder)".utf8) }
    let text = types.first { name.hasSuffix(".\($0.key)") }?.value ?? "text/plain"
    let type = name.hasSuffix(".png") ? "image/png" : "\(text);charset=utf-8"
    var response = WebResponse(contentType: type, bytes)
    if path.hasPrefix(buildFolder), !isPage {
      response.headers["cache-control"] = "max-age=31536000, immutable"
    }
    return response
  }

  /// The bytes that `workbench.c` has under a name.
  static func embedded(_ name: String) -> [UInt8]? {
    var count = 0
    guard let start = unsafe workbench_file(name, &count) else { return nil }
    return unsafe Array(UnsafeBufferPointer(start: start, count: count))
  }
}
