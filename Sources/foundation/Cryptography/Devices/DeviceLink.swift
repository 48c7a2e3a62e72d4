internal import Synchronization

/// A library's connection to its devices, which all sessions of the process share.
///
/// A restart of a device may end it. So after a failed login it is closed and opened again, as soon
/// as no call uses it. Sessions of an earlier connection never reach the library again.
final class DeviceLink<Handle>: Sendable {
  // @unchecked because both standards let threads share the handle.
  private struct State: @unchecked Sendable {
    var handle: Handle?
    var generation: Int = 0
    var calls: Int = 0
    var isSuspect: Bool = false
  }

  private let state: Mutex<State> = Mutex(State())
  private let open: @Sendable () throws(CryptographyFault) -> Handle
  private let close: @Sendable (Handle) -> Void

  init(
    open: @escaping @Sendable () throws(CryptographyFault) -> Handle,
    close: @escaping @Sendable (Handle) -> Void
  ) {
    (self.open, self.close) = (open, close)
  }

  /// Opens a session, and returns it with the generation that `use` needs.
  func logIn<Session>(_ body: (Handle) throws(CryptographyFault) -> Session)
    throws(CryptographyFault) -> (session: Session, generation: Int)
  {
    let entered = try state.withLock { (state) throws(CryptographyFault) in
      if state.isSuspect, state.calls == 0, let handle = state.handle {
        close(handle)
        state = State(generation: state.generation + 1)
      }
      if state.handle == nil { state.handle = try open() }
      state.calls += 1
      return state
    }
    defer { state.withLock { $0.calls -= 1 } }
    guard let handle = entered.handle else { preconditionFailure("the link has just been opened") }
    do { return (try body(handle), entered.generation) } catch {
      if error.isOfDevice { state.withLock { $0.isSuspect = true } }
      throw error
    }
  }

  func use<Value>(_ generation: Int, _ body: () throws(CryptographyFault) -> Value)
    throws(CryptographyFault) -> Value
  {
    try state.withLock { (state) throws(CryptographyFault) in
      guard state.generation == generation else {
        throw .device(reason: "the session with the device has ended")
      }
      state.calls += 1
    }
    defer { state.withLock { $0.calls -= 1 } }
    return try body()
  }
}
