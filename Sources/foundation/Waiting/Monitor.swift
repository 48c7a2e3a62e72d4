internal import Glibc

/// A value under a lock, with a condition that a thread can wait for.
///
/// Waiting is measured by the clock that only grows. Dispatch's semaphores wait for a time of day
/// on Linux: when the clock is set back by an hour, a timeout of a second takes an hour.
///
/// `@unchecked`: the value is touched under the lock only, which nothing else can reach.
@safe package final class Monitor<Value>: @unchecked Sendable {
  // On the heap: a lock must not move.
  private let lock = UnsafeMutablePointer<pthread_mutex_t>.allocate(capacity: 1)
  private let changed = UnsafeMutablePointer<pthread_cond_t>.allocate(capacity: 1)
  private var value: Value

  package init(_ value: sending Value) {
    self.value = value
    var clock = pthread_condattr_t()
    unsafe pthread_condattr_init(&clock)
    let isSteady = unsafe pthread_condattr_setclock(&clock, CLOCK_MONOTONIC) == 0
    precondition(isSteady, "Linux has waits on the monotonic clock")
    unsafe lock.initialize(to: pthread_mutex_t())
    unsafe changed.initialize(to: pthread_cond_t())
    unsafe pthread_mutex_init(lock, nil)
    unsafe pthread_cond_init(changed, &clock)
    unsafe pthread_condattr_destroy(&clock)
  }

  deinit {
    unsafe pthread_cond_destroy(changed)
    unsafe pthread_mutex_destroy(lock)
    unsafe changed.deallocate()
    unsafe lock.deallocate()
  }

  /// Changes the value and wakes the thread that waits.
  package func change(_ body: (inout Value) -> Void) {
    unsafe pthread_mutex_lock(lock)
    body(&value)
    unsafe pthread_mutex_unlock(lock)
    unsafe pthread_cond_signal(changed)
  }

  /// Waits until the condition holds or the time is over, and then uses the value.
  package func wait<Result>(
    upToMs milliseconds: Int, until isReady: (Value) -> Bool, _ body: (inout Value) -> Result
  ) -> Result {
    var end = timespec()
    unsafe clock_gettime(CLOCK_MONOTONIC, &end)
    let nanoseconds = end.tv_nsec + max(0, milliseconds) % 1_000 * 1_000_000
    end.tv_sec += max(0, milliseconds) / 1_000 + nanoseconds / 1_000_000_000
    end.tv_nsec = nanoseconds % 1_000_000_000
    unsafe pthread_mutex_lock(lock)
    defer { unsafe pthread_mutex_unlock(lock) }
    // A thread may also be woken for nothing.
    while !isReady(value) {
      guard unsafe pthread_cond_timedwait(changed, lock, &end) == 0 else { break }
    }
    return body(&value)
  }
}
