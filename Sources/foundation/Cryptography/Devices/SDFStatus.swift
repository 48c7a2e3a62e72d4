/// The code that a function of GM/T 0018 returns.
struct SDFStatus {
  /// The standard's names, in the order of their codes from 0x01000001.
  private static let names: [String] = [
    "SDR_UNKNOWERR", "SDR_NOTSUPPORT", "SDR_COMMFAIL", "SDR_HARDFAIL", "SDR_OPENDEVICE",
    "SDR_OPENSESSION", "SDR_PARDENY", "SDR_KEYNOTEXIST", "SDR_ALGNOTSUPPORT",
    "SDR_ALGMODNOTSUPPORT", "SDR_PKOPERR", "SDR_SKOPERR", "SDR_SIGNERR", "SDR_VERIFYERR",
    "SDR_SYMOPERR", "SDR_STEPERR", "SDR_FILESIZEERR", "SDR_FILENOEXIST", "SDR_FILEOFSERR",
    "SDR_KEYTYPEERR", "SDR_KEYERR", "SDR_ENCDATAERR", "SDR_RANDERR", "SDR_PRKRERR", "SDR_MACERR",
    "SDR_FILEEXISTS", "SDR_FILEWERR", "SDR_NOBUFFER", "SDR_INARGERR", "SDR_OUTARGERR",
  ]

  private let code: Int32

  init(_ code: Int32) { self.code = code }

  var isSuccess: Bool { code == 0 }
  /// Whether the link or the hardware failed, whatever the arguments were.
  var isOutage: Bool {
    ["SDR_COMMFAIL", "SDR_HARDFAIL", "SDR_OPENDEVICE", "SDR_OPENSESSION"].contains(name)
  }
  /// Whether the session lacks the right to use the key.
  var isDenial: Bool { ["SDR_PARDENY", "SDR_PRKRERR"].contains(name) }
  /// Whether it is another of the standard's codes, none of which is meant for a wrong PIN.
  var isVague: Bool { name != nil && !isOutage && !isDenial }

  private var name: String? {
    let index = Int(code) - 0x0100_0001
    return Self.names.indices.contains(index) ? Self.names[index] : nil
  }

  func check(_ function: String) throws(CryptographyFault) {
    guard !isSuccess else { return }
    let number = "0x" + String(UInt32(bitPattern: code), radix: 16)
    let status = name.map { number + " (" + $0 + ")" } ?? number
    throw .device(reason: "SDF_\(function) failed with \(status): see the vendor's manual")
  }
}
