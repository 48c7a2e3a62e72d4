internal import Synchronization

/// One PIN for one device. A process never repeats a refused PIN: devices lock after a few tries.
final class DevicePIN: Sendable {
  private static let all: Mutex<[Digest: DevicePIN]> = Mutex([:])
  /// Each login that waits behind one that hangs keeps a thread.
  private static let loginsMax: Int = 32
  static let isAnyRefused: Atomic<Bool> = Atomic(false)

  /// Held during a login, so that the keys of one token do not all try a wrong PIN at once.
  private let isRefused: Mutex<Bool> = Mutex(false)
  private let logins: Atomic<Int> = Atomic(0)

  static func shared(_ pin: SecretBytes, at address: String) -> DevicePIN {
    let name = SuiteID.sm.suite.authenticate(Array(address.utf8).span, key: pin)
    return all.withLock { all in
      let found = all[name] ?? DevicePIN()
      all[name] = found
      return found
    }
  }

  func unlessRefused(_ logIn: DeviceWorker.Login) throws(CryptographyFault) -> any KeyDevice {
    defer { logins.subtract(1, ordering: .relaxed) }
    guard logins.add(1, ordering: .relaxed).newValue <= Self.loginsMax else {
      throw .device(reason: "the device has not answered earlier logins")
    }
    return try isRefused.withLock { (isRefused) throws(CryptographyFault) in
      guard !isRefused else { throw .wrongPassphrase }
      do throws(CryptographyFault) { return try logIn() } catch {
        isRefused = error == .wrongPassphrase
        if isRefused { Self.isAnyRefused.store(true, ordering: .relaxed) }
        throw error
      }
    }
  }
}
