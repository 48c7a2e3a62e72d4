internal import Synchronization

/// One PIN for one device. A process never repeats a refused PIN: devices lock after a few tries.
final class DevicePIN: Sendable {
  private static let all: Mutex<[Digest: DevicePIN]> = Mutex([:])
  static let isAnyRefused: Atomic<Bool> = Atomic(false)

  /// Held during a login, so that the keys of one token do not all try a wrong PIN at once.
  private let isRefused: Mutex<Bool> = Mutex(false)

  static func shared(_ pin: SecretBytes, at address: String) -> DevicePIN {
    let name = SuiteID.sm.suite.authenticate(Array(address.utf8).span, key: pin)
    return all.withLock { all in
      let found = all[name] ?? DevicePIN()
      all[name] = found
      return found
    }
  }

  func unlessRefused(_ logIn: DeviceWorker.Login) throws(CryptographyFault) -> any KeyDevice {
    try isRefused.withLock { (isRefused) throws(CryptographyFault) in
      guard !isRefused else { throw .wrongPassphrase }
      do throws(CryptographyFault) { return try logIn() } catch {
        isRefused = error == .wrongPassphrase
        if isRefused { Self.isAnyRefused.store(true, ordering: .relaxed) }
        throw error
      }
    }
  }
}
