/// Who may take how much of what callers share, in any unit.
///
/// One address gets a quarter, and all from outside leave an eighth to this machine, so that its
/// operator gets in whatever strangers do. Programs of this machine may take what is free.
public struct Places {
  /// What there is; a lower number takes nothing from those who have it.
  public var all: Int
  private var taken: [Caller: Int] = [:]
  private var takenOutside = 0

  /// - Parameter all: What there is; whoever gives it out sees to that number.
  public init(all: Int) { self.all = all }

  private var perCaller: Int { max(1, all / 4) }
  private var outside: Int { max(1, all - max(1, all / 8)) }

  /// Takes a part.
  /// - Returns: Whether the caller has it now, and then gives it back.
  public mutating func take(_ amount: Int = 1, for caller: Caller) -> Bool {
    guard caller != .thisMachine else { return true }
    let own = taken[caller, default: 0] + amount
    let isWithinShare = own <= perCaller || caller == .proxies
    guard isWithinShare, takenOutside + amount <= outside else { return false }
    taken[caller] = own
    takenOutside += amount
    return true
  }

  /// Gives a part back that was taken.
  public mutating func giveBack(_ amount: Int = 1, from caller: Caller) {
    guard let own = taken[caller] else { return }
    taken[caller] = own > amount ? own - amount : nil
    takenOutside -= amount
  }
}
