package import Listening
internal import Synchronization

/// An amount that requests share, taken before use and given back when its share is dropped. No
/// address gets all of it.
package final class Quota: Sendable {
  /// A part of the amount; dropping it gives it back, whatever way a request ends.
  package final class Share: Sendable {
    private let quota: Quota
    private let amount: Int
    private let caller: Caller

    fileprivate init(quota: Quota, amount: Int, caller: Caller) {
      self.quota = quota
      self.amount = amount
      self.caller = caller
    }

    deinit {
      quota.state.withLock { state in
        state.taken -= amount
        state.places.giveBack(amount, from: caller)
      }
    }
  }

  private struct State {
    var taken = 0
    var places: Places
  }

  private let state: Mutex<State>

  package init(_ limit: Int) { state = Mutex(State(places: Places(all: limit))) }

  /// The amount; shares that were taken outlast a lower one.
  package var limit: Int {
    get { state.withLock { $0.places.all } }
    set { state.withLock { $0.places.all = newValue } }
  }

  /// Takes `amount`, or nothing and answers `nil` if less is left for the caller.
  package func take(_ amount: Int, for caller: Caller) -> Share? {
    let isTaken = state.withLock { state in
      guard state.taken + amount <= state.places.all, state.places.take(amount, for: caller)
      else { return false }
      state.taken += amount
      return true
    }
    return isTaken ? Share(quota: self, amount: amount, caller: caller) : nil
  }
}
