internal import Glibc
internal import Synchronization

/// A vendor's library for GM/T 0018, with its open device. A process opens each library once: some
/// refuse a second `SDF_OpenDevice`.
///
/// - Source: docs/operating/keys.md, "SM2 keys".
// @unchecked because `code` is set in `init`, and only read from then on.
final class SDFLibrary: @unchecked Sendable {
  typealias Handle = UnsafeMutableRawPointer?

  /// A line of the administrator's file: a name, a path and options.
  struct Variant {
    let path: String
    /// Whether `SDF_InternalDecrypt_ECC` has the algorithm as its third argument.
    let takesAlgorithm: Bool
    /// The bytes of a coordinate in the library's structures.
    let fieldBytes: Int
    /// Whether a ciphertext is `x y M L C`, and not `L x y C(136) M`.
    let hasStandardOrder: Bool
    let algorithm: UInt32
  }

  private static let opened: Mutex<[String: SDFLibrary]> = Mutex([:])

  let variant: Variant
  let link: DeviceLink<Handle>
  private let code: UnsafeMutableRawPointer

  /// The library that the administrator has registered under a name. A key file chooses no code.
  static func named(_ name: String) throws(CryptographyFault) -> SDFLibrary {
    let variant = try Variant(named: name)
    return try opened.withLock { (opened) throws(CryptographyFault) in
      if let library = opened[variant.path] { return library }
      let library = try SDFLibrary(variant)
      opened[variant.path] = library
      return library
    }
  }

  private init(_ variant: Variant) throws(CryptographyFault) {
    guard let code = dlopen(variant.path, RTLD_NOW | RTLD_LOCAL) else {
      let reason = dlerror().map { String(cString: $0) } ?? variant.path
      throw .device(reason: "the device's library cannot be loaded: \(reason)")
    }
    guard dlsym(code, "SDF_InternalDecrypt_ECC") != nil else {
      throw .device(
        reason: "\(variant.path) lacks SDF_InternalDecrypt_ECC, so its keys could open nothing: "
          + "ask the vendor for a library that has it")
    }
    typealias Open = @convention(c) (UnsafeMutablePointer<Handle>) -> Int32
    typealias Close = @convention(c) (Handle) -> Int32
    let open: Open = try Self.function("OpenDevice", in: code)
    let close: Close? = try? Self.function("CloseDevice", in: code) as Close
    link = DeviceLink { () throws(CryptographyFault) in
      var device: Handle = nil
      try SDFStatus(open(&device)).check("OpenDevice")
      return device
    } close: {
      _ = close?($0)
    }
    (self.variant, self.code) = (variant, code)
  }

  /// The function `SDF_NAME`. Its type must be one of C.
  func function<Function>(_ name: String) throws(CryptographyFault) -> Function {
    try Self.function(name, in: code)
  }

  private static func function<Function>(_ name: String, in code: UnsafeMutableRawPointer)
    throws(CryptographyFault) -> Function
  {
    guard let symbol = dlsym(code, "SDF_\(name)") else {
      throw .device(reason: "the device's library lacks SDF_\(name)")
    }
    return unsafeBitCast(symbol, to: Function.self)
  }
}

extension SDFLibrary.Variant {
  private static let fileBytesMax: Int = 1 << 16

  private static var file: String {
    getenv("YILIAN_SDF_CONF").map { String(cString: $0) } ?? "/etc/yilian/sdf.conf"
  }

  fileprivate init(named name: String) throws(CryptographyFault) {
    let lines = try Self.text().split(whereSeparator: \.isNewline)
    let entries = lines.map { $0.split(whereSeparator: \.isWhitespace) }
    guard let words = entries.first(where: { $0.first == name[...] }) else {
      throw .device(reason: "\(Self.file) has no module '\(name)': add 'NAME PATH decrypt=5|6'")
    }
    var options: [Substring: Substring] = ["fields": "64", "algorithm": "0x00020800"]
    for word in words.dropFirst(2) {
      options[word.prefix { $0 != "=" }] = word.drop { $0 != "=" }.dropFirst()
    }
    let order = options.removeValue(forKey: "order")
    guard let path = words.dropFirst().first, path.hasPrefix("/"), options.count == 3,
      order == nil || order == "standard",
      let arguments = options["decrypt"], ["5", "6"].contains(arguments),
      let fields = options["fields"].flatMap({ Int($0) }), [32, 64].contains(fields),
      let digits = options["algorithm"], digits.hasPrefix("0x"),
      let algorithm = UInt32(digits.dropFirst(2), radix: 16)
    else {
      throw .device(
        reason: "\(Self.file) has '\(words.joined(separator: " "))': write the name, an absolute "
          + "path, decrypt=5 or decrypt=6, and at most fields=32, order=standard and "
          + "algorithm=0xHEX")
    }
    self.init(
      path: String(path), takesAlgorithm: arguments == "6", fieldBytes: fields,
      hasStandardOrder: fields == 64 || order != nil, algorithm: algorithm)
  }

  private static func text() throws(CryptographyFault) -> String {
    guard let stream = fopen(file, "re") else {
      throw .device(reason: "cannot read \(file): \(String(cString: strerror(errno)))")
    }
    defer { fclose(stream) }
    var bytes = [UInt8](repeating: 0, count: fileBytesMax)
    let count = fread(&bytes, 1, fileBytesMax, stream)
    return String(decoding: bytes.prefix(count), as: UTF8.self)
  }
}
