internal import Foundation
internal import NetworkLayout

/// The JSON file that names a bucket and the key to it.
struct BucketFile: Codable {
  /// `https://HOST/BUCKET` or `https://BUCKET.HOST`.
  let url: String
  let region: String
  let accessKey: String
  let secretKey: String
  /// A PEM file with the only authorities to trust, relative to this file.
  let trustRoots: String?
  /// The longest silence of the store.
  let timeoutSeconds: Int?

  init(_ file: URL) throws(LayoutFault) {
    self = try Files.decode(Self.self, from: file)
    if let why { throw .malformed(path: file.path, reason: why) }
  }

  /// The parts of `url`, as a request names them; `nil` if it has others.
  var address: (scheme: String, host: String, path: String)? {
    let form = #/(https?)://([a-z0-9._-]+|\[[0-9a-f:]+\])(?::([1-9][0-9]*))?(/[a-z0-9._-]+)?/?/#
    guard let (_, scheme, name, digits, path) = url.wholeMatch(of: form)?.output else { return nil }
    let usual: UInt16 = scheme == "https" ? 443 : 80
    guard let port = digits.map({ UInt16($0) }) ?? usual else { return nil }
    return ("\(scheme)", port == usual ? "\(name)" : "\(name):\(port)", "\(path ?? "")")
  }

  private var credentials: KeyValuePairs<String, String> {
    ["region": region, "accessKey": accessKey, "secretKey": secretKey]
  }

  /// Why the file cannot be used; `nil` if it can.
  private var why: String? {
    guard !url.contains("@"), !url.contains("?") else {
      return "url has a login or a query: put the key into accessKey and secretKey"
    }
    guard address != nil else {
      return "url is '\(url)': use https://HOST/BUCKET or https://BUCKET.HOST, in lower case"
    }
    for (field, value) in credentials
    where value.isEmpty || !value.utf8.allSatisfy({ 0x21...0x7e ~= $0 }) {
      return "\(field) is empty, or has a blank or a character outside ASCII: copy it again"
    }
    if let timeoutSeconds, !(1...60 ~= timeoutSeconds) {
      return "timeoutSeconds is \(timeoutSeconds): use 1 to 60"
    }
    return nil
  }
}
