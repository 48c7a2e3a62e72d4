internal import CWorkbench
internal import HTTPServer

/// The pages for people, which are a part of the program.
enum Workbench {
  /// On every answer: nothing foreign runs in a page, and nothing is kept or passed on.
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

  /// A file under `/static/`. Every other address is a page, which the scripts draw.
  static func file(at path: String) -> WebResponse? {
    let name = path.hasPrefix("/static/") ? path : "/index.html"
    let text = types.first { name.hasSuffix(".\($0.key)") }?.value ?? "text/plain"
    let type = name.hasSuffix(".png") ? "image/png" : "\(text);charset=utf-8"
    return embedded(name).map { WebResponse(contentType: type, $0) }
  }

  /// The bytes that `workbench.c` has under a name.
  static func embedded(_ name: String) -> [UInt8]? {
    var count = 0
    guard let start = unsafe workbench_file(name, &count) else { return nil }
    return unsafe Array(UnsafeBufferPointer(start: start, count: count))
  }
}
