/// The code that a function of GM/T 0018 returns.
struct SDFStatus {
  /// The standard's names without `SDR_`, in the order of their codes from 0x01000001.
  private static let names: [String] = [
    "UNKNOWERR", "NOTSUPPORT", "COMMFAIL", "HARDFAIL", "OPENDEVICE", "OPENSESSION", "PARDENY",
    "KEYNOTEXIST", "ALGNOTSUPPORT", "ALGMODNOTSUPPORT", "PKOPERR", "SKOPERR", "SIGNERR",
    "VERIFYERR", "SYMOPERR", "STEPERR", "FILESIZEERR", "FILENOEXIST", "FILEOFSERR", "KEYTYPEERR",
    "KEYERR", "ENCDATAERR", "RANDERR", "PRKRERR", "MACERR", "FILEEXISTS", "FILEWERR", "NOBUFFER",
    "INARGERR", "OUTARGERR",
  ]

  private let code: Int32

  init(_ code: Int32) { self.code = code }

  var isSuccess: Bool { code == 0 }
  /// Whether the link or the hardware failed, whatever the arguments were.
  var isOutage: Bool { ["COMMFAIL", "HARDFAIL", "OPENDEVICE", "OPENSESSION"].contains(name) }
  /// Whether the session lacks the right to use the key.
  var isDenial: Bool { ["PARDENY", "PRKRERR"].contains(name) }

  private var name: String? {
    let index = Int(code) - 0x0100_0001
    return Self.names.indices.contains(index) ? Self.names[index] : nil
  }

  func check(_ function: String) throws(CryptographyFault) {
    guard !isSuccess else { return }
    let number = "0x" + String(UInt32(bitPattern: code), radix: 16)
    let status = name.map { number + " (SDR_" + $0 + ")" } ?? number
    throw .device(reason: "SDF_\(function) failed with \(status): see the vendor's manual")
  }
}
