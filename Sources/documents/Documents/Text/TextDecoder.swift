internal import CLibXML2
internal import Glibc

/// Owns one iconv descriptor, which turns an encoding into another: as a rule, UTF-8.
struct TextDecoder: ~Copyable {
  enum Result: Equatable {
    case text([UInt8])
    /// The bytes from this offset on are no character.
    case invalid(offset: Int)
    /// The last character is cut; it begins at the offset. A stream puts those bytes before the
    /// next ones.
    case incomplete([UInt8], offset: Int)
  }

  private let descriptor: iconv_t

  /// - Returns: `nil` where the host does not know the encoding.
  init?(from name: String, to other: String = "UTF-8") {
    guard let opened = iconv_open(other, name), opened != Self.failure else { return nil }
    descriptor = opened
  }

  deinit {
    iconv_close(descriptor)
  }

  func decode(_ bytes: some Collection<UInt8>) -> Result {
    // Two bytes become at most three of UTF-8, or four of GB18030.
    let capacity = bytes.count * 2 + 4
    var input = Array(bytes)
    var inputLeft = input.count
    var outputLeft = capacity
    var failed = false
    var reason: Int32 = 0
    let output = [UInt8](unsafeUninitializedCapacity: capacity) { output, count in
      input.withUnsafeMutableBytes { input in
        var from = input.baseAddress?.assumingMemoryBound(to: CChar.self)
        var to = UnsafeMutableRawPointer(output.baseAddress)?.assumingMemoryBound(to: CChar.self)
        failed = iconv(descriptor, &from, &inputLeft, &to, &outputLeft) == -1
        reason = errno
      }
      count = capacity - outputLeft
    }
    guard failed else { return .text(output) }
    let offset = bytes.count - inputLeft
    return reason == EINVAL ? .incomplete(output, offset: offset) : .invalid(offset: offset)
  }

  /// The text of bytes in GB18030, with marks for what is none.
  static func chinese(_ bytes: [UInt8]) -> String {
    if let decoder = TextDecoder(from: "GB18030"), case .text(let text) = decoder.decode(bytes) {
      return String(decoding: text, as: UTF8.self)
    }
    return String(decoding: bytes, as: UTF8.self)
  }

  /// What `iconv_open` returns when it fails: the pointer −1.
  private static var failure: iconv_t? { iconv_t(bitPattern: -1) }
}
