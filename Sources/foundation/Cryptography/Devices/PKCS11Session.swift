internal import CP11Kit

/// The owner of a session with a token, in which the user is logged in.
struct PKCS11Session: ~Copyable {
  private typealias Modules = UnsafeMutablePointer<UnsafeMutablePointer<CK_FUNCTION_LIST>?>?

  /// The libraries that the administrator registered with p11-kit, so that no key file chooses
  /// code to run.
  private static let link: DeviceLink<Modules> = DeviceLink(
    open: { p11_kit_modules_load_and_initialize(0) },
    close: { if let list = $0 { p11_kit_modules_finalize_and_release(list) } })

  private let module: CK_FUNCTION_LIST
  private let handle: CK_SESSION_HANDLE
  private let generation: Int

  init(_ address: String, pin: SecretBytes) throws(CryptographyFault) {
    let opened = try Self.link.logIn { (list) throws(CryptographyFault) in
      let modules = (0...).lazy.map { list?[$0]?.pointee }.prefix { $0 != nil }.compactMap(\.self)
      let (module, slot) = try Self.token(address, among: Array(modules))
      return (module: module, handle: try Self.logIn(to: slot, of: module, pin: pin))
    }
    module = opened.session.module
    handle = opened.session.handle
    generation = opened.generation
  }

  deinit {
    _ = try? Self.link.use(generation) { [module, handle] in module.C_CloseSession?(handle) }
  }

  /// Keeps the library loaded while `body` uses the session.
  func use<Value>(
    _ body: (borrowing Self) throws(CryptographyFault) -> Value
  ) throws(CryptographyFault) -> Value {
    try Self.link.use(generation) { () throws(CryptographyFault) in try body(self) }
  }

  private static func logIn(
    to slot: CK_SLOT_ID, of module: CK_FUNCTION_LIST, pin: SecretBytes
  ) throws(CryptographyFault) -> CK_SESSION_HANDLE {
    var handle = CK_SESSION_HANDLE()
    try Self.check(
      module.C_OpenSession?(slot, CKF_SERIAL_SESSION | CKF_RW_SESSION, nil, nil, &handle),
      "C_OpenSession")
    let status = pin.withAddress {
      module.C_Login?(handle, CKU_USER, UnsafeMutablePointer(mutating: $0), CK_ULONG(pin.count))
    }
    // All sessions of a process share one login.
    if status != CKR_OK, status != CKR_USER_ALREADY_LOGGED_IN {
      _ = module.C_CloseSession?(handle)
      let isRefused = [CKR_PIN_INCORRECT, CKR_PIN_INVALID, CKR_PIN_LEN_RANGE].contains(status)
      throw isRefused ? .wrongPassphrase : Self.fault(status, "C_Login")
    }
    return handle
  }

  /// The one token that an address names: a PIN is never tried on another.
  private static func token(
    _ address: String, among modules: [CK_FUNCTION_LIST]
  ) throws(CryptographyFault) -> (module: CK_FUNCTION_LIST, slot: CK_SLOT_ID) {
    let uri = p11_kit_uri_new()
    defer { p11_kit_uri_free(uri) }
    // A query could hold a PIN, which must not get into a key file.
    guard address.utf8.allSatisfy({ $0 > 0x20 && $0 != UInt8(ascii: "?") }),
      p11_kit_uri_parse(address, P11_KIT_URI_FOR_TOKEN, uri) == 0,
      p11_kit_uri_any_unrecognized(uri) == 0
    else { throw .device(reason: "'\(address)' names no token: use pkcs11:token=LABEL") }
    let tokens = modules.flatMap { module in
      slots(of: module).filter { slot in
        var facts = CK_TOKEN_INFO()
        return module.C_GetTokenInfo?(slot, &facts) == CKR_OK
          && p11_kit_uri_match_token_info(uri, &facts) == 1
      }.map { (module: module, slot: $0) }
    }
    guard let token = tokens.first, tokens.count == 1 else {
      throw .device(
        reason: "\(tokens.count) tokens match \(address), and one must: check the address, and "
          + "that the device's library is registered with p11-kit")
    }
    return token
  }

  /// The slots that hold a token.
  private static func slots(of module: CK_FUNCTION_LIST) -> [CK_SLOT_ID] {
    var count = CK_ULONG()
    guard module.C_GetSlotList?(1, nil, &count) == CKR_OK else { return [] }
    var slots = [CK_SLOT_ID](repeating: 0, count: Int(clamping: count))
    guard module.C_GetSlotList?(1, &slots, &count) == CKR_OK else { return [] }
    return Array(slots.prefix(Int(clamping: count)))
  }

  // MARK: Objects

  func generatePair(
    _ kind: CK_MECHANISM_TYPE, public publicPart: [PKCS11Attribute],
    private privatePart: [PKCS11Attribute]
  ) throws(CryptographyFault) -> (public: CK_OBJECT_HANDLE, private: CK_OBJECT_HANDLE) {
    var mechanism = CK_MECHANISM(mechanism: kind, pParameter: nil, ulParameterLen: 0)
    var (publicKey, privateKey) = (CK_OBJECT_HANDLE(), CK_OBJECT_HANDLE())
    let status = PKCS11Attribute.withTemplate(publicPart) { first, firstCount in
      PKCS11Attribute.withTemplate(privatePart) { second, secondCount in
        module.C_GenerateKeyPair?(
          handle, &mechanism, first, firstCount, second, secondCount, &publicKey, &privateKey)
      }
    }
    try Self.check(status, "C_GenerateKeyPair")
    return (publicKey, privateKey)
  }

  /// The first object with these attributes.
  func find(_ attributes: [PKCS11Attribute]) throws(CryptographyFault) -> CK_OBJECT_HANDLE? {
    try Self.check(
      PKCS11Attribute.withTemplate(attributes) { module.C_FindObjectsInit?(handle, $0, $1) },
      "C_FindObjectsInit")
    defer { _ = module.C_FindObjectsFinal?(handle) }
    var (object, count) = (CK_OBJECT_HANDLE(), CK_ULONG())
    try Self.check(module.C_FindObjects?(handle, &object, 1, &count), "C_FindObjects")
    return count == 1 ? object : nil
  }

  /// The value of an attribute, which may be a secret.
  func value(
    _ type: CK_ATTRIBUTE_TYPE, of object: CK_OBJECT_HANDLE
  ) throws(CryptographyFault) -> SecretBytes {
    var attribute = CK_ATTRIBUTE(type: type, pValue: nil, ulValueLen: 0)
    try Self.check(
      module.C_GetAttributeValue?(handle, object, &attribute, 1), "C_GetAttributeValue")
    let count = Int(clamping: attribute.ulValueLen)
    return try SecretBytes(count: count, in: .ordinary) { (start) throws(CryptographyFault) in
      attribute.pValue = UnsafeMutableRawPointer(start)
      try Self.check(
        module.C_GetAttributeValue?(handle, object, &attribute, 1), "C_GetAttributeValue")
    }
  }

  func set(_ attribute: PKCS11Attribute, on object: CK_OBJECT_HANDLE) throws(CryptographyFault) {
    let status = PKCS11Attribute.withTemplate([attribute]) {
      module.C_SetAttributeValue?(handle, object, $0, $1)
    }
    try Self.check(status, "C_SetAttributeValue")
  }

  func destroy(_ object: CK_OBJECT_HANDLE) throws(CryptographyFault) {
    try Self.check(module.C_DestroyObject?(handle, object), "C_DestroyObject")
  }

  // MARK: Operations

  func sign(
    _ digest: [UInt8], _ kind: CK_MECHANISM_TYPE, with key: CK_OBJECT_HANDLE
  ) throws(CryptographyFault) -> [UInt8] {
    var mechanism = CK_MECHANISM(mechanism: kind, pParameter: nil, ulParameterLen: 0)
    try Self.check(module.C_SignInit?(handle, &mechanism, key), "C_SignInit")
    var digest = digest
    var signature = [UInt8](repeating: 0, count: Signature.byteCount)
    var count = CK_ULONG(signature.count)
    let digestCount = CK_ULONG(digest.count)
    try Self.check(module.C_Sign?(handle, &digest, digestCount, &signature, &count), "C_Sign")
    return Array(signature.prefix(Int(clamping: count)))
  }

  /// The Diffie-Hellman secret of a key and a point.
  func agree(
    _ key: CK_OBJECT_HANDLE, with point: [UInt8]
  ) throws(CryptographyFault) -> SecretBytes {
    let wanted: [PKCS11Attribute] = [
      .number(CKA_CLASS, CKO_SECRET_KEY), .number(CKA_KEY_TYPE, CKK_GENERIC_SECRET),
      .number(CKA_VALUE_LEN, CK_ULONG(EllipticCurve.coordinateByteCount)),
      .flag(CKA_TOKEN, false), .flag(CKA_SENSITIVE, false), .flag(CKA_EXTRACTABLE, true),
    ]
    var (point, secret) = (point, CK_OBJECT_HANDLE())
    let status = point.withUnsafeMutableBufferPointer { point in
      var parameters = CK_ECDH1_DERIVE_PARAMS(
        kdf: CKD_NULL, ulSharedDataLen: 0, pSharedData: nil,
        ulPublicDataLen: CK_ULONG(point.count), pPublicData: point.baseAddress)
      return withUnsafeMutableBytes(of: &parameters) { parameters in
        var mechanism = CK_MECHANISM(
          mechanism: CKM_ECDH1_DERIVE, pParameter: parameters.baseAddress,
          ulParameterLen: CK_ULONG(parameters.count))
        return PKCS11Attribute.withTemplate(wanted) {
          module.C_DeriveKey?(handle, &mechanism, key, $0, $1, &secret)
        }
      }
    }
    try Self.check(status, "C_DeriveKey")
    defer { try? destroy(secret) }
    return try value(CKA_VALUE, of: secret)
  }

  /// - Parameter status: `nil` if the library lacks the function.
  private static func check(_ status: CK_RV?, _ call: String) throws(CryptographyFault) {
    guard status == CKR_OK else { throw fault(status, call) }
  }

  private static func fault(_ status: CK_RV?, _ call: String) -> CryptographyFault {
    let cause = String(cString: p11_kit_strerror(status ?? CKR_FUNCTION_NOT_SUPPORTED))
    return .device(reason: "the device failed in \(call): \(cause)")
  }
}
