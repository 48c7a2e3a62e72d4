internal import Dispatch
internal import Synchronization
internal import Waiting

/// One session with a device, on a thread of its own. A session that fails is replaced.
///
/// After a failure, one caller at a time tries the device and waits only briefly. The others get
/// the last fault at once, so a silent device cannot hold the threads of the process.
final class DeviceWorker: Sendable {
  typealias Login = @Sendable () throws(CryptographyFault) -> any KeyDevice
  typealias Call<Value> = @Sendable (any KeyDevice) throws(CryptographyFault) -> Value

  private struct State {
    /// Calls that run or wait for their turn.
    var calls: Int = 0
    /// The time by which the running call should end.
    var deadline: ContinuousClock.Instant?
    /// The device's fault in the last call.
    var fault: CryptographyFault?
  }

  private static let briefly: Duration = .milliseconds(250)

  private let queue: DispatchQueue = DispatchQueue(label: "key-device")
  private let logIn: Login
  private let silence: CryptographyFault
  private let state: Mutex<State>
  /// Locked only on `queue`.
  private let session: Mutex<(any KeyDevice)?> = Mutex(nil)

  /// - Parameter isSpare: Whether it is first used when another session hangs.
  init(_ address: String, isSpare: Bool, logIn: @escaping Login) {
    self.logIn = logIn
    silence = .device(reason: "the device \(address) does not answer in time")
    state = Mutex(State(fault: isSpare ? silence : nil))
  }

  var hangs: Bool { state.withLock { $0.deadline.map { $0 < .now } ?? false } }

  /// - Parameter repeats: Whether a failed call is made once more, in a new session.
  func perform<Value: Sendable>(
    within patience: Duration, repeats: Bool, _ call: @escaping Call<Value>
  ) throws(CryptographyFault) -> Value {
    let known = try state.withLock { (state) throws(CryptographyFault) in
      if let fault = state.fault, state.calls > 0 { throw fault }
      state.calls += 1
      return state.fault
    }
    let answer = Mutex<Result<Value, CryptographyFault>?>(nil)
    run(waiting: known == nil ? patience : Self.briefly) { [self] in
      state.withLock { $0.deadline = .now + patience }
      var result = attempt(call)
      if repeats, result.deviceFault != nil { result = attempt(call) }
      let fault = result.deviceFault ?? (hangs ? silence : nil)
      answer.withLock { $0 = result }
      state.withLock { $0 = State(calls: $0.calls - 1, fault: fault) }
    }
    return try state.withLock { (state) throws(CryptographyFault) in
      if let result = answer.withLock({ $0 }) { return try result.get() }
      state.fault = known ?? silence
      throw known ?? silence
    }
  }

  /// Waits for the session's end, because a library may crash if the process exits during a call.
  func close() {
    run(waiting: hangs ? .seconds(0) : .seconds(5)) { [self] in session.withLock { $0 = nil } }
  }

  private func run(waiting time: Duration, _ work: @escaping @Sendable () -> Void) {
    let done = Monitor(false)
    queue.async {
      work()
      done.change { $0 = true }
    }
    done.wait(upToMs: Int(time / .milliseconds(1)), until: \.self) { _ in }
  }

  private func attempt<Value: Sendable>(_ call: Call<Value>) -> Result<Value, CryptographyFault> {
    session.withLock { session in
      do throws(CryptographyFault) {
        let driver = if let session { session } else { try logIn() }
        session = driver
        return .success(try call(driver))
      } catch {
        if error.isOfDevice { session = nil }
        return .failure(error)
      }
    }
  }
}

extension Result where Failure == CryptographyFault {
  fileprivate var deviceFault: CryptographyFault? {
    if case .failure(let fault) = self, fault.isOfDevice { fault } else { nil }
  }
}
