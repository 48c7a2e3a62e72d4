internal import Glibc
internal import Synchronization

/// A vendor's library for GM/T 0018, with its open device. A process opens each library once: some
/// refuse a second `SDF_OpenDevice`.
///
/// - Source: docs/operating/keys.md, "SM2 keys".
// @unchecked because both handles are set in `init`, and the standard lets threads share them.
final class SDFLibrary: @unchecked Sendable {
  typealias Handle = UnsafeMutableRawPointer?

  /// A line of the administrator's file: `NAME PATH decrypt=5|6 [fields=32|64] [algorithm=HEX]`.
  struct Variant {
    let path: String
    /// Whether `SDF_InternalDecrypt_ECC` has the algorithm as its third argument.
    let takesAlgorithm: Bool
    /// The bytes of a coordinate in the library's structures.
    let fieldBytes: Int
    let algorithm: UInt32
  }

  private static let opened: Mutex<[String: SDFLibrary]> = Mutex([:])

  let variant: Variant
  let device: Handle
  private let code: UnsafeMutableRawPointer
  /// Digests of each index with a PIN that was refused. Devices lock after a few tries.
  let refusedPINs: Mutex<Set<Digest>> = Mutex([])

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
    var device: Handle = nil
    let open: Open = try Self.function("OpenDevice", in: code)
    try Self.check(open(&device), "OpenDevice")
    (self.variant, self.code, self.device) = (variant, code, device)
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

  static func check(_ status: Int32, _ name: String) throws(CryptographyFault) {
    guard status != 0 else { return }
    let digits = String(UInt32(bitPattern: status), radix: 16)
    throw .device(reason: "SDF_\(name) failed with 0x\(digits): see the vendor's manual")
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
    guard let path = words.dropFirst().first, path.hasPrefix("/"), options.count == 3,
      let arguments = options["decrypt"], ["5", "6"].contains(arguments),
      let fields = options["fields"].flatMap({ Int($0) }), [32, 64].contains(fields),
      let digits = options["algorithm"], digits.hasPrefix("0x"),
      let algorithm = UInt32(digits.dropFirst(2), radix: 16)
    else {
      throw .device(
        reason: "\(Self.file) has '\(words.joined(separator: " "))': write the name, an absolute "
          + "path, decrypt=5 or decrypt=6, and at most fields=32 and algorithm=0xHEX")
    }
    self.init(
      path: String(path), takesAlgorithm: arguments == "6", fieldBytes: fields, algorithm: algorithm
    )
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
